import type { QueuedPodView, QueuesView } from '../../../preload/contract/topics/scheduler.ts'
import { clientFamilies, type ClientMetrics } from '../../api/client/client-metrics.ts'
import { MetricsPage } from '../../api/machinery/metrics/page.ts'
import { processMetrics } from '../../api/machinery/metrics/process-metrics.ts'
import type { ProcessStats } from '../../api/machinery/metrics/process-metrics.ts'
import { writeQueue } from './metrics.ts'
import type { Scheduler } from './scheduler.ts'
import type { QueueEntry } from './queue/queue-entry.ts'
import { featureMetrics } from '../../api/machinery/metrics/feature-metrics.ts'
import { nearestRelease } from '../../api/machinery/releases.ts'

const podsShown = 100
const movesShown = 60

export interface SchedulerFacts {
  readonly leading: boolean
  readonly version: string
  readonly process: ProcessStats
  readonly requests: ClientMetrics
  /** The API server's host:port. */
  readonly host: string
  readonly now: number
}

/** The bounded, plain data for the scheduling queue dashboard. */
export function queuesView(scheduler: Scheduler): QueuesView {
  const { queue, cache, metrics } = scheduler
  const { active, backoff, unschedulable } = queue.entries()
  const view = (entry: QueueEntry): QueuedPodView => ({
    pod: `${entry.info.namespace}/${entry.info.pod.metadata.name}`,
    uid: entry.info.uid,
    priority: entry.info.priority,
    since: entry.timestamp,
    attempts: entry.attempts,
    ...(entry.backoffUntil > entry.timestamp && { until: entry.backoffUntil }),
    plugins: entry.gatedBy ? [entry.gatedBy.plugin] : [...entry.pendingPlugins, ...entry.unschedulablePlugins],
    gated: entry.gatedBy !== undefined,
    message: entry.gatedBy?.message ?? entry.lastMessage,
    nominatedNode: queue.nominator.nodeOf(entry.info.uid) ?? '',
  })
  return {
    counts: {
      ...queue.counts,
      binding: scheduler.binding,
      waitingOnPermit: scheduler.waitingPods.size,
      nominated: queue.nominator.size,
    },
    active: active.slice(0, podsShown).map(view),
    backoff: backoff.slice(0, podsShown).map(view),
    unschedulable: unschedulable.slice(0, podsShown).map(view),
    moves: queue.moves.slice(-movesShown).reverse(),
    cache: { nodes: cache.nodes.length, pods: cache.podCount, assumed: cache.assumedCount },
    attempts: metrics.results,
    preemption: { attempts: metrics.preemptionAttempts, victims: metrics.preemptionVictims.sum },
  }
}

/** The /metrics page. */
export function schedulerMetrics(
  { cache, queue, binding, metrics }: Scheduler,
  { leading, version, process, requests, host, now }: SchedulerFacts,
): string {
  const page = new MetricsPage()
  page.family('kubernetes_build_info', 'gauge', 'ALPHA', 'Always 1; the labels describe the build')
  const [major = '', minor = ''] = version.replace(/^v/, '').split('.')
  page.sample(
    'kubernetes_build_info',
    { compiler: 'gc', git_version: version, major, minor, platform: 'linux/amd64' },
    1,
  )
  featureMetrics(page, nearestRelease(version))
  page.family(
    'leader_election_master_status',
    'gauge',
    'ALPHA',
    '1 while this instance holds the named lease, otherwise 0',
  )
  page.sample('leader_election_master_status', { name: 'kube-scheduler' }, leading ? 1 : 0)
  processMetrics(page, process, now)
  for (const { name, type, help, write } of clientFamilies(requests, host)) {
    page.family(name, type, 'ALPHA', help)
    write(page)
  }
  page.family('scheduler_cache_size', 'gauge', 'ALPHA', 'Entries in the scheduler cache')
  for (const [type, size] of Object.entries({
    assumed_pods: cache.assumedCount,
    nodes: cache.nodes.length,
    pods: cache.podCount,
  }))
    page.sample('scheduler_cache_size', { type }, size)
  page.family('scheduler_goroutines', 'gauge', 'ALPHA', 'Background tasks in progress')
  page.sample('scheduler_goroutines', { operation: 'binding' }, binding)
  writeQueue(page, queue)
  metrics.writeTo(page)
  return page.text
}
