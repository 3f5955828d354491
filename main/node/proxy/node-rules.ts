import { isInNetwork } from '../../api/machinery/ip.ts'
import type { Kernel } from '../../kernel/kernel.ts'
import type { Flow, FlowFilter, Verdict } from '../../kernel/network/flow.ts'
import type { NetworkStack } from '../../kernel/network/stack.ts'
import type { Scope } from '../../kernel/scope.ts'
import type { Random } from '../../kernel/random.ts'
import { ipvsChoice } from './ipvs-schedulers.ts'
import type { ProxyMode } from './proxy-mode.ts'
import { noteDecision, ruleListenersOf } from './rule-activity.ts'
import {
  externalEndpoints,
  familyOf,
  internalEndpoints,
  type IpFamily,
  type ServicePortRules,
} from './service-rules.ts'
import type { ProxyEndpoint } from '../../api/kinds/discovery/usable-endpoints.ts'
import type { Obstacle } from '../../kernel/network/obstacle.ts'

type Entrance = 'cluster' | 'external' | 'loadBalancer'

interface Target {
  readonly rules: ServicePortRules
  readonly entrance: Entrance
  readonly isNodePort?: boolean
}

interface Affinity {
  readonly endpoint: ProxyEndpoint
  readonly usedAt: number
}

/** The context for printing one IP family's rules. */
export interface RulesView {
  readonly family: IpFamily
  /** The cluster's pod CIDR. Empty if kube-proxy was given none. */
  readonly podCidr: string
  readonly nodeAddress: string
  /** Whether pods are on a bridge, in place of the built-in network. */
  readonly hasBridge?: boolean
}

/**
 * One node's Service rules, the equivalent of its iptables state. They apply to every flow from the node or its pods,
 * and to external flows that reach the node. They remain when kube-proxy exits.
 */
export class NodeRules {
  /**
   * The mode determines how the rules are printed, and how an endpoint is picked: by scheduler for IPVS, otherwise at
   * random. Only iptables opens node ports on loopback.
   */
  mode: ProxyMode = 'iptables'
  /** The IPVS scheduler. */
  scheduler = 'rr'
  /** The cluster's pod CIDRs. Traffic to a cluster IP from other sources is masqueraded. */
  podCidrs: readonly string[] = []
  /** The scope of the last kube-proxy that started on the node. */
  writer: Pick<Scope, 'closed' | 'frozenAt'> | undefined
  readonly #turns = new Map<string, number>()
  readonly stack: NetworkStack
  readonly #kernel: Kernel
  readonly #random: Random
  readonly #listeners: ReadonlySet<() => void>
  readonly #services = new Map<string, readonly ServicePortRules[]>()
  /** Services may share an external IP and a port. The one that was synced last gets the traffic. */
  readonly #byAddress = new Map<string, Target[]>()
  readonly #byNodePort = new Map<string, Target>()
  readonly #byClusterIp = new Map<string, Target>()
  readonly #affinity = new Map<string, Affinity>()
  /** Connections to node ports on loopback, for kube-proxy's metrics. */
  loopbackNodePortCount = 0

  constructor(stack: NetworkStack) {
    this.stack = stack
    this.#listeners = ruleListenersOf(stack)
    this.#kernel = stack.network.kernel
    this.#random = this.#kernel.random.stream(`service rules/${stack.name}`)
    const filter: FlowFilter = (flow) => this.#apply(flow)
    // DNAT runs before any packet filter.
    stack.egress.unshift(filter)
    stack.ingress.unshift(filter)
  }

  /** All rules, in no particular order. */
  *rules(): IterableIterator<ServicePortRules> {
    for (const ports of this.#services.values()) yield* ports
  }

  /** One view per IP family of the cluster's pods. */
  views(): RulesView[] {
    return (this.podCidrs.length > 0 ? this.podCidrs : ['']).map((podCidr) => {
      const family = familyOf(podCidr)
      return {
        family,
        podCidr,
        hasBridge: this.stack.attached !== undefined,
        nodeAddress: this.stack.addresses.find((address) => familyOf(address) === family) ?? '',
      }
    })
  }

  /** The rules of one Service (`namespace/name`). */
  rulesFor(service: string): readonly ServicePortRules[] {
    return this.#services.get(service) ?? []
  }

  /** Replaces the rules of one service (`namespace/name`); an empty list removes them. */
  replace(service: string, ports: readonly ServicePortRules[]): void {
    this.#changed()
    for (const old of this.#services.get(service) ?? []) this.#index(old, false)
    if (ports.length === 0) for (const old of this.#services.get(service) ?? []) this.#turns.delete(old.name)
    if (ports.length === 0) this.#services.delete(service)
    else this.#services.set(service, ports)
    for (const rules of ports) this.#index(rules, true)
  }

  /** Services that have rules. */
  services(): readonly string[] {
    return [...this.#services.keys()]
  }

  #index(rules: ServicePortRules, add: boolean): void {
    const put = (map: Map<string, Target>, key: string, entrance: Entrance): void => {
      if (add) map.set(key, { rules, entrance, isNodePort: map === this.#byNodePort })
      else if (map.get(key)?.rules === rules) map.delete(key)
    }
    const { protocol, port, family } = rules
    const claim = (address: string, entrance: Entrance): void => {
      const key = `${protocol}/${address}/${port}`
      const others = (this.#byAddress.get(key) ?? []).filter((each) => each.rules !== rules)
      if (add) this.#byAddress.set(key, [{ rules, entrance }, ...others])
      else if (others.length > 0) this.#byAddress.set(key, others)
      else this.#byAddress.delete(key)
    }
    claim(rules.clusterIp, 'cluster')
    put(this.#byClusterIp, rules.clusterIp, 'cluster')
    for (const address of rules.externalIps) claim(address, 'external')
    for (const address of rules.loadBalancerIps) claim(address, 'loadBalancer')
    if (rules.nodePort !== 0) put(this.#byNodePort, `${protocol}/${family}/${rules.nodePort}`, 'external')
  }

  #apply(flow: Flow): Verdict {
    const target = this.#targetOf(flow)
    // The packet leads nowhere, so a policy that drops it later is not the cause.
    if (!target && this.#byClusterIp.has(flow.destination.address)) flow.stoppedBy = { type: 'no-rule' }
    if (!target) return 'accept'
    const { rules, entrance } = target
    const { machine } = this.stack
    flow.service = { name: rules.name.split(':', 1)[0]!, machine }
    const fromPod = this.podCidrs.some((range) => isInNetwork(flow.sourceAddress, range))
    const fromNode = flow.source === this.stack
    // Traffic from nodes and pods to an external address may use any endpoint, as if it had gone through the load
    // balancer.
    const endpoints =
      entrance === 'cluster'
        ? internalEndpoints(rules)
        : fromPod || fromNode
          ? rules.clusterEndpoints
          : externalEndpoints(rules)
    const obstacle = obstacleOf(target, flow.sourceAddress, endpoints)
    const kept = obstacle ? undefined : this.#keptEndpoint(rules, endpoints, flow.sourceAddress)
    const endpoint = obstacle
      ? undefined
      : (kept ?? this.#fresh(rules, endpoints, flow.sourceAddress, flow.destination.address))
    const from = flow.destination
    if (endpoint) flow.destination = { address: endpoint.address, port: endpoint.port }
    const isLocal = entrance === 'cluster' ? rules.internalLocal : rules.externalLocal && !fromPod && !fromNode
    const policy = entrance === 'cluster' ? 'internalTrafficPolicy' : 'externalTrafficPolicy'
    const isStale = this.writer?.closed === true || this.writer?.frozenAt !== undefined
    const affinity = kept ? 'kept' : 'new'
    flow.hops.push({
      type: 'service',
      machine,
      from,
      to: endpoint && flow.destination,
      name: rules.name,
      port: rules.port,
      entrance,
      mode: this.mode,
      choices: endpoints.length,
      choice: this.mode === 'ipvs' ? this.scheduler : 'random',
      affinity: rules.affinitySeconds > 0 ? affinity : undefined,
      localPolicy: isLocal ? policy : undefined,
      ...(target.isNodePort && { isNodePort: true }),
      ...(isStale && { isStale: true }),
    })
    this.#changed()
    noteDecision(flow, { node: this, rules, choices: endpoint ? endpoints : [] }, endpoint ?? obstacle!)
    if (!endpoint) {
      flow.stoppedBy = obstacle
      return rules.anyEndpoints ? 'drop' : 'reject'
    }
    if (rules.affinitySeconds > 0) this.#keep(rules, flow.sourceAddress, endpoint)
    const isHairpin = endpoint.address === flow.sourceAddress
    if (
      isHairpin ||
      (entrance === 'cluster' ? this.podCidrs.length > 0 && !fromPod : !rules.externalLocal || fromNode)
    ) {
      const own = this.stack.sourceAddressFor(endpoint.address)
      if (own !== flow.sourceAddress) flow.hops.push({ type: 'masquerade', machine, from: flow.sourceAddress, to: own })
      flow.sourceAddress = own
    }
    return 'accept'
  }

  #changed(): void {
    for (const listener of this.#listeners) listener()
  }

  #targetOf(flow: Flow): Target | undefined {
    const { address, port } = flow.destination
    const direct = this.#byAddress.get(`${flow.protocol}/${address}/${port}`)?.[0]
    if (direct) return direct
    const target = this.#byNodePort.get(`${flow.protocol}/${familyOf(address)}/${port}`)
    if (!target) return undefined
    if (this.stack.owns(address)) return target
    if (this.mode !== 'iptables' || !address.startsWith('127.') || flow.source !== this.stack) return undefined
    this.loopbackNodePortCount++
    return target
  }

  #keptEndpoint(
    rules: ServicePortRules,
    endpoints: readonly ProxyEndpoint[],
    source: string,
  ): ProxyEndpoint | undefined {
    const old = rules.affinitySeconds > 0 ? this.#affinity.get(affinityKey(rules, source)) : undefined
    if (!old || this.#kernel.now() - old.usedAt >= rules.affinitySeconds * 1000) return undefined
    return endpoints.find(({ address, port }) => address === old.endpoint.address && port === old.endpoint.port)
  }

  #keep(rules: ServicePortRules, source: string, endpoint: ProxyEndpoint): void {
    const key = affinityKey(rules, source)
    // Reinsert the entry, so that the least recently used is evicted first.
    this.#affinity.delete(key)
    this.#affinity.set(key, { endpoint, usedAt: this.#kernel.now() })
    if (this.#affinity.size > affinityMax) this.#affinity.delete(this.#affinity.keys().next().value!)
  }

  #fresh(
    rules: ServicePortRules,
    endpoints: readonly ProxyEndpoint[],
    source: string,
    destination: string,
  ): ProxyEndpoint {
    if (this.mode !== 'ipvs') return this.#random.pick(endpoints)
    const turn = (): number => {
      const next = this.#turns.get(rules.name) ?? 0
      this.#turns.set(rules.name, next + 1)
      return next
    }
    return endpoints[ipvsChoice(this.scheduler, endpoints.length, source, destination, turn)]!
  }
}

const affinityKey = ({ name, protocol }: ServicePortRules, source: string): string => `${name}/${protocol}/${source}`

function obstacleOf(
  { rules, entrance }: Target,
  source: string,
  choices: readonly ProxyEndpoint[],
): Obstacle | undefined {
  if (!rules.anyEndpoints) return { type: 'no-endpoints' }
  if (entrance === 'loadBalancer' && !isAllowed(rules, source)) return { type: 'source-range', source }
  return choices.length === 0 ? { type: 'no-local-endpoints' } : undefined
}

/** A load balancer IP may be on the node itself, and is then the source of the node's own traffic to it. */
function isAllowed({ loadBalancerSourceRanges: ranges, loadBalancerIps }: ServicePortRules, source: string): boolean {
  return ranges.length === 0 || loadBalancerIps.includes(source) || ranges.some((range) => isInNetwork(source, range))
}

const affinityMax = 10_000

const installed = new WeakMap<NetworkStack, NodeRules>()

/** A node's Service rules, installed on first use. */
export function rulesOf(stack: NetworkStack): NodeRules {
  let rules = installed.get(stack)
  if (!rules) installed.set(stack, (rules = new NodeRules(stack)))
  return rules
}

/** For observers, which must not install filters. */
export function installedRules(stack: NetworkStack): NodeRules | undefined {
  return installed.get(stack)
}
