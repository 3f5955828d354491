import type { Pod } from '../../../main/api/generated/types.ts'
import { podLimits, podRequests } from '../../../main/api/machinery/pod-resources.ts'
import { addResourceLists, type ResourceList } from '../../../main/api/machinery/quantity.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'

/** The totals of `kubectl describe node`. */
export function allocatedBy(pods: readonly ApiObject[]): { requests: ResourceList; limits: ResourceList } {
  const active = (pods as readonly unknown[] as readonly Pod[]).filter(
    ({ status }) => status?.phase !== 'Succeeded' && status?.phase !== 'Failed',
  )
  const total = (read: (pod: Pod) => ResourceList): ResourceList =>
    active.reduce<ResourceList>((sum, pod) => addResourceLists(sum, read(pod)), {})
  return { requests: total(podRequests), limits: total(podLimits) }
}
