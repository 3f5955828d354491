import { parseIp } from '../../api/machinery/ip.ts'
import type { Clock } from '../../kernel/clock.ts'
import type { HttpRequest } from '../../kernel/http.ts'
import type { Random } from '../../kernel/random.ts'
import type { ServerCertificate } from '../../kernel/tls.ts'
import { statusPage } from '../../programs/servers/nginx/status-page.ts'
import { normalizedPath } from '../../programs/servers/request-path.ts'
import { inRanges } from '../shared/routing/access.ts'
import type { Attempt, Call, Dialect } from '../shared/routing/dialect.ts'
import type { UpstreamSource } from '../shared/routing/endpoints.ts'
import { resolveBackend } from '../shared/routing/router.ts'
import { customFilters } from './custom-filters.ts'
import { accessLine, answerError, errorLine, failureError, labelOf } from './logs.ts'
import type { Settings } from './settings.ts'
import { clientHost, clientPort, clientScheme } from './variables.ts'

export interface NginxEnvironment {
  readonly clock: Pick<Clock, 'now'>
  readonly random: Random
  readonly upstreams: UpstreamSource
  readonly healthPath: string
  settings(): Settings
  fakeCertificate(): ServerCertificate
  write(log: 'access' | 'error', line: string): void
}

/** The result of normalizing a path that nginx rejects. No rule matches it. */
const badPath = 'invalid'

/** How the nginx in the controller's pod treats every request. */
export function nginxDialect(environment: NginxEnvironment): Dialect {
  const { clock, random, upstreams } = environment
  let serial = 0
  let date = { second: 0, text: '' }
  const httpDate = (): string => {
    const second = Math.floor(clock.now() / 1000)
    if (second !== date.second) date = { second, text: new Date(second * 1000).toUTCString() }
    return date.text
  }
  const logError = (call: Call, text: string, attempt?: Attempt): void => {
    if (!call.preview) environment.write('error', errorLine(call, text, clock.now(), serial, attempt))
  }
  const hex = (): string =>
    random
      .below(2 ** 32)
      .toString(16)
      .padStart(8, '0')
  const dialect: Dialect = {
    name: 'ingress-nginx',
    statuses: { noRoute: 404, noEndpoints: 503, badBackend: 503, upstreamFailed: 502, timeout: 504 },
    split: 'random',
    balance: 'round-robin',
    keepAlive: true,
    tls: { protocols: ['h2', 'http/1.1'], takesPlain: true, defaultCertificate: () => environment.fakeCertificate() },
    filters: customFilters({
      settings: () => environment.settings(),
      unavailable: (backend, { preview }) => resolveBackend(dialect, upstreams, backend, preview).answer,
      logError,
    }),
    normalizePath: (path) => (/%|\/[./]/.test(path) ? (normalizedPath(path) ?? badPath) : path),
    clientAddress: (request, peer) => realIp(request, peer, environment.settings()),
    page({ outcome, status, text }, { path, rule }) {
      if (path === badPath) return statusPage(400, 'nginx')
      if (!rule && path.startsWith(environment.healthPath))
        return { status: 200, headers: { 'content-type': 'text/html' } }
      return statusPage(status, 'nginx', outcome === 'bad-request' ? text : undefined)
    },
    forwardedHeaders(call) {
      const settings = environment.settings()
      const { headers } = call.upstream
      for (const name in headers) if (name.includes('_') || name === 'proxy') delete headers[name]
      if (!call.preview) serial++
      call.requestId = headers['x-request-id'] || (call.preview ? '' : hex() + hex() + hex() + hex())
      const [host, scheme, port] = [
        clientHost(call, settings),
        clientScheme(call, settings),
        clientPort(call, settings),
      ]
      const chain = headers[settings['forwarded-for-header'].toLowerCase()]
      if (chain) headers['x-original-forwarded-for'] = chain
      if (headers['x-forwarded-host']) headers['x-original-forwarded-host'] = headers['x-forwarded-host']
      const appends = settings['use-forwarded-headers'] && settings['compute-full-forwarded-for']
      return {
        host,
        'x-request-id': call.requestId,
        'x-real-ip': call.client,
        'x-forwarded-for': appends ? [headers['x-forwarded-for'], call.peer].filter(Boolean).join(', ') : call.client,
        'x-forwarded-host': host,
        'x-forwarded-port': call.scheme === 'https' && port === String(call.port) ? '443' : port,
        'x-forwarded-proto': scheme,
        'x-forwarded-scheme': scheme,
        'x-scheme': scheme,
      }
    },
    respond(response, call) {
      const settings = environment.settings()
      const headers: Record<string, string> = { date: '' }
      for (const name in response.headers) if (name !== 'server') headers[name] = response.headers[name]!
      headers.date = httpDate()
      if (call.method === 'OPTIONS' && call.answer?.status === 204) headers['content-type'] = 'text/plain charset=UTF-8'
      const isLocation = call.answer?.outcome !== 'bad-request' && labelOf(call)?.isLocation !== false
      if (call.scheme === 'https' && settings.hsts && isLocation) headers['strict-transport-security'] = hsts(settings)
      return { status: response.status, headers, body: response.body }
    },
    log(call, response) {
      const settings = environment.settings()
      const error = call.answer && answerError(call)
      if (error) logError(call, error)
      const isOn = labelOf(call)?.logsAccess ?? settings['enable-access-log-for-default-backend']
      const isOff = settings['disable-access-log'] || settings['disable-http-access-log']
      if (isOn && !isOff && !settings['skip-access-log-urls'].includes(call.request.path))
        environment.write('access', accessLine(call, response, clock.now(), httpDate()))
    },
    logFailure: (call, attempt) => logError(call, failureError(attempt), attempt),
  }
  return dialect
}

/** nginx's recursive real_ip: the last address of the header that is not a trusted proxy's. */
function realIp({ headers }: HttpRequest, peer: string, settings: Settings): string {
  if (!settings['use-forwarded-headers'] && !settings['enable-real-ip']) return peer
  const chain = headers[settings['forwarded-for-header'].toLowerCase()]?.split(/[, ]+/) ?? []
  let address = peer
  while (inRanges(settings['proxy-real-ip-cidr'], address) && parseIp(chain.at(-1) ?? '')) address = chain.pop()!
  return address
}

const hsts = (settings: Settings): string =>
  `max-age=${settings['hsts-max-age']}${settings['hsts-include-subdomains'] ? '; includeSubDomains' : ''}${settings['hsts-preload'] ? '; preload' : ''}`
