import type { ProxyDecision, RequestObserver } from '../kernel/http.ts'
import { hostPort, type Endpoint } from '../kernel/network/connection.ts'
import type { FlowFact, FlowObserver, Obstacle } from '../kernel/network/flow.ts'
import type { Backend, Backends, PodCondition } from './backends.ts'

/** One connection of a request: to the name server, to the Service, or from a proxy to a pod. */
export interface Hop {
  readonly role: 'dns' | 'client' | 'proxy'
  /** After all address translation. */
  destination?: Endpoint
  /** The Service whose rules or endpoints chose the destination, and the node on which kube-proxy's rules did. */
  service?: string
  translatedOn?: string
  blockedBy?: Exclude<FlowFact, { type: 'service' }>
  obstacle?: Obstacle | undefined
  backend?: Backend | undefined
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
  readonly #backends: Backends
  #next: Hop['role'] = 'client'

  constructor(backends: Backends) {
    this.#backends = backends
  }

  /** Observes the DNS query. */
  lookup(): FlowObserver {
    return this.#observe({ role: 'dns' })
  }

  sending(): FlowObserver {
    const service = this.#next === 'proxy' ? this.decision?.service : undefined
    return this.#observe({ role: this.#next, ...(service && { service }) })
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
      note: (_, machine, text, fact) => {
        this.#step(`${prefix}${machine}: ${text}`)
        if (fact?.type !== 'service') hop.blockedBy = fact ?? hop.blockedBy
        else {
          hop.service = fact.name
          hop.translatedOn = machine
        }
      },
      routed: (destination, obstacle) => {
        hop.destination = destination
        hop.obstacle = obstacle
        // A retransmitted SYN may pass where the first was dropped.
        if (obstacle !== 'filter') delete hop.blockedBy
        hop.backend = this.#backends.at(destination.address, hop.service)
        if (obstacle && obstacle !== 'filter') this.inspect(hop)
        const where = `${hop.backend ? `${hop.backend.name} at ` : ''}${hostPort(destination)}`
        this.#step(`${prefix}${where}: ${obstacleTexts[obstacle ?? 'none']}`)
      },
    }
  }

  #step(text: string): void {
    if (!this.steps.includes(text)) this.steps.push(text)
  }
}

const obstacleTexts: Readonly<Record<Obstacle | 'none', string>> = {
  none: 'reached',
  filter: 'stopped by a rule',
  down: 'the node is down',
  partition: 'the network is partitioned',
  'no-route': 'a route is missing',
  'no-host': 'no host has this address',
  'no-listener': 'nothing listens on this port',
}
