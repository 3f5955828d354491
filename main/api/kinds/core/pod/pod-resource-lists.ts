import type { PodSpec } from '../../../generated/types.ts'
import type { ResourceList } from '../../../machinery/quantity.ts'
import { claimResourceLists } from '../resources/resource-defaults.ts'

export function podResourceLists(spec: PodSpec | undefined): (ResourceList | undefined)[] {
  if (!spec) return []
  const lists = [spec.overhead, spec.resources?.requests, spec.resources?.limits]
  for (const containers of [spec.containers, spec.initContainers, spec.ephemeralContainers])
    for (const { resources } of containers ?? []) lists.push(resources?.requests, resources?.limits)
  for (const { ephemeral } of spec.volumes ?? [])
    if (ephemeral?.volumeClaimTemplate) lists.push(...claimResourceLists(ephemeral.volumeClaimTemplate))
  return lists
}
