import type { ControllerView, WorkQueueMetrics } from '../../../preload/contract/topics/controllers.ts'
import type { LeaderElection } from '../../api/client/leader-election.ts'
import { queueTotals } from '../../api/client/queue-totals.ts'
import { featureMetrics } from '../../api/machinery/metrics/feature-metrics.ts'
import { MetricsPage } from '../../api/machinery/metrics/page.ts'
import type { Release } from '../../api/machinery/releases.ts'

/** The /metrics page of a component with controllers. */
export function cloudMetricsText(
  component: string,
  views: readonly ControllerView[],
  election: LeaderElection | undefined,
  release: Release,
): string {
  const lines: string[] = []
  const totals = queueTotals(views.map(({ queue }) => queue))
  const metric = (
    name: string,
    type: 'counter' | 'gauge',
    help: string,
    valueOf: (queue: WorkQueueMetrics) => number,
  ): void => {
    lines.push(
      `# HELP ${name} ${help}`,
      `# TYPE ${name} ${type}`,
      ...totals.map((queue) => `${name}{name="${queue.name}"} ${valueOf(queue)}`),
    )
  }
  lines.push(
    '# HELP leader_election_master_status Gauge of if the reporting system is master of the relevant lease, 0 indicates backup, 1 indicates master.',
    '# TYPE leader_election_master_status gauge',
    `leader_election_master_status{name="${component}"} ${election?.isLeader ? 1 : 0}`,
  )
  metric('workqueue_adds_total', 'counter', 'Keys added to the queue', (queue) => queue.adds)
  metric('workqueue_depth', 'gauge', 'Current depth of workqueue', (queue) => queue.depth)
  metric('workqueue_retries_total', 'counter', 'Keys queued again after a failure', (queue) => queue.retries)
  metric(
    'workqueue_work_duration_seconds_sum',
    'counter',
    'Seconds spent processing a key',
    (queue) => queue.workDuration.sum / 1_000,
  )
  metric(
    'workqueue_work_duration_seconds_count',
    'counter',
    'How many items were processed.',
    (queue) => queue.workDuration.count,
  )
  const gates = new MetricsPage()
  featureMetrics(gates, release)
  return `${lines.join('\n')}\n${gates.text}`
}
