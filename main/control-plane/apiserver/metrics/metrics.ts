/** Serves `/metrics` with upstream's metric names. */
import type { Parts } from '../dependencies.ts'
import { flowControlMetrics } from './flow-control.ts'
import { MetricsPage } from '../../../api/machinery/metrics/page.ts'
import { requestMetrics } from './requests.ts'
import { serverMetrics } from './server.ts'
import { storageMetrics, storageSizeMetric } from './storage.ts'

export const metricsContentType = 'text/plain; version=0.0.4; charset=utf-8; escaping=underscores'

export async function metricsPage(parts: Parts): Promise<string> {
  const page = new MetricsPage()
  await storageSizeMetric(page, parts)
  requestMetrics(page, parts)
  if (parts.flow) flowControlMetrics(page, parts.flow)
  storageMetrics(page, parts)
  serverMetrics(page, parts)
  return page.text
}
