import type { CookieAffinity, RouteBackend } from '../../../../preload/contract/topics/routing.ts'
import { sha256 } from '../../../api/machinery/sha256.ts'
import { memoize } from '../../../api/machinery/memoize.ts'
import { hostPort, type Endpoint } from '../../../kernel/network/connection.ts'
import type { Random } from '../../../kernel/random.ts'
import type { Call } from './dialect.ts'
import { upstreamKey } from './endpoints.ts'
import { cookieValue } from './matching.ts'

/** Cookie affinity. A cookie's value is `KEY|BACKEND`, in which the key selects the endpoint. */

export interface Session {
  readonly endpoint: Endpoint
  /** The Set-Cookie header of a new session. */
  readonly cookie?: string
}

const keyTriesMax = 20
const digest = memoize((text) => sha256(new TextEncoder().encode(text)).slice(0, 32), 10_000)
const backendKey = ({ service }: RouteBackend): string => digest(upstreamKey(service))

/** Whether the request's affinity cookie was set for this backend. */
export function isSessionOf({ rule, headers }: Call, backend: RouteBackend): boolean {
  const value = rule?.affinity && !backend.noAffinity ? cookieValue(headers, rule.affinity.cookie) : undefined
  return value?.split('|')[1] === backendKey(backend)
}

function endpointOf({ rebalances }: CookieAffinity, key: string, endpoints: readonly Endpoint[]): Endpoint | undefined {
  if (!rebalances) return endpoints.find((endpoint) => digest(hostPort(endpoint)) === key)
  const rank = (endpoint: Endpoint): string => digest(`${key} ${hostPort(endpoint)}`)
  return endpoints.reduce((best, each) => (rank(each) > rank(best) ? each : best))
}

/** The endpoint that the request's affinity cookie selects. */
export function pinnedEndpoint(
  { rule, headers }: Call,
  backend: RouteBackend,
  endpoints: readonly Endpoint[],
): Endpoint | undefined {
  const affinity = rule?.affinity
  if (!affinity || backend.noAffinity || endpoints.length === 0) return undefined
  const key = cookieValue(headers, affinity.cookie)?.split('|')[0]
  return key ? endpointOf(affinity, key, endpoints) : undefined
}

/** The endpoint for the next try, or undefined if the call has no affinity. `endpoints` must not be empty. */
export function sessionOf(
  call: Call,
  endpoints: readonly Endpoint[],
  random: Random,
  now: number,
): Session | undefined {
  const { affinity } = call.rule!
  if (!affinity || call.backend!.noAffinity) return undefined
  const keeps = call.attempts.length === 0 || affinity.staysOnFailure
  const pinned = keeps && pinnedEndpoint(call, call.backend!, endpoints)
  if (pinned) return { endpoint: pinned }
  const hasFailed = (endpoint: Endpoint): boolean =>
    call.attempts.some((each) => hostPort(each.endpoint) === hostPort(endpoint))
  for (let tries = 1; ; tries++) {
    const key = affinity.rebalances
      ? `${(now / 1000).toFixed(3)}.${random.below(1_000_000)}`
      : digest(hostPort(random.pick(endpoints)))
    const endpoint = endpointOf(affinity, key, endpoints)!
    if (hasFailed(endpoint) && tries < keyTriesMax) continue
    const { cookie, attributes, expiresSeconds } = affinity
    const expires = expiresSeconds !== undefined && `Expires=${cookieTime(now + expiresSeconds * 1000)}`
    return {
      endpoint,
      cookie: [`${cookie}=${key}|${backendKey(call.backend!)}`, expires, attributes].filter(Boolean).join('; '),
    }
  }
}

/** As nginx writes it: `Sun, 12-Feb-17 14:11:12 GMT`, with four digits for a year after 2037. */
const cookieTime = (time: number): string =>
  new Date(time)
    .toUTCString()
    .replace(
      / (\w{3}) (\d+)/,
      (_, month: string, year: string) => `-${month}-${Number(year) > 2037 ? year : year.slice(2)}`,
    )
