import type {
  PathMatch,
  RouteCertificate,
  RouteListener,
  RouteMatch,
  RouteRule,
  TextMatch,
  ValueMatch,
  VirtualHost,
} from '../../../../preload/contract/topics/routing.ts'
import { perlPattern } from '../../../api/machinery/linear-regexp.ts'

type Wildcards = RouteListener['wildcards']

/** The parts of a request that rules match. */
export interface MatchInput {
  /** In lower case, without a port. */
  readonly host: string
  readonly method: string
  readonly path: string
  /** With its `?`, or empty. */
  readonly query: string
  readonly headers: Readonly<Record<string, string>>
}

/** The first condition of a match that a request fails. */
export type Mismatch =
  | { readonly part: 'host' | 'path' | 'method' }
  | { readonly part: 'header' | 'query parameter' | 'cookie'; readonly wanted: ValueMatch; readonly got?: string }

export interface Selection {
  readonly host?: VirtualHost
  readonly rule?: RouteRule
}

export const hostOf = (authority = ''): string => authority.replace(/\.?(:\d+)?$/, '').toLowerCase()

export function splitTarget(target: string): [path: string, query: string] {
  const at = target.indexOf('?')
  return at < 0 ? [target, ''] : [target.slice(0, at), target.slice(at)]
}

/** An empty pattern matches every host. */
export function hostMatches(pattern: string | undefined, host: string, wildcards: Wildcards = 'suffix'): boolean {
  if (!pattern || pattern === host) return true
  if (!pattern.startsWith('*.') || !host.endsWith(pattern.slice(1))) return false
  return wildcards === 'suffix' || host.indexOf('.') === host.length - pattern.length + 1
}

/** Exact names rank above wildcards, and longer wildcards above shorter ones. */
export const specificity = (pattern = ''): number => pattern.length + (/^[^*]/.test(pattern) ? 1_000 : 0)

function matchingHosts<T extends { readonly hostname?: string }>(
  candidates: readonly T[],
  host: string,
  wildcards: Wildcards,
): T[] {
  const found = candidates.filter(({ hostname }) => hostMatches(hostname, host, wildcards))
  return found.length > 1 ? found.sort((a, b) => specificity(b.hostname) - specificity(a.hostname)) : found
}

/** Of the listeners on one port, only the most specific handles a host. */
export function selectListener(listeners: readonly RouteListener[], host: string): RouteListener | undefined {
  return matchingHosts(listeners, host, 'suffix')[0]
}

export function selectCertificate({ certificates = [] }: RouteListener, host: string): RouteCertificate | undefined {
  return (
    certificates.find(({ hostnames }) => hostnames?.includes(host)) ??
    certificates.find(({ hostnames }) => hostnames?.some((each) => hostMatches(each, host, 'label'))) ??
    certificates.find(({ hostnames }) => !hostnames)
  )
}

/** The virtual hosts whose rules are tried, in order. */
export function selectHosts({ hosts, wildcards, fallThrough }: RouteListener, host: string): VirtualHost[] {
  const found = matchingHosts(hosts, host, wildcards)
  return fallThrough || found.length < 2 ? found : [found[0]!]
}

export function selectRule(listener: RouteListener, input: MatchInput): Selection {
  const hosts = selectHosts(listener, input.host)
  for (const host of hosts)
    for (const rule of host.rules) if (!mismatchOf(rule.match, input, listener.wildcards)) return { host, rule }
  return { host: hosts[0] }
}

const mismatches = { host: { part: 'host' }, path: { part: 'path' }, method: { part: 'method' } } as const

export function mismatchOf(match: RouteMatch, input: MatchInput, wildcards?: Wildcards): Mismatch | undefined {
  if (!hostMatches(match.hostname, input.host, wildcards)) return mismatches.host
  if (match.path && !textMatches(match.path, input.path)) return mismatches.path
  if (match.method !== undefined && match.method !== input.method) return mismatches.method
  return (
    (match.headers && firstUnmet('header', match.headers, (name) => headerValue(input.headers, name))) ??
    (match.query && firstUnmet('query parameter', match.query, (name) => queryValue(input.query, name))) ??
    (match.cookies && firstUnmet('cookie', match.cookies, (name) => cookieValue(input.headers, name)))
  )
}

function firstUnmet(
  part: 'header' | 'query parameter' | 'cookie',
  conditions: readonly ValueMatch[],
  read: (name: string) => string | undefined,
): Mismatch | undefined {
  for (const wanted of conditions) {
    const got = read(wanted.name)
    if (got === undefined || !textMatches(wanted, got)) return { part, wanted, got }
  }
  return undefined
}

function textMatches(match: PathMatch | ValueMatch, given: string): boolean {
  if (match.type === 'regex') return patternOf(match, match.value, match.anchor ?? 'whole')?.test(given) ?? false
  const text = match.ignoreCase ? given.toLowerCase() : given
  const value = match.ignoreCase ? match.value.toLowerCase() : match.value
  if (match.type === 'exact') return text === value
  if (match.type === 'text-prefix') return text.startsWith(value)
  const prefix = value.endsWith('/') ? value.slice(0, -1) : value
  return text.startsWith(prefix) && (text.length === prefix.length || text[prefix.length] === '/')
}

const patterns = new WeakMap<object, RegExp | undefined>()

/** Compiles once for each `owner`. Undefined if the pattern is invalid. */
export function patternOf(
  owner: { readonly ignoreCase?: boolean },
  source: string,
  anchor: TextMatch['anchor'],
): RegExp | undefined {
  if (patterns.has(owner)) return patterns.get(owner)
  let pattern: RegExp | undefined
  try {
    const anchored = anchor === 'whole' ? `^(?:${source})$` : anchor === 'start' ? `^${source}` : source
    pattern = perlPattern(anchored, owner.ignoreCase ? 'i' : '')
  } catch {
    pattern = undefined
  }
  patterns.set(owner, pattern)
  return pattern
}

function headerValue(headers: MatchInput['headers'], name: string): string | undefined {
  const key = name.toLowerCase()
  return Object.hasOwn(headers, key) ? headers[key] : undefined
}

function queryValue(query: string, name: string): string | undefined {
  const pair = query
    .slice(1)
    .split('&')
    .find((each) => each === name || each.startsWith(`${name}=`))
  try {
    return pair && decodeURIComponent(pair.slice(name.length + 1).replaceAll('+', ' '))
  } catch {
    return undefined
  }
}

export function cookieValue(headers: MatchInput['headers'], name: string): string | undefined {
  return headers.cookie
    ?.split(';')
    .map((each) => each.trim())
    .find((each) => each.startsWith(`${name}=`))
    ?.slice(name.length + 1)
}
