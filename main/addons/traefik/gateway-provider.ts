import type { RouteListener, RouteRule, RouteTable } from '../../../preload/contract/topics/routing.ts'
import { InformerSet } from '../../api/client/informer.ts'
import { matchesSelector, parseSelector } from '../../api/machinery/labels.ts'
import type { Address, Listener } from '../shared/gateway/kinds.ts'
import { notSimulated, type Problem } from '../shared/gateway/problem.ts'
import { GatewayReconciler } from '../shared/gateway/reconciler.ts'
import { loadBalancerAddresses } from '../shared/published/proxy-controller.ts'
import { ServiceEndpoints, type UpstreamSource } from '../shared/routing/endpoints.ts'
import { specificity } from '../shared/routing/matching.ts'
import { isBefore31, type Provider, type ProviderHost } from './provider.ts'
import { hashed, normalized, type DynamicConfiguration } from './routers.ts'
import type { EntryPoint } from './static-configuration.ts'

const provider = 'providers.kubernetesgateway'
const listenerPriority = 1_000_000

const messages = {
  'GatewayClass.Accepted': 'Handled by Traefik controller',
  'Gateway.Accepted': 'Gateway successfully scheduled',
  'Gateway.Programmed': 'Gateway successfully scheduled',
  'Listener.Accepted': 'No error found',
  'Listener.Programmed': 'No error found',
  'Listener.ResolvedRefs': 'No error found',
}

/** Traefik orders routes against Ingresses and IngressRoutes by this number. */
function priorityOf({ path, method, headers = [], query = [] }: RouteRule['match'], hostname: string): number {
  const ofPath =
    path?.type === 'exact'
      ? 100_000
      : !path || (path.type === 'prefix' && path.value === '/')
        ? 1
        : 10_000 + path.value.length * 100
  return ofPath + (method ? 1000 : 0) + headers.length * 100 + query.length * 10 + hostname.length
}

/** Traefik's provider for the Gateway API. A listener is not a port of its own: it must match an entry point. */
export class GatewayProvider implements Provider {
  readonly upstreams: UpstreamSource
  readonly #host: ProviderHost
  readonly #reconciler: GatewayReconciler
  #table: RouteTable = { listeners: [] }

  constructor(host: ProviderHost) {
    // Its own set, so that missing Gateway API CRDs hold up no other provider.
    const informers = new InformerSet(host.host, host.client)
    const selector = parseSelector(host.options.text(`${provider}.labelselector`) ?? '')
    this.#host = host
    this.upstreams = new ServiceEndpoints(informers, undefined, undefined, isBefore31(host.version)).resolve
    this.#reconciler = new GatewayReconciler(host.host, host.client, informers, {
      controllerName: 'traefik.io/gateway-controller',
      unsupportedFilters: ['RequestMirror', 'CORS'],
      messages,
      ownsClass: ({ metadata }) => matchesSelector(selector, metadata.labels),
      listenerProblem: (listener) => this.#listenerProblem(listener),
      provision: (gateways, tableOf) => {
        const table = tableOf(gateways)
        if (table !== this.#table) host.changed()
        this.#table = table
        const state = { addresses: this.#addresses(), needsNoAddress: true }
        return Promise.resolve(new Map(gateways.map(({ gateway }) => [gateway.metadata.uid!, state])))
      },
    })
    void this.#reconciler.start()
  }

  load(found: DynamicConfiguration): void {
    found.omitted.push(...(this.#table.omitted ?? []))
    for (const listener of this.#table.listeners) {
      for (const certificate of listener.certificates ?? []) found.addCertificate(certificate)
      for (const { hostname, rules } of listener.hosts) {
        const narrowest = specificity(hostname) > specificity(listener.hostname) ? hostname : (listener.hostname ?? '')
        for (const rule of rules) this.#add(found, listener, narrowest, rule)
      }
    }
  }

  #add(found: DynamicConfiguration, listener: RouteListener, hostname: string, rule: RouteRule): void {
    const entryPoint = this.#entryPoint(listener)!.name
    const { namespace, name, field = '' } = rule.source
    const key = normalized(
      `httproute-${namespace}-${name}-gw-${listener.source?.namespace}-${listener.source?.name}-ep-${entryPoint}-${field.replace(/\D/g, '')}`,
    )
    found.routers.push({
      name: `${hashed(key, JSON.stringify([hostname, rule.match]))}@kubernetesgateway`,
      // A Gateway's own rule stands for a listener that is not simulated, and takes its whole hostname.
      priority: rule.source.kind === 'Gateway' ? listenerPriority : priorityOf(rule.match, hostname),
      entryPoints: [entryPoint],
      tls: listener.protocol === 'HTTPS',
      // Traefik ignores a rule's timeouts.
      rules: [{ ...rule, match: { ...rule.match, ...(hostname && { hostname }) }, timeouts: undefined }],
    })
  }

  #entryPoint({ port, protocol }: Pick<Listener, 'port' | 'protocol'>): EntryPoint | undefined {
    return this.#host.options.entryPoints.find((each) => each.port === port && !(protocol === 'HTTP' && each.tls))
  }

  #listenerProblem(listener: Listener): Problem | undefined {
    if (this.#host.options.text(`${provider}.namespaces`))
      return notSimulated(`Traefik's option ${provider}.namespaces`)
    if (this.#entryPoint(listener)) return undefined
    const message = `Cannot find entryPoint for Gateway: no matching entryPoint for port ${listener.port} and protocol "${listener.protocol}"`
    return { reason: 'PortUnavailable', message }
  }

  #addresses(): Address[] {
    const option = (name: string): string | undefined => this.#host.options.text(`${provider}.statusaddress.${name}`)
    if (option('ip')) return [{ type: 'IPAddress', value: option('ip') }]
    if (option('hostname')) return [{ type: 'Hostname', value: option('hostname') }]
    return loadBalancerAddresses(
      this.#reconciler.resources.services.get(option('service.namespace'), option('service.name') ?? ''),
    )
  }
}
