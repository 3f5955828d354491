import { trafficClientName, type TrafficRequest } from '../../../preload/contract/traffic.ts'
import type { Node, Pod } from '../../api/generated/types.ts'
import { nodeKind } from '../../api/kinds/core/cluster/node.ts'
import type { Random } from '../../kernel/random.ts'
import type { Endpoint } from '../../kernel/network/connection.ts'
import type { NetworkStack } from '../../kernel/network/stack.ts'
import { treatAsPod } from '../../node/network/policy/node-policies.ts'
import { rulesOf } from '../../node/proxy/node-rules.ts'
import type { Machine } from '../../kernel/machine.ts'
import type { NodePodNetwork } from '../../node/network/pod-network.ts'
import type { ClusterObjects } from './cluster-objects.ts'
import type { Plan } from './targets.ts'

export interface Client {
  readonly stack: NetworkStack
  /** '' for a client outside the cluster. */
  readonly node: string
  /** The endpoint that an external client connects to. */
  readonly entry?: Endpoint
}

export interface Clients {
  /** Called once a second, to follow node changes. */
  refresh(): Promise<void> | void
  /** Undefined when no node can take a request. */
  next(): Client | undefined
  close(): void
}

/** A node that clients can run on or connect to. */
export interface ClientNode {
  readonly machine: Machine
  readonly network: NodePodNetwork
  readonly spec: { readonly role: 'control-plane' | 'worker'; readonly address: string }
}

type Nodes = ReadonlyMap<string, ClientNode>

const clientsMax = 3
/** Time for kube-proxy to catch up on a node that comes back. */
const settleMs = 10_000

function isReady({ machine, network }: ClientNode, objects: ClusterObjects): boolean {
  if (!machine.poweredOn || !network.ready) return false
  const conditions = objects.get<Node>(nodeKind, undefined, machine.name)?.status?.conditions
  return conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') ?? false
}

/** Chooses up to three Ready nodes, and keeps each while it is Ready. Control-plane nodes are the last resort. */
class NodeChoice {
  chosen: readonly ClientNode[] = []
  readonly #nodes: Nodes
  readonly #objects: ClusterObjects
  readonly #unfitAt = new WeakMap<ClientNode, number>()

  constructor(nodes: Nodes, objects: ClusterObjects) {
    this.#nodes = nodes
    this.#objects = objects
  }

  refresh(accepts: (node: ClientNode) => boolean = () => true): void {
    const fits = (node: ClientNode): boolean => {
      if (isReady(node, this.#objects)) return accepts(node)
      this.#unfitAt.set(node, node.machine.kernel.now())
      return false
    }
    const hasSettled = (node: ClientNode): boolean =>
      node.machine.kernel.now() - (this.#unfitAt.get(node) ?? 0) > settleMs
    const chosen = this.chosen.filter((node) => node.spec.role === 'worker' && fits(node))
    for (const node of this.#nodes.values()) {
      if (chosen.length === clientsMax) break
      if (node.spec.role === 'worker' && !chosen.includes(node) && fits(node) && hasSettled(node)) chosen.push(node)
    }
    // While no node is Ready, those in use may still work.
    const fallback = chosen.length > 0 ? undefined : [...this.#nodes.values()].find(fits)
    if (chosen.length > 0 || fallback) this.chosen = fallback ? [fallback] : chosen
  }
}

/** Clients with a pod's address and labels but no Pod object, so they are never evicted and never block a drain. */
export class PodClients implements Clients {
  readonly #choice: NodeChoice
  readonly #pod: Pod
  readonly #sandboxId: string
  readonly #clients = new Map<ClientNode, Client>()
  #turn = 0
  #closed = false

  constructor(nodes: Nodes, objects: ClusterObjects, id: number, { target, client }: TrafficRequest) {
    this.#choice = new NodeChoice(nodes, objects)
    this.#sandboxId = `traffic-${id}`
    const metadata = { name: trafficClientName, namespace: client?.namespace ?? target.namespace }
    this.#pod = { apiVersion: 'v1', kind: 'Pod', metadata: { ...metadata, labels: { ...client?.labels } } }
  }

  async refresh(): Promise<void> {
    this.#choice.refresh()
    for (const node of this.#clients.keys()) if (!this.#choice.chosen.includes(node)) this.#remove(node)
    const { namespace = '', name } = this.#pod.metadata
    for (const node of this.#choice.chosen) {
      if (this.#clients.has(node) || this.#closed) continue
      // A node without a free address gets no client.
      const added = await node.network.add({ sandboxId: this.#sandboxId, namespace, name, uid: '' }).catch(() => {})
      if (!added) continue
      treatAsPod(added.stack, this.#pod)
      this.#clients.set(node, { stack: added.stack, node: node.machine.name })
      if (this.#closed) this.#remove(node)
    }
  }

  next(): Client | undefined {
    const running = [...this.#clients].filter(([node]) => node.machine.poweredOn)
    return running[this.#turn++ % running.length]?.[1]
  }

  close(): void {
    this.#closed = true
    for (const node of this.#clients.keys()) this.#remove(node)
  }

  #remove(node: ClientNode): void {
    this.#clients.delete(node)
    void node.network.remove(this.#sandboxId)
  }
}

/**
 * A client outside the cluster. It uses the proxy's load balancer address, a node port of a Ready node, or a host port.
 */
export class OutsideClients implements Clients {
  readonly #choice: NodeChoice
  readonly #stack: NetworkStack
  readonly #plan: Plan
  readonly #random: Random
  #balancer: string | undefined
  #nodePort = 0
  #hostPort: Endpoint | undefined

  constructor(nodes: Nodes, objects: ClusterObjects, stack: NetworkStack, plan: Plan, random: Random) {
    this.#choice = new NodeChoice(nodes, objects)
    this.#stack = stack
    this.#plan = plan
    this.#random = random
  }

  refresh(): void {
    const { service, hostPort } = this.#plan.entry?.() ?? {}
    if (service ?? hostPort) this.#hostPort = hostPort
    if (!service) return this.#choice.refresh()
    const { metadata, spec, status } = service
    this.#balancer = status?.loadBalancer?.ingress?.find(({ ip }) => ip && this.#stack.network.stackAt(ip))?.ip
    this.#nodePort = spec?.ports?.find(({ port }) => port === this.#plan.port)?.nodePort ?? this.#nodePort
    const name = `${metadata.namespace}/${metadata.name}`
    // With externalTrafficPolicy Local, a load balancer's health check passes only on nodes with a ready endpoint.
    const hasEndpoint = ({ machine }: ClientNode): boolean =>
      rulesOf(machine.stack)
        .rulesFor(name)
        .some(({ localReadyAddresses }) => localReadyAddresses.length > 0)
    if (spec?.externalTrafficPolicy === 'Local') this.#choice.refresh(hasEndpoint)
    if (spec?.externalTrafficPolicy !== 'Local' || this.#choice.chosen.length === 0) this.#choice.refresh()
  }

  next(): Client | undefined {
    const outside = { stack: this.#stack, node: '' }
    if (this.#hostPort) return { ...outside, entry: this.#hostPort }
    if (this.#balancer) return { ...outside, entry: { address: this.#balancer, port: this.#plan.port } }
    const running = this.#choice.chosen.filter(({ machine }) => machine.poweredOn)
    if (running.length === 0) return undefined
    return { ...outside, entry: { address: this.#random.pick(running).spec.address, port: this.#nodePort } }
  }

  close(): void {
    // An external client has no address to release.
  }
}
