import type { ApiClient } from '../../api/client/contract.ts'
import { eventRecorder } from '../../api/client/event-recorder.ts'
import { InformerSet } from '../../api/client/informer.ts'
import type { EndpointSlice, Ingress } from '../../api/generated/types.ts'
import { podKind } from '../../api/kinds/core/pod.ts'
import { secretKind } from '../../api/kinds/core/secret.ts'
import { serviceKind } from '../../api/kinds/core/service.ts'
import { endpointSliceKind, serviceNameLabel } from '../../api/kinds/discovery/endpoint-slice.ts'
import { ingressClassKind } from '../../api/kinds/networking/ingress-class.ts'
import { ingressKind } from '../../api/kinds/networking/ingress.ts'
import { decodeBase64 } from '../../api/machinery/codec/base64.ts'
import { insecureClient } from '../../api/machinery/x509/components.ts'
import { keyPairProblem } from '../../api/machinery/x509/key-pair.ts'
import { ownCertificate } from '../../api/machinery/x509/self-signed-server.ts'
import { objectKey } from '../../api/machinery/object.ts'
import {
  ConnectionLost,
  HttpClient,
  HttpTimeout,
  textResponse,
  type HttpHandler,
  type HttpResponse,
  type ProxyDecision,
  type ServerExchange,
} from '../../kernel/http.ts'
import { DialError, type Endpoint } from '../../kernel/network/connection.ts'
import type { ServerCertificate, TlsClient } from '../../kernel/tls.ts'
import type { DaemonHost, HttpContainer } from '../../node/network/daemon-host.ts'
import { hosted, inClusterClient } from '../../node/network/in-cluster.ts'
import { redirectsToTls, tlsSecretOf } from '../shared/routing/ingress-tls.ts'
import { ingressAdmission } from './admission.ts'
import { isServedIngress, rewritten, routeOf, routeTable, type IngressRoute, type IngressTable } from './routes.ts'

const upstreamTimeoutMs = 60_000
/** How long changes are batched before the route table is rebuilt (ingress-nginx's sync rate). */
const syncMs = 1_000
const clientsMax = 500
/** The default of proxy-next-upstream-tries. */
const triesMax = 3
/** How often nginx's workers read the list of endpoints: BACKENDS_SYNC_INTERVAL. */
const backendsSyncMs = 1_000
const nonIdempotentMethods = ['POST', 'PATCH', 'LOCK']

/**
 * ingress-nginx as a container program. It serves the Ingresses of its class on :80 and :443, serves health checks on
 * :10254, and writes its address to each Ingress's status. Requests go directly to endpoints, round robin. TLS uses the
 * Secrets that Ingresses name, and their hosts are redirected to HTTPS. The admission webhook rejects duplicate paths.
 * Not modelled: connection upgrades and most annotations.
 */
export async function ingressController(context: HttpContainer): Promise<number> {
  const flag = (name: string, otherwise: string): string =>
    context.argv.find((word) => word.startsWith(`--${name}=`))?.slice(name.length + 3) ?? otherwise
  const host = hosted(context, 'nginx-ingress-controller')
  const controller = new IngressController(host, inClusterClient(context, 'nginx-ingress-controller/v1.14.0'), {
    controllerClass: flag('controller-class', 'k8s.io/ingress-nginx'),
    ingressClass: flag('ingress-class', 'nginx'),
    withoutClass: flag('watch-ingress-without-class', 'false') === 'true',
    publishService: flag('publish-service', '').replace(
      '$(POD_NAMESPACE)',
      context.env.get('POD_NAMESPACE') ?? 'default',
    ),
    statusAddress: flag('publish-status-address', ''),
    namespace: context.env.get('POD_NAMESPACE') ?? 'default',
    pod: context.env.get('POD_NAME') ?? context.hostname,
    access: (line) => void context.stdout.write(`${line}\n`),
  })
  context.serveHttp(Number(flag('http-port', '80')), (exchange) => controller.answer(exchange, 80))
  const fake = ownCertificate({
    subject: [
      { type: 'O', value: 'Acme Co' },
      { type: 'CN', value: 'Kubernetes Ingress Controller Fake Certificate' },
    ],
    names: { dnsNames: ['ingress.local'] },
    random: context.stack.network.kernel.random.stream(`fake certificate of ${context.hostname}`),
    now: () => context.clock.now(),
  })
  context.serveHttp(Number(flag('https-port', '443')), (exchange) => controller.answer(exchange, 443), undefined, {
    protocols: ['h2', 'http/1.1'],
    takesPlain: true,
    certificateFor: (serverName) => controller.certificateFor(serverName) ?? fake(),
  })
  const webhook = flag('validating-webhook', '')
  if (webhook !== '') {
    const [certificate, key] = [flag('validating-webhook-certificate', ''), flag('validating-webhook-key', '')].map(
      (path) => context.files.readText(path),
    ) as [string, string]
    context.serveHttp(Number(webhook.split(':').at(-1)), controller.admission, undefined, {
      certificateFor: () => ({ certificate, key }),
    })
  }
  const health: HttpHandler = (exchange) =>
    exchange.respond(
      exchange.request.path === '/healthz'
        ? textResponse(controller.ready ? 200 : 500, controller.ready ? 'ok' : 'not synced')
        : textResponse(404, '404 page not found\n'),
    )
  context.serveHttp(Number(flag('healthz-port', '10254')), health, flag('healthz-host', '*').replace('0.0.0.0', '*'))
  host.journal.info('Starting NGINX Ingress controller')
  await context.untilSignal('TERM', 'INT')
  return 0
}

export interface IngressControllerOptions {
  readonly controllerClass: string
  readonly ingressClass: string
  readonly withoutClass: boolean
  /**
   * `namespace/name` of the Service whose address goes into Ingress statuses. If empty, the addresses of the
   * controller's nodes are used.
   */
  readonly publishService: string
  readonly statusAddress: string
  readonly namespace: string
  readonly pod: string
  readonly access: (line: string) => void
}

class IngressController {
  readonly #host: DaemonHost
  readonly #client: ApiClient
  readonly #options: IngressControllerOptions
  readonly #informers: InformerSet
  readonly #ingresses
  readonly #classes
  readonly #services
  readonly #slices
  readonly #pods
  readonly #secrets
  readonly #events
  readonly #clients = new Map<string, HttpClient>()
  readonly #turns = new Map<string, number>()
  /** The EndpointSlices of each Service in use, as nginx last read them. */
  readonly #backends = new Map<string, readonly EndpointSlice[]>()
  #backendsTimer: { cancel(): void } | undefined
  readonly #syncedGenerations = new Map<string, number>()
  #table: IngressTable = new Map()
  #served: readonly Ingress[] = []
  #timer: { cancel(): void } | undefined
  ready = false

  constructor(host: DaemonHost, client: ApiClient, options: IngressControllerOptions) {
    this.#host = host
    this.#client = client
    this.#options = options
    this.#informers = new InformerSet(host, client)
    this.#ingresses = this.#informers.of(ingressKind)
    this.#classes = this.#informers.of(ingressClassKind)
    this.#services = this.#informers.of(serviceKind)
    this.#slices = this.#informers.of(endpointSliceKind)
    this.#pods = this.#informers.of(podKind, { namespace: options.namespace })
    this.#slices.addIndex('service', (slice: EndpointSlice) => [
      objectKey(slice.metadata.namespace, slice.metadata.labels?.[serviceNameLabel] ?? ''),
    ])
    // A separate set, so that without permission to list Secrets the controller still runs, with its default
    // certificate.
    const secrets = new InformerSet(host, client)
    this.#secrets = secrets.of(secretKind, { fieldSelector: 'type=kubernetes.io/tls' })
    secrets.start()
    this.#events = eventRecorder(host, client, 'nginx-ingress-controller')
    const changed = (): void => this.#schedule()
    for (const informer of [this.#ingresses, this.#classes])
      informer.onChange({ added: changed, updated: changed, deleted: changed })
    if (options.publishService !== '') this.#services.onChange({ added: changed, updated: changed })
    this.#pods.onChange({ added: changed, updated: changed })
    const sliceChanged = (): void => this.#scheduleBackends()
    this.#slices.onChange({ added: sliceChanged, updated: sliceChanged, deleted: sliceChanged })
    this.#informers.start()
    void this.#informers.whenSynced().then(() => {
      this.#sync()
      this.ready = true
    })
  }

  /** Proxies a request to an endpoint of the matching Ingress backend. */
  answer(exchange: ServerExchange, port: number): void {
    const { request, source } = exchange
    const [path = '/', query] = splitOnce(request.path)
    const hostName = request.headers.host ?? ''
    const route = routeOf(this.#table, hostName, path)
    const id = this.#host.random.suffix(32)
    const startedAt = this.#host.clock.now()
    const upstreamName = route?.backend
      ? `${route.namespace}-${route.backend.name}-${route.backend.port?.name ?? route.backend.port?.number ?? ''}`
      : 'upstream-default-backend'
    const finish = (response: HttpResponse, upstream: string): void => {
      const seconds = ((this.#host.clock.now() - startedAt) / 1000).toFixed(3)
      const size = response.body instanceof Uint8Array ? response.body.length : 0
      this.#options.access(
        `${source.address} - - [${logTime(startedAt)}] "${request.method} ${request.path} HTTP/1.1" ${response.status} ${size} "${request.headers.referer ?? '-'}" "${request.headers['user-agent'] ?? '-'}" ${request.path.length} ${seconds} [${upstreamName}] [] ${upstream === '' ? '- - - -' : `${upstream} ${size} ${seconds} ${response.status}`} ${id}`,
      )
      exchange.respond(response)
    }
    if (port === 443 && !exchange.tls)
      return finish(errorPage(400, 'The plain HTTP request was sent to HTTPS port'), '')
    if (port === 80 && redirectsToTls(this.#served, hostName))
      return finish(
        {
          ...errorPage(308),
          headers: { 'content-type': 'text/html', location: `https://${hostName.replace(/:\d+$/, '')}${request.path}` },
        },
        '',
      )
    const service = route?.backend && objectKey(route.namespace, route.backend.name)
    const decided = (outcome: ProxyDecision['outcome'], text: string): void =>
      request.observer?.proxied({ proxy: 'ingress-nginx', outcome, service, text })
    if (!route?.backend) {
      decided('no-route', 'no Ingress rule matches')
      return finish(errorPage(404), '')
    }
    const endpoints = this.#endpointsOf(route)
    if (!endpoints?.length) {
      const { name, number } = route.backend.port ?? {}
      if (endpoints) decided('no-endpoints', `Service ${service} has no ready endpoints`)
      else decided('bad-backend', `no Service ${service} has port ${name ?? number}`)
      return finish(errorPage(503), '')
    }
    decided('forwarded', `Ingress ${route.ingress} routes to ${service}`)
    const scheme = port === 443 ? 'https' : 'http'
    const headers = {
      ...request.headers,
      'x-request-id': id,
      'x-real-ip': source.address,
      'x-forwarded-for': source.address,
      'x-forwarded-host': hostName,
      'x-forwarded-port': String(port),
      'x-forwarded-proto': scheme,
      'x-forwarded-scheme': scheme,
      'x-scheme': scheme,
    }
    const forwarded = { ...request, path: rewritten(route, path) + (query === undefined ? '' : `?${query}`), headers }
    const attempt = (tries: number): void => {
      const current = this.#endpointsOf(route)
      const endpoint = this.#nextOf(service!, current?.length ? current : endpoints)
      const upstream = `${endpoint.address}:${endpoint.port}`
      this.#clientOf(endpoint, route.secure ? insecureClient(endpoint.address) : 'plain')
        .request(forwarded, { timeoutMs: upstreamTimeoutMs, kind: 'traffic' })
        .then(
          (response) => finish(response, upstream),
          (error: unknown) => {
            this.#host.journal.error('upstream failed', { err: error, upstream, host: hostName })
            // Connect timeouts are not retried, because the client would wait for three of them.
            const mayRetry =
              error instanceof DialError
                ? error.code !== 'timeout'
                : error instanceof ConnectionLost && !nonIdempotentMethods.includes(request.method)
            if (mayRetry && tries < triesMax) attempt(tries + 1)
            else finish(errorPage(error instanceof HttpTimeout ? 504 : 502), upstream)
          },
        )
    }
    attempt(1)
  }

  /** The admission webhook's handler. */
  get admission(): HttpHandler {
    return ingressAdmission(
      () => this.#served,
      (ingress) => this.#isServed(ingress),
    )
  }

  #isServed(ingress: Ingress): boolean {
    const { controllerClass, ingressClass, withoutClass } = this.#options
    return isServedIngress(ingress, this.#classes.list(), controllerClass, ingressClass, withoutClass)
  }

  /** The certificate from the host's TLS Secret, or undefined if there is no valid one. */
  certificateFor(serverName: string): ServerCertificate | undefined {
    const named = tlsSecretOf(this.#served, serverName)
    const data = named && this.#secrets.get(named.namespace, named.name)?.data
    const [certificate, key] = [data?.['tls.crt'], data?.['tls.key']].map((text) =>
      text === undefined ? '' : new TextDecoder().decode(decodeBase64(text)),
    )
    return certificate && key && keyPairProblem(certificate, key) === undefined ? { certificate, key } : undefined
  }

  #clientOf(endpoint: Endpoint, security: TlsClient | 'plain'): HttpClient {
    const key = `${endpoint.address}:${endpoint.port}${security === 'plain' ? '' : ' tls'}`
    let client = this.#clients.get(key)
    if (client) return client
    this.#clients.set(key, (client = new HttpClient(this.#host, endpoint, undefined, security)))
    if (this.#clients.size > clientsMax) {
      const [oldest, unused] = this.#clients.entries().next().value as [string, HttpClient]
      unused.close()
      this.#clients.delete(oldest)
    }
    return client
  }

  /** The ready endpoints of a route's Service port, or undefined if the port does not exist. */
  #endpointsOf({ namespace, backend }: IngressRoute): Endpoint[] | undefined {
    const service = backend && this.#services.get(namespace, backend.name)
    const port = service?.spec?.ports?.find((each) =>
      backend!.port?.name === undefined ? each.port === backend!.port?.number : each.name === backend!.port.name,
    )
    if (!port) return undefined
    const key = objectKey(namespace, backend!.name)
    const found: Endpoint[] = []
    const slices = this.#backends.get(key) ?? [...this.#slices.byIndex('service', key)]
    for (const slice of slices) {
      const number = slice.ports?.find((each) => (each.name ?? '') === (port.name ?? ''))?.port
      if (number === undefined || slice.addressType !== 'IPv4') continue
      for (const endpoint of slice.endpoints ?? [])
        if (endpoint.conditions?.ready !== false) found.push({ address: endpoint.addresses[0]!, port: number })
    }
    if (found.length > 0) this.#backends.set(key, slices)
    return found
  }

  #nextOf(service: string, endpoints: readonly Endpoint[]): Endpoint {
    const turn = this.#turns.get(service) ?? 0
    this.#turns.set(service, (turn + 1) % 1_000_000)
    return endpoints[turn % endpoints.length]!
  }

  #scheduleBackends(): void {
    if (this.#backends.size === 0) return
    const { clock } = this.#host
    this.#backendsTimer ??= clock.after(backendsSyncMs - (clock.now() % backendsSyncMs), () => {
      this.#backendsTimer = undefined
      this.#backends.clear()
    })
  }

  #schedule(): void {
    if (!this.ready) return
    this.#timer ??= this.#host.clock.after(syncMs, () => {
      this.#timer = undefined
      this.#sync()
    })
  }

  #sync(): void {
    const served = this.#ingresses.list().filter((ingress) => this.#isServed(ingress))
    this.#served = served
    this.#table = routeTable(served)
    const addresses = this.#addresses()
    for (const ingress of served) {
      const uid = ingress.metadata.uid ?? ''
      if (this.#syncedGenerations.get(uid) !== ingress.metadata.generation) {
        this.#syncedGenerations.set(uid, ingress.metadata.generation ?? 0)
        this.#events.event(ingress, 'Normal', 'Sync', 'Scheduled for sync')
      }
      this.#publish(ingress, addresses)
    }
    for (const uid of this.#syncedGenerations.keys())
      if (!served.some(({ metadata }) => metadata.uid === uid)) this.#syncedGenerations.delete(uid)
  }

  #addresses(): string[] {
    const { publishService, statusAddress, pod, namespace } = this.#options
    if (statusAddress !== '') return statusAddress.split(',')
    if (publishService !== '') {
      const [of, name] = publishService.split('/') as [string, string]
      const service = this.#services.get(of, name)
      const balanced = (service?.status?.loadBalancer?.ingress ?? []).flatMap((each) => each.ip ?? each.hostname ?? [])
      const external = service?.spec?.externalIPs ?? []
      if (service?.spec?.type === 'LoadBalancer') return [...balanced, ...external]
      return external.length > 0 ? [...external] : [service?.spec?.clusterIP ?? ''].filter((address) => address !== '')
    }
    const labels = this.#pods.get(namespace, pod)?.metadata.labels ?? {}
    const siblings = this.#pods
      .list()
      .filter(
        (each) =>
          each.metadata.labels?.['app.kubernetes.io/name'] === labels['app.kubernetes.io/name'] &&
          each.status?.phase === 'Running',
      )
    return [...new Set(siblings.flatMap((each) => each.status?.hostIP ?? []))].sort()
  }

  #publish(ingress: Ingress, addresses: readonly string[]): void {
    const has = (ingress.status?.loadBalancer?.ingress ?? []).map((each) => each.ip ?? each.hostname ?? '')
    if (addresses.length === has.length && addresses.every((address, index) => address === has[index])) return
    const made = addresses.map((address) => (/^[\d.]+$/.test(address) ? { ip: address } : { hostname: address }))
    const body: Ingress = { ...ingress, status: { loadBalancer: made.length > 0 ? { ingress: made } : {} } }
    this.#client
      .update(ingressKind, body, { subresource: 'status' })
      .catch((error: unknown) => this.#host.journal.warning('error updating ingress rule', { err: error }))
  }
}

function splitOnce(path: string): [string, string | undefined] {
  const at = path.indexOf('?')
  return at < 0 ? [path, undefined] : [path.slice(0, at), path.slice(at + 1)]
}

function logTime(time: number): string {
  return new Date(time).toUTCString().replace(/^\w+, (\d+) (\w+) (\d+) ([\d:]+) GMT$/, '$1/$2/$3:$4 +0000')
}

const reasons: Readonly<Record<number, string>> = {
  400: 'Bad Request',
  308: 'Permanent Redirect',
  404: 'Not Found',
  502: 'Bad Gateway',
  503: 'Service Temporarily Unavailable',
  504: 'Gateway Time-out',
}

/** nginx's default error page. */
function errorPage(status: number, reason?: string): HttpResponse {
  const title = `${status} ${reasons[status]}`
  return {
    status,
    headers: { 'content-type': 'text/html' },
    body: new TextEncoder().encode(
      `<html>\r\n<head><title>${reason === undefined ? title : `${status} ${reason}`}</title></head>\r\n<body>\r\n<center><h1>${title}</h1></center>\r\n${reason === undefined ? '' : `<center>${reason}</center>\r\n`}<hr><center>nginx</center>\r\n</body>\r\n</html>\r\n`,
    ),
  }
}
