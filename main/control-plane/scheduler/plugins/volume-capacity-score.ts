import type { Node, PersistentVolumeClaim } from '../../../api/generated/types.ts'
import { storageClassOf } from '../../../api/kinds/core/volume/access-modes.ts'
import { proseList } from '../../../api/machinery/prose-list.ts'
import { bytesOf, valueOf } from '../../../api/machinery/quantity.ts'
import type { UtilizationPoint } from '../configuration/plugin-arguments.ts'
import { capacityFor } from '../volumes/storage-capacity.ts'
import type { PodVolumes } from '../volumes/volume-binder.ts'
import { requestedSize } from '../../../api/kinds/core/volume/volume-match.ts'
import type { VolumeSources } from '../volumes/volume-sources.ts'
import { ratioRate } from './utilization-shape.ts'

/** Prefers the node with the most room left. */
const defaultShape: readonly UtilizationPoint[] = [
  { utilization: 0, score: 10 },
  { utilization: 100, score: 0 },
]

/**
 * Scores a node by the share of each class's capacity that a pod's claims would take. Claims to provision count only if
 * the pod binds no existing volume there.
 */
export function capacityScore(
  sources: VolumeSources,
  shape: readonly UtilizationPoint[],
): (volumes: PodVolumes, node: Node) => number {
  const rate = ratioRate(shape.length > 0 ? shape : defaultShape)
  return (volumes, node) => {
    const classes = useByClass(sources, volumes, node)
    let sum = 0
    for (const { requested, capacity } of classes.values())
      sum += capacity === 0 ? rate(1, 1) : rate(requested, capacity)
    return classes.size === 0 ? 0 : Math.round(sum / classes.size)
  }
}

/** What `capacityScore` reads, as a phrase that completes "the node had". */
export function capacityText(sources: VolumeSources, volumes: PodVolumes | undefined, node: Node): string {
  const shares = [...(volumes ? useByClass(sources, volumes, node).values() : [])].map(
    ({ requested, capacity }) => `${capacity === 0 ? 100 : Math.round((100 * requested) / capacity)}%`,
  )
  return shares.length > 0 ? `storage that the claims fill to ${proseList(shares)}` : 'no known storage capacity'
}

function useByClass(
  sources: VolumeSources,
  { bindings, provisions }: PodVolumes,
  node: Node,
): Map<string, { requested: number; capacity: number }> {
  const classes = new Map<string, { requested: number; capacity: number }>()
  const add = (claim: PersistentVolumeClaim): { capacity: number } => {
    const use = classes.get(storageClassOf(claim)) ?? { requested: 0, capacity: 0 }
    use.requested += valueOf(requestedSize(claim))
    classes.set(storageClassOf(claim), use)
    return use
  }
  for (const { claim, volume } of bindings) add(claim).capacity += bytesOf(volume.spec?.capacity?.['storage'])
  for (const claim of bindings.length > 0 ? [] : provisions) {
    const storageClass = sources.classes.get(undefined, storageClassOf(claim))
    const segment = storageClass && capacityFor(sources, claim, storageClass, node)
    // The claims of a class share one segment.
    if (segment) add(claim).capacity = bytesOf(segment.capacity)
  }
  return classes
}
