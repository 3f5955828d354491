import { eventRecorder } from '../../api/client/event-recorder.ts'
import { InformerSet } from '../../api/client/informer.ts'
import type { Node, Service } from '../../api/generated/types.ts'
import { nodeKind } from '../../api/kinds/core/cluster/node.ts'
import { serviceKind } from '../../api/kinds/core/service/service.ts'
import { endpointSliceKind, serviceNameLabel } from '../../api/kinds/discovery/endpoint-slice.ts'
import { sha256 } from '../../api/machinery/sha256.ts'
import { hosted, inClusterClient } from '../../node/network/in-cluster.ts'
import type { Program } from '../../node/runtime/processes/program.ts'
import { withFlags } from '../shared/flags.ts'
import { assignedIps } from './allocate.ts'
import { advertisementKind, poolAnnotation, poolKind, type IpAddressPool, type L2Advertisement } from './kinds.ts'
import { balancedServices, matchesAny, namespaceOf, serveHealth, syncOnChange, usage } from './watch.ts'

const excludedLabel = 'node.kubernetes.io/exclude-from-external-load-balancers'

/** MetalLB's speaker: elects the node that announces each address. Nodes and pods reach it through kube-proxy. */
export const metallbSpeaker: Program = withFlags(usage, async (context, flags) => {
  const host = hosted(context, 'metallb-speaker')
  const client = inClusterClient(context, 'metallb-speaker')
  const events = eventRecorder(host, client, 'metallb-speaker')
  const ownNode = context.env.get('METALLB_NODE_NAME') ?? context.hostname
  const namespace = namespaceOf(context, flags)
  const informers = new InformerSet(host, client)
  const services = informers.of(serviceKind)
  const nodes = informers.of(nodeKind)
  const slices = informers.of(endpointSliceKind)
  const pools = informers.of(poolKind, { namespace })
  const advertisements = informers.of(advertisementKind, { namespace })
  const candidates = ({ metadata, spec }: Service): string[] => {
    const pool = pools.get(namespace, metadata.annotations?.[poolAnnotation] ?? '')
    const ready = slices
      .list(metadata.namespace)
      .filter((slice) => slice.metadata.labels?.[serviceNameLabel] === metadata.name)
      .flatMap(({ endpoints }) => (endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false))
    if (!pool || ready.length === 0) return []
    return nodes
      .list()
      .filter((node) => isUsable(node) && advertisements.list().some((each) => covers(each, pool, node)))
      .map((node) => node.metadata.name)
      .filter((name) => spec?.externalTrafficPolicy !== 'Local' || ready.some(({ nodeName }) => nodeName === name))
  }
  let announced = new Set<string | undefined>()
  syncOnChange(host, informers, [services, nodes, slices, pools, advertisements], () => {
    const own = balancedServices(flags, services).filter(
      (service) => elect(candidates(service), assignedIps(service)[0]) === ownNode,
    )
    for (const service of own.filter(({ metadata }) => !announced.has(metadata.uid)))
      events.event(service, 'Normal', 'nodeAssigned', `announcing from node "${ownNode}" with protocol "layer2"`)
    announced = new Set(own.map(({ metadata }) => metadata.uid))
  })
  serveHealth(context, flags)
  host.journal.info('MetalLB speaker starting')
  context.notSimulated('announcing by ARP or BGP', 'only nodes and pods reach the addresses', { manual: 'addons.md' })
  await context.untilSignal('TERM', 'INT')
  return 0
})

function isUsable({ metadata, status }: Node): boolean {
  const isReady = status?.conditions?.some((each) => each.type === 'Ready' && each.status === 'True') ?? false
  return isReady && metadata.labels?.[excludedLabel] === undefined
}

function covers({ spec }: L2Advertisement, pool: IpAddressPool, node: Node): boolean {
  const { ipAddressPools = [], ipAddressPoolSelectors = [], nodeSelectors = [] } = spec ?? {}
  const hasPool =
    ipAddressPools.length + ipAddressPoolSelectors.length === 0 ||
    ipAddressPools.includes(pool.metadata.name) ||
    matchesAny(ipAddressPoolSelectors, pool.metadata.labels)
  return hasPool && (nodeSelectors.length === 0 || matchesAny(nodeSelectors, node.metadata.labels))
}

/** Picks the node with the lowest hash of its name and the address, so that all speakers agree. */
function elect(nodes: readonly string[], ip: string | undefined): string | undefined {
  const hash = (node: string): string => sha256(new TextEncoder().encode(`${node}#${ip}`))
  return ip && [...nodes].sort((a, b) => (hash(a) < hash(b) ? -1 : 1))[0]
}
