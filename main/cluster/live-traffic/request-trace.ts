import type { ProxyDecision, RequestObserver } from '../../kernel/http.ts'
import { hostPort, type Endpoint } from '../../kernel/network/connection.ts'
import type { FlowObserver } from '../../kernel/network/flow.ts'
import { isFiltered, obstacleNote, type Obstacle } from '../../kernel/network/obstacle.ts'
import type { Backend, Backends, PodCondition } from './backends.ts'

/** One connection of a request: to the name server, to the Service, or from a proxy to a pod. */
export interface Hop {
  readonly role: 'dns' | 'client' | 'proxy'
  /** Absent for a proxy's connection. */
  readonly dialed?: Endpoint | undefined
  /** After all address translation. */
  destination?: Endpoint
  /** The Service whose rules or endpoints chose the destination, and the node on which kube-proxy's rules did. */
  service?: string
  translatedOn?: string
  obstacle?: Obstacle | undefined
  backend?: Backend | undefined
  /** For a failed request: the Service also has endpoints on other nodes than the backend's. */
  isSpread?: boolean
  /** The backend's condition at the instant when the connection failed. */
  condition?: PodCondition | undefined
  /** The connection was established, and closed without a response. */
  broken?: boolean
}

/** What happened to one request, as the network, kube-proxy's rules, policies and proxies reported it. */
export class RequestTrace implements RequestObserver {
  readonly hops: Hop[] = []
  readonly steps: string[] = []
  decision: ProxyDecision | undefined
  /** What the client connects to. */
  server: Endpoint | undefined
  readonly #backends: Backends
  #next: Hop['role'] = 'client'

  constructor(backends: Backends) {
    this.#backends = backends
  }

  /** Observes the DNS query. */
  lookup(address: string): FlowObserver {
    return this.#observe({ role: 'dns', dialed: { address, port: 53 } })
  }

  sending(): FlowObserver {
    if (this.#next === 'client') return this.#observe({ role: 'client', dialed: this.server })
    const service = this.decision?.service
    return this.#observe({ role: 'proxy', ...(service && { service }) })
  }

  broken(): void {
    const hop = this.hops.at(-1)
    if (!hop || hop.obstacle) return
    hop.broken = true
    this.inspect(hop)
    this.steps.push('the connection closed without an answer')
  }

  proxied(decision: ProxyDecision): void {
    const hop = this.hops.at(-1)
    // A node may have gone down under the proxy's open connection.
    if (decision.outcome === 'timeout' && hop?.role === 'proxy' && !hop.obstacle) this.inspect(hop)
    this.decision = decision
    this.#next = 'proxy'
    this.steps.push(`${decision.proxy}: ${decision.text}`)
  }

  inspect(hop: Hop): void {
    hop.condition = hop.backend && hop.destination && this.#backends.condition(hop.backend, hop.destination)
  }

  #observe(hop: Hop): FlowObserver {
    this.hops.push(hop)
    const prefix = hop.role === 'dns' ? 'DNS: ' : ''
    return {
      note: (_, machine, text) => this.#step(`${prefix}${machine}: ${text}`),
      routed: (destination, obstacle, service) => {
        if (service) [hop.service, hop.translatedOn] = [service.name, service.machine]
        hop.destination = destination
        hop.obstacle = obstacle
        hop.backend = this.#backends.at(destination.address, hop.service)
        if (obstacle && (!isFiltered(obstacle) || obstacle.type === 'policy')) this.inspect(hop)
        const where = `${hop.backend ? `${hop.backend.name} at ` : ''}${hostPort(destination)}`
        this.#step(`${prefix}${where}: ${obstacle ? obstacleNote(obstacle) : 'reached'}`)
      },
    }
  }

  #step(text: string): void {
    if (!this.steps.includes(text)) this.steps.push(text)
  }
}
