import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import type { Endpoint, EndpointSlice } from '../../../api/generated/types.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'

/** By default, a Service with more endpoints has a second slice, so a story counts them only below this. */
const sliceSize = 100

/** What a write did to an EndpointSlice. */
export interface EndpointChanges {
  /** The pods that became ready endpoints, and those that ceased to be. */
  readonly added: readonly ObjectKey[]
  readonly removed: readonly ObjectKey[]
  /** How the removed ones stand in the slice now. */
  readonly removal: 'terminating' | 'unready' | 'unlisted' | 'mixed'
  readonly service: ObjectKey | undefined
  /** Its ready pods afterwards. */
  readonly ready: number
  /** It has room left, so it is taken to hold all of the Service's endpoints. */
  readonly isWhole: boolean
}

const podOf = ({ targetRef }: Endpoint): ObjectKey => `Pod/${targetRef?.namespace ?? ''}/${targetRef?.name}`

function readyPods(slice: EndpointSlice | undefined): Set<ObjectKey> {
  const pods = new Set<ObjectKey>()
  for (const endpoint of slice?.endpoints ?? [])
    if (endpoint.targetRef?.kind === 'Pod' && endpoint.conditions?.ready !== false) pods.add(podOf(endpoint))
  return pods
}

function removalOf(removed: readonly ObjectKey[], endpoints: readonly Endpoint[]): EndpointChanges['removal'] {
  const states = new Set(
    removed.map((pod) => {
      const listed = endpoints.find((each) => podOf(each) === pod)
      return !listed ? 'unlisted' : listed.conditions?.terminating ? 'terminating' : 'unready'
    }),
  )
  return states.size === 1 ? [...states][0]! : 'mixed'
}

export function endpointChanges(before: KubeObject | undefined, after: KubeObject | undefined): EndpointChanges {
  const [earlier, later] = [before as EndpointSlice | undefined, after as EndpointSlice | undefined]
  const [old, next] = [readyPods(earlier), readyPods(later)]
  const removed = [...old].filter((pod) => !next.has(pod))
  const { namespace, labels } = (after ?? before)!.metadata
  const service = labels?.['kubernetes.io/service-name']
  return {
    added: [...next].filter((pod) => !old.has(pod)),
    removed,
    removal: removalOf(removed, later?.endpoints ?? []),
    service: service === undefined ? undefined : `Service/${namespace}/${service}`,
    ready: next.size,
    isWhole: Math.max(earlier?.endpoints?.length ?? 0, later?.endpoints?.length ?? 0) < sliceSize,
  }
}
