import type { ControllerView, WorkQueueMetrics } from '../../../preload/contract/topics/controllers.ts'
import type { LeaderElection } from '../../api/client/leader-election.ts'
import { queueTotals } from '../../api/client/queue-totals.ts'
import { textResponse, type HttpHandler } from '../../kernel/http.ts'

/** /healthz, /livez, /readyz and /metrics of a component with controllers. */
export function cloudMetricsHandler(
  component: string,
  controllers: () => readonly ControllerView[],
  election: () => LeaderElection | undefined,
): HttpHandler {
  return (exchange) => {
    const path = exchange.request.path.split('?')[0]!
    if (path === '/healthz' || path === '/livez' || path === '/readyz') exchange.respond(textResponse(200, 'ok'))
    else if (path === '/metrics')
      exchange.respond(
        textResponse(200, text(component, controllers(), election()), 'text/plain; version=0.0.4; charset=utf-8'),
      )
    else exchange.respond(textResponse(404, '404 page not found\n'))
  }
}

function text(component: string, views: readonly ControllerView[], election: LeaderElection | undefined): string {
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
  return `${lines.join('\n')}\n`
}
