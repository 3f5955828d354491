import type { Node } from '../../api/generated/types.ts'
import { textResponse, type HttpResponse } from '../../kernel/http.ts'
import { serveWeb } from '../../kernel/web-server.ts'
import type { DaemonHost } from '../network/daemon-host.ts'
import type { NodeRules } from './node-rules.ts'
import type { ProxyMetrics } from './proxy-metrics.ts'
import type { ProxySettings } from './proxy-settings.ts'
import { featureMetrics } from '../../api/machinery/metrics/feature-metrics.ts'
import { MetricsPage } from '../../api/machinery/metrics/page.ts'
import { runningRelease } from '../../api/machinery/kubernetes-version.ts'

/** How long a sync may be pending before the proxy is unhealthy: twice its sync period. */
const healthTimeoutMs = 60_000
/** The cluster autoscaler's taint on nodes that it is about to remove. */
const toBeDeletedTaint = 'ToBeDeletedByClusterAutoscaler'

/**
 * kube-proxy's HTTP endpoints. :10256 serves /healthz for load balancers and /livez for probes. 127.0.0.1:10249 serves
 * /metrics, /healthz and /proxyMode.
 */
export class ProxyHealth {
  readonly #host: DaemonHost
  readonly #rules: NodeRules
  readonly #metrics: ProxyMetrics
  readonly #node: () => Node | undefined
  readonly #startedAt: number

  constructor(
    host: DaemonHost,
    rules: NodeRules,
    metrics: ProxyMetrics,
    node: () => Node | undefined,
    listen: ProxySettings,
  ) {
    this.#host = host
    this.#rules = rules
    this.#metrics = metrics
    this.#node = node
    this.#startedAt = host.clock.now()
    const { stack, scope } = host
    const serve = (name: string, address: string, port: number, answer: (path: string) => HttpResponse): void => {
      try {
        serveWeb(stack, port, (exchange) => exchange.respond(answer(exchange.request.path.split('?')[0]!)), {
          scope,
          address,
        })
      } catch (error) {
        // Without bindAddressHardFail, the proxy runs on and tries again.
        host.journal.error(`${name} server failed`, { err: error })
        host.clock.after(5_000, () => serve(name, address, port, answer))
      }
    }
    serve('Healthz', listen.healthz?.address ?? '0.0.0.0', listen.healthz?.port ?? 10_256, (path) => this.#health(path))
    serve('Metrics', listen.metrics?.address ?? '127.0.0.1', listen.metrics?.port ?? 10_249, (path) => this.#own(path))
  }

  /** False if a sync is overdue. */
  get isHealthy(): boolean {
    const { queuedAt, syncedAt = this.#startedAt } = this.#metrics
    return queuedAt === undefined || queuedAt <= syncedAt || this.#host.clock.now() - queuedAt < healthTimeoutMs
  }

  #health(path: string): HttpResponse {
    if (path !== '/healthz' && path !== '/livez') return textResponse(404, '404 page not found\n')
    const now = new Date(this.#host.clock.now()).toISOString()
    const updated = new Date(this.#metrics.syncedAt ?? this.#startedAt).toISOString()
    const healthy = this.isHealthy
    const node = this.#node()
    const eligible =
      node !== undefined &&
      !node.metadata.deletionTimestamp &&
      !node.spec?.taints?.some(({ key }) => key === toBeDeletedTaint)
    const isFine = healthy && (path === '/livez' || eligible)
    const status = isFine ? 200 : 503
    const counts = path === '/livez' ? this.#metrics.livez : this.#metrics.healthz
    counts.set(status, (counts.get(status) ?? 0) + 1)
    const families = this.#rules.views().map(({ family }) => [family, { lastUpdated: updated, healthy }])
    const body = {
      lastUpdated: isFine ? now : updated,
      currentTime: now,
      ...(path === '/healthz' ? { nodeEligible: eligible } : {}),
      healthy,
      status: Object.fromEntries(families) as object,
    }
    return {
      status,
      headers: { 'content-type': 'application/json', 'x-content-type-options': 'nosniff' },
      body: new TextEncoder().encode(JSON.stringify(body)),
    }
  }

  #own(path: string): HttpResponse {
    if (path === '/healthz') return textResponse(200, 'ok')
    if (path === '/proxyMode') return textResponse(200, this.#rules.mode)
    if (path !== '/metrics') return textResponse(404, '404 page not found\n')
    const gates = new MetricsPage()
    featureMetrics(gates, runningRelease(this.#host))
    return textResponse(200, this.#metrics.text(this.#rules) + gates.text)
  }
}
