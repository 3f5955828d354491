import type { Namespace, NetworkPolicy, Pod, Service } from '../../../../main/api/generated/types.ts'
import { allowsPort, type CompiledPolicy, type Direction } from '../../../../main/api/kinds/networking/policy-rules.ts'
import { listText } from '../../../dashboards/picture/words.ts'
import { counted, countText } from '../../../../main/text/number.ts'
import { isSelected } from '../../../../main/explain/diagnosis/judges/connection.ts'
import {
  addressPeer,
  droppedAt,
  nearestMiss,
  type PeerGroup,
  type Port,
} from '../../../../main/explain/diagnosis/judges/policies.ts'
import { gapsText, portsText } from '../../../../main/explain/diagnosis/judges/policy-text.ts'
import type { Backend } from '../../candidates/service-backends.ts'
import type { ObjectReader } from '../../../../main/explain/objects/relations/object-reader.ts'
import { Peers, type PeerClass } from './peers.ts'

/** Endpoints with the same port, which no policy can tell apart. */
export interface Target {
  readonly peer: PeerGroup
  readonly protocol: string
  readonly port: number
  /** The Service's port. */
  readonly dialed: number | undefined
  readonly backends: Backend[]
  /** The policies that isolate it for ingress. */
  readonly isolating: readonly CompiledPolicy[]
  /** The ingress rules that cover its port. */
  readonly openings: readonly { readonly policy: CompiledPolicy; readonly rule: number }[]
}

export const isClosed = ({ isolating, openings }: Target): boolean => isolating.length > 0 && openings.length === 0

/** Evaluates NetworkPolicies as nodes do: on an endpoint's address and port, and not on the Service's. */
export class ServiceAccess {
  readonly peers: Peers
  readonly hasPolicies: boolean
  readonly #reader: ObjectReader
  readonly #service: Service

  constructor(service: Service, reader: ObjectReader, unenforced?: ReadonlySet<string>) {
    const policies = (reader.listOf('NetworkPolicy.networking.k8s.io') ?? []) as readonly NetworkPolicy[]
    this.hasPolicies = policies.length > 0
    const namespaces = (this.hasPolicies && reader.listOf('Namespace')) || []
    this.peers = new Peers(
      policies,
      namespaces as readonly Namespace[],
      reader.listOf('Pod') as readonly Pod[] | undefined,
      unenforced,
    )
    this.#reader = reader
    this.#service = service
  }

  /** The pods that are not the Service's own. */
  clients(backends: readonly Backend[]): PeerClass[] {
    const own = new Set<Pod | undefined>(backends.map(({ owner }) => owner))
    const isOwn = (pod: Pod): boolean =>
      own.has(pod) || (pod.metadata.namespace === this.#service.metadata.namespace && isSelected(this.#service, pod))
    return this.peers.classes(
      this.peers.everyPolicy,
      ((this.#reader.listOf('Pod') ?? []) as readonly Pod[]).filter((pod) => !isOwn(pod)),
    )
  }

  targets(backends: readonly Backend[], protocol: string, dialed?: number): Target[] {
    const targets = new Map<string, Target>()
    for (const backend of backends) {
      const { owner, address, port } = backend
      const pod = owner?.spec?.hostNetwork ? undefined : owner
      let key = String(port)
      if (this.hasPolicies) key += pod ? this.peers.classKey(this.peers.everyPolicy, pod) : address
      const target =
        targets.get(key) ?? targetOf(pod ? this.peers.of(pod, address) : addressPeer(address), protocol, port, dialed)
      target.backends.push(backend)
      targets.set(key, target)
    }
    return [...targets.values()]
  }
}

function targetOf(peer: PeerGroup, protocol: string, port: number, dialed: number | undefined): Target {
  const isolating = peer.policies.filter(({ ingress }) => ingress)
  const openings = isolating.flatMap((policy) =>
    (policy.ingress ?? []).flatMap(({ ports }, rule) =>
      allowsPort(ports, peer, protocol, port) ? { policy, rule } : [],
    ),
  )
  return { peer, protocol, port, dialed, backends: [], isolating, openings }
}

const portOf = ({ protocol, port, dialed }: Target): Port => ({ protocol, number: port, dialed })

export const deniedAt = (from: PeerGroup, target: Target): Direction | undefined =>
  droppedAt(from, target.peer, portOf(target))

export interface Denial {
  readonly policy: CompiledPolicy
  /** A clause about the rule that comes closest, such as `spec.ingress[0] needs label app=api, not app=web`. */
  readonly reason: string
}

export function denialOf(from: PeerGroup, target: Target): Denial | undefined {
  const direction = deniedAt(from, target)
  const miss = direction && nearestMiss(direction, from, target.peer, portOf(target))
  if (!miss) return undefined
  const isOfRule = miss.rule !== undefined && miss.gaps[0]?.type !== 'podSelector'
  const subject = isOfRule ? `spec.${direction}[${miss.rule}]` : 'it'
  return { policy: miss.policy, reason: `${subject} ${gapsText(miss, from, target.peer, portOf(target))}` }
}

export const dropText = ({ policy, reason }: Denial, who: string): string =>
  `NetworkPolicy ${policy.name} drops ${who}, because ${reason}`

/** Why no client at all can reach a closed target, as a clause. */
export function closedText(target: Target, servicePort: number): string {
  const { isolating, peer, protocol } = target
  const port = { ...portOf(target), dialed: servicePort }
  const miss = nearestMiss('ingress', undefined, peer, port)
  const [gap] = miss?.gaps ?? []
  const wanted = `the target port ${target.port}/${protocol.toUpperCase()}`
  const withRules = isolating.filter(({ ingress }) => ingress?.length).map(({ name }) => name)
  // Without a client, only a typo tells which of several policies was meant for the port.
  if (!miss || (withRules.length > 1 && gap?.type === 'port' && !gap.typo))
    return `no rule of the NetworkPolicies ${listText(withRules)} allows ${wanted}`
  if (gap?.type !== 'port') return `NetworkPolicy ${miss.policy.name} ${gapsText(miss, undefined, peer, port)}`
  const allows = `spec.ingress[${miss.rule}] of NetworkPolicy ${miss.policy.name} allows ${portsText(gap.ports, peer)}`
  const isConfused = allowsPort(gap.ports, peer, protocol, servicePort)
  return `${allows}, ${isConfused ? "which covers the Service's port, but " : ''}not ${wanted}`
}

/** Who may reach the endpoints of one Service port. */
export interface PortAccess {
  readonly targets: readonly Target[]
  /** The classes that may reach every endpoint. */
  readonly allowed: readonly PeerClass[]
  /** `isPartial`: it may reach some endpoints. */
  readonly denied: readonly { readonly peer: PeerClass; readonly denial: Denial; readonly isPartial: boolean }[]
}

export function portAccess(clients: readonly PeerClass[], targets: readonly Target[]): PortAccess {
  const allowed: PeerClass[] = []
  const denied: PortAccess['denied'][number][] = []
  for (const peer of clients) {
    const denials = targets.flatMap((target) => denialOf(peer, target) ?? [])
    const [denial] = denials
    if (denial) denied.push({ peer, denial, isPartial: denials.length < targets.length })
    else allowed.push(peer)
  }
  const home = targets[0]?.peer.pod?.metadata.namespace
  const isForeign = ({ pod }: PeerClass): number => Number(pod?.metadata.namespace !== home)
  return { targets, allowed, denied: denied.sort((a, b) => isForeign(a.peer) - isForeign(b.peer)) }
}

export const podCount = (classes: readonly PeerClass[]): number => classes.reduce((sum, { count }) => sum + count, 0)

/** The verdict for one Service port. `subject` names it, such as `port 8080`. */
export function accessVerdict({ targets, allowed, denied }: PortAccess, servicePort: number, subject: string): string {
  const count = (among: readonly Target[]): number => among.reduce((sum, { backends }) => sum + backends.length, 0)
  if (targets.length === 0) return `No pod can reach ${subject}, because it has no ready endpoint.`
  const closed = targets.filter(isClosed)
  if (closed[0]) {
    const cause = closedText(closed[0], servicePort)
    if (closed.length === targets.length) return `No pod can reach ${subject}: ${cause}.`
    return `No pod can reach ${count(closed)} of the ${count(targets)} endpoints of ${subject}: ${cause}.`
  }
  const rules = [
    ...new Set(
      targets.flatMap(({ openings }) => openings.map(({ policy, rule }) => `${policy.name} (spec.ingress[${rule}])`)),
    ),
  ]
  const ports = listText([...new Set(targets.map(({ port }) => String(port)))])
  const through =
    rules.length > 0
      ? `NetworkPolicy ${listText(rules, 2)} opens target port ${ports}`
      : 'no NetworkPolicy isolates its endpoints'
  const [first] = denied
  if (!first) return `Every other pod may reach ${subject}: ${through}.`
  const total = podCount(allowed) + podCount(denied.map(({ peer }) => peer))
  const partial = podCount(denied.filter(({ isPartial }) => isPartial).map(({ peer }) => peer))
  const share = `${allowed.length > 0 ? countText(podCount(allowed)) : 'None'} of ${counted(total, 'other pod')} may reach`
  const reach =
    partial > 0 ? `${share} every endpoint of ${subject}, and ${countText(partial)} only some` : `${share} ${subject}`
  return `${reach}. ${dropText(first.denial, first.peer.name)}.`
}
