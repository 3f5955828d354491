import type { Suspect } from '../../../preload/contract/finding.ts'
import type { ApiObject } from '../../shared/api/object.ts'
import { buildCommand } from '../../shared/commands/build-command.ts'
import { code, kubectl, type NextStep } from './diagnosis.ts'
import type { Snapshot } from './snapshot.ts'
import { workloadOf } from './suspects.ts'

/** A pod goes by its workload's name, which outlasts it. */
export const nameOf = (pod: ApiObject, snapshot: Snapshot): string => code(workloadOf(pod, snapshot).metadata.name)

export const titleOf = ({ kind, metadata }: ApiObject): string => `${kind} ${code(metadata.name)}`

/** Opens the culprit in an editor, or shows it where an edit would be refused. */
export function editStep(
  suspect: Suspect | undefined,
  fallback: ApiObject,
  snapshot: Snapshot,
  purpose: string,
): NextStep {
  const object = (suspect && 'kind' in suspect.target && snapshot.find(suspect.target)) || fallback
  const isFixed = ['Pod', 'Job'].includes(object.kind) || suspect?.field?.startsWith('roleRef')
  if (isFixed) return kubectl('get', object, `${purpose}, in a new copy of the ${object.kind}`, { '-o': 'yaml' })
  const isRead = object.kind === 'ConfigMap' || object.kind === 'Secret'
  return kubectl('edit', object, isRead ? `${purpose}, then restart the pods that read it` : purpose)
}

export function logStep({ metadata }: ApiObject, purpose: string): NextStep {
  const flags = { '-n': metadata.namespace, '--all-containers': true, '--tail=': 20 }
  return { purpose, command: buildCommand('kubectl logs', [metadata.name], flags) }
}
