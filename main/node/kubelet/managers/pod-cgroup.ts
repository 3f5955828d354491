import type { Pod } from '../../../api/generated/types.ts'
import { podQosClass } from '../../../api/kinds/core/pod/pod-qos.ts'
import { podLimits, podRequests } from '../../../api/machinery/pod-resources.ts'
import { cpuMillis, quantityValue } from '../../../api/machinery/quantity.ts'
import type { ContainerResources } from '../../cri.ts'

/** A pod's cgroup path under the systemd cgroup driver. */
export function podCgroup(pod: Pod): string {
  const qos = podQosClass(pod.spec!).toLowerCase()
  const slice = qos === 'guaranteed' ? 'kubepods' : `kubepods-${qos}`
  return `/kubepods.slice${qos === 'guaranteed' ? '' : `/${slice}.slice`}/${slice}-pod${pod.metadata.uid!.replaceAll('-', '_')}.slice`
}

/** The resources of a pod's cgroup. It has a limit if the pod sets one, or if every container does. */
export function podResources(pod: Pod): ContainerResources {
  const { initContainers = [], containers, resources } = pod.spec!
  const limits = podLimits(pod)
  const isBounded = (name: 'cpu' | 'memory'): boolean =>
    resources?.limits?.[name] !== undefined ||
    [...initContainers, ...containers].every((container) => container.resources?.limits?.[name] !== undefined)
  return {
    cpuRequestMillis: cpuMillis(podRequests(pod)['cpu']),
    cpuLimitMillis: isBounded('cpu') ? cpuMillis(limits['cpu']) : 0,
    memoryLimitBytes: isBounded('memory') ? quantityValue(limits['memory']) : 0,
  }
}
