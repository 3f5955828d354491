import type { RouteBackend, RouteRule } from '../../../preload/contract/topics/routing.ts'
import type { HttpResponse } from '../../kernel/http.ts'
import { hostPort } from '../../kernel/network/connection.ts'
import { credentialsOf } from '../shared/routing/access.ts'
import type { Attempt, Call } from '../shared/routing/dialect.ts'

/** What nginx knows of a rule, and the route table does not. */
export interface RuleLabel {
  readonly server: string
  readonly upstream: string
  readonly logsAccess: boolean
  /** False for a redirect of the server block. */
  readonly isLocation: boolean
  readonly passwordFile?: string
}

interface BackendLabel {
  readonly upstream?: string
  readonly alternative?: string
}

const rules = new WeakMap<RouteRule, RuleLabel>()
const backends = new WeakMap<RouteBackend, BackendLabel>()

export function labelRule(rule: RouteRule, label: RuleLabel): RouteRule {
  rules.set(rule, label)
  return rule
}

export function labelBackend(backend: RouteBackend, label: BackendLabel): RouteBackend {
  backends.set(backend, label)
  return backend
}

export const labelOf = ({ rule }: Call): RuleLabel | undefined => rule && rules.get(rule)

const workerPid = 33
const encoder = new TextEncoder()
const hexEscape = (text: string): string =>
  Array.from(encoder.encode(text), (byte) => `\\x${byte.toString(16).toUpperCase().padStart(2, '0')}`).join('')
const escaped = (value: string | undefined): string => (value ? value.replace(/[^ !#-[\]-~]+/g, hexEscape) : '-')
const sizeOf = (body: unknown): number => (body instanceof Uint8Array ? body.length : 0)
const seconds = (ms: number): string => (ms / 1000).toFixed(3)
const statusOf = ({ response, failure }: Attempt): number =>
  response?.status ?? (failure?.endsWith('timeout') ? 504 : 502)

/** A line in the default `log-format-upstream`. `date` is an HTTP date. */
export function accessLine(call: Call, response: HttpResponse, now: number, date: string): string {
  const { method, path, headers, body } = call.request
  const backend = call.backend && backends.get(call.backend)
  const time = `${date.slice(5, 7)}/${date.slice(8, 11)}/${date.slice(12, 16)}:${date.slice(17, 25)} +0000`
  const size = method === 'HEAD' ? 0 : sizeOf(response.body)
  let length = `${method} ${path} HTTP/1.1\r\n\r\n`.length + (call.answer?.outcome === 'too-large' ? 0 : sizeOf(body))
  for (const name in headers) length += name.length + headers[name]!.length + 4
  const each = (value: (attempt: Attempt) => string | number): string =>
    call.attempts.reduce((text, one) => `${text}${text && (one.isErrorPage ? ' : ' : ', ')}${value(one)}`, '')
  const tries =
    call.attempts.length > 0
      ? `${each(({ endpoint }) => hostPort(endpoint))} ${each((one) => sizeOf(one.response?.body))} ${each(({ durationMs }) => seconds(durationMs))} ${each(statusOf)}`
      : call.answer?.outcome === 'no-route'
        ? `127.0.0.1:8181 ${size} 0.000 404`
        : '- - - -'
  const user = headers.authorization && credentialsOf(headers.authorization)?.[0]
  const upstream = backend?.upstream ?? labelOf(call)?.upstream ?? 'upstream-default-backend'
  return `${call.client} - ${escaped(user)} [${time}] "${escaped(`${method} ${path}`)} HTTP/1.1" ${response.status} ${size} "${escaped(headers.referer)}" "${escaped(headers['user-agent'])}" ${length} ${seconds(now - call.startedAt)} [${upstream}] [${backend?.alternative ?? ''}] ${tries} ${escaped(call.requestId)}\n`
}

export function errorLine(call: Call, text: string, now: number, serial: number, attempt?: Attempt): string {
  const { method, path, headers } = call.request
  const time = new Date(now).toISOString().slice(0, 19).replaceAll('-', '/').replace('T', ' ')
  const url = attempt && `${call.backend?.tls ? 'https' : 'http'}://${hostPort(attempt.endpoint)}`
  const parts = [
    `${time} [error] ${workerPid}#${workerPid}: *${serial} ${text}`,
    `client: ${call.client}`,
    `server: ${labelOf(call)?.server ?? '_'}`,
    `request: "${method} ${path} HTTP/1.1"`,
    url && `upstream: "${url}${call.upstream.path}${call.upstream.query}"`,
    headers.host && `host: "${headers.host}"`,
    headers.referer && `referrer: "${headers.referer}"`,
  ]
  return `${parts.filter(Boolean).join(', ')}\n`
}

/** The error log's text for an answer of the shared filters, if nginx writes one. */
export function answerError(call: Call): string | undefined {
  const { outcome, detail } = call.answer ?? {}
  switch (detail?.type) {
    case 'body-size':
      return `client intended to send too large body: ${detail.bytes} bytes`
    case 'rate-limit':
      return `limiting requests, excess: ${detail.excess.toFixed(3)} by zone "${detail.zone}"`
    case 'unknown-user':
      return `user "${call.user}" was not found in "${labelOf(call)?.passwordFile}"`
    case 'wrong-password':
      return `user "${call.user}": password mismatch`
    default:
      return outcome === 'forbidden' ? 'access forbidden by rule' : undefined
  }
}

export function failureError({ failure, error, endpoint }: Attempt): string {
  switch (failure) {
    case 'connect-timeout':
      return 'upstream timed out (110: Operation timed out) while connecting to upstream'
    case 'timeout':
      return 'upstream timed out (110: Operation timed out) while reading response header from upstream'
    case 'reset':
      return 'upstream prematurely closed connection while reading response header from upstream'
    case 'tls':
      return `SSL_do_handshake() failed (${error?.message}) while SSL handshaking to upstream`
    case 'dns':
      return `failed to query the DNS server for ${endpoint.address}`
    default:
      return `connect() failed (${/refused/.test(error?.message ?? '') ? '111: Connection refused' : '113: Host is unreachable'}) while connecting to upstream`
  }
}
