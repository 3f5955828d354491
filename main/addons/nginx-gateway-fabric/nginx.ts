/** The nginx of NGINX Gateway Fabric, with the agent that fetches its configuration. */
import { extensionsManual } from '../../api/kinds/routing-extensions.ts'
import { parseYaml } from '../../api/machinery/codec/yaml.ts'
import { textResponse, type HttpResponse } from '../../kernel/http.ts'
import { bodyBytes, statusText } from '../../kernel/http1.ts'
import { hostPort } from '../../kernel/network/connection.ts'
import { NotSimulatedError } from '../../kernel/not-simulated.ts'
import { ifReadable } from '../../node/runtime/files/config-file.ts'
import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import { goTime } from '../../programs/lib/go-log.ts'
import { logDate } from '../../programs/network/http-text.ts'
import { normalizedPath } from '../../programs/servers/request-path.ts'
import type { AddonNode } from '../shared/addon.ts'
import { missingMetrics } from '../shared/missing-metrics.ts'
import { cleanPath } from '../shared/published/clean-path.ts'
import { startRemoteProxy } from '../shared/published/remote-proxy.ts'
import type { Answer, Call, Dialect } from '../shared/routing/dialect.ts'
import { agentConfigPath, metricsPort, readinessPort, sidecar } from './infrastructure.ts'

interface AgentConfig {
  readonly command?: { readonly server?: { readonly host?: string; readonly port?: number } }
  readonly labels?: { readonly 'owner-name'?: string }
}

const titles = new Map([
  [413, 'Request Entity Too Large'],
  [503, 'Service Temporarily Unavailable'],
  [504, 'Gateway Time-out'],
])
const failures = {
  'connect-failure': 'connect() failed (111: Connection refused) while connecting to upstream',
  'connect-timeout': 'upstream timed out (110: Operation timed out) while connecting to upstream',
  timeout: 'upstream timed out (110: Operation timed out) while reading response header from upstream',
  reset: 'upstream prematurely closed connection while reading response header from upstream',
  dns: 'no live upstreams while connecting to upstream',
  tls: 'SSL_do_handshake() failed while SSL handshaking to upstream',
}

function page({ outcome, status, text }: Answer): HttpResponse {
  if (outcome === 'not-simulated') return textResponse(status, `orrery: ${text}\n`, 'text/plain')
  const title = `${status} ${titles.get(status) ?? statusText(status)}`
  const reason = status === 400 ? text : undefined
  return textResponse(
    status,
    `<html>\r\n<head><title>${reason ? `400 ${reason}` : title}</title></head>\r\n<body>\r\n<center><h1>${title}</h1></center>\r\n${reason ? `<center>${reason}</center>\r\n` : ''}<hr><center>nginx</center>\r\n</body>\r\n</html>\r\n`,
    'text/html',
  )
}

function nginxDialect(context: ProcessContext): Dialect {
  const requestLine = ({ method, request }: Call): string => `"${method} ${request.path} HTTP/1.1"`
  const logError = (call: Call, text: string, upstream = ''): void =>
    void context.stderr.write(
      `${goTime(context)} [error] 21#21: *1 ${text}, client: ${call.client}, server: ${call.host}, request: ${requestLine(call)}${upstream}, host: "${call.headers.host ?? ''}"\n`,
    )
  return {
    name: 'NGINX Gateway Fabric',
    statuses: { noRoute: 404, noEndpoints: 503, badBackend: 500, upstreamFailed: 502, timeout: 504, misdirected: 421 },
    split: 'random',
    balance: 'random',
    keepAlive: true,
    timeouts: { tryMs: 60_000, connectMs: 60_000 },
    retry: { tries: 2, on: ['connect-failure', 'reset'] },
    tls: { takesPlain: true },
    normalizePath: (path) => normalizedPath(path) ?? cleanPath(path),
    page,
    forwardedHeaders: ({ client, headers, host, port, scheme }) => ({
      'x-forwarded-for': headers['x-forwarded-for'] ? `${headers['x-forwarded-for']}, ${client}` : client,
      'x-real-ip': client,
      'x-forwarded-proto': scheme,
      'x-forwarded-host': host,
      'x-forwarded-port': String(port),
    }),
    respond: (response) => ({ ...response, headers: { ...response.headers, server: 'nginx' } }),
    log(call, response) {
      const { client, headers, answer } = call
      if (answer?.detail?.type === 'body-size')
        logError(call, `client intended to send too large body: ${answer.detail.bytes} bytes`)
      void context.stdout.write(
        `${client} - - [${logDate(context.clock.now())}] ${requestLine(call)} ${response.status} ${bodyBytes(response.body).length} "${headers.referer ?? '-'}" "${headers['user-agent'] ?? '-'}"\n`,
      )
    },
    logFailure: (call, { failure, endpoint }) =>
      logError(
        call,
        failures[failure!],
        `, upstream: "http://${hostPort(endpoint)}${call.upstream.path}${call.upstream.query}"`,
      ),
  }
}

export const nginxProgram =
  (node: AddonNode): Program =>
  async (context) => {
    const { isSidecar } = (context.settings ?? {}) as { readonly isSidecar?: boolean }
    const stopping = context.untilSignal('TERM', 'INT', 'QUIT')
    const agent = parseYaml(ifReadable(() => context.files.readText(agentConfigPath)) ?? '') as
      AgentConfig | null | undefined
    const { host, port } = agent?.command?.server ?? {}
    const name = agent?.labels?.['owner-name']
    const source = isSidecar
      ? { ...sidecar, server: sidecar.address }
      : host && port && name
        ? { server: host, port, name }
        : undefined
    const logError = (text: string): void => void context.stderr.write(`${goTime(context)} ${text}\n`)
    if (!source) {
      logError(`[error] ${agentConfigPath} names no command server`)
      return 1
    }
    node.setIdleUsage(context, [1, 25])
    const proxy = startRemoteProxy(node.machine, context, nginxDialect(context), {
      ...source,
      lost: (reason) => !isSidecar && logError(`[error] the agent lost its connection to ${source.server}: ${reason}`),
      rejected: ({ message }) => logError(`[emerg] bind() failed: ${message}`),
    })
    if (!isSidecar) {
      context.serveHttp(metricsPort, missingMetrics(context, 'NGINX Gateway Fabric'))
      context.serveHttp(readinessPort, (exchange) => exchange.respond(textResponse(proxy.isConfigured ? 200 : 503, '')))
    }
    // SIGQUIT, the image's stop signal, lets requests finish.
    if ((await stopping) === 'QUIT') while (proxy.active > 0) await context.sleep(20)
    return 0
  }

/** Guides run `nginx -T` to read the generated configuration. */
export const nginxCommand: Program = () => {
  throw new NotSimulatedError("NGINX Gateway Fabric's nginx.conf", 'the Network view shows the routes', {
    manual: extensionsManual,
  })
}
