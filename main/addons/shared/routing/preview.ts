import type { RouteBackend, RouteFilter, RouteListener } from '../../../../preload/contract/topics/routing.ts'
import type { HttpRequest } from '../../../kernel/http.ts'
import type { Endpoint } from '../../../kernel/network/connection.ts'
import { pinnedEndpoint } from './affinity.ts'
import { endpointsOf, forcedBackend } from './balancer.ts'
import type { Answer, Call } from './dialect.ts'
import { applies, noBackend, resolveBackend, ruleProblem, startCall, undecided } from './router.ts'
import type { RunningProxy } from './running-proxies.ts'

export interface PreviewedBackend {
  readonly backend: RouteBackend
  readonly share: number
  /** Set if `backend` is the fallback of this one. */
  readonly replaces?: RouteBackend
  readonly endpoints: readonly (Endpoint & { readonly pod?: string })[]
  readonly answer?: Answer
}

export interface Preview {
  readonly call: Call
  readonly filters: readonly { readonly filter: RouteFilter; readonly result: 'applied' | 'answered' | 'skipped' }[]
  /** Set if the proxy answers before it chooses a backend. */
  readonly answer?: Answer
  /** Whether a header or cookie chose the backend. */
  readonly isForced: boolean
  readonly backends: readonly PreviewedBackend[]
}

/** What a proxy would do with a request. It changes nothing, so the window may ask at any time. */
export function previewRequest(
  proxy: RunningProxy,
  listeners: readonly RouteListener[],
  request: HttpRequest,
  client: string,
): Preview {
  const { dialect, upstreams } = proxy
  const call = startCall(dialect, listeners, request, client, proxy.stack.network.kernel.now(), true)
  // Only a password check is asynchronous, and a preview makes none.
  const run = (target: Call, filters: readonly RouteFilter[]) =>
    proxy.filters.request(target, filters) as Answer | undefined
  let answer = call.answer
  const filters = call.filters.map((filter): Preview['filters'][number] => {
    const changesResponse = filter.type === 'response-headers' || filter.type === 'cors'
    if (!applies(filter, call)) return { filter, result: 'skipped' }
    if (answer) return { filter, result: changesResponse ? 'applied' : 'skipped' }
    answer = run(call, [filter])
    return { filter, result: answer ? 'answered' : 'applied' }
  })
  answer ??= ruleProblem(dialect, call.rule)
  if (answer) return { call, filters, answer, isForced: false, backends: [] }
  const rule = call.rule!
  let forced: RouteBackend | undefined
  try {
    forced = forcedBackend(call, rule, upstreams)
  } catch (error) {
    return { call, filters, answer: undecided(error), isForced: false, backends: [] }
  }
  const total = rule.backends.reduce((sum, { weight }) => sum + weight, 0)
  if (!forced && total <= 0) return { call, filters, answer: noBackend(dialect, rule), isForced: false, backends: [] }
  const backends = rule.backends.map((given): PreviewedBackend => {
    const { backend, upstream, answer: problem } = resolveBackend(dialect, upstreams, given, true)
    const all = endpointsOf(backend, upstream)
    const pinned = pinnedEndpoint(call, backend, all)
    const copy = { ...call, upstream: { ...call.upstream, headers: { ...call.upstream.headers } } }
    return {
      backend,
      share: forced ? Number(forced === given) : given.weight / total,
      replaces: backend === given ? undefined : given,
      endpoints: pinned ? [pinned] : all,
      answer: problem ?? run(copy, backend.filters ?? []),
    }
  })
  return { call, filters, isForced: forced !== undefined, backends }
}
