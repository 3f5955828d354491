import type { Pod } from '../../../main/api/generated/types.ts'
import { keyOf } from '../../../main/api/machinery/object.ts'
import { isPodReady } from '../../../main/api/machinery/pod.ts'
import { useCluster } from '../../shared/stores/cluster.ts'

const states = {
  ready: { mark: 'running', text: 'ready' },
  unready: { mark: 'pending', text: 'not ready' },
  stopping: { mark: 'terminating', text: 'stopping' },
  deleted: { mark: 'unknown', text: 'deleted' },
} as const

export type PodState = (typeof states)[keyof typeof states]

/** Reads the state of an endpoint's pod, `namespace/name`, from the API. */
export function usePodState(): (key: string) => PodState | undefined {
  const cluster = useCluster()
  return (key) => {
    if (cluster.podsState !== 'live') return undefined
    const pod = cluster.pods.find((each) => keyOf(each) === key)
    if (!pod) return states.deleted
    if (pod.metadata.deletionTimestamp) return states.stopping
    return isPodReady(pod as Pod) ? states.ready : states.unready
  }
}
