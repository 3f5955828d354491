import type {
  OmittedRoute,
  RouteBackend,
  RouteListener,
  RouteRetry,
} from '../../../../preload/contract/topics/routing.ts'
import { textResponse, type HttpRequest, type HttpResponse, type ServerExchange } from '../../../kernel/http.ts'
import type { Endpoint } from '../../../kernel/network/connection.ts'
import type { Random } from '../../../kernel/random.ts'
import { sessionOf } from './affinity.ts'
import { Balancer, endpointsOf, forcedBackend } from './balancer.ts'
import type { Answer, Attempt, Call, ErrorPage } from './dialect.ts'
import type { Upstream, UpstreamSource } from './endpoints.ts'
import { Filters, mirrorsOf, type FilterHost } from './filters.ts'
import { selectListener } from './matching.ts'
import { noBackend, resolveBackend, ruleProblem, serviceOf, startCall, undecided } from './router.ts'
import { UpstreamClient, type UpstreamHost } from './upstream-client.ts'
import { decisionOf } from './decision.ts'

export interface DataPlaneHost extends UpstreamHost, FilterHost {
  readonly random: Random
  readonly upstreams: UpstreamSource
}

/** Stands for no limit. */
const dayMs = 86_400_000
const mirrorTimeoutMs = 30_000
const errorPageTimeoutMs = 60_000
const nonIdempotentMethods = ['POST', 'PATCH', 'LOCK']

/** Answers or forwards the requests of one proxy. */
export class DataPlane {
  readonly filters: Filters
  readonly #host: DataPlaneHost
  readonly #balancer: Balancer
  readonly #client: UpstreamClient

  constructor(host: DataPlaneHost) {
    this.#host = host
    this.filters = new Filters(host)
    this.#balancer = new Balancer(host.dialect, host.random)
    this.#client = new UpstreamClient(host, host.dialect.keepAlive)
  }

  /** `listeners` are those of the port on which the request arrived. */
  handle(exchange: ServerExchange, listeners: readonly RouteListener[], omitted?: readonly OmittedRoute[]): void {
    const { dialect, clock } = this.#host
    const call = startCall(dialect, listeners, exchange.request, exchange.source.address, clock.now(), false)
    call.omitted = omitted
    Object.assign(call.upstream.headers, dialect.forwardedHeaders(call))
    const problem = (call.scheme === 'https' ? this.#tlsProblem(exchange, call, listeners) : undefined) ?? call.answer
    if (problem) {
      call.filters = []
      return this.#answer(exchange, call, problem)
    }
    this.#filter(exchange, call, call.filters, () => this.#route(exchange, call))
  }

  #tlsProblem({ tls }: ServerExchange, call: Call, listeners: readonly RouteListener[]): Answer | undefined {
    const { statuses, tls: options } = this.#host.dialect
    if (!tls)
      return options?.takesPlain
        ? { outcome: 'bad-request', status: 400, text: 'The plain HTTP request was sent to HTTPS port' }
        : undefined
    const status = statuses.misdirected
    if (!status || !call.listener || selectListener(listeners, tls.serverName.toLowerCase()) === call.listener)
      return undefined
    return {
      outcome: 'bad-request',
      status,
      text: 'the Host header and the TLS server name select different listeners',
    }
  }

  #filter(exchange: ServerExchange, call: Call, filters: Call['filters'], next: () => void): void {
    const proceed = (answer: Answer | undefined): void => (answer ? this.#answer(exchange, call, answer) : next())
    const result = this.filters.request(call, filters)
    // It rejects only when the process is killed.
    if (result instanceof Promise) result.then(proceed, () => exchange.abort?.())
    else proceed(result)
  }

  #route(exchange: ServerExchange, call: Call): void {
    const { dialect, upstreams } = this.#host
    const problem = ruleProblem(dialect, call.rule)
    if (problem) return this.#answer(exchange, call, problem)
    const rule = call.rule!
    let chosen: RouteBackend | undefined
    try {
      chosen = forcedBackend(call, rule, upstreams) ?? this.#balancer.nextBackend(rule.backends)
    } catch (error) {
      return this.#answer(exchange, call, undecided(error))
    }
    if (!chosen) return this.#answer(exchange, call, noBackend(dialect, rule))
    const { backend, upstream, answer } = resolveBackend(dialect, upstreams, chosen, false)
    call.backend = backend
    if (answer) return this.#answer(exchange, call, answer)
    if (!backend.filters) return this.#forward(exchange, call, upstream!)
    call.filters = [...call.filters, ...backend.filters]
    this.#filter(exchange, call, backend.filters, () => this.#forward(exchange, call, upstream!))
  }

  #forward(exchange: ServerExchange, call: Call, upstream: Upstream): void {
    const { dialect, clock, random, upstreams } = this.#host
    const [rule, backend] = [call.rule!, call.backend!]
    const { method, body, weight } = call.request
    const { path, query, headers } = call.upstream
    const request: HttpRequest = { method, path: path + query, headers, body, weight }
    const service = serviceOf(backend)
    const parent = exchange.call
    parent?.decided(decisionOf(dialect, call, undefined, endpointsOf(backend, upstream).length))
    for (const mirror of mirrorsOf(call, (share) => random.chance(share))) this.#mirror(mirror, request)
    const requestMs = rule.timeouts?.requestMs ?? dialect.timeouts?.requestMs
    const tryMs = (rule.timeouts?.tryMs ?? dialect.timeouts?.tryMs) || dayMs
    const connectMs = rule.timeouts?.connectMs ?? dialect.timeouts?.connectMs
    const deadline = clock.now() + (requestMs || Infinity)
    const isExternal = upstream.externalName !== undefined
    const retry = rule.retry ?? dialect.retry
    const retryUntil = Math.min(deadline, clock.now() + (retry?.withinMs ?? Infinity))
    const attempt = (endpoints: readonly Endpoint[]): void => {
      const session = sessionOf(call, endpoints, random, clock.now())
      const endpoint = session?.endpoint ?? this.#balancer.nextEndpoint(service, endpoints)
      const timeoutMs = Math.min(tryMs, deadline - clock.now())
      this.#client.send({ endpoint, isExternal, backend, request, timeoutMs, connectMs, parent }, (result) => {
        call.attempts.push(result)
        if (result.failure) dialect.logFailure?.(call, result)
        if (clock.now() < retryUntil && mayRetry(retry, call, result)) {
          const current = endpointsOf(backend, upstreams(backend.service))
          return attempt(current.length > 0 ? current : endpoints)
        }
        if (!result.response) return this.#answer(exchange, call, this.#failed(result, timeoutMs))
        const cookie = session?.cookie
        this.#respond(exchange, call, cookie ? withCookie(result.response, cookie) : result.response)
      })
    }
    attempt(endpointsOf(backend, upstream))
  }

  #mirror(backend: RouteBackend, { method, path, headers, body }: HttpRequest): void {
    const upstream = this.#host.upstreams(backend.service)
    const endpoints = endpointsOf(backend, upstream)
    if (endpoints.length === 0) return
    const copy = {
      endpoint: this.#balancer.nextEndpoint(`mirror ${serviceOf(backend)}`, endpoints),
      isExternal: upstream?.externalName !== undefined,
      backend,
      request: { method, path, headers, body },
      timeoutMs: mirrorTimeoutMs,
      connectMs: undefined,
    }
    this.#client.send(copy, () => {})
  }

  #failed({ failure, error }: Attempt, timeoutMs: number): Answer {
    const { timeout, connectTimeout = timeout, upstreamFailed } = this.#host.dialect.statuses
    if (failure === 'timeout')
      return { outcome: 'timeout', status: timeout, text: `no response within ${Math.round(timeoutMs) / 1000} s` }
    const status = failure === 'connect-timeout' ? connectTimeout : upstreamFailed
    return { outcome: 'upstream-failed', status, text: error!.message }
  }

  #answer(exchange: ServerExchange, call: Call, answer: Answer): void {
    const { dialect } = this.#host
    const { status, headers, body } = answer
    call.answer = answer
    exchange.call?.decided(decisionOf(dialect, call, answer))
    const page =
      body === undefined ? dialect.page(answer, call) : body ? textResponse(status, body) : { status, headers: {} }
    this.#respond(exchange, call, headers ? { ...page, headers: { ...page.headers, ...headers } } : page)
  }

  #respond(exchange: ServerExchange, call: Call, given: HttpResponse): void {
    const page = given.status >= 300 ? this.filters.errorPage(call, given) : undefined
    if (page) this.#replace(exchange, call, page)
    else this.#finish(exchange, call, given)
  }

  /** The request is traced by itself, so the call keeps the cause of the error that it replaces. */
  #replace(exchange: ServerExchange, call: Call, { backend: given, request, headers }: ErrorPage): void {
    const { dialect, upstreams } = this.#host
    const finish = (response: HttpResponse): void =>
      this.#finish(exchange, call, { ...response, headers: { ...response.headers, ...headers } })
    const { backend, upstream } = (given && resolveBackend(dialect, upstreams, given, false)) ?? {}
    if (!backend || !upstream) return finish(dialect.page(ruleProblem(dialect, undefined)!, call))
    call.backend = backend
    const endpoint = this.#balancer.nextEndpoint(serviceOf(backend), endpointsOf(backend, upstream))
    const isExternal = upstream.externalName !== undefined
    const timeoutMs = errorPageTimeoutMs
    this.#client.send({ endpoint, isExternal, backend, request, timeoutMs, connectMs: undefined }, (result) => {
      call.attempts.push({ ...result, isErrorPage: true })
      if (result.failure) dialect.logFailure?.(call, result)
      finish(result.response ?? dialect.page(this.#failed(result, timeoutMs), call))
    })
  }

  #finish(exchange: ServerExchange, call: Call, given: HttpResponse): void {
    const { dialect } = this.#host
    const response = this.filters.response(call, dialect.respond?.(given, call) ?? given)
    dialect.log(call, response)
    this.#report(exchange, call, response)
    exchange.respond(response)
  }

  #report({ sender, call: trace }: ServerExchange, call: Call, { status }: HttpResponse): void {
    const { stack } = this.#host
    const { peer, listener, rule, backend, attempts, answer } = call
    const route = backend?.source ?? rule?.source
    const entry = route?.kind === 'Ingress' ? route : (listener?.source ?? route)
    stack.network.watcher?.proxied(stack, {
      peer,
      sender: sender?.pod,
      call: trace,
      entry,
      service: backend?.service,
      endpoint: attempts.at(-1)?.endpoint,
      status,
      reason: answer?.text,
    })
  }
}

function mayRetry(retry: RouteRetry | undefined, call: Call, { failure, response }: Attempt): boolean {
  if (!retry || call.attempts.length >= retry.tries) return false
  if (failure ? !retry.on.includes(failure) : !retry.statuses?.includes(response!.status)) return false
  const wasSent = failure === undefined || failure === 'reset' || failure === 'timeout'
  return !wasSent || retry.nonIdempotent === true || !nonIdempotentMethods.includes(call.method)
}

function withCookie(response: HttpResponse, cookie: string): HttpResponse {
  const own = response.headers['set-cookie']
  return { ...response, headers: { ...response.headers, 'set-cookie': own ? `${cookie}, ${own}` : cookie } }
}
