/**
 * How a controller configures proxies in other processes, in place of xDS or the NGINX agent's protocol. A proxy keeps
 * its last configuration while the controller is unreachable.
 */
import { HttpClient, textResponse, type ServerExchange } from '../../../kernel/http.ts'
import type { DaemonHost } from '../../../node/network/daemon-host.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { resolveAddress } from '../../../programs/network/go-http.ts'

const identity = { commonName: 'proxy', organizations: [] }
const retryMs = 2_000
const connectTimeoutMs = 10_000

export class ConfigServer<T> {
  readonly #subscribers = new Map<ServerExchange, string>()
  #configs: ReadonlyMap<string, T> = new Map()

  constructor(context: ProcessContext, port: number, address?: string) {
    context.serveHttp(port, (exchange) => this.#subscribe(exchange), address)
  }

  /** `configs` has the configuration of each group of proxies, by the name with which they subscribe. */
  publish(configs: ReadonlyMap<string, T>): void {
    const previous = this.#configs
    this.#configs = configs
    for (const [exchange, name] of this.#subscribers)
      if (configs.get(name) !== previous.get(name)) this.#send(exchange, name)
  }

  #subscribe(exchange: ServerExchange): void {
    const { certificate, path } = exchange.request
    if (!exchange.byReference || certificate?.commonName !== identity.commonName)
      return exchange.respond(textResponse(415, 'This port serves only gRPC to proxies\n'))
    this.#subscribers.set(exchange, path.slice(1))
    exchange.onCancel(() => this.#subscribers.delete(exchange))
    exchange.open({ status: 200, headers: {} })
    this.#send(exchange, path.slice(1))
  }

  #send(exchange: ServerExchange, name: string): void {
    const config = this.#configs.get(name)
    if (config) exchange.send(config, { label: 'proxy configuration' })
  }
}

export interface Subscription<T> {
  readonly server: string
  readonly port: number
  readonly name: string
  received(config: T): void
  /** Called once for each outage. */
  lost(reason: string): void
}

/** Follows a controller's configuration until the process exits. */
export async function followConfig<T>(
  context: ProcessContext,
  host: DaemonHost,
  subscription: Subscription<T>,
): Promise<never> {
  let isReported = false
  const follow = async (): Promise<string> => {
    const endpoint = await resolveAddress(context, subscription.server, String(subscription.port))
    if (typeof endpoint === 'string') return endpoint
    const client = new HttpClient(host, endpoint, identity)
    try {
      const request = { method: 'GET', path: `/${subscription.name}`, headers: {} }
      const stream = await client.stream(request, { timeoutMs: connectTimeoutMs })
      stream.onData((config) => {
        isReported = false
        subscription.received(config as T)
      })
      return await new Promise((resolve) => stream.onEnd((error) => resolve(error?.message ?? 'EOF')))
    } catch (error) {
      return (error as Error).message
    } finally {
      client.close()
    }
  }
  for (;;) {
    const reason = await follow()
    if (!isReported) subscription.lost(reason)
    isReported = true
    await context.sleep(retryMs)
  }
}
