/** Storage and watch cache metrics. */
import type { Parts } from '../dependencies.ts'
import type { MetricsPage } from '../../../api/machinery/metrics/page.ts'

const statusTimeoutMs = 1_000

/** As upstream, each scrape asks etcd, and leaves the metric out if it does not answer. */
export async function storageSizeMetric(page: MetricsPage, { process, settings }: Parts): Promise<void> {
  const status = await process.clock.within(statusTimeoutMs, settings.etcd.status(), undefined).catch(() => undefined)
  if (!status) return
  page.family('apiserver_storage_size_bytes', 'gauge', 'STABLE', "Size of etcd's database file")
  page.sample('apiserver_storage_size_bytes', { storage_cluster_id: 'etcd-0' }, status.dbSizeBytes)
}

export function storageMetrics(page: MetricsPage, { resources, feed, storage }: Parts): void {
  page.family('apiserver_resource_objects', 'gauge', 'ALPHA', 'Objects in etcd, by resource')
  const seen = new Set<unknown>()
  const caches: { readonly group: string; readonly plural: string; readonly size: number }[] = []
  for (const { kind, stored } of resources.all()) {
    if (!stored || seen.has(stored.cache)) continue
    seen.add(stored.cache)
    caches.push({ group: kind.group, plural: kind.plural, size: stored.cache.size })
  }
  for (const { group, plural, size } of caches)
    page.sample('apiserver_resource_objects', { group, resource: plural }, size)
  page.family(
    'apiserver_storage_objects',
    'gauge',
    'STABLE',
    '(Deprecated since 1.34.0) Number of stored objects at the time of last check split by kind. In case of a fetching error, the value will be -1.',
  )
  for (const { group, plural, size } of caches)
    page.sample('apiserver_storage_objects', { resource: group === '' ? plural : `${plural}.${group}` }, size)
  page.family('apiserver_watch_cache_resource_version', 'gauge', 'ALPHA', 'Revision that each watch cache has reached')
  for (const { group, plural } of caches)
    page.sample('apiserver_watch_cache_resource_version', { group, resource: plural }, feed.revision)
  page.family('etcd_request_duration_seconds', 'histogram', 'ALPHA', 'Seconds spent on calls to etcd')
  for (const { operation, resource, seconds } of storage.metrics.all())
    page.histogram('etcd_request_duration_seconds', { group: '', operation, resource }, seconds)
  page.family('etcd_requests_total', 'counter', 'ALPHA', 'Calls to etcd')
  for (const { operation, resource, seconds } of storage.metrics.all())
    page.sample('etcd_requests_total', { group: '', operation, resource }, seconds.count)
  page.family('etcd_request_errors_total', 'counter', 'ALPHA', 'Calls to etcd that failed')
  for (const { operation, resource, errors } of storage.metrics.all())
    if (errors > 0) page.sample('etcd_request_errors_total', { group: '', operation, resource }, errors)
}
