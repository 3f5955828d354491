import type { Node, Pod } from '../../../main/api/generated/types.ts'
import { isPodTerminal } from '../../../main/api/machinery/pod.ts'
import { podRequests } from '../../../main/api/machinery/pod-resources.ts'
import { bytesOf, cpuMillis, type ResourceList } from '../../../main/api/machinery/quantity.ts'

/** Millicores, bytes and pods. */
export type Amounts = Record<'cpu' | 'memory' | 'pods', number>

export interface NodeFill {
  readonly node: Node
  /** Those that hold their requests. */
  readonly pods: readonly Pod[]
  readonly requested: Amounts
  readonly allocatable: Amounts
  /** The requested share of its scarcest resource. */
  readonly fullness: number
}

const resources = ['cpu', 'memory', 'pods'] as const
const amountsOf = (list: ResourceList, pods: number): Amounts => ({
  cpu: cpuMillis(list['cpu']),
  memory: bytesOf(list['memory']),
  pods,
})
const cache = new WeakMap<Pod, Amounts>()

export function requestsOf(pod: Pod): Amounts {
  let amounts = cache.get(pod)
  if (!amounts) cache.set(pod, (amounts = amountsOf(podRequests(pod, { useStatus: true }), 1)))
  return amounts
}

export function sum(all: readonly Amounts[]): Amounts {
  const total = { cpu: 0, memory: 0, pods: 0 }
  for (const amounts of all) for (const resource of resources) total[resource] += amounts[resource]
  return total
}

export function fillOf(node: Node, assigned: readonly Pod[]): NodeFill {
  const pods = assigned.filter((pod) => !isPodTerminal(pod))
  const requested = sum(pods.map(requestsOf))
  const list = node.status?.allocatable ?? {}
  const allocatable = amountsOf(list, bytesOf(list['pods']))
  return {
    node,
    pods,
    requested,
    allocatable,
    fullness: Math.max(...resources.map((each) => requested[each] / (allocatable[each] || Infinity))),
  }
}

/** Rounds down, as `kubectl describe node` does. */
export const percentText = (part: number, whole: number): string => `${whole ? Math.floor((100 * part) / whole) : 0}%`
