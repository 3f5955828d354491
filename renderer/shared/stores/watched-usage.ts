import { defineStore } from 'pinia'
import { shallowReactive, watch } from 'vue'
import type { NodeMetrics, PodMetrics } from '../../../main/api/generated/types.ts'
import { bytesOf, parseQuantity } from '../../../main/api/machinery/quantity.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { trailKey } from '../../../main/explain/story/storyboard/life/source.ts'
import { UsageLog } from '../../../main/explain/objects/usage-log.ts'
import type { UsageReading } from '../../../preload/contract/topics/usage.ts'
import { ApiError, readJson } from '../api/client.ts'
import { resourcePath, useDiscovery, type Resource } from '../api/discovery.ts'
import { useCluster } from './cluster.ts'
import { useNavigation } from './navigation.ts'
import { useWatchedPast } from './watched-past.ts'

type Metrics = ApiObject & Partial<Pick<NodeMetrics, 'usage'> & Pick<PodMetrics, 'containers'>>

const pollMs = 15_000
/** The metrics API does not page its lists. With more pods than this, only the inspected namespace is read. */
export const polledPodsMax = 2_000

function listReadings({ metadata, usage, containers }: Metrics): UsageReading[] {
  return (containers ?? [{ name: '', usage }]).map((part) => ({
    key: trailKey(metadata.namespace, metadata.name),
    container: part.name ?? '',
    cpu: Number(parseQuantity(part.usage?.['cpu'] ?? 0)?.nano ?? 0),
    memory: bytesOf(part.usage?.['memory']),
  }))
}

/** The usage of a cluster that has no timeline: what its metrics API has answered since the window connected. */
export const useWatchedUsage = defineStore('watched-usage', () => {
  const cluster = useCluster()
  const discovery = useDiscovery()
  const navigation = useNavigation()
  const past = useWatchedPast()
  const log = new UsageLog()
  /** Why the last request for `NodeMetrics` or `PodMetrics` failed. */
  const failures = shallowReactive(new Map<string, Error>())
  const forbidden = new Set<string>()
  const findResource = (kind: string): Resource | undefined =>
    discovery.resources.find((each) => each.group === 'metrics.k8s.io' && each.kind === kind)
  const hasApi = (): boolean => findResource('PodMetrics') !== undefined
  const isLarge = (): boolean => cluster.pods.length > polledPodsMax

  async function list(kind: string, namespace?: string): Promise<Metrics[] | undefined> {
    const resource = findResource(kind)
    const path = resource && resourcePath(resource, namespace)
    if (!path || forbidden.has(path)) return undefined
    try {
      const { items } = await readJson<{ items: Metrics[] }>(path)
      failures.delete(kind)
      return items
    } catch (error) {
      failures.set(kind, error as Error)
      // Asking again would only fill the cluster's audit log.
      if (error instanceof ApiError && error.code === 403) forbidden.add(path)
      return undefined
    }
  }

  let namespace: string | undefined
  /** Returns the time until the next round, which is longer for a longer list. */
  async function poll(): Promise<number> {
    const { selection } = navigation
    if (selection?.type === 'object') namespace = selection.reference.namespace || namespace
    const pods = isLarge() ? namespace !== undefined && list('PodMetrics', namespace) : list('PodMetrics')
    const lists = await Promise.all([list('NodeMetrics'), pods])
    const items = lists.flatMap((each) => each || [])
    const periodMs = pollMs * Math.max(1, Math.ceil(items.length / polledPodsMax))
    if (lists.some(Boolean)) log.record(past.now(), periodMs, items.flatMap(listReadings))
    return periodMs
  }

  watch(
    // The number of pods decides what to ask for.
    () => hasApi() && cluster.podsState !== 'loading',
    (isReady, _, onCleanup) => {
      let timer: ReturnType<typeof setTimeout> | undefined
      let isStopped = false
      onCleanup(() => {
        isStopped = true
        clearTimeout(timer)
      })
      const repeat = async (): Promise<void> => {
        const periodMs = await poll()
        if (!isStopped) timer = setTimeout(() => void repeat(), periodMs)
      }
      if (isReady) void repeat()
    },
    { immediate: true },
  )
  return { getLog: () => log, failures, hasApi, isLarge }
})
