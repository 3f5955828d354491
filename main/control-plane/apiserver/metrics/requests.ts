/** Request metrics. */
import type { Parts } from '../dependencies.ts'
import { durationBoundsMs } from '../pipeline/request-log.ts'
import type { RequestCount } from '../pipeline/request-log.ts'
import type { Labels, MetricsPage } from '../../../api/machinery/metrics/page.ts'

const boundsSeconds = durationBoundsMs.map((ms) => ms / 1000)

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
  const timed = [...log.counts.values()].filter(({ verb }) => verb !== 'WATCH' && verb !== 'CONNECT')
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
  page.family('apiserver_request_terminations_total', 'counter', 'ALPHA', 'Requests dropped to protect the server')
  for (const count of log.counts.values())
    if (count.code === 429 || count.code === 504)
      page.sample(
        'apiserver_request_terminations_total',
        {
          code: count.code,
          component: 'apiserver',
          group: count.group,
          resource: count.resource,
          scope: count.scope,
          subresource: count.subresource,
          verb: count.verb,
          version: count.version,
        },
        count.count,
      )
  page.family('apiserver_request_aborts_total', 'counter', 'ALPHA', 'Requests aborted by the server')
  for (const count of log.counts.values())
    if (count.code === 0)
      page.sample(
        'apiserver_request_aborts_total',
        {
          group: count.group,
          resource: count.resource,
          scope: count.scope,
          subresource: count.subresource,
          verb: count.verb,
          version: count.version,
        },
        count.count,
      )
  page.family('apiserver_request_total', 'counter', 'STABLE', 'Requests served')
  for (const count of log.counts.values())
    if (count.code !== 0)
      page.sample(
        'apiserver_request_total',
        {
          code: count.code,
          component: 'apiserver',
          dry_run: count.dryRun,
          group: count.group,
          resource: count.resource,
          scope: count.scope,
          subresource: count.subresource,
          verb: count.verb,
          version: count.version,
        },
        count.count,
      )
  const requested = new Set([...log.counts.values()].map((count) => `${count.group}/${count.resource}`))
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

interface Durations {
  readonly bounds: readonly number[]
  readonly counts: number[]
  sum: number
  count: number
}

/** Aggregates durations across status codes. Bucket bounds below `lowest` are omitted. */
function byDuration(counts: readonly RequestCount[], lowest = 0): [Labels, Durations][] {
  const skipped = boundsSeconds.findIndex((bound) => bound >= lowest)
  const bounds = boundsSeconds.slice(skipped)
  const found = new Map<string, [Labels, Durations]>()
  for (const { verb, group, version, resource, subresource, scope, dryRun, buckets, totalMs, count } of counts) {
    const key = `${verb}|${group}|${version}|${resource}|${subresource}|${scope}|${dryRun}`
    let entry = found.get(key)
    if (!entry)
      found.set(
        key,
        (entry = [
          { component: 'apiserver', dry_run: dryRun, group, resource, scope, subresource, verb, version },
          { bounds, counts: new Array<number>(bounds.length).fill(0), sum: 0, count: 0 },
        ]),
      )
    const [, durations] = entry
    buckets.forEach((number, index) => (durations.counts[Math.max(index - skipped, 0)]! += number))
    durations.sum += totalMs / 1000
    durations.count += count
  }
  return [...found.values()]
}
