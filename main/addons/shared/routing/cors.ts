import type { CorsFilter } from '../../../../preload/contract/topics/routing.ts'
import type { MatchInput } from './matching.ts'

export function isPreflight({ unconditional, origins }: CorsFilter, { method, headers }: MatchInput): boolean {
  if (method !== 'OPTIONS') return false
  if (unconditional) return origins.some((each) => each === '*' || originMatches(each, headers.origin ?? '', true))
  return headers.origin !== undefined && 'access-control-request-method' in headers
}

function originMatches(pattern: string, given: string, isOneLabel = false): boolean {
  const origin = given.toLowerCase()
  const [start = '', end] = pattern.toLowerCase().split('*')
  if (end === undefined) return origin === start
  if (origin.length <= start.length + end.length || !origin.startsWith(start) || !origin.endsWith(end)) return false
  return (isOneLabel ? /^[a-z\d-]+$/ : /^[a-z\d.-]+$/).test(origin.slice(start.length, origin.length - end.length))
}

/** The CORS headers of the response. There are none for an origin that is not allowed. */
export function corsHeaders(filter: CorsFilter, request: MatchInput): Record<string, string> {
  const { origins, unconditional, credentials } = filter
  const { origin } = request.headers
  const any = origins.includes('*')
  const isAllowed = origin !== undefined && (any || origins.some((each) => originMatches(each, origin, unconditional)))
  const allowed = any && unconditional ? '*' : isAllowed ? origin : undefined
  if (allowed === undefined) return {}
  const headers: Record<string, string> = { 'access-control-allow-origin': allowed }
  const put = (name: string, value: string | undefined): void => {
    if (value) headers[`access-control-${name}`] = value
  }
  // Browsers take `*` literally in a request with credentials.
  const echoed = (value: string | undefined, name: string): string | undefined =>
    value === '*' && !unconditional ? request.headers[`access-control-request-${name}`] : value
  put('allow-credentials', credentials ? 'true' : undefined)
  put('expose-headers', filter.exposeHeaders)
  if (unconditional || isPreflight(filter, request)) {
    put('allow-methods', echoed(filter.methods, 'method'))
    put('allow-headers', echoed(filter.headers, 'headers'))
    put('max-age', filter.maxAgeSeconds?.toString())
  }
  return headers
}
