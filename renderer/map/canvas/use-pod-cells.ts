import { computed, type ComputedRef } from 'vue'
import { referenceTo, type ApiObject } from '../../../main/explain/objects/object.ts'
import { isSystem } from '../../../main/explain/objects/workloads.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import type { Rect } from './geometry.ts'
import type { MachineBox } from './node-layout.ts'
import { layOutOpenPod, layOutPods, type PodCell } from './pod-layout.ts'

/**
 * Where each card's pods stand. A system pod is folded into its node's count, unless it fails, is selected or
 * `isWanted`.
 */
export function usePodCells(
  boxes: () => readonly MachineBox[],
  podsOf: (machine: string) => readonly ApiObject[],
  isWanted: (pod: ApiObject) => boolean,
  openPod: () => ApiObject | undefined,
): ComputedRef<ReadonlyMap<string, readonly PodCell[]>> {
  const cluster = useCluster()
  const lab = useLab()
  const navigation = useNavigation()
  const isShown = (pod: ApiObject): boolean =>
    !isSystem(pod) ||
    isWanted(pod) ||
    navigation.isSelected(referenceTo(pod)) ||
    (!lab.isStarting && cluster.health(pod).mark === 'failed')
  // A node whose pods are unchanged keeps its cells, and so is not drawn again.
  const known = new WeakMap<Rect, { readonly pods: readonly ApiObject[]; readonly cells: readonly PodCell[] }>()
  function cellsOf(name: string, area: Rect): readonly PodCell[] {
    const pods = podsOf(name).filter(isShown)
    const open = openPod()
    if (open)
      return layOutOpenPod(
        open,
        pods.filter((pod) => pod !== open),
        area,
      )
    const before = known.get(area)
    if (before?.pods.length !== pods.length || pods.some((pod, index) => pod !== before.pods[index]))
      known.set(area, { pods, cells: layOutPods(pods, area) })
    return known.get(area)!.cells
  }
  return computed(
    () => new Map(boxes().flatMap(({ name, podArea }) => (podArea ? [[name, cellsOf(name, podArea)] as const] : []))),
  )
}
