import { computed } from 'vue'
import { keyOf, type ApiObject, type ObjectReference } from '../../../main/explain/objects/object.ts'
import { usePath } from '../../shared/api/collection.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { claimsOfPod, localClaims } from './node-tags.ts'

const none: readonly ObjectReference[] = []

/** The claims on a node: those whose volume is there, and those that its pods mount. */
export function useNodeClaims(): (
  node: ApiObject | undefined,
  pods: readonly ApiObject[],
) => readonly ObjectReference[] {
  const cluster = useCluster()
  const lab = useLab()
  const isWanted = computed(
    () => !lab.isStarting && (lab.mayWatchAhead || cluster.pods.some((pod) => claimsOfPod(pod).length > 0)),
  )
  const volumes = usePath(() => (isWanted.value ? '/api/v1/persistentvolumes' : undefined))
  /** Nodes report their status often, and only their names and labels matter here. */
  const nodes = computed<readonly ApiObject[]>((previous) => {
    const isSame = ({ metadata }: ApiObject, index: number): boolean => {
      const before = previous![index]!.metadata
      return (
        before === metadata ||
        JSON.stringify([before.name, before.labels]) === JSON.stringify([metadata.name, metadata.labels])
      )
    }
    return previous?.length === cluster.nodes.length && cluster.nodes.every(isSame) ? previous : cluster.nodes
  })
  const local = computed(() =>
    volumes.items.value.length > 0 ? localClaims(volumes.items.value, nodes.value) : undefined,
  )
  return (node, pods) => {
    const all = [...(local.value?.get(node?.metadata.name ?? '') ?? []), ...pods.flatMap(claimsOfPod)]
    return all.length > 0 ? [...new Map(all.map((each) => [keyOf(each), each])).values()] : none
  }
}
