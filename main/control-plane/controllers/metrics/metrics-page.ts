import type {
  ControllerView,
  DurationHistogram,
  WorkQueueMetrics,
} from '../../../../preload/contract/topics/controllers.ts'
import { clientFamilies, type ClientMetrics } from '../../../api/client/client-metrics.ts'
import type { LeaderElection } from '../../../api/client/leader-election.ts'
import { queueTotals } from '../../../api/client/queue-totals.ts'
import { durationBoundsSeconds } from '../../../api/client/work-queue.ts'
import { compareBytes } from '../../../api/machinery/go-text.ts'
import type { MetricFamily, MetricSet } from '../../../api/machinery/metrics/metric-set.ts'
import { MetricsPage, type Histogram, type Labels, type MetricType } from '../../../api/machinery/metrics/page.ts'
import { processMetrics, type ProcessStats } from '../../../api/machinery/metrics/process-metrics.ts'
import { featureMetricName, featureMetrics } from '../../../api/machinery/metrics/feature-metrics.ts'
import { nearestRelease } from '../../../api/machinery/releases.ts'

export interface ManagerFacts {
  readonly controllers: readonly ControllerView[]
  /** The metrics of individual controllers. */
  readonly metrics: readonly MetricSet[]
  readonly election: LeaderElection | undefined
  readonly client: ClientMetrics
  /** The API server's host:port, for the `host` label. */
  readonly host: string
  readonly process: ProcessStats
  /** Virtual ms since the epoch. */
  readonly now: number
  readonly version: string
}

/**
 * The controller manager's /metrics in Prometheus text format, sorted by upstream's metric names: work queues, API
 * requests, leader election, running controllers and their own metrics.
 */
export function metricsText(facts: ManagerFacts): string {
  const families: MetricFamily[] = facts.metrics.flatMap((set) => set.families)
  const family = (name: string, type: MetricType, help: string, write: (page: MetricsPage) => void): void => {
    families.push({
      name,
      writeTo: (page) => {
        page.family(name, type, 'ALPHA', help)
        write(page)
      },
    })
  }
  queueFamilies(facts.controllers, family)
  processFamilies(facts, family)
  families.push({
    name: 'process_cpu_seconds_total',
    writeTo: (page) => processMetrics(page, facts.process, facts.now),
  })
  families.push({ name: featureMetricName, writeTo: (page) => featureMetrics(page, nearestRelease(facts.version)) })
  const page = new MetricsPage()
  for (const each of families.sort((a, b) => compareBytes(a.name, b.name))) each.writeTo(page)
  return page.text
}

type AddFamily = (name: string, type: MetricType, help: string, write: (page: MetricsPage) => void) => void

function processFamilies({ controllers, election, client, host, version }: ManagerFacts, family: AddFamily): void {
  const one = (name: string, type: MetricType, help: string, labels: Labels, value: number): void =>
    family(name, type, help, (page) => page.sample(name, labels, value))
  const [major = '', minor = ''] = version.replace(/^v/, '').split('.')
  one(
    'kubernetes_build_info',
    'gauge',
    'Always 1; the labels describe the build',
    { compiler: 'gc', git_version: version, major, minor, platform: 'linux/amd64' },
    1,
  )
  if (election)
    one(
      'leader_election_master_status',
      'gauge',
      '1 while this instance holds the named lease, otherwise 0',
      { name: 'kube-controller-manager' },
      election.isLeader ? 1 : 0,
    )
  for (const each of clientFamilies(client, host)) family(each.name, each.type, each.help, each.write)
  family('running_managed_controllers', 'gauge', '1 for each controller that runs here', (page) => {
    // Only node-ipam-controller reports this metric.
    for (const { name, running } of controllers)
      if (name === 'node-ipam-controller')
        page.sample(
          'running_managed_controllers',
          { manager: 'kube-controller-manager', name: 'nodeipam' },
          running ? 1 : 0,
        )
  })
}

function queueFamilies(controllers: readonly ControllerView[], family: AddFamily): void {
  const totals = queueTotals(controllers.map(({ queue }) => queue))
  const queues = (name: string, type: MetricType, help: string, valueOf: (queue: WorkQueueMetrics) => number): void => {
    family(name, type, help, (page) =>
      totals.forEach((queue) => page.sample(name, { name: queue.name }, valueOf(queue))),
    )
  }
  const durations = (name: string, help: string, of: (queue: WorkQueueMetrics) => DurationHistogram): void => {
    const histogramOf = ({ counts, sum, count }: DurationHistogram): Histogram => ({
      bounds: durationBoundsSeconds,
      counts,
      sum: sum / 1000,
      count,
    })
    family(name, 'histogram', help, (page) =>
      totals.forEach((queue) => page.histogram(name, { name: queue.name }, histogramOf(of(queue)))),
    )
  }
  queues('workqueue_adds_total', 'counter', 'Keys added to the queue', (queue) => queue.adds)
  queues('workqueue_depth', 'gauge', 'Current depth of workqueue', (queue) => queue.depth)
  queues(
    'workqueue_longest_running_processor_seconds',
    'gauge',
    'Age in seconds of the oldest unfinished reconcile',
    (queue) => queue.longestRunningMs / 1000,
  )
  durations(
    'workqueue_queue_duration_seconds',
    'Seconds that a key waited in the queue',
    (queue) => queue.queueDuration,
  )
  queues('workqueue_retries_total', 'counter', 'Keys queued again after a failure', (queue) => queue.retries)
  queues(
    'workqueue_unfinished_work_seconds',
    'gauge',
    'Summed age in seconds of unfinished reconciles',
    (queue) => queue.unfinishedMs / 1000,
  )
  durations('workqueue_work_duration_seconds', 'Seconds spent processing a key', (queue) => queue.workDuration)
}
