/** Request metrics. */
import type { Parts } from '../dependencies.ts'
import { requestTally } from '../../../../preload/contract/topics/api-server.ts'
import type { Total } from '../../../kernel/tally.ts'
import type { MetricLabel } from '../pipeline/request-labels.ts'
import type { Labels, MetricsPage } from '../../../api/machinery/metrics/page.ts'

type RequestTotal = Readonly<Total<MetricLabel>>

const boundsSeconds = requestTally.bounds!.map((ms) => ms / 1000)

export function requestMetrics(page: MetricsPage, { log, resources }: Parts): void {
  const { reads, writes } = log.inflight
  page.family(
    'apiserver_current_inflight_requests',
    'gauge',
    'STABLE',
    'Peak of concurrent requests in the past second',
  )
  page.sample('apiserver_current_inflight_requests', { request_kind: 'mutating' }, writes)
  page.sample('apiserver_current_inflight_requests', { request_kind: 'readOnly' }, reads)
  const running: Labels[] = []
  const counts: number[] = []
  const events: [Labels, number][] = []
  for (const { kind, stored } of resources.all()) {
    if (!stored) continue
    if (stored.sessions.size > 0) {
      running.push({
        component: 'apiserver',
        group: kind.group,
        resource: kind.plural,
        scope: 'cluster',
        subresource: '',
        verb: 'WATCH',
        version: kind.version,
      })
      counts.push(stored.sessions.size)
    }
    if (stored.shapes.sent > 0)
      events.push([{ group: kind.group, resource: kind.plural, version: kind.version }, stored.shapes.sent])
  }
  page.family('apiserver_longrunning_requests', 'gauge', 'STABLE', 'Open watches and other long-running requests')
  running.forEach((labels, index) => page.sample('apiserver_longrunning_requests', labels, counts[index]!))
  page.family('apiserver_request_duration_seconds', 'histogram', 'STABLE', 'Seconds taken to serve a request')
  const totals = [...log.tally.totals()]
  const timed = totals.filter(({ labels: { verb } }) => verb !== 'WATCH' && verb !== 'CONNECT')
  for (const [labels, histogram] of byDuration(timed))
    page.histogram('apiserver_request_duration_seconds', labels, histogram)
  page.family(
    'apiserver_request_sli_duration_seconds',
    'histogram',
    'ALPHA',
    'Seconds taken to serve a request, without webhooks and queueing',
  )
  for (const [{ dry_run: _left, ...labels }, histogram] of byDuration(timed, 0.05))
    page.histogram('apiserver_request_sli_duration_seconds', labels, histogram)
  /** Sums the totals that have the same labels on the page. A total for which there are none is left out. */
  function counter(name: string, labelsOf: (labels: RequestTotal['labels']) => Labels | false): void {
    const samples = new Map<string, [Labels, number]>()
    for (const total of totals) {
      const labels = labelsOf(total.labels)
      const key = JSON.stringify(labels)
      if (labels) samples.set(key, [labels, total.count + (samples.get(key)?.[1] ?? 0)])
    }
    for (const [labels, count] of samples.values()) page.sample(name, labels, count)
  }
  page.family('apiserver_request_terminations_total', 'counter', 'ALPHA', 'Requests dropped to protect the server')
  counter(
    'apiserver_request_terminations_total',
    ({ code, ...rest }) => (code === '429' || code === '504') && { code, component: 'apiserver', ...targetOf(rest) },
  )
  page.family('apiserver_request_aborts_total', 'counter', 'ALPHA', 'Requests aborted by the server')
  counter('apiserver_request_aborts_total', (labels) => labels.code === '0' && targetOf(labels))
  page.family('apiserver_request_total', 'counter', 'STABLE', 'Requests served')
  counter(
    'apiserver_request_total',
    ({ code, ...rest }) => code !== '0' && { code, component: 'apiserver', dry_run: rest.dryRun, ...targetOf(rest) },
  )
  const requested = new Set(totals.map(({ labels }) => `${labels.group}/${labels.resource}`))
  page.family(
    'apiserver_requested_deprecated_apis',
    'gauge',
    'STABLE',
    '1 for each deprecated API that a client has used',
  )
  for (const { kind } of resources.all())
    if (kind.deprecation !== undefined && requested.has(`${kind.group}/${kind.plural}`))
      page.sample(
        'apiserver_requested_deprecated_apis',
        { group: kind.group, removed_release: '', resource: kind.plural, subresource: '', version: kind.version },
        1,
      )
  log.responseSizes.writeTo(page)
  page.family('apiserver_watch_events_total', 'counter', 'ALPHA', 'Events delivered to watchers')
  for (const [labels, sent] of events) page.sample('apiserver_watch_events_total', labels, sent)
}

function targetOf(labels: Omit<RequestTotal['labels'], 'code'>): Labels {
  const { group, resource, scope, subresource, verb, version } = labels
  return { group, resource, scope, subresource, verb, version }
}

interface Durations {
  readonly bounds: readonly number[]
  readonly counts: number[]
  sum: number
  count: number
}

/** Aggregates durations across status codes. Bucket bounds below `lowest` are omitted. */
function byDuration(totals: readonly RequestTotal[], lowest = 0): [Labels, Durations][] {
  const skipped = boundsSeconds.findIndex((bound) => bound >= lowest)
  const bounds = boundsSeconds.slice(skipped)
  const found = new Map<string, [Labels, Durations]>()
  for (const { labels: all, buckets, sum: totalMs, count } of totals) {
    const labels = { component: 'apiserver', dry_run: all.dryRun, ...targetOf(all) }
    const key = JSON.stringify(labels)
    let entry = found.get(key)
    if (!entry)
      found.set(key, (entry = [labels, { bounds, counts: new Array<number>(bounds.length).fill(0), sum: 0, count: 0 }]))
    const [, durations] = entry
    buckets.forEach((number, index) => (durations.counts[Math.max(index - skipped, 0)]! += number))
    durations.sum += totalMs / 1000
    durations.count += count
  }
  return [...found.values()]
}
