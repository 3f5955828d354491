import type { ApiClient } from '../../api/client/contract.ts'
import { InformerSet } from '../../api/client/informer.ts'
import type { Service } from '../../api/generated/types.ts'
import { serviceKind } from '../../api/kinds/core/service.ts'
import type { Kind } from '../../api/kinds/kind.ts'
import { canonicalJson } from '../../api/machinery/hash.ts'
import type { KubeObject } from '../../api/machinery/object.ts'
import { formatTime } from '../../api/machinery/time.ts'
import { textResponse, type ServerExchange } from '../../kernel/http.ts'
import type { TlsServer } from '../../kernel/tls.ts'
import type { DaemonHost, HttpContainer } from '../../node/network/daemon-host.ts'
import { hosted, inClusterClient } from '../../node/network/in-cluster.ts'
import {
  controllerName,
  gatewayClassKind,
  gatewayGroup,
  gatewayKind,
  httpRouteKind,
  ownerLabel,
  type Gateway,
} from '../shared/routing/gateway-api-kinds.ts'
import { selectListener } from '../shared/routing/http-route-matching.ts'
import { GatewayProxy, refuse } from './proxy.ts'
import { GatewayResources, listenerProblem } from './resources.ts'
import { conditions, gatewayStatus, refusedFeatures, routeStatus } from './status.ts'

const firstTargetPort = 10_000
const syncDelayMs = 500

/** A Gateway API implementation in one pod. Each Gateway gets a NodePort Service that targets ports of that pod. */
export async function gatewayController(context: HttpContainer): Promise<number> {
  new GatewayController(context).start()
  await context.untilSignal('TERM', 'INT')
  return 0
}

class GatewayController {
  readonly #context: HttpContainer
  readonly #host: DaemonHost
  readonly #client: ApiClient
  readonly #informers: InformerSet
  readonly #resources: GatewayResources
  readonly #proxy: GatewayProxy
  readonly #namespace: string
  /** The close function of each open port. */
  readonly #servers = new Map<string, () => void>()
  #isDirty = false
  #isSyncing = false

  constructor(context: HttpContainer) {
    this.#context = context
    this.#host = hosted(context, 'gateway-controller')
    this.#client = inClusterClient(context, 'gateway-controller')
    this.#informers = new InformerSet(this.#host, this.#client)
    this.#resources = new GatewayResources(this.#informers)
    this.#proxy = new GatewayProxy(this.#host, this.#resources)
    this.#namespace = context.env.get('POD_NAMESPACE') ?? 'gateway-system'
  }

  start(): void {
    this.#informers.start()
    void this.#informers.whenSynced().then(() => {
      this.#resources.onChange(() => void this.#syncUntilClean())
      this.#context.serveHttp(8081, (exchange) => exchange.respond(textResponse(200, 'ok\n', 'text/plain')))
    })
  }

  async #syncUntilClean(): Promise<void> {
    this.#isDirty = true
    if (this.#isSyncing) return
    this.#isSyncing = true
    for (let failures = 0; this.#isDirty;) {
      await this.#host.clock.sleep(syncDelayMs * 2 ** Math.min(failures, 4))
      this.#isDirty = false
      try {
        await this.#sync()
        failures = 0
      } catch (err) {
        this.#host.journal.error('Reconcile failed', { err })
        this.#isDirty = true
        failures++
      }
    }
    this.#isSyncing = false
  }

  async #sync(): Promise<void> {
    const resources = this.#resources
    const now = formatTime(this.#host.clock.now())
    const services = resources.services.list(this.#namespace).filter(({ metadata }) => metadata.labels?.[ownerLabel])
    const taken = new Set(
      services.flatMap(({ spec }) => (spec?.ports ?? []).map(({ targetPort }) => Number(targetPort))),
    )
    const unused = new Set(services)
    const writes: Promise<unknown>[] = []
    const setStatus = <T extends KubeObject & { status?: object }>(kind: Kind<T>, object: T, status?: object): void => {
      if (!status || canonicalJson(status) === canonicalJson(object.status ?? {})) return
      writes.push(this.#client.update(kind, { ...object, status }, { subresource: 'status' }))
      const { namespace, name } = object.metadata
      for (const feature of refusedFeatures(status))
        this.#host.kernel.notes.record(
          { feature: `Gateway API's ${feature}`, instead: 'it is not accepted', manual: 'addons.md' },
          `${object.kind} ${namespace}/${name}`,
        )
    }
    this.#listen(services)
    for (const each of resources.classes.list().filter(({ spec }) => spec.controllerName === controllerName))
      setStatus(gatewayClassKind, each, { conditions: conditions(each, each.status, now, { Accepted: undefined }) })
    for (const gateway of resources.gateways()) {
      const service = services.find(({ metadata }) => metadata.labels![ownerLabel] === gateway.metadata.uid)
      if (gateway.spec.listeners.some((listener) => !listenerProblem(gateway, listener))) {
        if (service) unused.delete(service)
        writes.push(this.#expose(gateway, service, taken))
      }
      setStatus(gatewayKind, gateway, gatewayStatus(resources, gateway, service?.spec?.clusterIP, now))
    }
    for (const route of resources.routes.list()) setStatus(httpRouteKind, route, routeStatus(resources, route, now))
    for (const { metadata } of unused) writes.push(this.#client.delete(serviceKind, metadata.name, metadata.namespace))
    await Promise.all(writes)
  }

  /** Existing ports are kept, with their node ports. */
  async #expose(gateway: Gateway, service: Service | undefined, taken: Set<number>): Promise<void> {
    const valid = gateway.spec.listeners.filter((listener) => !listenerProblem(gateway, listener))
    const ports = [...new Map(valid.map(({ protocol, port }) => [`${protocol.toLowerCase()}-${port}`, port]))].map(
      ([name, port]) => {
        const existing = service?.spec?.ports?.find((each) => each.name === name && each.port === port)
        if (existing) return existing
        let targetPort = firstTargetPort
        while (taken.has(targetPort)) targetPort++
        taken.add(targetPort)
        return { name, port, targetPort }
      },
    )
    if (service) {
      if (canonicalJson(ports) !== canonicalJson(service.spec?.ports ?? []))
        await this.#client.update(serviceKind, { ...service, spec: { ...service.spec, ports } })
      return
    }
    const { name, uid = '' } = gateway.metadata
    const shortName = name.slice(0, 48).replace(/\W+$/, '')
    await this.#client.create(serviceKind, {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: {
        name: `gw-${shortName.replaceAll('.', '-')}-${uid.slice(0, 8)}`,
        namespace: this.#namespace,
        labels: { [ownerLabel]: uid, [`${gatewayGroup}/gateway-name`]: shortName },
      },
      spec: { type: 'NodePort', selector: { app: 'gateway-controller' }, ports },
    })
  }

  /** Opens the ports that the Services target, and closes the others. */
  #listen(services: readonly Service[]): void {
    const wanted = new Map<string, () => () => void>()
    for (const { metadata, spec } of services) {
      const uid = metadata.labels![ownerLabel]!
      for (const { name = '', port, targetPort } of spec?.ports ?? []) {
        const tls = name.startsWith('https') ? this.#tls(uid, port) : undefined
        const handler = (exchange: ServerExchange): void => void this.#serve(uid, port, exchange)
        wanted.set(`${uid} ${name} ${port} ${targetPort}`, () =>
          this.#context.serveHttp(Number(targetPort), handler, undefined, tls),
        )
      }
    }
    for (const [key, close] of this.#servers) {
      if (wanted.has(key)) continue
      close()
      this.#servers.delete(key)
    }
    for (const [key, open] of wanted) if (!this.#servers.has(key)) this.#servers.set(key, open())
  }

  #gateway(uid: string): Gateway | undefined {
    return this.#resources.gateways().find(({ metadata }) => metadata.uid === uid)
  }

  #tls(uid: string, port: number): TlsServer {
    return {
      certificateFor: (serverName) => {
        const gateway = this.#gateway(uid)
        const listener = selectListener(gateway?.spec.listeners.filter((each) => each.port === port) ?? [], serverName)
        const found = gateway && listener && this.#resources.certificate(gateway, listener)
        return found && 'key' in found ? found : undefined
      },
    }
  }

  async #serve(uid: string, port: number, exchange: ServerExchange): Promise<void> {
    const { request, source } = exchange
    const gateway = this.#gateway(uid)
    const response = gateway
      ? await this.#proxy.handle(gateway, port, request, source.address)
      : refuse(request, 'no-route', 'The Gateway no longer exists')
    const { method, path, headers } = request
    this.#host.journal.info('Request', {
      gateway: gateway?.metadata.name,
      method,
      host: headers.host,
      path,
      status: response.status,
    })
    exchange.respond(response)
  }
}
