import type { Container, Pod } from '../../../api/generated/types.ts'
import { podQosClass } from '../../../api/kinds/core/pod/pod-qos.ts'
import { isSidecar } from '../../../api/machinery/pod.ts'
import { podRequests } from '../../../api/machinery/pod-resources.ts'
import { quantityValue } from '../../../api/machinery/quantity.ts'

const guaranteed = -997
const bestEffort = 1000

/** The container's oom_score_adj, by upstream's QoS policy. */
export function oomScoreAdjustment(pod: Pod, container: Container, memoryCapacityBytes: number): number {
  const { priority = 0, containers, initContainers = [] } = pod.spec!
  const qos = podQosClass(pod.spec!)
  if (priority >= 2_000_000_000 || qos === 'Guaranteed') return guaranteed
  if (qos === 'BestEffort') return bestEffort
  let requested = memoryRequest(container)
  // A sidecar must not be killed before the containers that it serves.
  if (isSidecar(container) && initContainers.some(({ name }) => name === container.name))
    requested = Math.max(requested, Math.min(...containers.map(memoryRequest)))
  const score = bestEffort - Math.floor((1000 * (requested + podLevelShare(pod))) / memoryCapacityBytes)
  return Math.min(Math.max(score, bestEffort + guaranteed), bestEffort - 1)
}

const memoryRequest = ({ resources }: Container): number => quantityValue(resources?.requests?.['memory'])

/** Each container's share of the pod-level memory request that no container requests. */
function podLevelShare(pod: Pod): number {
  const { resources, containers, initContainers = [] } = pod.spec!
  const whole = quantityValue(resources?.requests?.['memory'])
  if (whole === 0) return 0
  const taken = quantityValue(podRequests(pod, { withoutPodLevel: true, withoutOverhead: true })['memory'])
  return Math.trunc((whole - taken) / (containers.length + initContainers.length))
}
