import type { Suspect } from '../../../preload/contract/finding.ts'
import type { ApiObject } from '../objects/object.ts'
import { buildCommand } from '../../text/build-command.ts'
import { code, kubectl, type NextStep } from './diagnosis.ts'
import { fixStep } from './rules/advice.ts'
import type { Snapshot } from './snapshot.ts'
import { workloadOf } from './suspects.ts'

/** A pod goes by its workload's name, which outlasts it. */
export const nameOf = (pod: ApiObject, snapshot: Snapshot): string => code(workloadOf(pod, snapshot).metadata.name)

export const titleOf = ({ kind, metadata }: ApiObject): string => `${kind} ${code(metadata.name)}`

/** How to correct a suspect. Without one, it shows `fallback`. */
export function editStep(
  suspect: Suspect | undefined,
  fallback: ApiObject,
  snapshot: Snapshot,
  purpose: string,
): NextStep {
  if (!suspect) return kubectl('describe', fallback, purpose)
  const isRead = 'kind' in suspect.target && ['ConfigMap', 'Secret'].includes(suspect.target.kind)
  return fixStep(suspect, isRead ? `${purpose}, then restart the pods that read it` : purpose, fallback, snapshot)
}

export function logStep({ metadata }: ApiObject, purpose: string): NextStep {
  const flags = { '-n': metadata.namespace, '--all-containers': true, '--tail=': 20 }
  return { purpose, command: buildCommand('kubectl logs', [metadata.name], flags) }
}
