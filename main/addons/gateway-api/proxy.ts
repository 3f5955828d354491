import { HttpClient, HttpTimeout, textResponse, type HttpRequest, type HttpResponse } from '../../kernel/http.ts'
import type { DaemonHost } from '../../node/network/daemon-host.ts'
import type {
  BackendRef,
  Filter,
  Gateway,
  HeaderModifier,
  Listener,
  Match,
  Rewrite,
  Rule,
} from '../shared/routing/gateway-api-kinds.ts'
import {
  hostOf,
  selectListener,
  selectRule,
  splitTarget,
  type Selection,
} from '../shared/routing/http-route-matching.ts'
import type { GatewayResources } from './resources.ts'

type Headers = HttpRequest['headers']

const proxy = 'the gateway'
const statuses = { 'no-route': 404, 'bad-backend': 500, 'no-endpoints': 503 } as const

/** The proxy's own response to a request that it cannot forward. */
export function refuse(
  request: HttpRequest,
  outcome: keyof typeof statuses,
  text: string,
  service?: string,
): HttpResponse {
  request.observer?.proxied({ proxy, outcome, service, text })
  return textResponse(statuses[outcome], `${text}\n`, 'text/plain')
}

/** The data plane: routes a request and forwards it to a pod. */
export class GatewayProxy {
  readonly #host: DaemonHost
  readonly #resources: GatewayResources
  readonly #credits = new WeakMap<Rule, number[]>()

  constructor(host: DaemonHost, resources: GatewayResources) {
    this.#host = host
    this.#resources = resources
  }

  async handle(gateway: Gateway, port: number, request: HttpRequest, client: string): Promise<HttpResponse> {
    const listener = selectListener(
      gateway.spec.listeners.filter((each) => each.port === port),
      hostOf(request),
    )
    const selected = listener && selectRule(this.#resources.routesOf(gateway, listener), request)
    if (!listener || !selected) return refuse(request, 'no-route', 'No HTTPRoute matches this request')
    const filters = Object.assign({}, ...(selected.rule.filters ?? [])) as Filter
    const { requestRedirect, urlRewrite } = filters
    const headers = {
      ...request.headers,
      ...(urlRewrite?.hostname ? { host: urlRewrite.hostname } : {}),
      'x-forwarded-for': client,
      'x-forwarded-proto': listener.protocol.toLowerCase(),
    }
    const response = requestRedirect
      ? redirect(request, listener, selected.match, requestRedirect)
      : await this.#forward(selected, {
          ...request,
          path: rewritePath(request, selected.match, urlRewrite),
          headers: modifyHeaders(headers, filters.requestHeaderModifier),
        })
    return { ...response, headers: modifyHeaders(response.headers, filters.responseHeaderModifier) }
  }

  async #forward({ route, rule }: Selection, request: HttpRequest): Promise<HttpResponse> {
    const backend = this.#nextBackend(rule)
    if (!backend) return refuse(request, 'bad-backend', `The rule of HTTPRoute ${route.metadata.name} has no backend`)
    const endpoints = this.#resources.endpoints(route, backend)
    const service = `${backend.namespace ?? route.metadata.namespace}/${backend.name}`
    if (!Array.isArray(endpoints)) return refuse(request, 'bad-backend', endpoints.message, service)
    if (endpoints.length === 0)
      return refuse(request, 'no-endpoints', `Service ${backend.name} has no ready endpoints`, service)
    request.observer?.proxied({
      proxy,
      outcome: 'forwarded',
      service,
      text: `HTTPRoute ${route.metadata.name} routes to ${service}`,
    })
    const upstream = new HttpClient(
      this.#host,
      endpoints[this.#host.random.below(endpoints.length)]!,
      undefined,
      'plain',
    )
    try {
      return await upstream.request(request, { kind: 'traffic' })
    } catch (error) {
      return textResponse(error instanceof HttpTimeout ? 504 : 502, `${(error as Error).message}\n`, 'text/plain')
    } finally {
      upstream.close()
    }
  }

  /** Smooth weighted round robin, so that a few requests already show the split. */
  #nextBackend(rule: Rule): BackendRef | undefined {
    const backends = (rule.backendRefs ?? []).filter(({ weight }) => weight > 0)
    if (backends.length === 0) return undefined
    const credits = backends.map(({ weight }, index) => weight + (this.#credits.get(rule)?.[index] ?? 0))
    const chosen = credits.indexOf(Math.max(...credits))
    credits[chosen]! -= backends.reduce((sum, { weight }) => sum + weight, 0)
    this.#credits.set(rule, credits)
    return backends[chosen]
  }
}

function modifyHeaders(given: Headers, { set = [], add = [], remove = [] }: HeaderModifier = {}): Headers {
  const headers = new Map(Object.entries(given))
  for (const { name, value } of set) headers.set(name.toLowerCase(), value)
  for (const { name, value } of add)
    headers.set(name.toLowerCase(), [headers.get(name.toLowerCase()) ?? [], value].flat().join())
  for (const name of remove) headers.delete(name.toLowerCase())
  return Object.fromEntries(headers)
}

function rewritePath(request: HttpRequest, match: Match, { path: modifier }: Rewrite = {}): string {
  const [path, query] = splitTarget(request.path)
  if (modifier?.replacePrefixMatch === undefined) return (modifier?.replaceFullPath ?? path) + query
  const rest = path.slice(match.path.value.replace(/\/$/, '').length)
  return (modifier.replacePrefixMatch.replace(/\/$/, '') + rest || '/') + query
}

function redirect(
  request: HttpRequest,
  listener: Listener,
  match: Match,
  to: NonNullable<Filter['requestRedirect']>,
): HttpResponse {
  const scheme = to.scheme ?? listener.protocol.toLowerCase()
  const defaultPort = scheme === 'https' ? 443 : 80
  const port = to.port ?? (to.scheme ? defaultPort : listener.port)
  const authority = `${to.hostname ?? hostOf(request)}${port === defaultPort ? '' : `:${port}`}`
  return { status: to.statusCode, headers: { location: `${scheme}://${authority}${rewritePath(request, match, to)}` } }
}
