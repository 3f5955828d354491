import type { Informer, Informers } from '../../api/client/contract.ts'
import type { EndpointSlice, Namespace, Secret, Service } from '../../api/generated/types.ts'
import { namespaceKind } from '../../api/kinds/core/namespace.ts'
import { secretKind } from '../../api/kinds/core/secret.ts'
import { serviceKind } from '../../api/kinds/core/service.ts'
import { endpointSliceKind, serviceNameLabel } from '../../api/kinds/discovery/endpoint-slice.ts'
import { matchesSelector, selectorOf } from '../../api/machinery/labels.ts'
import type { KubeObject } from '../../api/machinery/object.ts'
import { keyPairProblem } from '../../api/machinery/x509/key-pair.ts'
import type { Endpoint } from '../../kernel/network/connection.ts'
import type { ServerCertificate } from '../../kernel/tls.ts'
import {
  controllerName,
  gatewayClassKind,
  gatewayGroup,
  gatewayKind,
  httpRouteKind,
  referenceGrantKind,
} from '../shared/routing/gateway-api-kinds.ts'
import type {
  Gateway,
  GatewayClass,
  HttpRoute,
  Listener,
  Reference,
  ReferenceGrant,
} from '../shared/routing/gateway-api-kinds.ts'
import { hostMatches } from '../shared/routing/http-route-matching.ts'

/** Why a status condition is False. */
export interface Problem {
  readonly reason: string
  readonly message: string
}

export const problemOf = (result: object): Problem | undefined => ('reason' in result ? (result as Problem) : undefined)

const supportedTypes = [
  'Exact',
  'PathPrefix',
  'RequestHeaderModifier',
  'ResponseHeaderModifier',
  'RequestRedirect',
  'URLRewrite',
]

/** Resolves references between Gateway API objects, for both status and routing. */
export class GatewayResources {
  readonly classes: Informer<GatewayClass>
  readonly routes: Informer<HttpRoute>
  readonly services: Informer<Service>
  readonly #gateways: Informer<Gateway>
  readonly #grants: Informer<ReferenceGrant>
  readonly #namespaces: Informer<Namespace>
  readonly #secrets: Informer<Secret>
  readonly #slices: Informer<EndpointSlice>

  constructor(informers: Informers) {
    this.classes = informers.of(gatewayClassKind)
    this.routes = informers.of(httpRouteKind)
    this.services = informers.of(serviceKind)
    this.#gateways = informers.of(gatewayKind)
    this.#grants = informers.of(referenceGrantKind)
    this.#namespaces = informers.of(namespaceKind)
    this.#secrets = informers.of(secretKind, { fieldSelector: 'type=kubernetes.io/tls' })
    this.#slices = informers.of(endpointSliceKind)
  }

  onChange(changed: () => void): void {
    const watched = [
      this.classes,
      this.routes,
      this.services,
      this.#gateways,
      this.#grants,
      this.#namespaces,
      this.#secrets,
    ]
    for (const informer of watched) informer.onChange({ added: changed, updated: changed, deleted: changed })
  }

  /** The Gateways whose GatewayClass names this controller. */
  gateways(): Gateway[] {
    return this.#gateways.list().filter((gateway) => this.#isOwn(gateway))
  }

  parent(route: HttpRoute, { group, kind, namespace, name }: Reference): Gateway | undefined {
    const gateway = this.#gateways.get(namespace ?? route.metadata.namespace, name)
    return group === gatewayGroup && kind === 'Gateway' && gateway && this.#isOwn(gateway) ? gateway : undefined
  }

  /** The listeners that a route attaches to through one parent reference. */
  attachment(route: HttpRoute, ref: Reference, gateway: Gateway): Listener[] | Problem {
    const { hostnames = [], rules = [] } = route.spec
    const unsupported = rules
      .flatMap(({ filters = [], matches = [] }) => [
        ...filters,
        ...matches.flatMap(({ path, headers = [], queryParams = [] }) => [path, ...headers, ...queryParams]),
      ])
      .find(({ type }) => !supportedTypes.includes(type))
    if (unsupported) return { reason: 'UnsupportedValue', message: `${unsupported.type} is not simulated` }
    const named = gateway.spec.listeners.filter(
      ({ name, port }) => (ref.sectionName ?? name) === name && (ref.port ?? port) === port,
    )
    if (named.length === 0) return { reason: 'NoMatchingParent', message: 'No listener has this name and port' }
    const allowed = named.filter((listener) => this.#allows(gateway, listener, route))
    if (allowed.length === 0)
      return { reason: 'NotAllowedByListeners', message: "No listener's allowedRoutes admits this route" }
    const attached = allowed.filter(
      ({ hostname = '' }) =>
        hostnames.length === 0 || hostnames.some((each) => hostMatches(hostname, each) || hostMatches(each, hostname)),
    )
    if (attached.length > 0) return attached
    return { reason: 'NoMatchingListenerHostname', message: "No listener serves this route's hostnames" }
  }

  routesOf(gateway: Gateway, listener: Listener): HttpRoute[] {
    return this.routes.list().filter((route) =>
      route.spec.parentRefs?.some((ref) => {
        const attached = this.parent(route, ref) === gateway && this.attachment(route, ref, gateway)
        return Array.isArray(attached) && attached.includes(listener)
      }),
    )
  }

  /** The ready endpoints of a backend. */
  endpoints(route: HttpRoute, ref: Reference): Endpoint[] | Problem {
    if (ref.group || ref.kind !== 'Service') return { reason: 'InvalidKind', message: 'A backend must be a Service' }
    const refused = this.#refusal('HTTPRoute', route, ref)
    if (refused) return refused
    const namespace = ref.namespace ?? route.metadata.namespace
    const own = this.services.get(namespace, ref.name)?.spec?.ports?.find(({ port }) => port === ref.port)
    if (!own) return { reason: 'BackendNotFound', message: `No Service ${namespace}/${ref.name} has port ${ref.port}` }
    return this.#slices.list(namespace).flatMap(({ metadata, ports, endpoints }) => {
      const port = ports?.find(({ name }) => (name ?? '') === (own.name ?? ''))?.port
      if (metadata.labels?.[serviceNameLabel] !== ref.name || port === undefined) return []
      return (endpoints ?? [])
        .filter(({ conditions }) => conditions?.ready !== false)
        .map(({ addresses }) => ({ address: addresses[0]!, port }))
    })
  }

  certificate(gateway: Gateway, { tls }: Listener): ServerCertificate | Problem {
    const reason = 'InvalidCertificateRef'
    const ref = tls?.certificateRefs?.[0]
    if (ref?.kind !== 'Secret') return { reason, message: 'tls.certificateRefs must name a Secret' }
    const refused = this.#refusal('Gateway', gateway, ref)
    if (refused) return refused
    const data = this.#secrets.get(ref.namespace ?? gateway.metadata.namespace, ref.name)?.data
    if (!data) return { reason, message: `TLS Secret ${ref.name} not found` }
    const pair = { certificate: atob(data['tls.crt'] ?? ''), key: atob(data['tls.key'] ?? '') }
    const message = keyPairProblem(pair.certificate, pair.key)
    return message === undefined ? pair : { reason, message }
  }

  #isOwn({ spec }: Gateway): boolean {
    return this.classes.get(undefined, spec.gatewayClassName)?.spec.controllerName === controllerName
  }

  #allows(gateway: Gateway, { allowedRoutes, protocol }: Listener, { metadata }: HttpRoute): boolean {
    const { kinds, namespaces } = allowedRoutes ?? {}
    if (!/^HTTPS?$/.test(protocol) || (kinds?.length && !kinds.some(({ kind }) => kind === 'HTTPRoute'))) return false
    if (namespaces?.from !== 'Selector')
      return namespaces?.from === 'All' || metadata.namespace === gateway.metadata.namespace
    try {
      return matchesSelector(
        selectorOf(namespaces.selector),
        this.#namespaces.get(undefined, metadata.namespace!)?.metadata.labels,
      )
    } catch {
      // An invalid selector selects nothing.
      return false
    }
  }

  #refusal(fromKind: string, { metadata }: KubeObject, ref: Reference): Problem | undefined {
    if (ref.namespace === undefined || ref.namespace === metadata.namespace) return undefined
    const permits = ({ spec: { from, to } }: ReferenceGrant): boolean =>
      from.some(
        ({ group, kind, namespace }) => group === gatewayGroup && kind === fromKind && namespace === metadata.namespace,
      ) && to.some(({ group, kind, name = ref.name }) => !group && kind === ref.kind && name === ref.name)
    if (this.#grants.list(ref.namespace).some(permits)) return undefined
    return {
      reason: 'RefNotPermitted',
      message: `No ReferenceGrant in ${ref.namespace} allows ${ref.kind} ${ref.name}`,
    }
  }
}

export function listenerProblem({ spec }: Gateway, { protocol, port }: Listener): Problem | undefined {
  if (!/^HTTPS?$/.test(protocol)) return { reason: 'UnsupportedProtocol', message: `${protocol} is not simulated` }
  if (spec.listeners.some((other) => other.port === port && other.protocol !== protocol))
    return { reason: 'ProtocolConflict', message: `Listeners on port ${port} differ in protocol` }
  return undefined
}
