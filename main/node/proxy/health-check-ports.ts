import { serveWeb } from '../../kernel/web-server.ts'
import type { KubeObject } from '../../api/machinery/object.ts'
import type { Scope } from '../../kernel/scope.ts'
import type { DaemonHost } from '../network/daemon-host.ts'
import type { ProxyHealth } from './proxy-health.ts'
import type { ServicePortRules } from './service-rules.ts'

interface Served {
  readonly port: number
  readonly scope: Scope
  localEndpoints: number
}

/**
 * Serves the health check node ports of Services with externalTrafficPolicy Local: 200 if the node has local endpoints,
 * and 503 if not.
 */
export class HealthCheckPorts {
  readonly #host: DaemonHost
  readonly #served = new Map<string, Served>()

  readonly #health: Pick<ProxyHealth, 'isHealthy'>
  readonly #report: (service: KubeObject, message: string) => void

  /** `report` is called for a Service whose port cannot be opened. */
  constructor(
    host: DaemonHost,
    health: Pick<ProxyHealth, 'isHealthy'>,
    report: (service: KubeObject, message: string) => void,
  ) {
    this.#host = host
    this.#health = health
    this.#report = report
  }

  /** Updates the health check port of a Service (`namespace/name`). Empty rules close it. */
  follow(service: string, rules: readonly ServicePortRules[]): void {
    const port = rules[0]?.healthCheckNodePort ?? 0
    const old = this.#served.get(service)
    if (old && old.port !== port) {
      old.scope.close()
      this.#served.delete(service)
    }
    if (port === 0) return
    const localEndpoints = new Set(rules.flatMap((each) => each.localReadyAddresses)).size
    const known = this.#served.get(service)
    if (known) known.localEndpoints = localEndpoints
    else this.#serve(service, port, localEndpoints)
  }

  #serve(service: string, port: number, localEndpoints: number): void {
    const [namespace, name] = service.split('/')
    const scope = this.#host.scope.child()
    const served: Served = { port, scope, localEndpoints }
    try {
      serveWeb(
        this.#host.stack,
        port,
        (exchange) => {
          const count = served.localEndpoints
          const { isHealthy } = this.#health
          const body = JSON.stringify(
            { service: { namespace, name }, localEndpoints: count, serviceProxyHealthy: isHealthy },
            null,
            '\t',
          )
          exchange.respond({
            status: count > 0 && isHealthy ? 200 : 503,
            headers: {
              'content-type': 'application/json',
              'x-content-type-options': 'nosniff',
              'x-load-balancing-endpoint-weight': String(count),
            },
            body: new TextEncoder().encode(body),
          })
        },
        { scope },
      )
      this.#served.set(service, served)
    } catch (error) {
      scope.close()
      this.#host.journal.error('Failed to start healthcheck', {
        err: error,
        node: this.#host.stack.machine,
        service,
        port,
      })
      this.#report(
        { apiVersion: 'v1', kind: 'Service', metadata: { namespace: namespace!, name: name! } },
        `node ${this.#host.stack.machine} failed to start healthcheck "${service}" on port ${port}: ${(error as Error).message}`,
      )
    }
  }
}
