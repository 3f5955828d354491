import type { Suspect } from '../../../preload/contract/finding.ts'
import type { ApiObject } from '../objects/object.ts'
import { buildCommand } from '../../text/build-command.ts'
import { prose, type Prose } from '../../text/marked-text.ts'
import { code, kubectl, type NextStep } from './diagnosis.ts'
import { fixStep } from './rules/advice.ts'
import type { Snapshot } from './snapshot.ts'
import { workloadOf } from './suspects.ts'

/** Names a pod by its workload, which outlasts it. */
export const nameOf = (pod: ApiObject, snapshot: Snapshot): Prose => code(workloadOf(pod, snapshot).metadata.name)

export const titleOf = ({ kind, metadata }: ApiObject): Prose => prose`${kind} ${code(metadata.name)}`

/** Builds the step that corrects a suspect. Without a suspect, the step describes `fallback`. */
export function editStep(
  suspect: Suspect | undefined,
  fallback: ApiObject,
  snapshot: Snapshot,
  purpose: Prose,
): NextStep {
  if (!suspect) return kubectl('describe', fallback, purpose)
  const { target } = suspect
  if (!('kind' in target) || !['ConfigMap', 'Secret'].includes(target.kind))
    return fixStep(suspect, purpose, fallback, snapshot)
  return fixStep(suspect, prose`${purpose}. Then restart the pods that read the ${target.kind}`, fallback, snapshot)
}

export function logStep({ metadata }: ApiObject, purpose: string): NextStep {
  const flags = { '-n': metadata.namespace, '--all-containers': true, '--tail=': 20 }
  return { purpose, command: buildCommand('kubectl logs', [metadata.name], flags) }
}
