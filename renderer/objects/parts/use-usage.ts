import { computed, shallowRef, watch, type ComputedRef, type ShallowRef } from 'vue'
import type { NodeMetrics, PodMetrics } from '../../../main/api/generated/types.ts'
import { readJson } from '../../shared/api/client.ts'
import { resourcePath, useDiscovery } from '../../shared/api/discovery.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { isAvailable } from '../../shared/bridge/availability.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { typeOf } from '../../../main/explain/objects/relations/object-reader.ts'
import { labelQueryOf, queryText } from '../../../main/explain/objects/relations/selectors.ts'
import type { DiskUsage, Usage } from './usage.ts'
import { amountOf } from './sections/amounts.ts'

type Metrics = Partial<NodeMetrics & PodMetrics>

const pollMs = 15_000
/** The metrics API does not page its lists. */
const podsMax = 200

/** Usage has no watch and no past. */
function usePolled<T>(present: () => string | undefined): Readonly<ShallowRef<T | undefined>> {
  const answer = shallowRef<T>()
  const path = (): string | undefined => (isAvailable('api.request') ? present() : undefined)
  async function poll(from: string): Promise<void> {
    // A new pod has no metrics yet.
    const read = await readJson<T>(from).catch(() => undefined)
    if (from === path()) answer.value = read
  }
  watch(
    path,
    (from, _, onCleanup) => {
      answer.value = undefined
      if (!from) return
      void poll(from)
      const timer = setInterval(() => document.hidden || void poll(from), pollMs)
      onCleanup(() => clearInterval(timer))
    },
    { immediate: true },
  )
  return answer
}

function useMetricsPath(type: string, namespace: string | undefined, name?: string): () => string | undefined {
  const discovery = useDiscovery()
  return () => {
    const resource = discovery.resources.find(
      ({ group, kind }) => group === 'metrics.k8s.io' && kind === `${type}Metrics`,
    )
    return resource && resourcePath(resource, namespace, name)
  }
}

function usageOf(metrics: Metrics): Usage {
  const total = (name: string): number =>
    (metrics.containers ?? [metrics]).map((part) => amountOf(part.usage?.[name])).reduce((a, b) => a + b, 0)
  return { cpu: total('cpu'), memory: total('memory') }
}

/** A pod's or node's usage, while the cluster serves the metrics API. */
export function useUsage(object: ApiObject): ComputedRef<Usage | undefined> {
  const metrics = usePolled<Metrics>(useMetricsPath(typeOf(object), object.metadata.namespace, object.metadata.name))
  return computed(() => metrics.value && usageOf(metrics.value))
}

/** The usage of the pods that an object selects, by name. */
export function useSelectedUsage(object: () => ApiObject, podCount: () => number): ComputedRef<Map<string, Usage>> {
  const path = useMetricsPath('Pod', object().metadata.namespace)
  const list = usePolled<{ items: (Metrics & ApiObject)[] }>(() => {
    const query = labelQueryOf(object())
    if (query?.type !== 'Pod' || podCount() === 0 || podCount() > podsMax || !path()) return undefined
    return `${path()}?labelSelector=${encodeURIComponent(queryText(query))}`
  })
  return computed(() => new Map(list.value?.items.map((each) => [each.metadata.name, usageOf(each)])))
}

/** A node's file system, from its kubelet. The window may not proxy to a real cluster's nodes. */
export function useNodeDisk(object: ApiObject): ComputedRef<DiskUsage | undefined> {
  const lab = useLab()
  const summary = usePolled<{ node?: { fs?: DiskUsage | undefined } }>(() =>
    typeOf(object) === 'Node' && lab.mayWatchAhead
      ? `/api/v1/nodes/${object.metadata.name}/proxy/stats/summary`
      : undefined,
  )
  return computed(() => summary.value?.node?.fs)
}
