/** Traefik's statuses, pages, forwarded headers and access log. */
import type { RouteRule } from '../../../preload/contract/topics/routing.ts'
import { extensionsManual } from '../../api/kinds/routing-extensions.ts'
import { formatTime } from '../../api/machinery/time.ts'
import { ownCertificate } from '../../api/machinery/x509/self-signed-server.ts'
import { textResponse, type HttpResponse } from '../../kernel/http.ts'
import { bodyBytes, statusText } from '../../kernel/http1.ts'
import { hostPort } from '../../kernel/network/connection.ts'
import { noteText } from '../../kernel/not-simulated.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import { logDate } from '../../programs/network/http-text.ts'
import { cleanPath } from '../shared/published/clean-path.ts'
import { inRanges } from '../shared/routing/access.ts'
import type { Answer, Call, CustomFilter, Dialect } from '../shared/routing/dialect.ts'
import type { StaticConfiguration } from './static-configuration.ts'

export interface ServerState {
  isTerminating: boolean
  /** Requests in flight. */
  active: number
  readonly routerNames: WeakMap<RouteRule, string>
}

function page({ outcome, status, text }: Answer): HttpResponse {
  if (outcome === 'not-simulated') return textResponse(status, `orrery: ${text}\n`)
  // Plain HTTP on a port that has only TLS routers matches none of them.
  if (outcome === 'no-route' || outcome === 'bad-request') {
    const response = textResponse(404, '404 page not found\n')
    return { ...response, headers: { ...response.headers, 'x-content-type-options': 'nosniff' } }
  }
  return textResponse(status, status === 503 ? 'no available server\n' : statusText(status))
}

function filters(
  context: ProcessContext,
  options: StaticConfiguration,
  state: ServerState,
): Record<string, CustomFilter> {
  const missing = (call: Call, feature: string): Answer => {
    const instead = 'requests get status 501'
    if (!call.preview)
      context.notSimulated(feature, instead, { manual: extensionsManual, assumed: { failsRequests: true } })
    return {
      outcome: 'not-simulated',
      status: 501,
      text: `${feature} is not simulated`,
      body: `${noteText({ feature, instead })}\n`,
    }
  }
  return {
    dashboard: { request: (call) => missing(call, "Traefik's dashboard and API") },
    'other-provider': { request: (call, name) => missing(call, `Traefik's option ${name as string}`) },
    ping: {
      request: () => {
        const status = state.isTerminating ? Number(options.text('ping.terminatingstatuscode')) || 503 : 200
        return { outcome: 'answered', status, text: 'Traefik answers the health check', body: statusText(status) }
      },
    },
    metrics: {
      request: (call) => {
        if (!call.preview) context.notSimulated("Traefik's metrics page", 'it is empty', { manual: extensionsManual })
        return { outcome: 'answered', status: 200, text: 'the metrics page is empty', body: '' }
      },
    },
    redirect: {
      request: (call, settings) => {
        const { scheme, port, isPermanent } = settings as { scheme: string; port: number; isPermanent: boolean }
        const suffix = port === (scheme === 'https' ? 443 : 80) ? '' : `:${port}`
        const location = `${scheme}://${call.host}${suffix}${call.path}${call.query}`
        const status = call.method === 'GET' ? (isPermanent ? 301 : 302) : isPermanent ? 308 : 307
        return { outcome: 'redirect', status, text: `redirects to ${location}`, headers: { location } }
      },
    },
  }
}

function accessLine(
  now: number,
  count: number,
  router: string | undefined,
  call: Call,
  response: HttpResponse,
  isJson: boolean,
): string {
  const { client, method, request, headers, startedAt, backend } = call
  const endpoint = call.attempts.at(-1)?.endpoint
  const server = endpoint && `${backend?.tls ? 'https' : 'http'}://${hostPort(endpoint)}`
  const size = bodyBytes(response.body).length
  if (!isJson)
    return `${client} - - [${logDate(startedAt)}] "${method} ${request.path} HTTP/1.1" ${response.status} ${size} "-" "-" ${count} "${router ?? '-'}" "${server ?? '-'}" ${Math.floor(now - startedAt)}ms`
  return JSON.stringify({
    ClientHost: client,
    ClientUsername: '-',
    DownstreamContentSize: size,
    DownstreamStatus: response.status,
    Duration: Math.round((now - startedAt) * 1e6),
    OriginStatus: call.attempts.at(-1)?.response?.status ?? 0,
    RequestAddr: headers.host,
    RequestCount: count,
    RequestHost: call.host,
    RequestMethod: method,
    RequestPath: request.path,
    RequestProtocol: 'HTTP/1.1',
    RequestScheme: call.scheme,
    RouterName: router,
    ServiceURL: server,
    entryPointName: call.listener?.name,
    level: 'info',
    msg: '',
    time: formatTime(now),
  })
}

export function traefikDialect(context: ProcessContext, options: StaticConfiguration, state: ServerState): Dialect {
  const { clock, hostname } = context
  const logsAccess = options.isOn('accesslog')
  const isJson = options.text('accesslog.format') === 'json'
  const trusted = new Map(
    options.entryPoints.map(({ name }) => {
      const prefix = `entrypoints.${name}.forwardedheaders`
      return [name, options.isOn(`${prefix}.insecure`) ? ['0.0.0.0/0', '::/0'] : options.list(`${prefix}.trustedips`)]
    }),
  )
  let count = 0
  return {
    name: 'Traefik',
    statuses: { noRoute: 404, noEndpoints: 503, badBackend: 500, upstreamFailed: 502, timeout: 504 },
    split: 'round-robin',
    balance: 'round-robin',
    keepAlive: true,
    timeouts: { connectMs: 30_000 },
    tls: {
      takesPlain: true,
      defaultCertificate: ownCertificate({
        subject: [{ type: 'CN', value: 'TRAEFIK DEFAULT CERT' }],
        names: { dnsNames: ['lab.traefik.default'] },
        random: context.stack.network.kernel.random.stream(`certificate of ${hostname}`),
        now: () => clock.now(),
      }),
    },
    filters: filters(context, options, state),
    normalizePath: cleanPath,
    page,
    forwardedHeaders(call) {
      const { client, headers, scheme, listener } = call
      if (!call.preview) state.active++
      call.upstream.path = call.path
      const ranges = trusted.get(listener?.name ?? '') ?? []
      const given = ranges.length > 0 && inRanges(ranges, client) ? headers : {}
      const authority = headers.host ?? ''
      return {
        'accept-encoding': headers['accept-encoding'] ?? 'gzip',
        'x-forwarded-for': given['x-forwarded-for'] ? `${given['x-forwarded-for']}, ${client}` : client,
        'x-forwarded-host': given['x-forwarded-host'] ?? authority,
        'x-forwarded-port':
          given['x-forwarded-port'] ?? /:(\d+)$/.exec(authority)?.[1] ?? (scheme === 'https' ? '443' : '80'),
        'x-forwarded-proto': given['x-forwarded-proto'] ?? scheme,
        'x-forwarded-server': hostname,
        'x-real-ip': given['x-real-ip'] ?? client,
      }
    },
    log(call, response) {
      state.active--
      const router = call.rule && state.routerNames.get(call.rule)
      if (!logsAccess || router?.endsWith('@internal')) return
      void context.stdout.write(`${accessLine(clock.now(), ++count, router, call, response, isJson)}\n`)
    },
  }
}
