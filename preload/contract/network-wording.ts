/** How stories and captions word a connection or a lookup, so that they agree. */

import { code, joined, literal, prose, type Prose } from '../../main/text/marked-text.ts'
import { hiddenReason } from './finding.ts'
import { capitalized } from './letter-case.ts'
import type {
  DnsAttempt,
  DnsLookup,
  DnsServiceRecord,
  NetworkClient,
  Obstacle,
  PolicyVerdict,
  ServiceConnection,
  ServiceRule,
} from './topics/node-network.ts'

/** `namespace/name` or `namespace/name:port` as a name, with its namespace unless that is `default`. */
export const shownName = (key: string): string => key.replace(/^default\/|:.*/g, '')

export function partyName({ pod, machine }: NetworkClient): Prose {
  if (pod) return prose`pod ${code(shownName(pod))}`
  return machine === 'host' ? 'this computer' : prose`machine ${code(machine)}`
}

export function destinationName({ destination, dialed }: ServiceConnection): Prose {
  return destination?.owner ? partyName(destination.owner) : code(destination?.text ?? dialed)
}

/** Names what the client dialed: a Service, or else the address. */
export const dialedName = ({ rule, dialed }: ServiceConnection): Prose =>
  rule ? prose`Service ${code(shownName(rule.name))}` : code(dialed)

const choices: Readonly<Record<string, string>> = { random: 'at random', affinity: 'by client IP', rr: 'in turn' }
export const choiceText = ({ choice }: Pick<ServiceRule, 'choice'>): string => choices[choice] ?? `by IPVS ${choice}`

export const pickText = (rule: ServiceRule): string =>
  rule.endpointCount === 1 ? 'its only endpoint' : `one of ${rule.endpointCount} endpoints ${choiceText(rule)}`

export function verdictAt(
  connection: ServiceConnection,
  direction: PolicyVerdict['direction'],
): PolicyVerdict | undefined {
  const { obstacle, policies } = connection
  if (obstacle?.type === 'policy' && obstacle.direction === direction) return { ...obstacle, allowed: false }
  return policies.find((each) => each.direction === direction)
}

const policyNames = (policies: readonly string[]): Prose =>
  prose`${policies.length > 1 ? 'NetworkPolicies' : 'NetworkPolicy'} ${joined(policies.map(code), ', ')}`

export function policyText({ direction, pod, policies, allowed }: PolicyVerdict): Prose {
  const names = policyNames(policies)
  const side = prose`${direction === 'ingress' ? 'into' : 'out of'} pod ${code(shownName(pod))}`
  if (allowed) return prose`${names} allowed the connection ${side}.`
  return prose`${names} restricted traffic ${side}, and no ${direction} rule allowed it, so it was dropped.`
}

/** Why a packet was not delivered, as a label and as a sentence. */
export const obstacleTexts: Readonly<Record<Obstacle['type'], readonly [label: string, sentence: string]>> = {
  'no-rule': ['no rule', 'No Service rule matched that address and port, and no pod or machine had the address.'],
  'no-endpoints': ['no endpoints', 'The Service had no ready endpoints, so its rule rejected the packet.'],
  'no-local-endpoints': ['none local', 'The Service’s traffic policy was Local, and it had no endpoint on this node.'],
  'source-range': ['dropped', 'The client was not in the Service’s loadBalancerSourceRanges.'],
  filter: ['blocked', 'A packet filter blocked it.'],
  policy: ['blocked', 'A NetworkPolicy dropped it.'],
  down: ['node off', 'The destination’s machine was powered off.'],
  partition: ['unreachable', 'A network partition separated the two machines.'],
  'no-route': ['no route', 'A machine on the way there or back had no route to the address.'],
  'no-host': ['no such pod', 'The rule led to an address that no pod had.'],
  'no-listener': ['port closed', 'Nothing listened on the destination’s port.'],
}

/** Why a connection failed, if it did. */
export function failureText(connection: ServiceConnection): Prose | undefined {
  const { obstacle, destination, withheld } = connection
  if (withheld) return hiddenReason
  if (obstacle?.type === 'policy') return policyText({ ...obstacle, allowed: false })
  if (obstacle?.type === 'no-listener' && destination)
    return prose`Nothing in ${destinationName(connection)} listened on ${code(destination.text)}.`
  return obstacle && obstacleTexts[obstacle.type][1]
}

/** NXDOMAIN is an ordinary step of a search, and no failure of DNS. */
export const hasFailed = ({ status, obstacle }: DnsAttempt): boolean =>
  obstacle !== undefined || /SERVFAIL|REFUSED|no reply/.test(status ?? '')

/** The attempt that explains a lookup's result. */
export function decisiveAttempt({ attempts }: Pick<DnsLookup, 'attempts'>): DnsAttempt | undefined {
  return (
    attempts.find(({ answers }) => answers.length > 0) ??
    attempts.find(hasFailed) ??
    attempts.find(({ service }) => service) ??
    attempts.at(-1)
  )
}

export function replyText(attempt: DnsAttempt | undefined): string {
  if (!attempt) return 'not tried'
  const { answers, status, obstacle } = attempt
  if (answers.length > 0) return `${answers[0]}${answers.length > 1 ? ', …' : ''}`
  if (status === 'NOERROR') return 'no records'
  return status ?? (obstacle ? 'no reply' : 'waiting')
}

const reachedRecords = ({ attempts }: DnsLookup): boolean =>
  attempts.some(({ plugins }) => plugins.at(-1) === 'kubernetes')

/** A Service that has the name which was not found, in a namespace that was not tried. */
export function namesake(lookup: DnsLookup): DnsServiceRecord | undefined {
  const { attempts, name, server } = lookup
  if (attempts.some((each) => each.status !== 'NXDOMAIN' || each.service || each.withheld) || !reachedRecords(lookup))
    return undefined
  const wasTried = (each: DnsServiceRecord): boolean =>
    attempts.some((attempt) => attempt.name.startsWith(`${each.name}.${each.namespace}.svc.`))
  return server?.services.find((each) => each.name === name.toLowerCase() && !wasTried(each))
}

/** Removes the final dot of a fully qualified name. */
const withoutRoot = (name: string): string => name.replace(/\.$/, '')

export function attemptText(attempt: DnsAttempt): Prose {
  const { answers, obstacle, service, status, rewritten, error, type } = attempt
  const nameserver = code(attempt.nameserver)
  const plugin = attempt.plugins.at(-1)
  const [namespace, name] = service?.split('/') ?? []
  const owner = service && prose`Service ${code(name)} in namespace ${code(namespace)}`
  const prefix = rewritten ? prose`The name was rewritten to ${code(withoutRoot(rewritten))}. ` : ''
  if (answers.length > 0)
    return prose`${prefix}${plugin ? `CoreDNS’s ${plugin} plugin` : nameserver} answered${owner ? prose` from ${owner}` : ''}.`
  if (attempt.withheld) return hiddenReason
  if (obstacle?.type === 'policy')
    return prose`${policyNames(obstacle.policies)} dropped the query before it reached CoreDNS.`
  if (obstacle?.type === 'no-endpoints' && attempt.via === 'kube-system/kube-dns')
    return prose`The query to ${nameserver} was rejected, because no CoreDNS pod was ready behind that Service.`
  if (obstacle) return prose`The query to ${nameserver} never reached CoreDNS. ${obstacleTexts[obstacle.type][1]}`
  if (error) return prose`The ${plugin} plugin failed: ${literal(error)}.`
  if (status === undefined || status === 'no reply') return prose`${nameserver} did not reply.`
  if (!attempt.server) return prose`It asked ${nameserver}, which is not the cluster’s DNS and knows no Services.`
  if (attempt.unhandled || !plugin) return 'Nothing in the Corefile handled this name.'
  if (status === 'SERVFAIL' && plugin === 'kubernetes')
    return 'The kubernetes plugin had not been able to read the Services from the API server.'
  if (hasFailed(attempt)) return `The ${plugin} plugin replied ${status}.`
  if (owner) return prose`${owner} had no such ${type} record. A headless Service lists only its ready pods.`
  if (plugin === 'cache') return 'The cache plugin repeated an earlier reply without records.'
  if (plugin === 'forward')
    return prose`${prefix}No earlier plugin served this name, so the forward plugin sent it upstream.`
  return prose`${prefix}The ${plugin} plugin had no ${status === 'NOERROR' ? `${type} record for this name` : 'such name'}.`
}

export interface LookupOutcome {
  readonly result: 'answered' | 'failed' | 'left the lab'
  readonly headline: Prose
  readonly reason: Prose
}

export function lookupOutcome(lookup: DnsLookup): LookupOutcome {
  const { client, name, attempts, isPublic } = lookup
  const who = capitalized(partyName(client))
  const failed = (reason: Prose): LookupOutcome => ({
    result: 'failed',
    headline: prose`${who} could not resolve ${code(name)}.`,
    reason,
  })
  const attempt = decisiveAttempt(lookup)
  if (!attempt) return failed('')
  const why = attemptText(attempt)
  if (attempt.answers.length > 0) {
    const suffix = attempt.name.startsWith(name) ? attempt.name.slice(name.length) : ''
    const reason = suffix ? prose`Its search list added ${code(withoutRoot(suffix))}. ${why}` : why
    return {
      result: 'answered',
      headline: prose`${who} looked up ${code(name)} and got ${code(attempt.answers[0])}${attempt.answers.length > 1 ? ' and more' : ''}.`,
      reason,
    }
  }
  if (hasFailed(attempt) || attempt.service) return failed(why)
  const other = namesake(lookup)
  if (other)
    return failed(
      prose`That Service was in namespace ${code(other.namespace)}, which is not in the pod’s search list. Use ${code(`${other.name}.${other.namespace}`)}.`,
    )
  if (isPublic && attempts.some(({ leftLab }) => leftLab)) {
    const headline = prose`${who} looked up ${code(name)}, and the query left the cluster.`
    return { result: 'left the lab', headline, reason: 'The internet’s DNS is not simulated.' }
  }
  const triedServices = !attempt.withheld && attempts.length > 1 && reachedRecords(lookup)
  return failed(triedServices ? `No Service had any of the ${attempts.length} names that it tried.` : why)
}
