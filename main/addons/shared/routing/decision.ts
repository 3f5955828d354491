/** What a proxy records of a request. The data plane and the route test share it. */
import type { RouteListener, RouteRule } from '../../../../preload/contract/topics/routing.ts'
import { editDistance } from '../../../api/machinery/edit-distance.ts'
import { MatchLimit } from '../../../api/machinery/regexp/bounded-regexp.ts'
import type { NamedRoute, ProxyDecision } from '../../../kernel/network/hop.ts'
import { hostMismatch, matchText, mismatchText } from './describe.ts'
import type { Answer, Call, Dialect } from './dialect.ts'
import { hostMatches, mismatchOf, selectHosts, type Mismatch } from './matching.ts'
import { serviceOf, sourceText } from './router.ts'

type Miss = NonNullable<ProxyDecision['nearest']> & { readonly score: number }

/** A request that matches no rule is compared with this many. */
const comparedMax = 200
/** The edit distance takes quadratic time, and the client chooses the path. */
const comparedLengthMax = 64

export function matchedHost({ listener, host, rule }: Call): string | undefined {
  const hosts = listener ? selectHosts(listener, host) : []
  const own = rule ? hosts.find(({ rules }) => rules.includes(rule)) : hosts[0]
  return rule?.match.hostname || own?.hostname || listener?.hostname
}

/** From 0 to 1. */
function likeness(a: string, b: string): number {
  const [first, second] = [a.slice(0, comparedLengthMax), b.slice(0, comparedLengthMax)]
  return 1 - editDistance(first, second) / Math.max(first.length, second.length, 1)
}

function missOf(call: Call, listener: RouteListener, hostname: string, { source, match }: RouteRule): Miss | undefined {
  const host = match.hostname || hostname || listener.hostname
  if (host && !hostMatches(host, call.host, listener.wildcards))
    return { source, part: 'host', why: hostMismatch(host, call.host), score: likeness(host, call.host) }
  let mismatch: Mismatch | undefined
  try {
    mismatch = mismatchOf(match, call, listener.wildcards)
  } catch (error) {
    // The request was not routed by this rule, which is only left out of the hint.
    if (!(error instanceof MatchLimit)) throw error
  }
  if (!mismatch) return undefined
  const { part } = mismatch
  // A header's value may be a credential.
  if ('wanted' in mismatch) return { source, part, why: `its ${part} ${mismatch.wanted.name} does not match`, score: 3 }
  const score = part === 'path' ? 1 + likeness(match.path!.value, call.path) : 3
  const isPrefix = part === 'path' && match.path!.type === 'exact' && call.path.startsWith(match.path!.value)
  return { source, part: isPrefix ? 'pathType' : part, why: mismatchText(mismatch, match, call), score }
}

function nearestRule(call: Call): Miss | undefined {
  let [nearest, compared]: [Miss | undefined, number] = [undefined, 0]
  for (const listener of call.listeners)
    for (const { hostname, rules } of [...selectHosts(listener, call.host), ...listener.hosts])
      for (const rule of rules) {
        if (compared++ === comparedMax) return nearest
        const miss = rule.backends.length > 0 ? missOf(call, listener, hostname, rule) : undefined
        if (miss && miss.score > (nearest?.score ?? -1)) nearest = miss
      }
  return nearest
}

/** A route that names the host comes before one for every host. */
function omittedRoute({
  omitted = [],
  host,
  listeners,
}: Pick<Call, 'omitted' | 'host' | 'listeners'>): ProxyDecision['omitted'] {
  const isNamed = (each: string): boolean => each !== '' && hostMatches(each, host, listeners[0]?.wildcards)
  return omitted.find(({ hosts }) => hosts?.some(isNamed)) ?? omitted.find(({ hosts }) => hosts?.includes(''))
}

/** The route that a handshake's name leads to. One that names the host comes first, even if it is left out. */
export function routeForName(
  host: string,
  listener: RouteListener | undefined,
  omitted: Call['omitted'],
): NamedRoute | undefined {
  const served = (listener ? selectHosts(listener, host) : []).flatMap(({ hostname, rules }) =>
    rules
      .filter(({ match }) => hostMatches(match.hostname, host, listener?.wildcards))
      .map(({ source, match }) => ({ source, isNamed: !!(match.hostname || hostname) })),
  )
  const named = served.find(({ isNamed }) => isNamed)
  return named ?? omittedRoute({ omitted, host, listeners: listener ? [listener] : [] }) ?? served[0]
}

const matches = new WeakMap<RouteRule, { readonly host: string; readonly text: string }>()

function matchOf(call: Call, rule: RouteRule): string {
  const known = matches.get(rule)
  if (known?.host === call.host) return known.text
  const { headers = [], query = [], cookies = [], ...match } = rule.match
  const named = [...headers, ...query, ...cookies].map(({ name }) => name)
  const text = [matchText(matchedHost(call), match), ...named].join(', ')
  matches.set(rule, { host: call.host, text })
  return text
}

/** Without an answer, the proxy forwards the request to one of `choices` endpoints. */
export function decisionOf({ name }: Dialect, call: Call, answer: Answer | undefined, choices?: number): ProxyDecision {
  const { listener, rule, backend } = call
  const source = backend?.source ?? rule?.source
  const service = backend && serviceOf(backend)
  return {
    type: 'proxy',
    proxy: name,
    outcome: answer?.outcome ?? 'forwarded',
    source,
    gateway: (listener ?? call.listeners[0])?.source,
    match: rule && matchOf(call, rule),
    service,
    servicePort: backend?.service.port,
    choices,
    nearest: answer?.outcome === 'no-route' ? nearestRule(call) : undefined,
    omitted: answer?.outcome === 'no-route' ? omittedRoute(call) : undefined,
    text: answer?.text ?? `${sourceText(source!)} routes to ${service}`,
  }
}
