import type { RouteBackend, RouteRule } from '../../../../preload/contract/topics/routing.ts'
import type { Endpoint } from '../../../kernel/network/connection.ts'
import type { Random } from '../../../kernel/random.ts'
import { isSessionOf } from './affinity.ts'
import type { Call, Dialect } from './dialect.ts'
import type { Upstream, UpstreamSource } from './endpoints.ts'
import { mismatchOf } from './matching.ts'

const turnsMax = 10_000

export function endpointsOf({ viaClusterIp }: RouteBackend, upstream: Upstream | undefined): readonly Endpoint[] {
  const single = upstream?.externalName ?? (viaClusterIp ? upstream?.clusterIp : undefined)
  return single ? [single] : (upstream?.endpoints ?? [])
}

/** The backend that a cookie or an override chooses, whatever the weights. */
export function forcedBackend(call: Call, rule: RouteRule, upstreams: UpstreamSource): RouteBackend | undefined {
  const pinned =
    rule.affinity?.pinsBackend &&
    rule.backends.find(
      (each) => isSessionOf(call, each) && endpointsOf(each, upstreams(each.service, call.preview)).length > 0,
    )
  if (pinned) return pinned
  const override = rule.overrides?.find(({ match }) => !mismatchOf(match, call))
  return override && rule.backends[override.backend]
}

/** Spreads requests over backends and endpoints. */
export class Balancer {
  readonly #dialect: Dialect
  readonly #random: Random
  readonly #credits = new WeakMap<readonly RouteBackend[], number[]>()
  readonly #turns = new Map<string, number>()

  constructor(dialect: Dialect, random: Random) {
    this.#dialect = dialect
    this.#random = random
  }

  /** Undefined if no backend has a weight. */
  nextBackend(backends: readonly RouteBackend[]): RouteBackend | undefined {
    const total = backends.reduce((sum, { weight }) => sum + weight, 0)
    if (total <= 0) return undefined
    if (backends.length === 1) return backends[0]
    if (this.#dialect.split === 'random') {
      let point = this.#random.float() * total
      return backends.find(({ weight }) => (point -= weight) < 0)
    }
    const previous = this.#credits.get(backends)
    const credits = backends.map(({ weight }, index) => weight + (previous?.[index] ?? 0))
    const chosen = credits.indexOf(Math.max(...credits))
    credits[chosen]! -= total
    this.#credits.set(backends, credits)
    return backends[chosen]
  }

  nextEndpoint(service: string, endpoints: readonly Endpoint[]): Endpoint {
    if (this.#dialect.balance === 'random') return this.#random.pick(endpoints)
    const turn = this.#turns.get(service) ?? 0
    if (this.#turns.size >= turnsMax) this.#turns.clear()
    this.#turns.set(service, (turn + 1) % 1_000_000)
    return endpoints[turn % endpoints.length]!
  }
}
