import { computed, reactive } from 'vue'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { usePaths } from '../../shared/api/collection.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { comparisonOf } from './desired-state.ts'
import { byUrgency, podsByOwner, workloadControllers, workloadOf, type Workload } from './workloads.ts'

/** Reactive, so do not destructure it. */
export interface Workloads {
  /** The most urgent first. */
  readonly all: readonly Workload[]
  readonly isLoading: boolean
}

const pathOf = (kind: string): string => comparisonOf(workloadControllers[kind]!)!.path

/** Watches the workloads of some kinds, with their pods. */
export function useWorkloads(kinds: () => readonly string[]): Workloads {
  const cluster = useCluster()
  // A Deployment owns its pods through ReplicaSets.
  const lists = usePaths(() => {
    const wanted = kinds()
    return [...new Set(wanted.includes('Deployment') ? [...wanted, 'ReplicaSet'] : wanted)].map(pathOf)
  })
  const objectsOf = (kind: string): readonly ApiObject[] => lists.value.get(pathOf(kind))?.items.value ?? []
  return reactive({
    all: computed(() => {
      const objects = kinds().flatMap(objectsOf)
      if (objects.length === 0) return []
      const pods = podsByOwner(cluster.pods, objectsOf('ReplicaSet'))
      return objects.map((object) => workloadOf(object, pods.get(object.metadata.uid!))).sort(byUrgency)
    }),
    isLoading: computed(
      () => cluster.state === 'loading' || [...lists.value.values()].some(({ state }) => state.value === 'loading'),
    ),
  }) as Workloads
}
