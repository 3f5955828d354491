import { workloadKey } from '../../../../main/api/machinery/workloads.ts'
import type { RankedPod } from '../../../../preload/contract/topics/eviction.ts'
import { groupBy } from '../../../../main/explain/objects/group-by.ts'
import { counted } from '../../../../main/text/number.ts'
import { cpuText, memoryText } from '../../../shared/format/resources.ts'
import { percentText, requestsOf, sum, type Amounts, type NodeFill } from '../../../shared/api/node-fill.ts'

type Resource = 'cpu' | 'memory'

const amountText = (resource: Resource, amount: number): string =>
  resource === 'cpu' ? `${cpuText(amount)} CPU` : `${memoryText(amount)} of memory`
const freeOf = ({ allocatable, requested }: NodeFill, resource: keyof Amounts): number =>
  Math.max(0, allocatable[resource] - requested[resource])
const sharesText = (requested: Amounts, allocatable: Amounts): string =>
  `${percentText(requested.cpu, allocatable.cpu)} of the CPU and ${percentText(requested.memory, allocatable.memory)} of the memory`

/** `own` is the inspected node, and `wanted` the requests of the inspected pod. */
export function capacityVerdict(
  all: readonly NodeFill[],
  own: NodeFill | undefined,
  wanted: Amounts | undefined,
): string {
  if (wanted) return roomText(all, wanted)
  if (own)
    return `Pods request ${sharesText(own.requested, own.allocatable)} of ${own.node.metadata.name}.${largestText(own)}`
  const [requested, allocatable] = [sum(all.map((each) => each.requested)), sum(all.map((each) => each.allocatable))]
  return `Pods request ${sharesText(requested, allocatable)} of ${counted(all.length, 'node')}.`
}

function roomText(all: readonly NodeFill[], wanted: Amounts): string {
  const roomy = all.filter((fill) =>
    (['cpu', 'memory', 'pods'] as const).every((each) => freeOf(fill, each) >= wanted[each]),
  )
  if (roomy.length > 0)
    return `Its CPU and memory requests fit on ${roomy.length} of ${counted(all.length, 'node')}. Other filters, such as taints, may still rule a node out.`
  for (const resource of ['cpu', 'memory'] as const) {
    const most = all.reduce((best, each) => (freeOf(each, resource) > freeOf(best, resource) ? each : best))
    if (freeOf(most, resource) < wanted[resource])
      return `It requests ${amountText(resource, wanted[resource])}, and the most that one node has free is ${amountText(resource, freeOf(most, resource))}, on ${most.node.metadata.name}.`
  }
  return 'No single node has the CPU, the memory and the pod slot that it needs.'
}

/** The workload that requests the most of the node's scarcer resource. */
function largestText({ pods, requested, allocatable }: NodeFill): string {
  const resource = requested.cpu * allocatable.memory >= requested.memory * allocatable.cpu ? 'cpu' : 'memory'
  const [largest] = [...groupBy(pods, ({ metadata }) => [workloadKey(metadata)])]
    .map(([key, members]) => ({ key, amount: sum(members.map(requestsOf))[resource] }))
    .sort((a, b) => b.amount - a.amount)
  if (!largest?.amount) return ''
  const [, kind, name] = largest.key.split('/')
  return ` ${kind} ${name} requests the most: ${amountText(resource, largest.amount)}.`
}

/** Why the first of the kubelet's ranking comes before the second. */
export function rankReason([first, second]: readonly RankedPod[], format: (amount: number) => string): string {
  if (!first || !second) return 'it is the only pod that can be'
  const figures = `it uses ${format(first.used)} and requests ${format(first.requested)}`
  if (first.exceeds && !second.exceeds) return `${figures}, and no other pod that can be evicted is above its request`
  const group = first.exceeds ? 'of the pods above their requests' : 'no pod is above its request, and'
  if (first.priority < second.priority) return `${group} it has the lowest priority, ${first.priority}`
  return first.exceeds
    ? `${figures}, and no pod of its priority is further above`
    : `${group} at its priority it comes nearest`
}
