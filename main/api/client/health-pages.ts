import { textResponse, type HttpResponse } from '../../kernel/http.ts'
import { compareBytes } from '../machinery/go-text.ts'
import { MetricsPage } from '../machinery/metrics/page.ts'
import type { HealthChecks } from './health-checks.ts'

/** The response to a health path or `/metrics/slis`, and otherwise 404. `target` includes the query. */
export function healthResponse(health: HealthChecks, target: string): Promise<HttpResponse> {
  const [path = '', search = ''] = target.split('?')
  const parameters = new URLSearchParams(search)
  const query = { has: (name: string) => parameters.has(name), all: (name: string) => parameters.getAll(name) }
  return new Promise((resolve) => {
    const respond = (status: number, text: string): void => resolve(textResponse(status, text))
    if (path === '/metrics/slis')
      resolve(textResponse(200, slisPage(health), 'text/plain; version=0.0.4; charset=utf-8'))
    else if (health.serve({ path, query, respond }) === false) respond(404, '404 page not found\n')
  })
}

function byName(
  a: { readonly name: string; readonly type: string },
  b: { readonly name: string; readonly type: string },
): number {
  return compareBytes(a.name, b.name) || compareBytes(a.type, b.type)
}

/** Renders `/metrics/slis`, which reports the health checks. */
export function slisPage(health: HealthChecks): string {
  const page = new MetricsPage()
  page.family('kubernetes_healthcheck', 'gauge', 'STABLE', 'Latest outcome of each health check')
  for (const { name, type, isHealthy: isWell } of [...health.last()].sort(byName))
    page.sample('kubernetes_healthcheck', { name, type }, isWell ? 1 : 0)
  page.family('kubernetes_healthchecks_total', 'counter', 'STABLE', 'Health checks run, by outcome')
  for (const { name, type, status, count } of health.totals().sort(byName))
    page.sample('kubernetes_healthchecks_total', { name, status, type }, count)
  return page.text
}
