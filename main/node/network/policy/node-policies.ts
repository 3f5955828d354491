import type { Namespace, Pod } from '../../../api/generated/types.ts'
import { matchesSelector } from '../../../api/machinery/labels.ts'
import type { Flow, Verdict } from '../../../kernel/network/flow.ts'
import type { NetworkStack } from '../../../kernel/network/stack.ts'
import {
  evaluatePolicies,
  type CompiledPolicy,
  type Direction,
  type PolicyPeer,
} from '../../../api/kinds/networking/policy-rules.ts'
import { enforcesPolicies, type NetworkPluginChange } from '../../../api/kinds/networking/policy-enforcement.ts'
import type { Machine } from '../../../kernel/machine.ts'
import { keyOf } from '../../../api/machinery/object.ts'

/** Indexed lookups of the cluster state that NetworkPolicy evaluation needs. */
export interface PolicyState {
  /** A namespace's policies, and a generation number that changes with them. */
  policiesOf(namespace: string): { readonly generation: number; readonly policies: readonly CompiledPolicy[] }
  /** The pod with this address, excluding hostNetwork pods. */
  podAt(address: string): Pod | undefined
  namespace(name: string): Namespace | undefined
}

/**
 * Enforces NetworkPolicies for one node's pods, on egress and ingress, after Service DNAT. The rules remain when the
 * agent exits. Denied traffic is dropped silently. Established connections stay open, as with conntrack. A node can
 * always reach its own pods, and a pod itself.
 */
class NodePolicies {
  facts: PolicyState | undefined
  /** The node's CNI type. Undefined for the lab's built-in network. */
  plugin: string | undefined
  readonly #stack: NetworkStack
  readonly #selecting = new WeakMap<
    Pod,
    { readonly generation: number; readonly policies: readonly CompiledPolicy[] }
  >()
  readonly #counts = { allowed: 0, dropped: 0 }

  constructor(stack: NetworkStack) {
    this.#stack = stack
    stack.egress.push((flow) => this.#filterEgress(flow))
    stack.ingress.push((flow) => this.#filterIngress(flow))
  }

  /** Counts of the new connections that a policy applied to. */
  get counts(): { readonly allowed: number; readonly dropped: number } {
    return this.#counts
  }

  #filterEgress(flow: Flow): Verdict {
    const { facts } = this
    if (
      !facts ||
      flow.source.parent !== this.#stack ||
      flow.source.owns(flow.destination.address) ||
      flow.destination.address.startsWith('127.')
    )
      return 'accept'
    return this.#evaluate(facts, 'egress', flow, flow.source.sourceAddressFor(flow.destination.address))
  }

  #filterIngress(flow: Flow): Verdict {
    const { facts } = this
    if (!facts || flow.source === this.#stack || flow.source.owns(flow.destination.address)) return 'accept'
    if (this.#stack.owns(flow.destination.address)) return 'accept'
    // Masquerading happens after the filter, so use the original source address.
    return this.#evaluate(
      facts,
      'ingress',
      flow,
      this.#stack.owns(flow.sourceAddress)
        ? flow.source.sourceAddressFor(flow.destination.address)
        : flow.sourceAddress,
    )
  }

  #evaluate(facts: PolicyState, direction: Direction, flow: Flow, sourceAddress: string): Verdict {
    const nearAddress = direction === 'ingress' ? flow.destination.address : sourceAddress
    const pod = enforcesPolicies(this.plugin) && this.#podAt(facts, nearAddress)
    if (!pod) return 'accept'
    const selecting = this.#selectingOf(facts, pod)
    if (selecting.length === 0) return 'accept'
    const source = peerOf(facts, sourceAddress, this.#podAt(facts, sourceAddress))
    const target = peerOf(facts, flow.destination.address, facts.podAt(flow.destination.address))
    const { isolated, allowedBy, rule } = evaluatePolicies(
      selecting,
      direction,
      direction === 'ingress' ? source : target,
      target,
      flow.protocol,
      flow.destination.port,
    )
    if (!isolated) return 'accept'
    const dropped = allowedBy === undefined
    this.#counts[dropped ? 'dropped' : 'allowed']++
    const policies = (allowedBy ? [allowedBy] : selecting.filter((policy) => policy[direction])).map(({ name }) => name)
    const key = keyOf(pod)
    if (dropped) flow.stoppedBy ??= { type: 'policy', direction, pod: key, policies }
    flow.hops.push({ type: 'policy', machine: this.#stack.machine, direction, pod: key, policies, rule })
    return dropped ? 'drop' : 'accept'
  }

  #podAt(facts: PolicyState, address: string): Pod | undefined {
    const stack = this.#stack.network.stackAt(address)
    return (stack && clientPods.get(stack)) ?? facts.podAt(address)
  }

  /** The policies that select a pod, cached per version of the pod and of its namespace's policies. */
  #selectingOf(facts: PolicyState, pod: Pod): readonly CompiledPolicy[] {
    const { generation, policies } = facts.policiesOf(pod.metadata.namespace ?? '')
    if (policies.length === 0) return policies
    let known = this.#selecting.get(pod)
    if (known?.generation !== generation)
      this.#selecting.set(
        pod,
        (known = {
          generation,
          policies: policies.filter((policy) => matchesSelector(policy.selects, pod.metadata.labels)),
        }),
      )
    return known.policies
  }
}

function peerOf(facts: PolicyState, address: string, pod: Pod | undefined): PolicyPeer {
  const namespace = pod && facts.namespace(pod.metadata.namespace ?? '')
  return { address, ...(pod ? { pod } : {}), ...(namespace ? { namespace } : {}) }
}

const clientPods = new WeakMap<NetworkStack, Pod>()

/** Makes every node's policies treat a client that has no Pod object as this pod. */
export function treatAsPod(stack: NetworkStack, pod: Pod): void {
  clientPods.set(stack, pod)
}

/** True of a stack that was given to `treatAsPod`, such as a client of live traffic. */
export const hasNoPodObject = (stack: NetworkStack): boolean => clientPods.has(stack)

/** The pod that `treatAsPod` was given. */
export const standInPodOf = (stack: NetworkStack): Pod | undefined => clientPods.get(stack)

/** Makes a node enforce NetworkPolicies only if its network plugin does. */
export function followNetworkPlugin({ stack, kernel }: Machine, plugin: string | undefined): void {
  if (installed.get(stack)?.plugin === plugin) return
  policiesOf(stack).plugin = plugin
  const change: NetworkPluginChange = { name: 'network-plugin', addresses: [...stack.addresses], plugin }
  kernel.trace.emit(kernel.trace.current, change)
}

const installed = new WeakMap<NetworkStack, NodePolicies>()

/** A node's policy filter, installed on first use. */
export function policiesOf(stack: NetworkStack): NodePolicies {
  let policies = installed.get(stack)
  if (!policies) installed.set(stack, (policies = new NodePolicies(stack)))
  return policies
}
