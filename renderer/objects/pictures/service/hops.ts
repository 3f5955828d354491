import type { Service } from '../../../../main/api/generated/types.ts'
import { isAliasOfAddress, isHeadless } from '../../../../main/api/kinds/discovery/service-endpoints.ts'
import { listText } from '../../../dashboards/picture/words.ts'
import type { FieldPath } from '../../../../main/explain/objects/field-path.ts'
import { counted } from '../../../../main/text/number.ts'
import type { Fault, ServiceFacts } from './service-facts.ts'
import type { PortModel } from './service-model.ts'
import { balancerAddress } from './verdict.ts'

export type HopState = 'used' | 'unused' | 'waiting' | 'broken'

export interface Hop {
  readonly part: 'load-balancer' | 'node-port' | 'cluster-ip' | 'target-port'
  readonly title: string
  readonly state: HopState
  /** The Service type that adds it. */
  readonly type?: string
  readonly address?: { readonly text: string; readonly path: FieldPath }
  /** The port's field. */
  readonly port?: { readonly name: string; readonly value: string | number; readonly path: FieldPath } | undefined
  readonly note: string
  /** The field that the note is about. */
  readonly path: FieldPath
}

export function stateOf(fault: Fault | undefined): HopState {
  if (!fault) return 'used'
  return fault.isMild ? 'waiting' : 'broken'
}

function portField({ port, index }: PortModel, name: 'port' | 'nodePort' | 'targetPort'): Hop['port'] {
  const value = port?.[name] ?? port?.port
  return value === undefined ? undefined : { name, value, path: ['spec', 'ports', index, name] }
}

const needsClusterIP = 'Not possible without a cluster IP.'

function loadBalancerHop({ service, network }: ServiceFacts, model: PortModel): Hop {
  const hop = { part: 'load-balancer', title: 'Load balancer', type: 'LoadBalancer', path: ['spec', 'type'] } as const
  if (isHeadless(service)) return { ...hop, state: 'unused', note: needsClusterIP }
  if (!model.loadBalancer)
    return { ...hop, state: 'unused', note: 'Not used. It would add an external IP for this Service alone.' }
  const { balancer, excludingRanges } = model.traffic
  let note = 'An external IP for this Service alone.'
  if (balancer) note = `For this Service alone. Sends to ${counted(balancer.healthyTargets.length, 'healthy node')}.`
  else if (network) note = 'On the nodes’ network, which this computer is not on.'
  return {
    ...hop,
    state: stateOf(model.loadBalancer.fault),
    address: { text: balancerAddress(service) ?? '<pending>', path: ['status', 'loadBalancer'] },
    port: portField(model, 'port'),
    note: model.loadBalancer.fault?.label ?? note,
    path: excludingRanges ? ['spec', 'loadBalancerSourceRanges'] : hop.path,
  }
}

function nodePortHop(service: Service, model: PortModel): Hop {
  const { spec } = service
  const hop = { part: 'node-port', title: 'Node port', type: 'NodePort', path: ['spec', 'type'] } as const
  if (isHeadless(service)) return { ...hop, state: 'unused', note: needsClusterIP }
  if (!model.nodePort && spec?.type === 'LoadBalancer')
    return { ...hop, state: 'unused', note: 'Not allocated.', path: ['spec', 'allocateLoadBalancerNodePorts'] }
  if (!model.nodePort) return { ...hop, state: 'unused', note: 'Not used. It would open a port on every node.' }
  const { nodes, backends } = model.traffic
  const example = nodes.find(({ name }) => backends.local.get(name)?.length) ?? nodes[0]
  const isLocal = spec?.externalTrafficPolicy === 'Local'
  return {
    ...hop,
    state: stateOf(model.nodePort.fault),
    address: { text: example?.address || 'any node', path: ['spec', 'ports', model.index, 'nodePort'] },
    port: portField(model, 'nodePort'),
    note:
      model.nodePort.fault?.label ??
      (isLocal ? 'Local: each node uses its own pods.' : "Open on this and every other node's IP."),
    path: ['spec', 'externalTrafficPolicy'],
  }
}

function clusterIpHop(service: Service, model: PortModel): Hop {
  const {
    type,
    clusterIP = '',
    clusterIPs = [],
    externalIPs = [],
    internalTrafficPolicy,
    sessionAffinity,
  } = service.spec ?? {}
  const hop = { part: 'cluster-ip', title: 'Cluster IP', type: 'ClusterIP', path: ['spec', 'clusterIP'] } as const
  if (type === 'ExternalName') return { ...hop, state: 'unused', note: 'Not used.' }
  const address = { text: clusterIP, path: hop.path }
  if (isHeadless(service))
    return {
      ...hop,
      state: 'unused',
      address: { ...address, text: 'clusterIP: None' },
      note: 'Skipped: no kube-proxy, no load balancing.',
    }
  const { fault } = model.fromPods
  const notes: readonly (readonly [note: string | false | undefined, field: string])[] = [
    [fault?.label, fault?.isMild ? 'internalTrafficPolicy' : 'clusterIP'],
    [internalTrafficPolicy === 'Local' && 'Local: each node uses its own pods.', 'internalTrafficPolicy'],
    [externalIPs.length > 0 && `Also at external IP ${listText(externalIPs, 1)}.`, 'externalIPs'],
    [sessionAffinity === 'ClientIP' && 'A client keeps its endpoint.', 'sessionAffinity'],
    [clusterIPs[1] && `Also ${clusterIPs[1]}.`, 'clusterIPs'],
  ]
  const [note, field = 'clusterIP'] = notes.find(([text]) => text) ?? []
  return {
    ...hop,
    state: stateOf(fault),
    address,
    port: portField(model, 'port'),
    note: note || 'Virtual, and inside the cluster only.',
    path: ['spec', field],
  }
}

function targetPortHop(service: Service, model: PortModel): Hop {
  const port = portField(model, 'targetPort')
  const hop = { part: 'target-port', title: 'Target port', path: port?.path ?? ['spec', 'ports'] } as const
  if (!port) return { ...hop, state: 'unused', note: 'Not used.' }
  if (isHeadless(service))
    return { ...hop, port, state: 'unused', note: "Not translated: clients use the pod's own port." }
  const { used } = model.traffic
  if (used.size === 0) return { ...hop, port, state: 'broken', note: 'No ready endpoint to send to.' }
  if (!service.spec?.selector) return { ...hop, state: 'used', note: 'The EndpointSlice gives the port.' }
  const numbers = listText([...new Set([...used].map((backend) => String(backend.port)))], 2)
  const named = typeof port.value === 'string' ? `A containerPort's name, here ${numbers}.` : 'The port in the pod.'
  return { ...hop, port, state: 'used', note: `${named} Each connection goes to one endpoint.` }
}

/** From the outside in. */
export const hopsOf = (facts: ServiceFacts, model: PortModel): readonly [Hop, Hop, Hop, Hop] => [
  loadBalancerHop(facts, model),
  nodePortHop(facts.service, model),
  clusterIpHop(facts.service, model),
  targetPortHop(facts.service, model),
]

/** What DNS answers for the Service's name, if not a cluster IP. */
export function directAnswer(service: Service, { addresses }: PortModel): string | undefined {
  if (isAliasOfAddress(service)) return 'no address'
  if (service.spec?.type === 'ExternalName') return `CNAME ${service.spec.externalName}`
  if (!isHeadless(service)) return undefined
  return listText(addresses, 2) || 'no address'
}
