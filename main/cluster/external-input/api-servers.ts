import type { ApiServer } from '../../control-plane/apiserver/server.ts'
import { HostReadings } from '../../kernel/host-readings.ts'
import type { HttpHandler, HttpRequest, HttpResponse, ServerExchange } from '../../kernel/http.ts'
import type { Endpoint } from '../../kernel/network/connection.ts'
import type { Scope } from '../../kernel/scope.ts'

/** No handler reacts to a smaller backlog. It counts as zero, which keeps it out of the recording. */
const backlogBytesMin = 256 * 1024

interface Running {
  readonly machine: string
  readonly server: Pick<ApiServer, 'handler' | 'cacheOf'>
  readonly scope: Scope
  readonly exchanges: Set<TrackedExchange>
}

/**
 * Routes requests from outside the simulated network to the API servers. Each connection sticks to one healthy server,
 * and its in-flight requests are aborted when that server stops.
 */
export class ApiServers {
  readonly #machines: readonly string[]
  readonly #isHealthy: (machine: string) => boolean
  readonly #readings: HostReadings
  readonly #running = new Map<string, Running>()

  /** `machines` is in order of preference. `isHealthy` returns the result of the load balancer's health check. */
  constructor(machines: readonly string[], isHealthy: (machine: string) => boolean, readings = new HostReadings()) {
    this.#readings = readings
    this.#machines = machines
    this.#isHealthy = isHealthy
  }

  /** Registers an API server until its scope closes. */
  started(machine: string, server: Running['server'], scope: Scope): void {
    const running: Running = { machine, server, scope, exchanges: new Set() }
    this.#running.set(machine, running)
    scope.onClose(() => {
      if (this.#running.get(machine) === running) this.#running.delete(machine)
      for (const exchange of [...running.exchanges]) exchange.break()
    })
  }

  /** Aborts the in-flight requests of a machine's API server, so that its clients reconnect to another. */
  reset(machine: string): void {
    for (const exchange of [...(this.#running.get(machine)?.exchanges ?? [])]) exchange.break()
  }

  /**
   * Picks the API server's machine for a connection from `source`. The choice is stable while that server runs.
   * Connections without a source port (the window's) get the first server. Returns undefined if none is running.
   */
  machineFor(source: Endpoint): string | undefined {
    const running = this.#machines.filter((machine) => this.#running.has(machine))
    // In a lab of empty machines, any of them can run the API server.
    if (running.length === 0) return this.#running.keys().next().value
    const healthy = running.filter(this.#isHealthy)
    const candidates = healthy.length > 0 ? healthy : running
    if (candidates.length <= 1 || source.port === 0) return candidates[0]
    let best = -1
    let chosen: string | undefined
    for (const machine of candidates) {
      const weight = hashOf(`${source.address}:${source.port} ${machine}`)
      if (weight > best) [best, chosen] = [weight, machine]
    }
    return chosen
  }

  /** The server that a connection from `source` gets. */
  serverFor(source: Endpoint): Running['server'] | undefined {
    return this.#running.get(this.machineFor(source) ?? '')?.server
  }

  /** Serves an external request. */
  readonly handler: HttpHandler = (exchange) => {
    const machine = this.machineFor(exchange.source)
    const running = machine === undefined ? undefined : this.#running.get(machine)
    if (running) {
      const tracked = new TrackedExchange(exchange, running.exchanges, this.#readings)
      const { freezer } = running.scope
      if (freezer) freezer.defer(() => running.exchanges.has(tracked) && running.server.handler(tracked))
      else running.server.handler(tracked)
    } else
      exchange.respond({
        status: 503,
        headers: { 'content-type': 'application/json' },
        body: exchange.byReference ? unavailable : new TextEncoder().encode(JSON.stringify(unavailable)),
      })
  }
}

const unavailable = {
  kind: 'Status',
  apiVersion: 'v1',
  metadata: {},
  status: 'Failure',
  message: 'the API server is not running',
  reason: 'ServiceUnavailable',
  code: 503,
}

/** FNV-1a with a final mixing step, so that adjacent ports hash far apart. */
function hashOf(text: string): number {
  let hash = 0x811c9dc5
  for (let index = 0; index < text.length; index++) hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193)
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b)
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35)
  return (hash ^ (hash >>> 16)) >>> 0
}

/** Tracks an in-flight exchange, so that it can be aborted when its server stops. */
class TrackedExchange implements ServerExchange {
  readonly isExternal = true
  readonly #inner: ServerExchange
  readonly #open: Set<TrackedExchange>
  readonly #readings: HostReadings
  #done = false
  #onCancel: (() => void) | undefined

  constructor(inner: ServerExchange, open: Set<TrackedExchange>, readings: HostReadings) {
    this.#readings = readings
    this.#inner = inner
    this.#open = open
    open.add(this)
    inner.onCancel(() => {
      this.#finish()
      this.#onCancel?.()
    })
  }

  get request(): HttpRequest {
    return this.#inner.request
  }

  get source(): Endpoint {
    return this.#inner.source
  }

  get byReference(): boolean {
    return this.#inner.byReference
  }

  get backlogBytes(): number {
    const read = (): number => (this.#inner.backlogBytes < backlogBytesMin ? 0 : this.#inner.backlogBytes)
    return this.#readings.take('a slow client', read, 0)
  }

  respond(response: HttpResponse): void {
    if (this.#finish()) this.#inner.respond(response)
  }

  open(response: HttpResponse): void {
    if (!this.#done) this.#inner.open(response)
  }

  send(...data: Parameters<ServerExchange['send']>): void {
    if (!this.#done) this.#inner.send(...data)
  }

  end(): void {
    if (this.#finish()) this.#inner.end()
  }

  onData(handler: (data: unknown) => void): void {
    this.#inner.onData(handler)
  }

  onCancel(handler: () => void): void {
    this.#onCancel = handler
  }

  /** Aborts the exchange because its server has stopped. */
  break(): void {
    if (!this.#finish()) return
    if (this.#inner.abort) this.#inner.abort()
    else this.#inner.end()
  }

  #finish(): boolean {
    if (this.#done) return false
    this.#done = true
    this.#open.delete(this)
    return true
  }
}
