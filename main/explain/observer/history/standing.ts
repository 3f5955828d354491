import type { Health } from '../../../api/kinds/kind.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { stateOf } from '../../objects/kinds.ts'
import type { ApiObject } from '../../objects/object.ts'

/** An object's health after a record, and whether the cluster still has work to do on it. */
export interface Standing extends Health {
  readonly isSettled: boolean
}

export const gone: Standing = { mark: 'completed', sentence: 'deleted', isSettled: true }
export const unnoticed: Standing = {
  mark: 'unknown',
  sentence: 'the control plane has not noticed yet',
  isSettled: false,
}

export function standingOf(object: KubeObject, now: number): Standing {
  if (object.metadata.deletionTimestamp) return { mark: 'terminating', sentence: 'terminating', isSettled: false }
  const { mark, sentence, unfinished, isSettled } = stateOf(object as ApiObject, now)
  if (unfinished && mark !== 'failed') return { mark: 'pending', sentence: unfinished, isSettled: false }
  return { mark, sentence, isSettled: isSettled ?? (mark === 'completed' || mark === 'running') }
}
