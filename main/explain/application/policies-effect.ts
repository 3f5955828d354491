/** What drafted policies would change, judged as the nodes judge a connection. */
import { unenforcedNodes } from '../../api/kinds/networking/policy-enforcement.ts'
import type { SeenCall } from '../../../preload/contract/evidence.ts'
import type { Pod } from '../../api/generated/types.ts'
import { internetAddress } from '../../api/machinery/internet.ts'
import { containersOf, targetPortOf } from '../../api/machinery/pod.ts'
import { workloadKey } from '../../api/machinery/workloads.ts'
import { addressPeer, decide, droppedAt, PolicySet, type PeerGroup, type Port } from '../diagnosis/judges/policies.ts'
import type { Snapshot, Stored } from '../diagnosis/snapshot.ts'
import { nameKey, referenceTo, type ObjectReference } from '../objects/object.ts'
import { nodeAddresses } from './policies-cluster.ts'
import type { PolicyDraft } from './policies.ts'
import { workloadsOf, type Workload } from './workloads.ts'

export interface PathEnd {
  readonly name: string
  /** '' for what is outside the cluster. */
  readonly namespace: string
}

/** The callers of one port. */
export interface Paths {
  readonly to: PathEnd
  /** Such as `8080/TCP`. */
  readonly port: string
  readonly from: readonly PathEnd[]
}

export interface PolicyEffect {
  /** Open now, and closed afterwards. */
  readonly closed: readonly Paths[]
  /** Closed now, and open afterwards. */
  readonly opened: readonly Paths[]
  /** The draft does not allow them, but the policies in `allowedBy` do. Policies only add up. */
  readonly stillOpen: readonly Paths[]
  readonly allowedBy: readonly ObjectReference[]
  /** The draft allows them, but a policy of another namespace does not. */
  readonly stillClosed: readonly Paths[]
  /** Existing policies with the name of a drafted one. */
  readonly replaced: readonly ObjectReference[]
}

/** One end of a connection, as the policies of now, of the draft alone, and of both see it. */
interface End extends PathEnd {
  readonly now: PeerGroup
  readonly alone: PeerGroup
  readonly after: PeerGroup
}

class PathList {
  readonly #paths = new Map<string, { to: PathEnd; port: string; from: Map<string, PathEnd> }>()

  add(from: PathEnd, { name, namespace }: PathEnd, { number, protocol }: Port): void {
    const port = `${number}/${protocol.toUpperCase()}`
    const key = `${namespace}/${name} ${port}`
    if (!this.#paths.has(key)) this.#paths.set(key, { to: { name, namespace }, port, from: new Map() })
    this.#paths.get(key)!.from.set(`${from.namespace}/${from.name}`, { name: from.name, namespace: from.namespace })
  }

  list(): Paths[] {
    return [...this.#paths.values()].map(({ to, port, from }) => ({ to, port, from: [...from.values()] }))
  }
}

const sampleOf = ({ pods, templates }: Workload): Pod | undefined =>
  pods.find(({ status }) => status?.podIP) ?? templates[0]

/** The ports that its containers declare, or that its Services lead to. */
function portsOf({ services }: Workload, pod: Pod): Port[] {
  const ports = [
    ...containersOf(pod).flatMap((container) => container.ports ?? []),
    ...services
      .flatMap(({ spec }) => spec?.ports ?? [])
      .map(({ port, targetPort = port, protocol }) => ({
        protocol,
        containerPort: targetPortOf(pod, targetPort, protocol),
      })),
  ].flatMap(({ containerPort: number, protocol = 'TCP' }) =>
    number === undefined ? [] : [{ number, protocol: protocol.toLowerCase() }],
  )
  return [...new Map(ports.map((port) => [`${port.number} ${port.protocol}`, port])).values()]
}

function exposedPorts(workload: Workload, pod: Pod): Port[] {
  const services = workload.services.filter(({ spec }) => spec?.type === 'NodePort' || spec?.type === 'LoadBalancer')
  const targets = services
    .flatMap(({ spec }) => spec?.ports ?? [])
    .map(({ port, targetPort = port, protocol }) => targetPortOf(pod, targetPort, protocol))
  return portsOf(workload, pod).filter(({ number }) => targets.includes(number))
}

const isOpen = (when: 'now' | 'alone' | 'after', from: End, to: End, port: Port): boolean =>
  droppedAt(from[when], to[when], port) === undefined

/** The existing policies that the draft does not replace. */
function keptBy({ policies }: PolicyDraft, snapshot: Snapshot): Stored<'NetworkPolicy'>[] {
  const drafted = new Set(policies.map(nameKey))
  return snapshot.list('NetworkPolicy').filter((policy) => !drafted.has(nameKey(policy)))
}

function endFinder(draft: PolicyDraft, snapshot: Snapshot): (name: string, at: Pod | string) => End {
  const namespaces = snapshot.list('Namespace')
  const unenforced = unenforcedNodes(snapshot.sources.evidence()?.networkPlugins)
  const setOf = (list: PolicyDraft['policies']): PolicySet => new PolicySet(list, namespaces, [], unenforced)
  const [now, alone] = [setOf(snapshot.list('NetworkPolicy')), new PolicySet(draft.policies, namespaces)]
  const after = setOf([...keptBy(draft, snapshot), ...draft.policies])
  return (name, at) => {
    if (typeof at !== 'string')
      return { name, namespace: at.metadata.namespace ?? '', now: now.of(at), alone: alone.of(at), after: after.of(at) }
    const peer = addressPeer(at)
    return { name, namespace: '', now: peer, alone: peer, after: peer }
  }
}

/** Judges every pair of workloads that has an end in the draft's namespaces. */
export function policyEffect(draft: PolicyDraft, snapshot: Snapshot): PolicyEffect {
  const { namespaces } = draft
  const [existing, kept] = [snapshot.list('NetworkPolicy'), keptBy(draft, snapshot)]
  const endOf = endFinder(draft, snapshot)
  const lists = { closed: new PathList(), opened: new PathList(), open: new PathList(), shut: new PathList() }
  const allowing = new Set<string>()
  const judge = (from: End, to: End, port: Port): void => {
    const isDrafted = isOpen('alone', from, to, port)
    const wasOpen = existing.length === 0 || isOpen('now', from, to, port)
    const willBeOpen = kept.length === 0 ? isDrafted : isOpen('after', from, to, port)
    if (wasOpen !== willBeOpen) lists[wasOpen ? 'closed' : 'opened'].add(from, to, port)
    if (isDrafted !== willBeOpen) lists[isDrafted ? 'shut' : 'open'].add(from, to, port)
    if (isDrafted || !willBeOpen) return
    for (const direction of ['egress', 'ingress'] as const) {
      const policy = decide(direction, from.after, to.after, port).allowedBy
      if (policy && namespaces.includes(policy.namespace)) allowing.add(`${policy.namespace}/${policy.name}`)
    }
  }

  const ends = [...workloadsOf(snapshot).byId.values()].flatMap((workload) => {
    const pod = sampleOf(workload)
    return pod
      ? [{ end: endOf(workload.name, pod), ports: portsOf(workload, pod), exposed: exposedPorts(workload, pod) }]
      : []
  })
  const inside = ends.filter(({ end }) => namespaces.includes(end.namespace))
  for (const { end: to, ports } of ends)
    for (const { end: from } of namespaces.includes(to.namespace) ? ends : inside)
      if (from !== to) for (const port of ports) judge(from, to, port)
  const outside = endOf('the outside', nodeAddresses(snapshot.list('Node'))[0] ?? internetAddress)
  for (const { end, exposed } of inside) for (const port of exposed) judge(outside, end, port)
  const internet = endOf('the internet', internetAddress)
  for (const { end } of inside) judge(end, internet, { number: 443, protocol: 'tcp' })

  return {
    closed: lists.closed.list(),
    opened: lists.opened.list(),
    stillOpen: lists.open.list(),
    allowedBy: kept.filter((policy) => allowing.has(nameKey(policy))).map(referenceTo),
    stillClosed: lists.shut.list(),
    replaced: existing.filter((policy) => !kept.includes(policy)).map(referenceTo),
  }
}

/** The calls that were seen to work, and that would be dropped. */
export function seenCut(draft: PolicyDraft, snapshot: Snapshot): Paths[] {
  const endOf = endFinder(draft, snapshot)
  const cut = new PathList()
  for (const call of snapshot.sources.seenCalls()) {
    const [from, to] = [callerOf(call, snapshot), targetOf(call, snapshot)].map((end) => end && endOf(...end))
    if (!from || !to || call.targetPort === undefined || call.workedAt === undefined) continue
    const port = { number: call.targetPort, protocol: call.protocol }
    if (isOpen('now', from, to, port) && !isOpen('after', from, to, port)) cut.add(from, to, port)
  }
  return cut.list()
}

type Found = [name: string, at: Pod | string] | undefined

function podOf(end: SeenCall['from' | 'to'], snapshot: Snapshot): Found {
  const own = end.type === 'entry' ? end.proxy : end
  if (own.type !== 'pod') return undefined
  const { namespace, name } = own.pod
  const pod =
    snapshot.get('Pod', name, namespace) ??
    snapshot.list('Pod', namespace).find(({ metadata }) => workloadKey(metadata) === own.workload)
  return pod && [own.workload.slice(own.workload.lastIndexOf('/') + 1), pod]
}

function callerOf({ from }: SeenCall, snapshot: Snapshot): Found {
  if (from.type === 'live-traffic') {
    const metadata = { name: 'live traffic', namespace: from.namespace, labels: from.labels }
    return [metadata.name, { apiVersion: 'v1', kind: 'Pod', metadata }]
  }
  if (from.type === 'outside' || from.type === 'node')
    return [from.type === 'node' ? 'a node' : 'the outside', nodeAddresses(snapshot.list('Node'))[0] ?? internetAddress]
  return podOf(from, snapshot)
}

function targetOf({ to, dialed, service }: SeenCall, snapshot: Snapshot): Found {
  if (to.type === 'name') return ['the internet', internetAddress]
  // The address behind a Service is not recorded, and the draft allows that of the API server.
  if (to.type === 'address') return dialed && !service ? [dialed.address, dialed.address] : undefined
  return podOf(to, snapshot)
}
