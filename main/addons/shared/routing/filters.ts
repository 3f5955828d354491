import type {
  HeaderChanges,
  PathChange,
  RedirectFilter,
  RouteBackend,
  RouteFilter,
} from '../../../../preload/contract/topics/routing.ts'
import type { HttpResponse } from '../../../kernel/http.ts'
import { checkBodySize, checkCredentials, checkSource, RateLimits } from './access.ts'
import { corsHeaders, isPreflight } from './cors.ts'
import type { Answer, Call, Dialect, ErrorPage } from './dialect.ts'
import { patternOf, splitTarget } from './matching.ts'
import { applies, undecided } from './router.ts'

export interface FilterHost {
  readonly dialect: Dialect
  verifyPassword(password: string, hash: string): Promise<boolean>
}

type Result = Answer | undefined | Promise<Answer | undefined>

/** Runs the filters of one proxy. */
export class Filters {
  readonly #host: FilterHost
  readonly #limits = new RateLimits()

  constructor(host: FilterHost) {
    this.#host = host
  }

  /** Returns the answer of the first filter that has one. It is a promise only if a password must be verified. */
  request(call: Call, filters: readonly RouteFilter[], from = 0): Result {
    for (let index = from; index < filters.length; index++) {
      const filter = filters[index]!
      let result: Result
      try {
        result = applies(filter, call) ? this.#run(filter, call) : undefined
      } catch (error) {
        return undecided(error)
      }
      if (result instanceof Promise) return result.then((answer) => answer ?? this.request(call, filters, index + 1))
      if (result) return result
    }
    return undefined
  }

  response(call: Call, given: HttpResponse): HttpResponse {
    let response = given
    for (const filter of call.filters) {
      if (!applies(filter, call)) continue
      if (filter.type === 'response-headers')
        response = { ...response, headers: changeHeaders({ ...response.headers }, filter) }
      else if (filter.type === 'cors')
        response = { ...response, headers: { ...response.headers, ...corsHeaders(filter, call) } }
      else if (filter.type === 'custom')
        response = this.#host.dialect.filters?.[filter.name]?.response?.(response, call, filter.settings) ?? response
    }
    return response
  }

  errorPage(call: Call, response: HttpResponse): ErrorPage | undefined {
    for (const filter of call.filters) {
      if (filter.type !== 'custom') continue
      const page = this.#host.dialect.filters?.[filter.name]?.errorPage?.(response, call, filter.settings)
      if (page) return page
    }
    return undefined
  }

  #run(filter: RouteFilter, call: Call): Result {
    const { upstream } = call
    switch (filter.type) {
      case 'request-headers':
        changeHeaders(upstream.headers, filter)
        return undefined
      case 'rewrite':
        if (filter.hostname) upstream.headers.host = filter.hostname
        if (filter.path) [upstream.path, upstream.query] = changeTarget(call, filter.path)
        return undefined
      case 'redirect': {
        const location = filter.location ?? redirectLocation(call, filter)
        return { outcome: 'redirect', status: filter.status, text: `redirects to ${location}`, headers: { location } }
      }
      case 'cors':
        if (!isPreflight(filter, call)) return undefined
        return { outcome: 'answered', status: 204, text: 'answers the CORS preflight request', body: '' }
      case 'source':
        return checkSource(filter, call)
      case 'basic-auth':
        return checkCredentials(filter, call, (password, hash) => this.#host.verifyPassword(password, hash))
      case 'body-size':
        return checkBodySize(filter, call)
      case 'rate-limit':
        return this.#limits.check(filter, call)
      case 'respond': {
        const { status, headers, body } = filter
        return { outcome: 'answered', status, headers, body, text: `the rule has the fixed response ${status}` }
      }
      case 'custom': {
        const custom = this.#host.dialect.filters?.[filter.name]
        if (custom) return custom.request?.(call, filter.settings)
        return { outcome: 'not-simulated', status: 500, text: `the filter ${filter.name} is not simulated` }
      }
      case 'mirror':
      case 'response-headers':
        return undefined
    }
  }
}

/** The backends that get a copy of the request. `chance` decides for a mirror that takes only a share. */
export function mirrorsOf(call: Call, chance: (probability: number) => boolean): RouteBackend[] {
  const mirrors: RouteBackend[] = []
  for (const filter of call.filters)
    if (filter.type === 'mirror' && applies(filter, call) && !filter.backend.refusal)
      if (filter.percent === undefined || chance(filter.percent / 100)) mirrors.push(filter.backend)
  return mirrors
}

function changeHeaders(headers: Record<string, string>, changes: HeaderChanges): Record<string, string> {
  for (const { name, value } of changes.set ?? []) headers[name.toLowerCase()] = value
  for (const { name, value } of changes.add ?? []) {
    const key = name.toLowerCase()
    headers[key] = Object.hasOwn(headers, key) ? `${headers[key]},${value}` : value
  }
  for (const name of changes.remove ?? []) delete headers[name.toLowerCase()]
  return headers
}

function changeTarget(call: Call, change: PathChange | undefined): [path: string, query: string] {
  const { path, query } = call.upstream
  switch (change?.type) {
    case undefined:
      return [path, query]
    case 'full':
      return [change.value, query]
    case 'prefix': {
      const rest = call.path.slice((call.rule?.match.path?.value ?? '').replace(/\/$/, '').length)
      return [change.value.replace(/\/$/, '') + rest || '/', query]
    }
    case 'regex': {
      const groups = patternOf(change, change.pattern, 'none')?.exec(path)
      if (!groups) return [path, query]
      const [changed, added] = splitTarget(change.value.replace(/\$(\d)/g, (_, at: string) => groups[Number(at)] ?? ''))
      return [changed || '/', added && query ? `${added}&${query.slice(1)}` : added || query]
    }
  }
}

function redirectLocation(call: Call, to: RedirectFilter): string {
  const scheme = to.scheme ?? call.scheme
  const defaultPort = scheme === 'https' ? 443 : 80
  const port = to.port ?? (to.scheme ? defaultPort : call.port)
  const authority = `${to.hostname ?? call.host}${port === defaultPort ? '' : `:${port}`}`
  return `${scheme}://${authority}${changeTarget(call, to.path).join('')}`
}
