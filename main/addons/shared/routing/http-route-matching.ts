import type { HttpRequest } from '../../../kernel/http.ts'
import type { HttpRoute, Listener, Match, Rule } from './gateway-api-kinds.ts'

export interface Selection {
  readonly route: HttpRoute
  readonly rule: Rule
  readonly match: Match
}

const anyRequest: Match = { path: { type: 'PathPrefix', value: '/' } }

/** A wildcard matches one or more labels. An empty pattern matches every host. */
export function hostMatches(pattern: string | undefined, host: string): boolean {
  return !pattern || pattern === host || (pattern.startsWith('*.') && host.endsWith(pattern.slice(1)))
}

const specificity = (pattern = ''): number => pattern.length + (/^[^*]/.test(pattern) ? 1_000 : 0)

export const hostOf = ({ headers }: HttpRequest): string => (headers.host ?? '').replace(/:\d+$/, '').toLowerCase()

export function splitTarget(target: string): [path: string, query: string] {
  const at = target.indexOf('?')
  return at < 0 ? [target, ''] : [target.slice(0, at), target.slice(at)]
}

/** Only the most specific listener handles a host. */
export function selectListener(listeners: readonly Listener[], host: string): Listener | undefined {
  return listeners
    .filter(({ hostname }) => hostMatches(hostname, host))
    .sort((a, b) => specificity(b.hostname) - specificity(a.hostname))[0]
}

function queryValue(query: string, name: string): string | undefined {
  const pair = query
    .slice(1)
    .split('&')
    .find((each) => each.startsWith(`${name}=`))
  try {
    return pair && decodeURIComponent(pair.slice(name.length + 1).replaceAll('+', ' '))
  } catch {
    return undefined
  }
}

function matches({ path, method, headers = [], queryParams = [] }: Match, request: HttpRequest): boolean {
  const [given, query] = splitTarget(request.path)
  return (
    (path.type === 'Exact' ? given === path.value : `${given}/`.startsWith(path.value.replace(/\/?$/, '/'))) &&
    (method === undefined || method === request.method) &&
    headers.every(({ name, value }) => request.headers[name.toLowerCase()] === value) &&
    queryParams.every(({ name, value }) => queryValue(query, name) === value)
  )
}

/** Precedence: hostname, exact path, prefix length, method, headers, query, oldest route, name, rule order. */
export function selectRule(routes: readonly HttpRoute[], request: HttpRequest): Selection | undefined {
  const age = ({ metadata }: HttpRoute): string =>
    `${metadata.creationTimestamp} ${metadata.namespace}/${metadata.name}`
  let best: Selection | undefined
  let bestRank: number[] = []
  for (const route of [...routes].sort((a, b) => (age(a) < age(b) ? -1 : 1))) {
    const { hostnames, rules = [] } = route.spec
    const hosts = (hostnames?.length ? hostnames : ['']).filter((each) => hostMatches(each, hostOf(request)))
    if (hosts.length === 0) continue
    for (const rule of rules) {
      for (const match of rule.matches?.length ? rule.matches : [anyRequest]) {
        if (!matches(match, request)) continue
        const rank = [
          Math.max(...hosts.map(specificity)),
          Number(match.path.type === 'Exact'),
          match.path.value.length,
          Number(match.method !== undefined),
          match.headers?.length ?? 0,
          match.queryParams?.length ?? 0,
        ]
        const lead = rank.map((value, index) => value - (bestRank[index] ?? -1)).find((each) => each !== 0) ?? 0
        if (lead > 0) [best, bestRank] = [{ route, rule, match }, rank]
      }
    }
  }
  return best
}
