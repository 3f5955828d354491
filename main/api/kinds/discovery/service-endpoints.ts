import type { DiscoveryEndpointPort, Endpoint, Node, Pod, Service } from '../../generated/types.ts'
import { compareBytes } from '../../machinery/go-text.ts'
import { parseIp } from '../../machinery/ip.ts'
import { isPodReady, isPodTerminal, targetPortOf } from '../../machinery/pod.ts'

export const zoneLabel = 'topology.kubernetes.io/zone'

export type AddressType = 'IPv4' | 'IPv6'

/** Endpoints with the same ports, which can share a slice. */
export interface EndpointGroup {
  readonly ports: readonly DiscoveryEndpointPort[]
  readonly endpoints: readonly Endpoint[]
}

/** Whether the pod has an IP and has not terminated. Pods being deleted count only with `includeTerminating`. */
export function belongsInEndpoints(pod: Pod, includeTerminating: boolean): boolean {
  if (isPodTerminal(pod)) return false
  if (!pod.status?.podIP && !pod.status?.podIPs?.length) return false
  return includeTerminating || !pod.metadata.deletionTimestamp
}

/** Whether the pod has a hostname and its subdomain names this Service. */
export function hasHostnameIn(pod: Pod, service: Service): boolean {
  return (
    Boolean(pod.spec?.hostname) &&
    pod.spec?.subdomain === service.metadata.name &&
    pod.metadata.namespace === service.metadata.namespace
  )
}

export function isHeadless(service: Service): boolean {
  return service.spec?.clusterIP === 'None'
}

/** An ExternalName that is an IP address makes no CNAME record, so CoreDNS answers NXDOMAIN for the Service. */
export function isAliasOfAddress({ spec }: Pick<Service, 'spec'>): boolean {
  return spec?.type === 'ExternalName' && parseIp(spec.externalName ?? '') !== undefined
}

export function addressTypesOf(service: Service): AddressType[] {
  const families = service.spec?.ipFamilies ?? []
  if (families.length > 0) return families as AddressType[]
  const clusterIP = service.spec?.clusterIP
  return clusterIP && clusterIP !== 'None' ? [clusterIP.includes(':') ? 'IPv6' : 'IPv4'] : ['IPv4', 'IPv6']
}

/**
 * Groups the endpoints of a Service's pods by ports. `missing` lists pods whose node is unknown; they are skipped
 * unless publishNotReadyAddresses is set.
 */
export function endpointGroups(
  service: Service,
  pods: readonly Pod[],
  type: AddressType,
  nodeOf: (name: string) => Node | undefined,
): { groups: Map<string, EndpointGroup>; missing: Pod[] } {
  const groups = new Map<string, { ports: readonly DiscoveryEndpointPort[]; endpoints: Endpoint[] }>()
  const missing: Pod[] = []
  for (const pod of pods) {
    if (!belongsInEndpoints(pod, true)) continue
    const node = pod.spec?.nodeName ? nodeOf(pod.spec.nodeName) : undefined
    if (pod.spec?.nodeName && !node && !service.spec?.publishNotReadyAddresses) {
      missing.push(pod)
      continue
    }
    const endpoint = endpointOf(service, pod, type, node)
    if (!endpoint) continue
    const ports = portsOf(service, pod)
    const key = portsKey(ports)
    let group = groups.get(key)
    if (!group) groups.set(key, (group = { ports, endpoints: [] }))
    group.endpoints.push(endpoint)
  }
  return { groups, missing }
}

function endpointOf(service: Service, pod: Pod, type: AddressType, node: Node | undefined): Endpoint | undefined {
  const addresses = (pod.status?.podIPs?.map((each) => each.ip) ?? [pod.status!.podIP!]).filter(
    (ip) => ip.includes(':') === (type === 'IPv6'),
  )
  if (addresses.length === 0) return undefined
  const serving = isPodReady(pod)
  const terminating = pod.metadata.deletionTimestamp !== undefined
  const ready = Boolean(service.spec?.publishNotReadyAddresses) || (serving && !terminating)
  const zone = node?.metadata.labels?.[zoneLabel]
  const hints = hintsOf(service, ready, zone, pod.spec?.nodeName)
  return {
    addresses,
    conditions: { ready, serving, terminating },
    ...(hasHostnameIn(pod, service) ? { hostname: pod.spec!.hostname! } : {}),
    ...(pod.spec?.nodeName ? { nodeName: pod.spec.nodeName } : {}),
    targetRef: { kind: 'Pod', namespace: pod.metadata.namespace!, name: pod.metadata.name, uid: pod.metadata.uid! },
    ...(zone ? { zone } : {}),
    ...(hints ? { hints } : {}),
  }
}

/** Whether Topology Aware Routing (topology mode Auto) is enabled. */
export function isTopologyAware({ metadata: { annotations = {} } }: Service): boolean {
  const mode =
    annotations['service.kubernetes.io/topology-aware-hints'] ?? annotations['service.kubernetes.io/topology-mode']
  return mode === 'Auto' || mode === 'auto'
}

/** The hints for spec.trafficDistribution. */
function hintsOf(
  service: Service,
  ready: boolean,
  zone: string | undefined,
  node: string | undefined,
): Endpoint['hints'] | undefined {
  const distribution = service.spec?.trafficDistribution
  if (!ready || !distribution || isTopologyAware(service)) return undefined
  const forZones = zone ? { forZones: [{ name: zone }] } : {}
  if (distribution === 'PreferSameNode' && node) return { ...forZones, forNodes: [{ name: node }] }
  return zone ? forZones : undefined
}

function portsOf(service: Service, pod: Pod): DiscoveryEndpointPort[] {
  const ports: DiscoveryEndpointPort[] = []
  for (const port of service.spec?.ports ?? []) {
    const protocol = port.protocol ?? 'TCP'
    const number = targetPortOf(pod, port.targetPort ?? port.port, protocol)
    if (number !== undefined)
      ports.push({
        name: port.name ?? '',
        port: number,
        protocol,
        ...(port.appProtocol ? { appProtocol: port.appProtocol } : {}),
      })
  }
  return ports
}

/** A key that does not depend on the order of the ports. */
export function portsKey(ports: readonly DiscoveryEndpointPort[] | undefined): string {
  return (ports ?? [])
    .map((port) => `${port.name ?? ''}/${port.protocol ?? 'TCP'}/${port.port ?? ''}/${port.appProtocol ?? ''}`)
    .sort(compareBytes)
    .join(';')
}

/** Whether the Service chooses its own pods. An ExternalName Service ignores its selector. */
export function hasSelector({ spec }: Service): boolean {
  return spec?.type !== 'ExternalName' && Object.keys(spec?.selector ?? {}).length > 0
}
