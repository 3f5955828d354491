import type { HistoryRecord } from '../../../preload/contract/history.ts'
import { capitalized } from '../../../preload/contract/letter-case.ts'
import {
  destinationName,
  dialedName,
  failureText,
  partyName,
  pickText,
  policyText,
  shownName,
} from '../../../preload/contract/network-wording.ts'
import { ruleKey } from '../../../preload/contract/topics/network-tallies.ts'
import type {
  RuleChange,
  RuleEndpoint,
  ServiceConnection,
  ServiceRule,
} from '../../../preload/contract/topics/node-network.ts'
import { code, joined, prose, unmarked, type Prose } from '../../../main/text/marked-text.ts'
import { counted } from '../../../main/text/number.ts'
import { type Story } from '../node/story.ts'
import { tense } from '../picture/tense.ts'

export type ProxyRecord = HistoryRecord<'rule-change'> | HistoryRecord<'connection'>

export const keyOfRule = ({ name, protocol, clusterIp }: ServiceRule): string => ruleKey(name, protocol, clusterIp)
export const addressOf = ({ clusterIp, port }: ServiceRule): string =>
  `${clusterIp.includes(':') ? `[${clusterIp}]` : clusterIp}:${port}`
export const endpointOf = (endpoints: readonly RuleEndpoint[], pod: string | undefined): RuleEndpoint | undefined =>
  endpoints.find(({ owner }) => pod !== undefined && owner?.pod === pod)

/** Steps 0 to 4 are the client, the match, the pick, the rewrite and the arrival. */
export function connectionStory(connection: ServiceConnection): Story {
  const { client, dialed, rule, mode, destination, source, policies, isQuery } = connection
  const who = capitalized(partyName(client))
  const target = dialedName(connection)
  const isIpvs = mode === 'ipvs'
  const picker = isIpvs ? 'IPVS' : 'The rule'
  const steps = [prose`${who} dialed ${dialed}.`]
  if (rule) {
    const matched = isIpvs ? 'the IPVS virtual server that kube-proxy created' : 'the rule that kube-proxy wrote'
    steps.push(prose`The node’s kernel matched ${matched} for ${target}.`)
  }
  if (rule && destination) {
    const masquerade =
      source === client.address ? '' : ` The source became ${source}, so that replies return through this node.`
    steps.push(
      `${picker} picked ${pickText(rule)}.`,
      `The kernel rewrote the destination to ${destination.text} (${isIpvs ? 'IPVS' : 'DNAT'}).${masquerade}`,
    )
  } else if (destination) steps.push('No Service rule matched, so the address stayed the same.')

  const reason = failureText(connection)
  if (reason) {
    const text = prose`${who} could not ${isQuery ? 'send a DNS query' : 'connect'} to ${target}.`
    return { mark: 'failed', text, cause: reason, steps: [...steps, reason].map(unmarked) }
  }
  const owner = destinationName(connection)
  steps.push(
    joined(
      [...policies.map(policyText), prose`The packet reached ${owner}. It never passed through kube-proxy itself.`],
      ' ',
    ),
  )
  const way = rule ? prose`the rules chose ${owner}` : 'no rule changed the address'
  const text = prose`${who} ${isQuery ? 'sent a DNS query' : 'connected'} to ${target}, and ${way}.`
  return { mark: 'running', text, steps: steps.map(unmarked) }
}

/** Completes "connections". */
function fateOf({ endpointCount: count, localOnly }: ServiceRule): string {
  if (count > 1) return `go to one of ${count} endpoints`
  if (count === 1) return 'go to its one endpoint'
  return localOnly ? 'are dropped, as it has no endpoint on this node' : 'are rejected, as it has no ready endpoints'
}

function ruleSteps(rule: ServiceRule, mode: string): string[] {
  const isIpvs = mode === 'ipvs'
  const rewrite = isIpvs
    ? 'Each endpoint is a real server of the virtual server. IPVS rewrites the destination to its address.'
    : 'Each endpoint gets a rule that rewrites the destination to its address (DNAT).'
  return [
    `kube-proxy watches Service ${shownName(rule.name)} and its EndpointSlices on the API server.`,
    isIpvs
      ? `It creates an IPVS virtual server in the kernel for ${addressOf(rule)}.`
      : `It writes a rule into the kernel that matches ${addressOf(rule)}.`,
    `With these rules, connections ${fateOf(rule)}.`,
    ...(rule.endpointCount > 0 ? [rewrite] : []),
  ]
}

const serviceText = (key: string): Prose => prose`Service ${code(shownName(key))}`
const markOf = (rule: ServiceRule): Story['mark'] => (rule.endpointCount > 0 ? 'running' : 'pending')

/** Counts a rule's endpoints as pods, unless one of them is no pod's address. */
const targetsText = ({ endpoints }: ServiceRule, count: number): string =>
  endpoints.every(({ owner }) => owner?.pod) ? counted(count, 'pod') : counted(count, 'address', 'addresses')

/** `rule` is one of the change's rules, and `pod` the followed pod. */
export function changeStory(change: RuleChange, rule: ServiceRule | undefined, pod?: string): Story {
  const { type, endpointsBefore, endpoints, mode } = change
  const service = serviceText(change.service)
  if (!rule) return { mark: 'completed', text: prose`kube-proxy removed the rules of ${service}.`, steps: [] }
  const story = (deed: Prose): Story => ({
    mark: markOf(rule),
    text: prose`kube-proxy ${deed}.`,
    steps: ruleSteps(rule, mode),
  })
  if (pod && endpointOf(change.added, pod))
    return story(prose`added pod ${code(shownName(pod))} to the rules of ${service}`)
  if (pod && endpointOf(change.removed, pod))
    return story(prose`removed pod ${code(shownName(pod))} from the rules of ${service}`)
  if (rule.endpointCount === 0) {
    const [fate, lack] = rule.localOnly ? ['drop', 'pod on this node'] : ['refuse', 'ready pod']
    return story(prose`wrote a rule to ${fate} connections to ${service}, which had no ${lack}`)
  }
  const isFirst = type === 'added' || endpointsBefore === 0
  if (isFirst || endpointsBefore === endpoints) {
    const verb = isFirst ? 'wrote' : 'rewrote the'
    return story(prose`${verb} rules to send connections for ${service} to ${targetsText(rule, rule.endpointCount)}`)
  }
  return story(prose`changed the rules of ${service} from ${targetsText(rule, endpointsBefore)} to ${endpoints}`)
}

/** Tells a change whose rule has changed again since. `rule` is the one in force. */
export function overtakenStory({ type, service, mode }: RuleChange, rule: ServiceRule): Story {
  const deed = prose`kube-proxy ${type === 'added' ? 'wrote' : 'changed'} the rules of ${serviceText(service)}`
  const targets = rule.endpointCount > 0 ? targetsText(rule, rule.endpointCount) : 'no pod'
  return { mark: markOf(rule), text: prose`${deed}, which now leads to ${targets}.`, steps: ruleSteps(rule, mode) }
}

export interface Standing {
  /** `stale`: kube-proxy does not update the rules. `off`: the node is powered off. */
  readonly upkeep?: 'stale' | 'off' | undefined
  /** All of the node's rules are for the system's Services. */
  readonly areSystems?: boolean
}

/** Tells the rules as they stand. */
export function standingStory(rule: ServiceRule | undefined, mode: string, standing: Standing = {}): Story {
  const { upkeep, areSystems } = standing
  const [is, has, leads] = tense(['is', 'has', 'leads'], ['was', 'had', 'led'])
  if (upkeep === 'off') return { mark: 'failed', text: `This node ${is} off, so no rule ${is} in force.`, steps: [] }
  if (!rule) {
    const text = tense(
      'This node has no Service rules, so no cluster IP works from here.',
      'The history has no Service rules of this node.',
    )
    return { mark: 'unknown', text, steps: [] }
  }
  const service = serviceText(rule.name)
  const steps = ruleSteps(rule, mode)
  const targets = rule.endpointCount > 0 ? targetsText(rule, rule.endpointCount) : 'no pod'
  if (upkeep === 'stale')
    return {
      mark: 'failed',
      text: prose`The rules ${tense('get', 'got')} no updates, so ${service} still ${leads} to ${targets}.`,
      steps,
    }
  if (rule.endpointCount > 0) {
    const lead = areSystems ? `Only the system ${has} Services. ` : ''
    return { mark: 'running', text: prose`${lead}${service} ${leads} to ${targets}.`, steps }
  }
  const [fate, lack] = rule.localOnly ? ['dropped', 'pod on this node'] : ['refused', 'ready pod']
  return { mark: 'pending', text: prose`${service} ${has} no ${lack}, so a connection to it ${is} ${fate}.`, steps }
}
