/** The statuses, pages, forwarded headers and access log of an Envoy that Envoy Gateway configures. */
import { textResponse, type HttpResponse } from '../../kernel/http.ts'
import { bodyBytes } from '../../kernel/http1.ts'
import { hostPort } from '../../kernel/network/connection.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import { cleanPath } from '../shared/published/clean-path.ts'
import type { Answer, Call, Dialect } from '../shared/routing/dialect.ts'

/** Envoy's response flag and reset reason. */
function failureOf({ attempts }: Call): [flag: string, reason: string] {
  const { failure } = attempts.at(-1)!
  if (failure === 'reset') return ['UC', 'connection termination']
  return ['UF', failure === 'connect-timeout' ? 'connection timeout' : 'remote connection failure']
}

function page({ outcome, status, text }: Answer, call: Call): HttpResponse {
  if (outcome === 'not-simulated') return textResponse(status, `orrery: ${text}\n`, 'text/plain')
  if (outcome === 'timeout') return textResponse(status, 'upstream request timeout', 'text/plain')
  if (outcome !== 'upstream-failed') return { status, headers: {} }
  return textResponse(
    status,
    `upstream connect error or disconnect/reset before headers. reset reason: ${failureOf(call)[1]}`,
    'text/plain',
  )
}

function outcomeOf(call: Call): [flags: string, details: string] {
  switch (call.answer?.outcome) {
    case undefined:
      return ['-', 'via_upstream']
    case 'no-route':
      return ['NR', 'route_not_found']
    case 'timeout':
      return ['UT', 'response_timeout']
    case 'upstream-failed': {
      const [flag, reason] = failureOf(call)
      return [flag, `upstream_reset_before_response_started{${reason.replaceAll(' ', '_')}}`]
    }
    default:
      return ['-', 'direct_response']
  }
}

function accessLine({ clock, stack }: ProcessContext, call: Call, response: HttpResponse): string {
  const { rule, request, headers, attempts, startedAt } = call
  const [flags, details] = outcomeOf(call)
  const route =
    rule && `httproute/${rule.source.namespace}/${rule.source.name}/rule/${/\d+/.exec(rule.source.field ?? '0')![0]}`
  const endpoint = attempts.at(-1)?.endpoint
  return JSON.stringify({
    ':authority': call.upstream.headers.host ?? headers.host ?? null,
    bytes_received: bodyBytes(request.body).length,
    bytes_sent: bodyBytes(response.body).length,
    downstream_local_address: `${stack.address}:${call.listener?.port ?? call.port}`,
    duration: Math.floor(clock.now() - startedAt),
    method: call.method,
    protocol: 'HTTP/1.1',
    response_code: response.status,
    response_code_details: details,
    response_flags: flags,
    start_time: new Date(startedAt).toISOString(),
    upstream_cluster: (endpoint && route) ?? null,
    upstream_host: endpoint ? hostPort(endpoint) : null,
    'user-agent': headers['user-agent'] ?? null,
    'x-envoy-origin-path': call.upstream.path + call.upstream.query,
    'x-forwarded-for': call.upstream.headers['x-forwarded-for'] ?? null,
    'x-request-id': call.requestId ?? null,
  })
}

export function envoyDialect(context: ProcessContext): Dialect {
  return {
    name: 'Envoy',
    statuses: {
      noRoute: 404,
      noEndpoints: 503,
      badBackend: 500,
      upstreamFailed: 503,
      timeout: 504,
      connectTimeout: 503,
    },
    split: 'round-robin',
    balance: 'random',
    keepAlive: true,
    timeouts: { requestMs: 15_000, connectMs: 10_000 },
    normalizePath: cleanPath,
    page,
    forwardedHeaders(call) {
      const { client, headers, scheme } = call
      call.upstream.path = call.path
      call.requestId = call.preview ? '00000000-0000-4000-8000-000000000000' : context.random.uuid()
      return {
        'x-forwarded-for': headers['x-forwarded-for'] ? `${headers['x-forwarded-for']},${client}` : client,
        'x-forwarded-proto': scheme,
        'x-envoy-external-address': client,
        'x-request-id': call.requestId,
      }
    },
    log: (call, response) => void context.stdout.write(`${accessLine(context, call, response)}\n`),
  }
}
