import type { RouteCertificate } from '../../../../preload/contract/topics/routing.ts'
import { overlap } from './hostnames.ts'
import type { GatewayImplementation } from './implementation.ts'
import { gatewayGroup, otherRouteKinds, type Gateway, type GatewayClass, type Listener } from './kinds.ts'
import { isProblem, notSimulated, unknownField, type Problem } from './problem.ts'
import type { ResolvedRoute } from './resolve-route.ts'
import { kindName, type GatewayResources } from './resources.ts'

export interface ResolvedListener {
  readonly listener: Listener
  readonly refused: Problem | undefined
  readonly conflict: Problem | undefined
  readonly unresolved: Problem | undefined
  /** Set if another HTTPS listener on its port shares host names with it. */
  readonly overlaps: boolean
  readonly takesHttpRoutes: boolean
  readonly certificates: readonly RouteCertificate[]
  /** Whether it accepts connections. */
  readonly isServed: boolean
  /** The routes that attach to it, including those that are refused and answer with status 500. */
  readonly routes: ResolvedRoute[]
}

export interface ResolvedGateway {
  readonly gateway: Gateway
  readonly gatewayClass: GatewayClass
  /** Why the Gateway as a whole is not accepted. */
  readonly refused: Problem | undefined
  readonly unresolved: Problem | undefined
  readonly listeners: readonly ResolvedListener[]
  /** Whether it needs a data plane: it is accepted, and so is one of its listeners. */
  readonly isServed: boolean
}

const specFields = [
  'gatewayClassName',
  'listeners',
  'addresses',
  'infrastructure',
  'allowedListeners',
  'tls',
  'defaultScope',
]

export function classProblem(implementation: GatewayImplementation, gatewayClass: GatewayClass): Problem | undefined {
  return parametersProblem(implementation, gatewayClass, gatewayClass.spec.parametersRef)
}

export function resolveGateway(
  implementation: GatewayImplementation,
  resources: GatewayResources,
  gateway: Gateway,
  gatewayClass: GatewayClass,
): ResolvedGateway {
  const { spec } = gateway
  const ofClass = classProblem(implementation, gatewayClass)
  const refused =
    (ofClass && { ...ofClass, message: `GatewayClass ${spec.gatewayClassName}: ${ofClass.message}` }) ??
    parametersProblem(implementation, gateway, spec.infrastructure?.parametersRef) ??
    addressProblem(implementation, gateway) ??
    unknownField(spec, 'Gateway spec', specFields) ??
    ((spec.defaultScope ?? 'None') === 'None' ? undefined : notSimulated('Gateway spec.defaultScope'))
  const unresolved =
    spec.tls?.backend?.clientCertificateRef && notSimulated('Gateway spec.tls.backend', 'InvalidClientCertificateRef')
  const listeners = spec.listeners.map((each) => resolveListener(implementation, resources, gateway, each, !refused))
  const isServed = !refused && listeners.some((each) => !each.refused)
  return { gateway, gatewayClass, refused, unresolved, listeners, isServed }
}

function parametersProblem(
  implementation: GatewayImplementation,
  owner: Gateway | GatewayClass,
  ref: GatewayClass['spec']['parametersRef'],
): Problem | undefined {
  if (!ref) return undefined
  if (implementation.parametersProblem) return implementation.parametersProblem(ref, owner)
  return notSimulated(`a parametersRef to ${kindName(ref)}`, 'InvalidParameters')
}

function addressProblem(implementation: GatewayImplementation, gateway: Gateway): Problem | undefined {
  const { addresses = [] } = gateway.spec
  if (addresses.length === 0) return undefined
  if (implementation.addressProblem) return implementation.addressProblem(addresses, gateway)
  // An entry without a value asks for any address of its type.
  if (addresses.every(({ type, value }) => type === 'IPAddress' && !value)) return undefined
  return notSimulated('Gateway spec.addresses', 'UnsupportedAddress')
}

const isHttp = ({ protocol }: Listener): boolean => protocol === 'HTTP' || protocol === 'HTTPS'

function resolveListener(
  implementation: GatewayImplementation,
  resources: GatewayResources,
  gateway: Gateway,
  listener: Listener,
  isGatewayAccepted: boolean,
): ResolvedListener {
  const neighbours = gateway.spec.listeners.filter((other) => other !== listener && other.port === listener.port)
  const conflict = conflictOf(listener, neighbours)
  const refused =
    protocolProblem(listener) ??
    conflict ??
    tlsProblem(gateway, listener) ??
    implementation.listenerProblem?.(listener, gateway)
  const isHttps = listener.protocol === 'HTTPS'
  const found = isHttps ? (listener.tls?.certificateRefs ?? []).map((ref) => resources.certificate(gateway, ref)) : []
  const noCertificate =
    isHttps && found.length === 0
      ? { reason: 'InvalidCertificateRef', message: 'tls.certificateRefs must name a Secret' }
      : found.find(isProblem)
  const kinds = (listener.allowedRoutes?.kinds ?? []).map(({ group = gatewayGroup, kind }) => ({ group, kind }))
  const others = kinds.filter(({ group, kind }) => !isHttp(listener) || group !== gatewayGroup || kind !== 'HTTPRoute')
  return {
    listener,
    refused,
    conflict,
    unresolved: noCertificate ?? (others[0] && routeKindProblem(listener, others[0])),
    overlaps:
      isHttps && neighbours.some((other) => other.protocol === 'HTTPS' && overlap(other.hostname, listener.hostname)),
    takesHttpRoutes: isHttp(listener) && (kinds.length === 0 || others.length < kinds.length),
    certificates: noCertificate ? [] : (found as RouteCertificate[]),
    isServed: isGatewayAccepted && !refused && !noCertificate,
    routes: [],
  }
}

function protocolProblem(listener: Listener): Problem | undefined {
  const { protocol } = listener
  const reason = 'UnsupportedProtocol'
  if (isHttp(listener)) return undefined
  if (['TLS', 'TCP', 'UDP'].includes(protocol)) return notSimulated(`listener protocol ${protocol}`, reason)
  return { reason, message: `Protocol ${protocol} is unknown; use HTTP or HTTPS` }
}

/** HTTPS and TLS listeners can share a port, because both are told apart by SNI. UDP has its own ports. */
function conflictOf({ protocol, port, hostname }: Listener, neighbours: readonly Listener[]): Problem | undefined {
  const family = (name: string): string => (name === 'TLS' ? 'HTTPS' : name)
  const rivals = neighbours.filter((other) => (other.protocol === 'UDP') === (protocol === 'UDP'))
  if (rivals.some((other) => family(other.protocol) !== family(protocol)))
    return { reason: 'ProtocolConflict', message: `Listeners on port ${port} differ in protocol` }
  if (rivals.some((other) => other.hostname === hostname))
    return { reason: 'HostnameConflict', message: `Listeners on port ${port} have the same hostname` }
  return undefined
}

function tlsProblem({ spec }: Gateway, { protocol, port, tls }: Listener): Problem | undefined {
  if (protocol !== 'HTTPS') return undefined
  const frontend = spec.tls?.frontend
  if ((frontend?.perPort?.find((each) => each.port === port)?.tls ?? frontend?.default)?.validation)
    return notSimulated('client certificate validation (Gateway spec.tls.frontend)')
  if (tls?.mode === 'Passthrough')
    return { reason: 'UnsupportedValue', message: 'An HTTPS listener must have tls.mode Terminate' }
  const [option] = Object.keys(tls?.options ?? {})
  if (option !== undefined) return notSimulated(`the TLS option ${option}`)
  return unknownField(tls, 'Gateway spec.listeners.tls', ['mode', 'certificateRefs', 'options'])
}

function routeKindProblem(listener: Listener, named: { group: string; kind: string }): Problem {
  const reason = 'InvalidRouteKinds'
  const isKnown = otherRouteKinds.some(({ group, kind }) => group === named.group && kind === named.kind)
  if (isKnown && isHttp(listener) === (named.kind === 'GRPCRoute')) return notSimulated(named.kind, reason)
  return { reason, message: `A listener with protocol ${listener.protocol} cannot take ${kindName(named)}` }
}
