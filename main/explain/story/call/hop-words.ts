/** The words for each hop of a connection. */
import {
  attemptText,
  choiceText,
  decisiveAttempt,
  obstacleTexts,
  replyText,
} from '../../../../preload/contract/network-wording.ts'
import type { CallParty } from '../../../../preload/contract/call-picture.ts'
import type { Leads } from '../../../../preload/contract/story.ts'
import type { CallTrace } from '../../../kernel/network/call-trace.ts'
import { hostPort } from '../../../kernel/network/connection.ts'
import {
  endOf,
  type BalancerHop,
  type EndHop,
  type PolicyHop,
  type ServiceHop,
  type SourceHop,
} from '../../../kernel/network/hop.ts'
import { addressesOf, type Lookup } from '../../../kernel/network/lookup.ts'
import { buildCommand } from '../../../text/build-command.ts'
import { code, prose, unmarked, type Prose } from '../../../text/marked-text.ts'
import { counted } from '../../../text/number.ts'
import { fieldIn, podIn, targetPortField, type SnapshotAtCall } from './fields.ts'
import { commandAt, describe, type HopCommand } from './hop-commands.ts'
import { markedActor, markedParty, markedTitle, objectAt, partyTitle, podOf, resolvedText, titleOf } from './names.ts'

export interface HopWords extends Omit<Leads, 'command'> {
  readonly command?: HopCommand | undefined
  readonly type: string
  readonly actor: string
  /** The two lines of its box. */
  readonly title: string
  readonly detail: string
  /** Marked text, unlike the other fields. */
  readonly sentence: Prose
  readonly failed?: boolean
  /** Replaces the title when two calls are compared. It leaves out random choices. */
  readonly comparisonKey?: string
  readonly facts?: readonly (readonly [string, string])[]
}

export function lookupWords(
  { client, isAddressKept }: CallTrace,
  lookup: Lookup,
  party: CallParty,
  atCall: SnapshotAtCall,
): HopWords {
  const actor = party.title
  const who = markedActor(party)
  const { name, fromHosts, attempts } = lookup
  const addresses = addressesOf(lookup)
  const attempt = decisiveAttempt(lookup)
  const title = unmarked(resolvedText(lookup))
  const common = {
    type: 'lookup',
    actor,
    title,
    command: commandAt(client, fromHosts ? 'getent hosts' : 'nslookup', [name]),
  }
  if (fromHosts) {
    const isAlias = podIn(client, atCall)?.spec?.hostAliases?.some(({ hostnames }) => hostnames?.includes(name))
    const field = isAlias ? fieldIn(podOf(client)!, 'spec.hostAliases', atCall) : undefined
    return {
      ...common,
      field,
      detail: 'from /etc/hosts',
      sentence: prose`${who} found ${code(name)} in ${code('/etc/hosts')}, so it did not ask a DNS server.`,
    }
  }
  const service = attempt?.service ? objectAt('Service', attempt.service) : undefined
  const { externalName: isAlias, clusterIP } =
    (service && atCall?.get('Service', service.name, service.namespace)?.spec) ?? {}
  const asked = {
    ...common,
    route: 'dns',
    field: service && fieldIn(service, isAlias ? 'spec.externalName' : 'spec.clusterIP', atCall),
    facts: attempts.map((each) => [replyText(each), each.name] as const),
  }
  const why = attempt ? attemptText(attempt) : 'Its resolv.conf lists no name server.'
  if (addresses.length === 0) {
    const detail = lookup.lost ? 'the query reached no server' : `${counted(attempts.length, 'name')} tried`
    return {
      ...asked,
      title: `${name}: ${attempt ? replyText(attempt) : 'no name server'}`,
      detail,
      failed: true,
      sentence: prose`${who} looked up ${code(name)}, but got no address.`,
    }
  }
  const comparisonKey = `${name} ${attempt?.service}`
  if (isAddressKept)
    return {
      ...asked,
      comparisonKey,
      detail: 'kept from an earlier lookup',
      sentence: prose`${who} reused the address from an earlier lookup.`,
    }
  const full = attempt!.name === name ? '' : prose`, which its DNS search list expanded to ${code(attempt!.name)}`
  const headless =
    clusterIP === 'None' ? prose` ${markedTitle(service!)} is headless, so the answer is a pod’s own address.` : ''
  return {
    ...asked,
    comparisonKey,
    detail: `from ${attempt!.server ? 'CoreDNS' : attempt!.nameserver}`,
    sentence: prose`${who} looked up ${code(name)}${full}.${headless}`,
    facts: [...asked.facts, ['Answer', unmarked(why)]],
  }
}

export function balancerWords(
  { name, from, to, choices, refusal }: BalancerHop,
  source: string,
  atCall: SnapshotAtCall,
): HopWords {
  const service = objectAt('Service', name)
  const common = { type: 'balancer', actor: 'load balancer', route: 'cloud', command: describe(service) }
  const [title, does, field] = {
    port: [
      `No listener on ${from.port}`,
      prose`does not listen on port ${from.port}, because ${markedTitle(service)} has no such port`,
      'spec.ports',
    ],
    source: [
      'Source not allowed',
      prose`dropped the connection, because ${code(source)} is not in the ${code('loadBalancerSourceRanges')} of ${markedTitle(service)}`,
      'spec.loadBalancerSourceRanges',
    ],
    targets: [
      'No healthy node',
      'refused the connection, because no node passes its health check',
      'spec.externalTrafficPolicy',
    ],
    none: [`port ${from.port} → nodePort ${to?.port}`, 'passed the connection to a node port', 'spec.type'],
  }[refusal ?? 'none'] as [string, Prose, string]
  const detail = to ? `picks 1 of ${counted(choices, 'healthy node')}` : titleOf(service)
  return {
    ...common,
    title,
    detail,
    sentence: prose`The load balancer ${does}.`,
    field: fieldIn(service, field, atCall),
    failed: !to,
  }
}

export function serviceWords(hop: ServiceHop, { hops }: Pick<CallTrace, 'hops'>, atCall: SnapshotAtCall): HopWords {
  const { name, machine, from, to, port, choices, affinity, localPolicy, mode, isNodePort, isStale } = hop
  const service = objectAt('Service', name)
  const actor = `rule for ${titleOf(service)}`
  const common = { type: 'service', actor, route: `kube-proxy/${machine}`, command: describe(service) }
  const subject = prose`The rule for ${markedTitle(service)}`
  const arrival = isNodePort ? prose`The connection arrived at node port ${from.port} of ${code(machine)}. ` : ''
  const stale = isStale ? prose` kube-proxy was not running on ${code(machine)}, so the rule may be out of date.` : ''
  if (!to) {
    const { obstacle, source } = endOf(hops)!
    const stop = (title: string, detail: string, why: Prose, field: string): HopWords => ({
      ...common,
      title,
      detail,
      failed: true,
      sentence: prose`${arrival}${subject} ${why}.${stale}`,
      field: fieldIn(service, `spec.${field}`, atCall),
    })
    if (obstacle?.type === 'source-range')
      return stop(
        'Source not allowed',
        source,
        prose`dropped the connection, because ${code(source)} is not in the Service’s ${code('loadBalancerSourceRanges')}`,
        'loadBalancerSourceRanges',
      )
    if (obstacle?.type === 'no-local-endpoints')
      return stop(
        `No pod on ${machine}`,
        `${localPolicy}: Local`,
        prose`dropped the connection, because the Service’s ${code(localPolicy)} is ${code('Local')} and none of its pods runs on ${code(machine)}`,
        localPolicy ?? 'selector',
      )
    return stop(
      'No endpoints',
      'so the rule rejects it',
      'rejected the connection, because the Service has no ready endpoints',
      'selector',
    )
  }
  const among = choices === 1 ? 'its only endpoint' : `1 of ${counted(choices, 'endpoint')}`
  const picked = `${among}${localPolicy ? ' on this node' : ''}`
  const method = choices > 1 ? ` ${choiceText(hop)}` : ''
  const chose =
    affinity === 'kept'
      ? prose`sent this client to the same endpoint as before, because of ${code('sessionAffinity')}`
      : `chose ${picked}${method}`
  const translation = from.port === to.port ? '' : ` It changed port ${from.port} to the target port, ${to.port}.`
  return {
    ...common,
    title: `${isNodePort ? 'nodePort' : 'port'} ${from.port} → targetPort ${to.port}`,
    detail: affinity === 'kept' ? 'same pod, by sessionAffinity' : `picks ${picked}`,
    sentence: prose`${arrival}${subject} ${chose}.${translation}${stale}`,
    field: targetPortField(name, port, atCall),
    facts: [
      ['Dialed', hostPort(from)],
      ['Sent to', hostPort(to)],
      ['Proxy mode', mode],
      ['Traffic policy', localPolicy ? `${localPolicy}: Local` : 'Cluster'],
    ],
  }
}

export function sourceWords(
  { machine, from, to }: SourceHop,
  rule: ServiceHop | undefined,
  atCall: SnapshotAtCall,
): HopWords {
  const isExternal = rule?.machine === machine && rule.entrance !== 'cluster'
  return {
    type: 'masquerade',
    actor: machine,
    title: `source becomes ${to}`,
    comparisonKey: 'masquerade',
    detail: `was ${from}`,
    sentence: prose`${code(machine)} replaced the source address ${code(from)} with ${code(to)}, so that the reply returns through this node.`,
    field: isExternal ? fieldIn(objectAt('Service', rule.name), 'spec.externalTrafficPolicy', atCall) : undefined,
    command: buildCommand('conntrack -L', [], {}, { node: machine }),
  }
}

export function policyWords({ direction, pod, policies, rule }: PolicyHop, atCall: SnapshotAtCall): HopWords {
  const own = objectAt('Pod', pod)
  const policy = objectAt('NetworkPolicy', `${own.namespace}/${policies[0]}`)
  const actor = titleOf(policy)
  const others = policies.length > 1 ? ` and ${policies.length - 1} more` : ''
  const common = {
    type: 'policy',
    actor,
    detail: actor + others,
    route: 'network/reachability',
    command: describe(policy),
  }
  const side = prose`${direction === 'ingress' ? 'into' : 'out of'} ${markedTitle(own)}`
  if (rule !== undefined)
    return {
      ...common,
      title: `${direction} allowed`,
      sentence: prose`${markedTitle(policy)} allowed the connection ${side}.`,
      field: fieldIn(policy, `spec.${direction}[${rule}]`, atCall),
    }
  return {
    ...common,
    title: `Dropped on ${direction}`,
    sentence: prose`${markedTitle(policy)}${others} did not allow this connection ${side}, so it was dropped.`,
    failed: true,
    field: fieldIn(policy, `spec.${direction}`, atCall),
    facts: [['Policies', policies.join(', ')]],
  }
}

/** Completes "it …". */
function listensText({ listening = [], destination }: EndHop, protocol: string): string {
  const open = listening.filter((each) => each.port > 0 && each.protocol === protocol)
  const bound = open.find(({ port }) => port === destination.port)
  if (bound) return `listens only on ${hostPort(bound)}`
  const ports = [...new Set(open.map(({ port }) => port))]
  return `listens on ${ports.slice(0, 3).join(', ') || 'no port'}${ports.length > 3 ? ' and more' : ''}`
}

/** Describes a lost connection that no Service, load balancer or policy stopped. */
export function lossWords({ hops, client, protocol }: CallTrace): HopWords {
  const end = endOf(hops)!
  const { destination, party, obstacle } = end
  if (obstacle!.type === 'no-listener' && party) {
    const actor = partyTitle(party)
    const isPortOpen = end.listening?.some(({ port }) => port === destination.port)
    return {
      type: 'listener',
      actor,
      failed: true,
      title: `Nothing on ${isPortOpen ? hostPort(destination) : `port ${destination.port}`}`,
      detail: party.pod ? `it ${listensText(end, protocol)}` : 'and no node port matches',
      sentence: prose`${markedParty(party)} refused the connection, because nothing listens on ${code(hostPort(destination))}.`,
      command: commandAt(party, 'ss -ltun'),
      route: `runtime/${party.machine}`,
    }
  }
  const [title, usual] = obstacleTexts[obstacle!.type]
  const lost = hops.find((hop) => 'address' in hop)
  const machine = lost?.machine ?? client.machine
  const sentence =
    lost &&
    {
      'no-route': prose`${code(machine)} has no route to ${code(lost.address)}.`,
      'no-route-back': prose`${code(machine)} has no route back to ${code(lost.address)}, so the reply was lost.`,
      'no-hairpin': prose`The bridge on ${code(machine)} does not have ${code('hairpinMode')} enabled, so it cannot send a packet back to the pod that sent it.`,
    }[lost.type]
  const onNode = { 'no-route': 'ip route', filter: 'iptables -S' }[obstacle!.type as string]
  const listed = /^no-(rule|host)$/.test(obstacle!.type) ? 'services,endpointslices -A' : 'nodes'
  const command = onNode ? buildCommand(onNode, [], {}, { node: machine }) : `kubectl get ${listed}`
  return {
    type: 'lost',
    actor: 'network',
    title: `Not delivered: ${title}`,
    detail: hostPort(destination),
    sentence: sentence ?? usual,
    failed: true,
    command,
    route: 'network',
  }
}
