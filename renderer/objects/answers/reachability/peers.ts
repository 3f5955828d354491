import type { Namespace, NetworkPolicy, Pod } from '../../../../main/api/generated/types.ts'
import {
  allowsPeer,
  type CompiledPeer,
  type CompiledPolicy,
} from '../../../../main/api/kinds/networking/policy-rules.ts'
import { containersOf, isPodTerminal } from '../../../../main/api/machinery/pod.ts'
import { PolicySet, type PeerGroup } from '../../../../main/explain/diagnosis/judges/policies.ts'
import { workloadOfPod } from '../../../shared/design/workload-colour.ts'

/** Pods of one namespace that no policy can tell apart. */
export interface PeerClass extends PeerGroup {
  /** One pod of each workload, by the workload's name. */
  readonly workloads: Map<string, Pod>
}

const peersOf = ({ ingress = [], egress = [] }: CompiledPolicy): CompiledPeer[] =>
  [...ingress, ...egress].flatMap(({ peers = [] }) => peers)

/** Groups pods into the ends of connections. */
export class Peers extends PolicySet {
  /** Classes made for this can be either end of a connection. */
  readonly everyPolicy: Pick<PeerGroup, 'policies'>
  readonly #labelKeys = new Set<string>()
  /** The end that `#traits` were computed for, and its ipBlocks. */
  #own: Pick<PeerGroup, 'policies'> | undefined
  #blocks: readonly CompiledPeer[] = []
  #traits = new WeakMap<Pod, { readonly key: string; readonly workload: string }>()

  constructor(
    policies: readonly NetworkPolicy[],
    namespaces: readonly Namespace[],
    pods?: readonly Pod[],
    unenforced?: ReadonlySet<string>,
  ) {
    super(policies, namespaces, pods, unenforced)
    this.everyPolicy = { policies: this.all }
    for (const policy of this.all)
      for (const peer of [...peersOf(policy), { pods: policy.selects }])
        if ('pods' in peer) for (const { key } of peer.pods?.requirements ?? []) this.#labelKeys.add(key)
  }

  /** Groups the possible peers of `own`, so that the policies are evaluated once for each class. */
  classes(own: Pick<PeerGroup, 'policies'>, pods: readonly Pod[]): PeerClass[] {
    this.#lookFrom(own)
    const classes = new Map<string, PeerClass>()
    for (const pod of pods) {
      if (!pod.status?.podIP || pod.spec?.hostNetwork || isPodTerminal(pod)) continue
      const { key, workload } = this.#traitsOf(pod)
      let known = classes.get(key)
      if (!known) classes.set(key, (known = { ...this.of(pod), name: workload, count: 0, workloads: new Map() }))
      known.count++
      if (!known.workloads.has(workload)) known.workloads.set(workload, pod)
    }
    return [...classes.values()]
  }

  /** Equal for the pods of one class. */
  classKey(own: Pick<PeerGroup, 'policies'>, pod: Pod): string {
    this.#lookFrom(own)
    return this.#traitsOf(pod).key
  }

  #lookFrom(own: Pick<PeerGroup, 'policies'>): void {
    if (own === this.#own) return
    // Only its own policies look at a peer's address.
    const blocks = own.policies.flatMap(peersOf).filter((peer) => 'range' in peer)
    if (blocks.length !== this.#blocks.length || blocks.some((block, index) => block !== this.#blocks[index]))
      this.#traits = new WeakMap()
    this.#own = own
    this.#blocks = blocks
  }

  #traitsOf(pod: Pod): { readonly key: string; readonly workload: string } {
    let traits = this.#traits.get(pod)
    if (!traits) {
      const { name, namespace, labels = {}, ownerReferences } = pod.metadata
      const key = JSON.stringify([
        namespace,
        this.isEnforcedOn(pod),
        Object.entries(labels).filter(([label]) => this.#labelKeys.has(label)),
        containersOf(pod).flatMap(({ ports = [] }) => ports.filter((port) => port.name)),
        this.#blocks.map((block) => allowsPeer([block], '', { address: pod.status?.podIP ?? '' })),
      ])
      this.#traits.set(pod, (traits = { key, workload: ownerReferences?.length ? workloadOfPod(name) : name }))
    }
    return traits
  }
}
