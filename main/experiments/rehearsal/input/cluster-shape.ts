import { rehearsalLimits, type ClusterShape, type RehearsalObject } from '../../../../preload/contract/rehearsal.ts'
import { floatOf, parseQuantity } from '../../../api/machinery/quantity.ts'
import { containersOf, isWorkload, listOf, podSpecOf, replicasOf } from './objects.ts'

export const hostnameLabel = 'kubernetes.io/hostname'
export const zoneLabel = 'topology.kubernetes.io/zone'

/** A zone failure is then the same run as a node failure. */
export const hasOneNodePerZone = ({ nodes, zones }: ClusterShape): boolean => nodes === zones

/** A larger request is not an ordinary one, and gets no room. */
const podCpuMax = 64
const podMemoryMaxGiB = 512

/** A cluster in which one node can hold every pod twice, so that no workload takes another's room. */
export function shapeFor(objects: readonly RehearsalObject[], namespace: string): ClusterShape {
  let [nodes, cpu, memoryGiB] = [3, 2, 2]
  for (const object of objects.filter(isWorkload)) {
    const spec = podSpecOf(object)
    const replicas = Math.max(0, replicasOf(object, objects, namespace))
    const request = (resource: string): number =>
      containersOf(spec).reduce((sum, { resources }) => {
        const quantity = parseQuantity(String(resources?.requests?.[resource] ?? resources?.limits?.[resource] ?? 0))
        return sum + (quantity ? Math.max(0, floatOf(quantity)) : 0)
      }, 0)
    const [podCpu, podMemoryGiB] = [request('cpu'), request('memory') / 1024 ** 3]
    if (podCpu <= podCpuMax) cpu += 2 * replicas * podCpu
    if (podMemoryGiB <= podMemoryMaxGiB) memoryGiB += 2 * replicas * podMemoryGiB
    const needsOwnNode =
      listOf(spec.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution).some(
        ({ topologyKey }) => topologyKey === hostnameLabel,
      ) || containersOf(spec).some(({ ports }) => listOf(ports).some(({ hostPort }) => hostPort || spec.hostNetwork))
    if (needsOwnNode) nodes = Math.max(nodes, replicas)
  }
  const roundUp = (value: number, min: number, max: number): number => {
    let size = min
    while (size < value && size < max) size *= 2
    return size
  }
  return {
    nodes: Math.min(nodes, rehearsalLimits.nodesMax),
    zones: 3,
    cpu: roundUp(cpu, 16, 1_024),
    memoryGiB: roundUp(memoryGiB, 64, 16_384),
  }
}
