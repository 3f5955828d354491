import { computed, type ComputedRef } from 'vue'
import type { EndpointSlice, Pod, ServiceSpec } from '../../../main/api/generated/types.ts'
import type { TrafficTarget } from '../../../preload/contract/traffic.ts'
import { referenceOf } from '../../experiments/traffic/actions.ts'
import { useTraffic } from '../../experiments/traffic/store.ts'
import { usePath, usePaths } from '../../shared/api/collection.ts'
import { nameKey, type ApiObject } from '../../../main/explain/objects/object.ts'
import { isSystem, selects } from '../../../main/explain/objects/workloads.ts'
import { apiOutage } from '../../shared/stores/api-server-health.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { targetKey } from './load.ts'
import { isReady, inPastOnly } from './past-counts.ts'
import { isOffered } from '../../shared/bridge/availability.ts'

export interface Endpoint {
  readonly address: string
  readonly ready: boolean
  /** `namespace/name`. Absent for an address that is no pod's. */
  readonly pod?: string | undefined
}

/** A Service, or an Ingress or route that gets traffic. */
export interface MapService {
  readonly key: string
  readonly target: TrafficTarget
  /** Only a Service has these. */
  readonly object?: ApiObject | undefined
  /** From its EndpointSlices, which may differ from its selector. Undefined while they are not known. */
  readonly endpoints?: readonly Endpoint[] | undefined
  /** In the past: its endpoints have not caught up with its pods. */
  readonly isBehind?: boolean | undefined
}

const slicesPath = (namespace: string): string => `/apis/discovery.k8s.io/v1/namespaces/${namespace}/endpointslices`

interface Candidate extends Omit<MapService, 'endpoints'> {
  /** The selected one ranks highest, then those with traffic. */
  readonly rank: number
}

/** The user's Services, and whatever else gets traffic. */
export function useServiceCandidates(): ComputedRef<readonly Candidate[]> {
  const navigation = useNavigation()
  const traffic = useTraffic()
  const services = usePath(() => '/api/v1/services')
  const isSelected = (target: TrafficTarget): boolean => navigation.isSelected(referenceOf(target))
  /** A string, so that each second's results do not redraw the Services. */
  const targeted = computed(() =>
    JSON.stringify(traffic.runs.flatMap(({ run }) => (run.stoppedAt === undefined ? run.target : []))),
  )
  return computed(() => {
    const targets = new Map((JSON.parse(targeted.value) as TrafficTarget[]).map((each) => [targetKey(each), each]))
    const own = services.items.value.flatMap((object): Candidate | [] => {
      const { name, namespace = '' } = object.metadata
      const target: TrafficTarget = { kind: 'Service', namespace, name }
      const key = targetKey(target)
      const rank = Number(targets.delete(key)) + 2 * Number(isSelected(target))
      return rank > 0 || !isSystem(object) ? { key, target, object, rank } : []
    })
    return [...own, ...[...targets].map(([key, target]) => ({ key, target, rank: 1 }))]
  })
}

/** What the EndpointSlice controller makes of these pods. Undefined for a Service that it does not manage. */
function selectedEndpoints(service: ApiObject, pods: readonly ApiObject[]): Endpoint[] | undefined {
  const { type, selector = {}, publishNotReadyAddresses = false } = (service.spec ?? {}) as ServiceSpec
  if (type === 'ExternalName' || Object.keys(selector).length === 0 || pods.length === 0) return undefined
  return pods.flatMap((pod) => {
    const { podIP, phase } = (pod as Pod).status ?? {}
    if (!podIP || phase === 'Succeeded' || phase === 'Failed' || !selects(service, pod)) return []
    const ready = publishNotReadyAddresses || isReady(pod)
    return { address: podIP, ready, pod: nameKey(pod) }
  })
}

const readyCount = (all: readonly Endpoint[]): number => all.filter(({ ready }) => ready).length

/** As many candidates as have a place, with their endpoints. A broken Service gets its place before a healthy one. */
export function useMapServices(
  all: ComputedRef<readonly Candidate[]>,
  places: () => number,
): ComputedRef<readonly MapService[]> {
  const cluster = useCluster()
  const lab = useLab()
  const isApiDown = computed(
    () => isOffered('observe.machinery') && apiOutage(lab.named('kube-apiserver')) !== undefined,
  )
  const chosen = computed(() => {
    if (all.value.length <= places()) return all.value
    const ranked = all.value.map((each) => {
      const mark = each.object ? cluster.health(each.object).mark : 'running'
      return { each, rank: 3 * each.rank + (mark === 'failed' ? 2 : Number(mark !== 'running')) }
    })
    const kept = new Set(
      ranked
        .sort((a, b) => b.rank - a.rank)
        .slice(0, places())
        .map(({ each }) => each),
    )
    return all.value.filter((each) => kept.has(each))
  })
  const paths = computed(() => [...new Set(chosen.value.map(({ target }) => slicesPath(target.namespace)))].join(' '))
  const slices = usePaths(() => paths.value.split(' ').filter(Boolean))

  function endpointsOf({ namespace, name }: TrafficTarget, service: ApiObject): Endpoint[] | undefined {
    const collection = slices.value.get(slicesPath(namespace))
    const items = collection?.items.value ?? []
    if (!collection || collection.state.value === 'loading' || (collection.error.value && items.length === 0))
      // The nodes' rules outlive the API server, so the last known pods stand in for slices that were never read.
      return isApiDown.value ? selectedEndpoints(service, cluster.pods) : undefined
    const endpoints = items
      .filter(({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === name)
      .flatMap((slice) => (slice as unknown as EndpointSlice).endpoints ?? [])
      .map(({ addresses: [address = ''], conditions, targetRef }) => ({
        address,
        ready: conditions?.ready !== false,
        pod: targetRef?.kind === 'Pod' ? `${targetRef.namespace ?? namespace}/${targetRef.name}` : undefined,
      }))
    // A dual-stack Service lists each pod twice.
    return [...new Map(endpoints.map((each) => [each.pod ?? each.address, each])).values()]
  }
  return computed(() =>
    chosen.value.map(({ key, target, object }) => {
      const endpoints = object && endpointsOf(target, object)
      if (!object || !endpoints) return { key, target, object, endpoints }
      const isBehind = inPastOnly(
        () => readyCount(endpoints) !== readyCount(selectedEndpoints(object, cluster.pods) ?? endpoints),
      )
      return { key, target, object, endpoints, isBehind }
    }),
  )
}
