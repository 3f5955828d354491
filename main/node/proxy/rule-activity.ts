import { ruleConnections, ruleKey } from '../../../preload/contract/topics/network-tallies.ts'
import type { Machine } from '../../kernel/machine.ts'
import type { Flow } from '../../kernel/network/flow.ts'
import type { NetworkStack } from '../../kernel/network/stack.ts'
import type { Obstacle } from '../../kernel/network/obstacle.ts'
import type { TallyOf } from '../../kernel/tally.ts'
import type { NodeRules } from './node-rules.ts'
import type { ServicePortRules } from './service-rules.ts'
import type { ProxyEndpoint } from '../../api/kinds/discovery/usable-endpoints.ts'

/** What a node's rules did to a connection. */
export interface RuleDecision {
  readonly node: NodeRules
  readonly rules: ServicePortRules
  /** The endpoints that it could choose from. Empty if the rule stopped it. */
  readonly choices: readonly ProxyEndpoint[]
}

/** The span event for one Service in a sync. Its rules may be the same as before. */
export interface RulesReplaced {
  readonly name: 'rules-replaced'
  readonly node: NodeRules
  /** `namespace/name`. */
  readonly service: string
  readonly before: readonly ServicePortRules[]
  readonly after: readonly ServicePortRules[]
  /** The span that changed the Service or its endpoints. One sync can serve several. */
  readonly cause: number
}

export const ruleDecisions = new WeakMap<Flow, RuleDecision>()

const tallies = new WeakMap<NetworkStack, TallyOf<typeof ruleConnections>>()

/** Counts what a machine's rules do until its power goes off, since they work with or without kube-proxy. */
export function countConnections({ kernel, name, stack, uptime }: Machine): void {
  tallies.set(stack, kernel.tallies.open(ruleConnections, name, uptime))
}

/** Keeps and counts a decision. `outcome` is the endpoint that the rule picked, or why it picked none. */
export function noteDecision(flow: Flow, decision: RuleDecision, outcome: ProxyEndpoint | Obstacle): void {
  const { node, rules, choices } = decision
  const earlier = ruleDecisions.get(flow)
  ruleDecisions.set(flow, decision)
  // A retransmitted SYN is no new connection, but it counts as passed if it is the first to pass.
  if (earlier?.node === node && (earlier.choices.length > 0 || choices.length === 0)) return
  const isStopped = 'type' in outcome
  const unlessPassed = rules.anyEndpoints ? 'dropped' : 'refused'
  tallies.get(node.stack)?.add({
    rule: ruleKey(rules.name, rules.protocol, rules.clusterIp),
    verdict: isStopped ? unlessPassed : 'passed',
    cause: isStopped ? outcome.type : '',
    client: flow.source.parent ? flow.source.name : flow.source.machine,
    endpoint: isStopped ? '' : outcome.text,
    pod: isStopped ? '' : (outcome.pod ?? ''),
  })
}

const listeners = new WeakMap<NetworkStack, Set<() => void>>()

/** They are called when a node's rules change or are used, and may listen before it has any. */
export function ruleListenersOf(stack: NetworkStack): Set<() => void> {
  let found = listeners.get(stack)
  if (!found) listeners.set(stack, (found = new Set()))
  return found
}
