import { percentDecoded } from '../../../api/machinery/percent-encoding.ts'
import { textResponse, type ServerExchange } from '../../../kernel/http.ts'
import { serveWeb } from '../../../kernel/web-server.ts'
import type { Process } from '../../../kernel/machine.ts'
import type { Pod } from '../../../api/generated/types.ts'
import type { Requester } from '../../../api/client/delegated-auth.ts'
import { serveLogs } from './container-logs.ts'
import { serveApiHealth, serveHealth } from './health.ts'
import { cadvisorMetricsText, probeMetricsText, resourceMetricsText, statsSummary } from './stats.ts'
import { metricsText } from '../metrics/metrics-page.ts'
import { withCurrentContainers, type KubeletRequest, type KubeletServerParts } from './request.ts'
import { serveNodeLogs } from './node-logs.ts'
import { servePortForward } from './port-forward.ts'
import { serveAttach, serveExec, serveRun } from './sessions.ts'
import { because } from '../../../kernel/failure-cause.ts'

interface Route {
  readonly methods: readonly string[]
  readonly serve: (request: KubeletRequest) => void
}

/** Serves the kubelet API, /healthz and the read-only port, each if it is enabled. */
export function serveKubelet({ stack, scope, journal }: Process, parts: KubeletServerParts): void {
  const { enableServer, address, port, readOnlyPort, healthzBindAddress, healthzPort } = parts.listen
  if (healthzPort > 0) serveWeb(stack, healthzPort, serveHealth, { scope, address: healthzBindAddress })
  if (enableServer) {
    journal.info('Starting to listen', { address, port })
    serveWeb(stack, port, (exchange) => dispatch(exchange, parts), { scope, address, tls: parts.tls })
  }
  if (readOnlyPort === 0) return
  journal.info('Starting to listen read-only', { address, port: readOnlyPort })
  serveWeb(stack, readOnlyPort, (exchange) => serveReadOnly(exchange, parts), { scope, address })
}

const routes: Readonly<Record<string, Route>> = {
  healthz: { methods: ['GET'], serve: serveApiHealth },
  livez: { methods: ['GET'], serve: ({ exchange }) => exchange.respond(textResponse(200, 'ok')) },
  pods: { methods: ['GET'], serve: servePods },
  runningpods: { methods: ['GET'], serve: servePods },
  metrics: { methods: ['GET'], serve: serveMetrics },
  configz: {
    methods: ['GET'],
    serve: ({ exchange, parts }) => json(exchange, { kubeletconfig: parts.configuration?.() ?? {} }),
  },
  stats: { methods: ['GET'], serve: serveStats },
  logs: { methods: ['GET'], serve: serveNodeLogs },
  containerLogs: { methods: ['GET'], serve: serveLogs },
  exec: { methods: ['GET', 'POST'], serve: withCurrentContainers(serveExec) },
  attach: { methods: ['GET', 'POST'], serve: withCurrentContainers(serveAttach) },
  portForward: { methods: ['GET', 'POST'], serve: withCurrentContainers(servePortForward) },
  run: { methods: ['POST'], serve: withCurrentContainers(serveRun) },
}

const readOnlyRoutes: ReadonlySet<string> = new Set(['healthz', 'pods', 'stats', 'metrics'])
const debugRoutes: ReadonlySet<string> = new Set([
  'run',
  'exec',
  'attach',
  'portForward',
  'containerLogs',
  'runningpods',
  'logs',
])

const longRunning: ReadonlySet<string> = new Set(['exec', 'attach', 'portForward', 'containerLogs', 'run'])

const verbs: Readonly<Record<string, string>> = {
  GET: 'get',
  HEAD: 'get',
  POST: 'create',
  PUT: 'update',
  PATCH: 'patch',
  DELETE: 'delete',
}

/** Fine-grained subresources that authorize a path in addition to nodes/proxy, by first path segment. */
const fineGrained: Readonly<Record<string, string>> = {
  pods: 'pods',
  runningpods: 'pods',
  healthz: 'healthz',
  configz: 'configz',
}
/** Paths that require their own subresource instead of nodes/proxy. */
const separate: Readonly<Record<string, string>> = {
  stats: 'stats',
  metrics: 'metrics',
  logs: 'log',
  checkpoint: 'checkpoint',
  statusz: 'statusz',
  flagz: 'flagz',
}

/** The node subresources to authorize, in upstream's order. Any one of them grants access. */
function subresourcesOf(segment: string): string[] {
  const own = Object.hasOwn(fineGrained, segment) ? [fineGrained[segment]!] : []
  return [...own, Object.hasOwn(separate, segment) ? separate[segment]! : 'proxy']
}

function dispatch(exchange: ServerExchange, parts: KubeletServerParts): void {
  const { request } = exchange
  const { process } = parts.dependencies
  void authorizeAndRoute(exchange, parts).catch((error: unknown) => {
    if (process.scope.closed) return
    process.journal.error('Authorization error', { path: request.path, err: error })
    exchange.respond(textResponse(500, 'Authorization error'))
  })
}

/** Authenticates and authorizes a request, then calls its route. */
async function authorizeAndRoute(exchange: ServerExchange, parts: KubeletServerParts): Promise<void> {
  const { request } = exchange
  const target = targetOf(request.path)
  const client = await parts.access.authenticate(request).catch((error: unknown) => {
    parts.dependencies.process.journal.error('Unable to authenticate the request due to an error', { err: error })
    return undefined
  })
  if (!client) return exchange.respond(textResponse(401, 'Unauthorized'))
  const verb = verbs[request.method] ?? ''
  const subresources = subresourcesOf(target.name)
  if (!(await isAllowed(parts, client, verb, subresources))) {
    const text = `Forbidden (user=${client.name}, verb=${verb}, resource=nodes, subresource(s)=[${subresources.join(' ')}])\n`
    const response = textResponse(403, text)
    because(response.body, { reason: 'forbidden', user: client.name, verb, resource: `nodes/${subresources[0]}` })
    return exchange.respond(response)
  }
  callRoute(exchange, target, parts)
}

function serveReadOnly(exchange: ServerExchange, parts: KubeletServerParts): void {
  const target = targetOf(exchange.request.path)
  if (readOnlyRoutes.has(target.name)) callRoute(exchange, target, parts)
  else if (debugRoutes.has(target.name)) exchange.respond(textResponse(405, 'Debug endpoints are disabled.\n'))
  else exchange.respond(textResponse(404, '404 page not found\n'))
}

interface Target extends Pick<KubeletRequest, 'segments' | 'query'> {
  /** The first path segment. */
  readonly name: string
}

function targetOf(path: string): Target {
  const [pathname = '', query = ''] = path.split(/\?(.*)/s)
  const [name = '', ...segments] = new URL(`https://kubelet/${pathname}`).pathname
    .split('/')
    .filter((segment) => segment !== '')
    .map(percentDecoded)
  return { name, segments, query: new URLSearchParams(query) }
}

function callRoute(exchange: ServerExchange, { name, segments, query }: Target, parts: KubeletServerParts): void {
  const { request } = exchange
  const route = Object.hasOwn(routes, name) ? routes[name]! : undefined
  if (!route) return exchange.respond(textResponse(404, '404 page not found\n'))
  if (!route.methods.includes(request.method)) return exchange.respond(textResponse(405, '405: Method Not Allowed'))
  parts.dependencies.metrics.requested(request.method, name, longRunning.has(name))
  if (longRunning.has(name)) parts.dependencies.process.endSpan(parts.dependencies.process.span(`serve /${name}`))
  route.serve({ exchange, segments, query, parts })
}

async function isAllowed(
  { access, dependencies }: KubeletServerParts,
  client: Requester,
  verb: string,
  subresources: readonly string[],
): Promise<boolean> {
  for (const subresource of subresources) if (await access.authorize(client, verb, subresource)) return true
  dependencies.process.journal.info('Forbidden', {
    user: client.name,
    verb,
    resource: 'nodes',
    'subresource(s)': subresources.join(' '),
  })
  return false
}

function json(exchange: ServerExchange, value: object): void {
  exchange.respond({
    status: 200,
    headers: { 'content-type': 'application/json' },
    body: new TextEncoder().encode(JSON.stringify(value)),
  })
}

function servePods({ exchange, parts }: KubeletRequest): void {
  const items: Pod[] = [...parts.registry.workers()].map((worker) => ({
    ...worker.pod,
    status: parts.dependencies.status.get(worker.uid) ?? worker.pod.status ?? {},
  }))
  json(exchange, { kind: 'PodList', apiVersion: 'v1', metadata: {}, items })
}

function serveMetrics(request: KubeletRequest): void {
  const { exchange, segments, parts } = request
  if (segments[0] === 'slis') return serveApiHealth(request)
  const type = 'text/plain; version=0.0.4; charset=utf-8'
  if (segments.length === 0) return exchange.respond(textResponse(200, metricsText(parts), type))
  if (segments[0] === 'probes') return exchange.respond(textResponse(200, probeMetricsText(parts), type))
  if (segments[0] !== 'resource' && segments[0] !== 'cadvisor')
    return exchange.respond(textResponse(404, '404 page not found\n'))
  void (segments[0] === 'cadvisor' ? cadvisorMetricsText : resourceMetricsText)(parts).then(
    (text) => exchange.respond(textResponse(200, text, type)),
    (error: unknown) =>
      exchange.respond(textResponse(500, `${error instanceof Error ? error.message : String(error)}\n`)),
  )
}

function serveStats({ exchange, segments, parts }: KubeletRequest): void {
  if (segments[0] !== 'summary') return exchange.respond(textResponse(404, '404 page not found\n'))
  void statsSummary(parts).then(
    (summary) => json(exchange, summary),
    (error: unknown) =>
      exchange.respond(textResponse(500, `${error instanceof Error ? error.message : String(error)}\n`)),
  )
}
