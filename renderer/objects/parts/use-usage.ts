import { computed, onScopeDispose, shallowRef, watch, type ComputedRef, type ShallowRef } from 'vue'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { typeOf } from '../../../main/explain/objects/relations/object-reader.ts'
import { trailKey } from '../../../main/explain/story/storyboard/life/source.ts'
import { buildUsageChart } from '../../../main/explain/usage/usage-chart.ts'
import type { UsageChart, UsageQuery } from '../../../preload/contract/topics/usage.ts'
import { readJson } from '../../shared/api/client.ts'
import { coalesce } from '../../shared/api/shared.ts'
import { isAvailable, isOffered } from '../../shared/bridge/availability.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { viewedAt } from '../../shared/bridge/past.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useTime } from '../../shared/stores/time.ts'
import { useWatchedPast } from '../../shared/stores/watched-past.ts'
import { useWatchedUsage } from '../../shared/stores/watched-usage.ts'
import type { DiskUsage, Usage } from './usage.ts'

/** Of the cluster's time. */
const refreshMs = 5_000
const diskPollMs = 15_000

/** Reads again when `inputs` or pods change, and as the shown instant moves. Undefined inputs read nothing. */
function useReading<T>(inputs: () => string | undefined, read: () => Promise<T>): ShallowRef<T | Error | undefined> {
  const cluster = useCluster()
  const time = useTime()
  const answer = shallowRef<T | Error>()
  let reads = 0
  let tookMs = 0
  async function refresh(): Promise<void> {
    const number = ++reads
    const startedAt = performance.now()
    const next = inputs() === undefined ? undefined : await read().catch((error: Error) => error)
    tookMs = performance.now() - startedAt
    if (number === reads) answer.value = next
  }
  // A workload of thousands of pods is read less often.
  const reload = coalesce(
    () => Math.min(refreshMs, Math.max(300, 10 * tookMs)),
    () => void refresh(),
  )
  const period = (): number => Math.floor(time.now / refreshMs)
  watch([inputs, viewedAt, period, () => time.paused, () => cluster.pods], () => reload.schedule())
  void refresh()
  onScopeDispose(() => reload.cancel())
  return answer
}

/** What the metrics API reported for pods or nodes at the shown instant, by name. */
export function useUsage(objects: () => readonly ApiObject[]): ComputedRef<Map<string, Usage>> {
  const watched = isOffered('time.usageAt') ? undefined : { usage: useWatchedUsage(), past: useWatchedPast() }
  const keys = computed(() =>
    objects()
      .filter((object) => ['Pod', 'Node'].includes(typeOf(object)))
      .map(({ metadata }) => trailKey(metadata.namespace, metadata.name)),
  )
  const answer = useReading(
    () => keys.value.join() || undefined,
    async () =>
      watched?.usage.getLog().read(keys.value, watched.past.now()) ??
      call('time.usageAt', { keys: keys.value, at: viewedAt.value }),
  )
  return computed(() => {
    const found = answer.value instanceof Error ? [] : (answer.value ?? [])
    return new Map(found.map(([key, { cpu, memory }]) => [key.split('/').at(-1)!, { cpu: cpu / 1e9, memory }]))
  })
}

/** The chart up to the shown instant. `version` changes when the object does. */
export function useUsageChart(
  query: () => UsageQuery,
  version: () => string,
): ShallowRef<UsageChart | Error | undefined> {
  const watched = isOffered('time.usageChart') ? undefined : { usage: useWatchedUsage(), past: useWatchedPast() }
  return useReading(
    () => JSON.stringify([query(), version()]),
    async () => {
      if (!watched) return call('time.usageChart', { ...query(), at: viewedAt.value })
      const { usage, past } = watched
      const source = { ...past.log.source(() => []), log: usage.getLog(), hasMetricsApi: usage.hasApi() }
      return buildUsageChart(query(), source, past.now())
    },
  )
}

/** A node's file system, from its kubelet. It has no past, and the window may not proxy to a real cluster's nodes. */
export function useNodeDisk(object: ApiObject): Readonly<ShallowRef<DiskUsage | undefined>> {
  const lab = useLab()
  const disk = shallowRef<DiskUsage>()
  const isReadable = (): boolean => typeOf(object) === 'Node' && lab.mayWatchAhead && isAvailable('api.request')
  async function poll(): Promise<void> {
    const path = `/api/v1/nodes/${object.metadata.name}/proxy/stats/summary`
    const summary = await readJson<{ node?: { fs?: DiskUsage } }>(path).catch(() => undefined)
    if (isReadable()) disk.value = summary?.node?.fs
  }
  watch(
    isReadable,
    (mayRead, _, onCleanup) => {
      disk.value = undefined
      if (!mayRead) return
      void poll()
      const timer = setInterval(() => document.hidden || void poll(), diskPollMs)
      onCleanup(() => clearInterval(timer))
    },
    { immediate: true },
  )
  return disk
}
