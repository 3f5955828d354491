import type { HistoryRecord } from '../../../preload/contract/history.ts'
import { capitalized } from '../../../preload/contract/letter-case.ts'
import {
  destinationName,
  failureText,
  partyName,
  pickText,
  policyText,
  shownName,
} from '../../../preload/contract/network-wording.ts'
import type {
  RuleChange,
  RuleEndpoint,
  ServiceConnection,
  ServiceRule,
} from '../../../preload/contract/topics/node-network.ts'
import { counted } from '../../../main/text/number.ts'
import type { Story } from '../node/story.ts'

export type ProxyRecord = HistoryRecord<'rule-change'> | HistoryRecord<'connection'>

export const ruleKey = (name: string, protocol: string, clusterIp: string | undefined): string =>
  `${name} ${protocol} ${clusterIp}`
export const keyOfRule = ({ name, protocol, clusterIp }: ServiceRule): string => ruleKey(name, protocol, clusterIp)
export const addressOf = ({ clusterIp, port }: ServiceRule): string =>
  `${clusterIp.includes(':') ? `[${clusterIp}]` : clusterIp}:${port}`
export const endpointOf = (endpoints: readonly RuleEndpoint[], pod: string | undefined): RuleEndpoint | undefined =>
  endpoints.find(({ owner }) => pod !== undefined && owner?.pod === pod)

/** Steps 0 to 4 are the client, the match, the pick, the rewrite and the arrival. */
export function connectionStory(connection: ServiceConnection): Story {
  const { client, dialed, rule, mode, destination, source, policies, isQuery } = connection
  const who = capitalized(partyName(client))
  const target = rule ? `Service ${shownName(rule.name)}` : dialed
  const isIpvs = mode === 'ipvs'
  const picker = isIpvs ? 'IPVS' : 'The rule'
  const steps = [`${who} dialed ${dialed}.`]
  if (rule) {
    const matched = isIpvs ? 'the IPVS virtual server that kube-proxy created' : 'the rule that kube-proxy wrote'
    steps.push(`The node’s kernel matched ${matched} for ${target}.`)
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
    const headline = `${who} could not ${isQuery ? 'send a DNS query' : 'connect'} to ${target}.`
    return { mark: 'failed', headline, reason, steps: [...steps, reason] }
  }
  const owner = destinationName(connection)
  steps.push(
    [...policies.map(policyText), `The packet reached ${owner}. It never passed through kube-proxy itself.`].join(' '),
  )
  return {
    mark: 'running',
    headline: `${who} ${isQuery ? 'sent a DNS query' : 'connected'} to ${target}.`,
    reason: rule
      ? `${picker} picked ${pickText(rule)}, and rewrote the destination to ${owner}.`
      : `No Service rule matched, so it went straight to ${owner}.`,
    steps,
  }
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

/** `rule` is one of the change's rules, and `pod` the followed pod. */
export function changeStory(change: RuleChange, rule: ServiceRule | undefined, pod?: string): Story {
  const { type, endpointsBefore, endpoints, mode } = change
  const service = `Service ${shownName(change.service)}`
  if (!rule) {
    const reason = 'because it was deleted or had no cluster IP any more.'
    return { mark: 'completed', headline: `Removed the rules of ${service},`, reason, steps: [] }
  }
  const story = (headline: string, cause: string): Story => ({
    mark: rule.endpointCount > 0 ? 'running' : 'pending',
    headline,
    reason: `because ${cause}. With these rules, connections ${fateOf(rule)}.`,
    steps: ruleSteps(rule, mode),
  })
  if (pod && endpointOf(change.added, pod))
    return story(`Added pod ${shownName(pod)} to the rules of ${service},`, 'an EndpointSlice listed it as usable')
  if (pod && endpointOf(change.removed, pod))
    return story(`Removed pod ${shownName(pod)} from the rules of ${service},`, 'it was no longer a usable endpoint')
  if (type === 'added') return story(`Wrote the rules of ${service},`, 'the API server reported it')
  return story(
    `Rewrote the rules of ${service},`,
    endpointsBefore === endpoints
      ? 'its settings or endpoints changed'
      : `its usable endpoints went from ${endpointsBefore} to ${endpoints}`,
  )
}

/** The rules as they stand, where there is no record to show. */
export function standingStory(rule: ServiceRule | undefined, mode: string, total: number, areSystems = false): Story {
  if (!rule)
    return {
      mark: 'unknown',
      headline: 'This node has no Service rules,',
      reason: 'so no cluster IP works from here.',
      steps: [],
    }
  return {
    mark: rule.endpointCount > 0 ? 'running' : 'pending',
    headline: `Wrote rules for ${counted(total, 'Service port')}${areSystems ? ', all the system’s own' : ''}.`,
    reason: `Connections to Service ${shownName(rule.name)} ${fateOf(rule)}.`,
    steps: ruleSteps(rule, mode),
  }
}
