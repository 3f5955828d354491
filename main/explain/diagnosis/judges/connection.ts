/** Why does a connection fail? The network's `Obstacle` says where it stopped, and these say what is lacking there. */
import type { Socket } from '../../../../preload/contract/evidence.ts'
import type { Endpoint, Node, Pod, Service, ServicePort } from '../../../api/generated/types.ts'
import { addressTypesOf, endpointGroups, hasSelector } from '../../../api/kinds/discovery/service-endpoints.ts'
import { matchesLabels } from '../../../api/machinery/labels.ts'
import { isPodTerminal, targetPortOf } from '../../../api/machinery/pod.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'

export type ListenerGap =
  | { readonly type: 'other-address'; readonly address: string }
  /** The nearest number comes first. */
  | { readonly type: 'other-ports'; readonly ports: readonly number[] }
  | { readonly type: 'no-ports' }

/** Why none of a host's sockets accepts a connection. Undefined if one does. */
export function listenerGap(sockets: readonly Socket[], { protocol, address, port }: Socket): ListenerGap | undefined {
  const open = sockets.filter((each) => each.protocol === protocol)
  const bound = open.filter((each) => each.port === port)
  if (bound.some((each) => each.address === '*' || each.address === address)) return undefined
  if (bound[0]) return { type: 'other-address', address: bound[0].address }
  const ports = [...new Set(open.map((each) => each.port))].sort((a, b) => Math.abs(a - port) - Math.abs(b - port))
  return ports.length > 0 ? { type: 'other-ports', ports } : { type: 'no-ports' }
}

/** Says where a refused connection went. The Traffic panel and Problems share these words. */
export function listenerText(
  gap: ListenerGap,
  pod: Prose,
  port: number,
  mark: (value: string | number) => Prose = String,
): Prose {
  if (gap.type === 'no-ports') return prose`${pod}, where nothing listens on port ${mark(port)}`
  if (gap.type === 'other-ports')
    return prose`port ${mark(port)} of ${pod}, which listens only on ${mark(gap.ports.join(', '))}`
  return prose`${pod}, which listens on port ${mark(port)} only at the address ${mark(gap.address)}`
}

/** A policy also drops a connection to the wrong port, and allowing that port would not help. */
export const outranksPolicy = (gap: { readonly type: string } | undefined): boolean => gap?.type === 'other-ports'

/** Why a Service has no rule for a port. `index` is that of its nearest one. Undefined if it has the port. */
export function servicePortGap(
  { spec }: Service,
  port: number,
  protocol: string,
): { readonly field: 'port' | 'protocol'; readonly index: number } | undefined {
  const ports = spec?.ports ?? []
  if (ports.some((each) => each.port === port && (each.protocol ?? 'TCP') === protocol.toUpperCase())) return undefined
  const distances = ports.map((each) => Math.abs(each.port - port))
  const index = distances.indexOf(Math.min(...distances))
  return { field: distances[index] === 0 ? 'protocol' : 'port', index }
}

export const isSelected = (service: Service, { metadata }: Pod): boolean =>
  hasSelector(service) && matchesLabels(service.spec?.selector, metadata.labels)

/** Whether a pod lacks the named port that a Service port targets. */
export const lacksPort = (pod: Pod, { port, targetPort = port, protocol = 'TCP' }: ServicePort): boolean =>
  targetPortOf(pod, targetPort, protocol) === undefined

export type EndpointState = 'ready' | 'not-ready' | 'terminating' | 'no-address' | 'ended' | 'no-node'

export function publishedState({ conditions }: Endpoint): EndpointState {
  if (conditions?.ready !== false) return 'ready'
  return conditions.terminating ? 'terminating' : 'not-ready'
}

/** What the EndpointSlice controller makes of a selected pod. Without `nodeOf`, its node is taken to exist. */
export function endpointState(
  service: Service,
  pod: Pod,
  nodeOf = (name: string): Node | undefined => ({ metadata: { name } }) as Node,
): EndpointState {
  const results = addressTypesOf(service).map((type) => endpointGroups(service, [pod], type, nodeOf))
  const endpoint = results.flatMap(({ groups }) => [...groups.values()])[0]?.endpoints[0]
  if (endpoint) return publishedState(endpoint)
  if (isPodTerminal(pod)) return 'ended'
  return results.some(({ missing }) => missing.length) ? 'no-node' : 'no-address'
}

export type EndpointGap = 'no-selector' | 'no-pods' | 'no-port' | 'not-ready'

/** Why the pods of its namespace give a Service, or one of its ports, no ready endpoint. Undefined if they do. */
export function endpointGap(service: Service, pods: readonly Pod[], port?: ServicePort): EndpointGap | undefined {
  if (!hasSelector(service)) return 'no-selector'
  const selected = pods.filter((pod) => isSelected(service, pod))
  if (selected.length === 0) return 'no-pods'
  const ports = port ? [port] : (service.spec?.ports ?? [])
  if (ports.some((each) => selected.every((pod) => lacksPort(pod, each)))) return 'no-port'
  const serves = (pod: Pod): boolean => !(port && lacksPort(pod, port)) && endpointState(service, pod) === 'ready'
  return selected.some(serves) ? undefined : 'not-ready'
}
