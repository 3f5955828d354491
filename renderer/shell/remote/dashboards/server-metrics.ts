import { bytesText, countText } from '../../../../main/text/number.ts'
import { durationText } from '../../../../main/text/time.ts'
import { samplesOf, total, totalsBy } from './metrics.ts'

export interface MetricsView {
  readonly vitals: readonly { readonly label: string; readonly value: string }[]
  readonly rankings: Readonly<Record<string, ReturnType<typeof totalsBy>>>
}

const vital = (label: string, value: number | undefined, format = countText): MetricsView['vitals'] =>
  value === undefined ? [] : [{ label, value: format(value) }]

export function apiServerMetrics(page: string): MetricsView {
  const requests = samplesOf(page, 'apiserver_request_total')
  const longRunning = samplesOf(page, 'apiserver_longrunning_requests')
  return {
    vitals: [
      ...vital('Requests since start', total(requests)),
      ...vital(
        'Server errors (5xx)',
        total(requests, ({ labels }) => Number(labels.code) >= 500),
      ),
      ...vital(
        'Throttled (429)',
        total(requests, ({ labels }) => labels.code === '429'),
      ),
      ...vital('In flight', total(samplesOf(page, 'apiserver_current_inflight_requests'))),
      ...vital(
        'Open watches',
        total(longRunning, ({ labels }) => labels.verb === 'WATCH'),
      ),
      ...vital('Memory', total(samplesOf(page, 'process_resident_memory_bytes')), bytesText),
    ],
    rankings: {
      'Top requests': totalsBy(requests, 'verb', 'resource', 'subresource'),
      'Response codes': totalsBy(requests, 'code'),
    },
  }
}

export function etcdMetrics(page: string): MetricsView {
  const renamed = samplesOf(page, 'apiserver_resource_objects')
  const objects = renamed.length > 0 ? renamed : samplesOf(page, 'apiserver_storage_objects')
  const requests = samplesOf(page, 'etcd_request_duration_seconds_count')
  const [count, seconds] = [total(requests), total(samplesOf(page, 'etcd_request_duration_seconds_sum'))]
  return {
    vitals: [
      ...vital('Database size', total(samplesOf(page, 'apiserver_storage_size_bytes')), bytesText),
      // Hidden while zero, which the server reports until its first count.
      ...vital('Objects at last count', total(objects) || undefined),
      ...vital('Requests since start', count),
      ...vital('Mean latency', count && seconds ? (seconds / count) * 1_000 : undefined, durationText),
    ],
    rankings: {
      'Objects by resource': totalsBy(objects, 'resource'),
      'Requests by operation': totalsBy(requests, 'operation'),
    },
  }
}
