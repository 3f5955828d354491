import type {
  RouteBackend,
  RouteFilter,
  RouteListener,
  RouteRefusal,
  RouteRule,
  RouteSource,
} from '../../../../preload/contract/topics/routing.ts'
import { MatchLimit } from '../../../api/machinery/regexp/bounded-regexp.ts'
import type { HttpRequest } from '../../../kernel/http.ts'
import { noteText } from '../../../kernel/not-simulated.ts'
import { endpointsOf } from './balancer.ts'
import type { Answer, Call, Dialect } from './dialect.ts'
import type { Upstream, UpstreamSource } from './endpoints.ts'
import { hostOf, mismatchOf, selectListener, selectRule, splitTarget } from './matching.ts'

/** The steps of routing that keep no state. The proxy and the window's route test share them. */

export const sourceText = ({ kind, name }: RouteSource): string => `${kind} ${name}`
export const serviceOf = ({ service }: RouteBackend): string => `${service.namespace}/${service.name}`

export const applies = ({ when }: RouteFilter, call: Call): boolean => !when || !mismatchOf(when, call)

/** Answers a request for which a regular expression gave up, as nginx does. Throws any other error again. */
export function undecided(error: unknown): Answer {
  if (!(error instanceof MatchLimit)) throw error
  return { outcome: 'not-simulated', status: 500, text: error.message, body: `${noteText(error)}\n` }
}

/** Chooses the listener and rule, or else sets the call's `answer`. `listeners` are those of one port. */
export function startCall(
  dialect: Dialect,
  listeners: readonly RouteListener[],
  request: HttpRequest,
  peer: string,
  startedAt: number,
  preview: boolean,
): Call {
  const { method, headers } = request
  const [path, query] = splitTarget(request.path)
  const host = hostOf(headers.host)
  const listener = selectListener(listeners, host)
  const { protocol, port, publicPort } = listener ?? listeners[0]!
  const call: Call = {
    request,
    host,
    method,
    path: dialect.normalizePath?.(path) ?? path,
    query,
    headers,
    client: dialect.clientAddress?.(request, peer) ?? peer,
    peer,
    scheme: protocol === 'HTTPS' ? 'https' : 'http',
    port: publicPort ?? port,
    startedAt,
    preview,
    upstream: { path, query, headers: Object.assign({}, headers) },
    attempts: [],
    listeners,
    omitted: undefined,
    listener,
    rule: undefined,
    filters: [],
    backend: undefined,
    user: undefined,
    answer: undefined,
    requestId: undefined,
  }
  if (!listener) return call
  try {
    const { host: virtualHost, rule } = selectRule(listener, call)
    const own = (!rule?.refusal && rule?.filters) || call.filters
    call.rule = rule
    call.filters = virtualHost?.filters ? [...virtualHost.filters, ...own] : own
  } catch (error) {
    call.answer = undecided(error)
  }
  return call
}

function refused({ statuses }: Dialect, { reason, notSimulated, status }: RouteRefusal): Answer {
  return { outcome: notSimulated ? 'not-simulated' : 'refused', status: status ?? statuses.badBackend, text: reason }
}

/** The answer for a request that passed its filters, but has no rule that can serve it. */
export function ruleProblem(dialect: Dialect, rule: RouteRule | undefined): Answer | undefined {
  if (!rule) return { outcome: 'no-route', status: dialect.statuses.noRoute, text: 'no rule matches this request' }
  return rule.refusal && refused(dialect, rule.refusal)
}

export function noBackend({ statuses }: Dialect, { source }: RouteRule): Answer {
  return {
    outcome: 'bad-backend',
    status: statuses.badBackend,
    text: `the rule of ${sourceText(source)} has no backend`,
  }
}

/** The backend that takes the request in the end, with its upstream or the reason why it cannot. */
export function resolveBackend(
  dialect: Dialect,
  upstreams: UpstreamSource,
  backend: RouteBackend,
  preview: boolean,
): { readonly backend: RouteBackend; readonly upstream?: Upstream; readonly answer?: Answer } {
  if (backend.refusal) return { backend, answer: refused(dialect, backend.refusal) }
  const upstream = upstreams(backend.service, preview)
  if (endpointsOf(backend, upstream).length > 0) return { backend, upstream }
  const fallback = backend.fallback && resolveBackend(dialect, upstreams, backend.fallback, preview)
  if (fallback && !fallback.answer) return fallback
  const { statuses } = dialect
  const service = serviceOf(backend)
  const answer: Answer = upstream
    ? { outcome: 'no-endpoints', status: statuses.noEndpoints, text: `Service ${service} has no ready endpoints` }
    : {
        outcome: 'bad-backend',
        status: statuses.badBackend,
        text: `no Service ${service} has port ${backend.service.port}`,
      }
  return { backend, answer }
}
