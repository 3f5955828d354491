/** Which NetworkPolicy stands in a connection's way? Whether one does is decided by the nodes' `evaluatePolicies`. */
import type { Namespace, NetworkPolicy, Pod } from '../../../api/generated/types.ts'
import {
  allowsPeer,
  allowsPort,
  compilePolicy,
  evaluatePolicies,
  type CompiledPeer,
  type CompiledPolicy,
  type CompiledRule,
  type Direction,
  type PolicyDecision,
  type PolicyPeer,
} from '../../../api/kinds/networking/policy-rules.ts'
import { isEverything, matchesSelector } from '../../../api/machinery/labels.ts'
import { isNear } from '../../../api/machinery/nearest-name.ts'
import { containersOf } from '../../../api/machinery/pod.ts'
import { labelMisses, missDistance, type LabelMiss } from '../../../api/machinery/selector-misses.ts'
import { groupBy } from '../../objects/group-by.ts'

/** One end of a connection: pods that the policies treat alike, or an address. */
export interface PeerGroup extends PolicyPeer {
  readonly key: string
  readonly name: string
  /** Those that select it. */
  readonly policies: readonly CompiledPolicy[]
  readonly set?: PolicySet
  count: number
}

export interface Port {
  /** In lower case. */
  readonly protocol: string
  readonly number: number
  /** The Service's port that was translated to it. */
  readonly dialed?: number | undefined
}

export const addressPeer = (address: string): PeerGroup => ({
  key: address,
  name: address,
  address,
  policies: [],
  count: 1,
})

/** One version of a cluster's policies. Its pods tell a selector that is meant for others from one that matches nothing. */
export class PolicySet {
  readonly all: readonly CompiledPolicy[]
  readonly #sources = new Map<CompiledPolicy, NetworkPolicy>()
  readonly #byNamespace: ReadonlyMap<string, readonly CompiledPolicy[]>
  readonly #namespaces: ReadonlyMap<string, Namespace>
  readonly #pods: readonly Pod[]
  readonly #unenforced: ReadonlySet<string> | undefined
  #podsByNamespace: ReadonlyMap<string, readonly Pod[]> | undefined
  readonly #used = new Map<object, boolean>()
  readonly #typos = new Map<CompiledPolicy, boolean>()

  /** On the nodes in `unenforced`, no policy applies to a pod. */
  constructor(
    policies: readonly NetworkPolicy[],
    namespaces: readonly Namespace[],
    pods: readonly Pod[] = [],
    unenforced?: ReadonlySet<string>,
  ) {
    this.#unenforced = unenforced
    for (const policy of policies) this.#sources.set(compilePolicy(policy), policy)
    this.all = [...this.#sources.keys()]
    this.#byNamespace = groupBy(this.all, ({ namespace }) => [namespace])
    this.#namespaces = new Map(namespaces.map((each) => [each.metadata.name, each]))
    this.#pods = pods
  }

  /** To policies, a host-network pod is only its node's address. */
  of(pod: Pod, address: string = pod.status?.podIP ?? ''): PeerGroup {
    const { name, namespace = '', labels } = pod.metadata
    if (pod.spec?.hostNetwork) return addressPeer(address)
    const policies = this.isEnforcedOn(pod)
      ? this.in(namespace).filter(({ selects }) => matchesSelector(selects, labels))
      : []
    return { ...this.#peerOf(pod), key: `${namespace}/${name}`, name, address, policies, set: this, count: 1 }
  }

  isEnforcedOn(pod: Pod): boolean {
    return !this.#unenforced?.has(pod.spec?.nodeName ?? '')
  }

  in(namespace: string): readonly CompiledPolicy[] {
    return this.#byNamespace.get(namespace) ?? []
  }

  /** The rules of a direction that the policy's `policyTypes` leave out. */
  dormantRules(policy: CompiledPolicy, direction: Direction): readonly CompiledRule[] {
    const source = policy[direction] ? undefined : this.#sources.get(policy)
    if (!source?.spec) return []
    return compilePolicy({ ...source, spec: { ...source.spec, policyTypes: ['Ingress', 'Egress'] } })[direction] ?? []
  }

  /** Whether any pod matches a peer of the policy, or else its podSelector. */
  isUsed(policy: CompiledPolicy, given?: CompiledPeer): boolean {
    if (!this.#used.has(given ?? policy)) {
      const peer = given ?? { namespaces: undefined, pods: policy.selects }
      const pods = 'pods' in peer && !peer.namespaces ? this.#podsIn(policy.namespace) : this.#pods
      this.#used.set(
        given ?? policy,
        pods.some((pod) => allowsPeer([peer], policy.namespace, this.#peerOf(pod))),
      )
    }
    return this.#used.get(given ?? policy) ?? false
  }

  /** Whether the policy's podSelector misses some pod by one typo. */
  hasTypo(policy: CompiledPolicy): boolean {
    if (!this.#typos.has(policy)) {
      const misses = this.#podsIn(policy.namespace).map(({ metadata }) => labelMisses(policy.selects, metadata.labels))
      this.#typos.set(
        policy,
        misses.some(([miss, another]) => miss?.typo && !another),
      )
    }
    return this.#typos.get(policy) ?? false
  }

  #podsIn(namespace: string): readonly Pod[] {
    this.#podsByNamespace ??= groupBy(this.#pods, ({ metadata }) => [metadata.namespace ?? ''])
    return this.#podsByNamespace.get(namespace) ?? []
  }

  #peerOf(pod: Pod): PolicyPeer {
    const { namespace: name = '' } = pod.metadata
    // Every namespace has this label, also one that the user may not read.
    const metadata = { name, labels: { 'kubernetes.io/metadata.name': name } }
    const namespace = this.#namespaces.get(name) ?? { apiVersion: 'v1', kind: 'Namespace', metadata }
    return { address: pod.status?.podIP ?? '', pod, namespace }
  }
}

export function decide(direction: Direction, from: PeerGroup, to: PeerGroup, port: Port): PolicyDecision {
  const [near, far] = direction === 'egress' ? [from, to] : [to, from]
  return evaluatePolicies(near.policies, direction, far, to, port.protocol, port.number)
}

/** The first end whose policies drop a connection, if either does. */
export function droppedAt(from: PeerGroup, to: PeerGroup, port: Port): Direction | undefined {
  return (['egress', 'ingress'] as const).find((direction) => {
    const { isolated, allowedBy } = decide(direction, from, to, port)
    return isolated && !allowedBy
  })
}

/** The one value of a policy to correct. */
export interface Typo {
  readonly written: string | number
  readonly meant: string | number
}

/** One way in which a rule differs from a connection. `weight` is low for a likely mistake, and high for a likely intent. */
export type RuleGap = { readonly weight: number; readonly typo?: Typo | undefined } & (
  | { readonly type: 'port'; readonly ports: CompiledRule['ports'] }
  | { readonly type: 'address'; readonly peer: CompiledPeer }
  | { readonly type: 'podSelector' | 'peer-label' | 'namespace-label'; readonly miss: LabelMiss }
  | { readonly type: 'namespace' | 'policyTypes' }
)

export interface Miss {
  readonly distance: number
  readonly direction: Direction
  readonly policy: CompiledPolicy
  /** Indexes in the policy. `rule` is absent if no policy has a rule. */
  readonly rule?: number
  readonly peer?: number
  readonly gaps: readonly RuleGap[]
}

const weights = { typo: 1, unusedPort: 2, unusedLabel: 2.5, otherPort: 3, otherPeer: 4, openPort: 5, otherSort: 14 }

/** Whether a miss points at one policy's mistake. Otherwise the rule that is lacking may belong in any of them. */
export const isLikelyMistake = ({ distance }: Miss): boolean => distance < weights.otherPort

/** Ports that differ by more are more likely two different services. */
const portDistanceMax = 10
const isNearPort = (a: number, b: number): boolean =>
  Math.abs(a - b) <= portDistanceMax || (Math.min(a, b) > 999 && isNear(`${a}`, `${b}`, { digitsMayDiffer: true }))

function portGaps({ ports, peers }: CompiledRule, to: PeerGroup, { protocol, number, dialed }: Port): RuleGap[] {
  if (!ports || allowsPort(ports, to, protocol, number)) return []
  const declared = to.pod ? containersOf(to.pod).flatMap((container) => container.ports ?? []) : []
  const unused = ports.filter(({ port }) => !declared.some((each) => each.containerPort === port || each.name === port))
  const name = declared.find(({ containerPort }) => containerPort === number)?.name
  // Policies apply after a Service has translated the port.
  const isMeant = (port: string | number): boolean =>
    typeof port === 'number' ? port === dialed || isNearPort(port, number) : isNear(port, name ?? '')
  const written = unused.find((each) => each.protocol === protocol && isMeant(each.port ?? ''))?.port
  if (written === undefined) {
    if (!peers) return [{ type: 'port', ports, weight: weights.openPort }]
    const weight = unused.length > 0 ? weights.unusedPort : weights.otherPort
    return [{ type: 'port', ports, weight }]
  }
  const typo = { written, meant: typeof written === 'number' ? number : (name ?? '') }
  return [{ type: 'port', ports, typo, weight: weights.typo + (peers ? 0 : 0.5) }]
}

function peerGaps(peer: CompiledPeer, policy: CompiledPolicy, far: PeerGroup, set: PolicySet | undefined): RuleGap[] {
  if (allowsPeer([peer], policy.namespace, far)) return []
  // An address range is rarely meant for a pod, or the reverse.
  if ('range' in peer || !far.pod)
    return [{ type: 'address', peer, weight: 'range' in peer && !far.pod ? weights.otherPeer : weights.otherSort }]
  const isUsed = set?.isUsed(policy, peer) ?? false
  const labelGap = (type: 'peer-label' | 'namespace-label', miss: LabelMiss): RuleGap => {
    const unusedWeight = miss.typo ? weights.typo : weights.unusedLabel
    const weight = isUsed ? weights.otherPeer : unusedWeight
    return { type, miss, typo: isUsed ? undefined : miss.typo, weight: weight + missDistance([miss]) / 10 }
  }
  const { namespace, labels } = far.pod.metadata
  const isForeign = !peer.namespaces && namespace !== policy.namespace
  const ofNamespace = peer.namespaces ? labelMisses(peer.namespaces, far.namespace?.metadata.labels) : []
  return [
    ...(isForeign ? [{ type: 'namespace', weight: weights.otherPeer } as const] : []),
    ...ofNamespace.map((miss) => labelGap('namespace-label', miss)),
    ...(peer.pods ? labelMisses(peer.pods, labels) : []).map((miss) => labelGap('peer-label', miss)),
  ]
}

/** What keeps a policy's rules from applying to the pod at all. Undefined unless that is one likely mistake. */
function policyGaps(policy: CompiledPolicy, direction: Direction, near: PeerGroup): RuleGap[] | undefined {
  if (near.policies.includes(policy)) return policy[direction] ? [] : [{ type: 'policyTypes', weight: weights.typo }]
  const [miss, another] = policy[direction] ? labelMisses(policy.selects, near.pod?.metadata.labels) : []
  if (!miss || (near.set ? near.set.isUsed(policy) : !miss.typo || another)) return undefined
  // A policy that selects no pod was meant for some, and its rules fit this one's call.
  const typo = another ? undefined : miss.typo
  // It was meant for the pod that it nearly selects.
  if (!typo && near.set?.hasTypo(policy)) return undefined
  return [{ type: 'podSelector', miss, typo, weight: typo ? weights.typo : weights.unusedLabel }]
}

/** The policies that would allow a connection, if they selected its end as well as the pods that they do. */
export function policiesForOthers(direction: Direction, from: PeerGroup, to: PeerGroup, port: Port): CompiledPolicy[] {
  const [near, far] = direction === 'egress' ? [from, to] : [to, from]
  return (near.set?.in(near.pod?.metadata.namespace ?? '') ?? []).filter(
    (policy) =>
      !near.policies.includes(policy) &&
      evaluatePolicies([policy], direction, far, to, port.protocol, port.number).allowedBy,
  )
}

/**
 * The rule of one end that comes nearest to allowing a connection. Undefined if that end allows it. Without `port` any
 * port would do, and without `from` any client.
 */
export function nearestMiss(
  direction: Direction,
  from: PeerGroup | undefined,
  to: PeerGroup,
  port?: Port,
): Miss | undefined {
  const [near, far] = direction === 'egress' ? [from, to] : [to, from]
  const isolating = near?.policies.filter((policy) => policy[direction]) ?? []
  // A rule belongs in a policy for these pods, and not in a default denial.
  const first = isolating.find(({ selects }) => !isEverything(selects)) ?? isolating[0]
  if (!near || !first) return undefined
  let nearest: Miss = { distance: 100, direction, policy: first, gaps: [] }
  for (const policy of near.set?.in(first.namespace) ?? near.policies) {
    const own = policyGaps(policy, direction, near)
    if (!own) continue
    for (const [rule, compiled] of (policy[direction] ?? near.set?.dormantRules(policy, direction) ?? []).entries()) {
      const ofPort = port ? portGaps(compiled, to, port) : []
      for (const [peer, each] of (compiled.peers ?? [undefined]).entries()) {
        const ofRule = [...(each && far ? peerGaps(each, policy, far, near.set) : []), ...ofPort]
        if (own.length > 0 && ofRule.length > 0) continue
        const gaps = [...own, ...ofRule]
        const distance = gaps.reduce((sum, { weight }) => sum + weight, 0)
        if (distance === 0) return undefined
        if (distance < nearest.distance) nearest = { distance, direction, policy, rule, peer, gaps }
      }
    }
  }
  return nearest
}
