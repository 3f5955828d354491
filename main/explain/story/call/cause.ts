/** From the hop at which a call ended to the field that made it end there. The judges are those of Problems. */
import type { Suspect } from '../../../../preload/contract/finding.ts'
import { capitalized } from '../../../../preload/contract/letter-case.ts'
import { attemptText, decisiveAttempt, hasFailed } from '../../../../preload/contract/network-wording.ts'
import type { CallTrace } from '../../../kernel/network/call-trace.ts'
import type { Endpoint } from '../../../kernel/network/connection.ts'
import { endOf, type Hop, type Party, type ProxyDecision } from '../../../kernel/network/hop.ts'
import { explainPolicy } from '../../diagnosis/calls/policy.ts'
import { nearestRuleField } from '../../diagnosis/calls/proxy.ts'
import { createDiagnoser } from '../../diagnosis/diagnose.ts'
import type { Diagnosis } from '../../diagnosis/diagnosis.ts'
import { listenerGap, outranksPolicy, servicePortGap } from '../../diagnosis/judges/connection.ts'
import { lookUpName, unknownName } from '../../diagnosis/judges/name.ts'
import type { Stored } from '../../diagnosis/snapshot.ts'
import { fieldOf } from '../../diagnosis/suspects.ts'
import { nameKey, type ApiObject } from '../../objects/object.ts'
import { unmarked } from '../words/reasons.ts'
import { askingField, fieldIn, podIn, resolverField, targetPortField, type Then } from './fields.ts'
import { listensText } from './hop-words.ts'
import { idOf, objectAt, partyTitle, podOf, serviceHopOf, shortName, statusOf, titleOf } from './names.ts'
import type { Decision } from './sequence.ts'
import type { Refusal } from '../../../api/machinery/refusal.ts'
import { explainRefusal } from '../../diagnosis/judges/refusal/explain.ts'

export interface Cause {
  readonly decision: Decision
  readonly sentence: string
  readonly field: Suspect | undefined
}

/** What it leaves out is that of the hop at which the call ended. */
type Found = Partial<Cause> | undefined

/** With `within`, only a finding about that part of the object counts, and not one about another of its rules. */
function findingOf(object: ApiObject | null | undefined, then: Then, within = ''): Diagnosis | undefined {
  const finding = object && then && createDiagnoser(then)(object)
  if (!finding || finding.code === 'no-address') return undefined
  return !within || finding.suspects?.some(({ field }) => field?.startsWith(within)) ? finding : undefined
}

const told = (finding: Diagnosis | undefined, lead?: string): Found =>
  finding && { sentence: `${lead ? `${lead} ` : ''}${unmarked(finding.cause)}`, field: finding.suspects?.[0] }

/** A Service's own finding calls it "the Service", so the lead names it. */
function noEndpoints(key: string, then: Then): Found {
  const id = objectAt('Service', key)
  const service = then?.find(id)
  const finding = findingOf(service, then)
  return told(
    finding,
    finding?.origin === service ? `The call stops at ${titleOf(id)}.` : `${titleOf(id)} has no ready pod.`,
  )
}

function droppedByPolicy({ client }: CallTrace, hops: readonly Hop[], protocol: string, then: Then): Found {
  const { destination, obstacle, party, source } = endOf(hops)!
  if (!then || obstacle?.type !== 'policy') return undefined
  const rule = serviceHopOf({ hops })
  // To a policy, a client without a pod's address is only an address.
  const own = obstacle.direction === 'egress' || source === client.address ? podIn(client, then) : undefined
  if (!own && client.pod && source === client.address) return undefined
  const pod =
    own ??
    ({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: source },
      spec: { hostNetwork: true },
      status: { podIP: source },
    } as Stored<'Pod'>)
  const failure = { protocol, destination, obstacle, dialed: rule?.from ?? destination }
  const service = rule && then.serviceAt(rule.from.address, rule.from.port)
  const found = explainPolicy(
    { pod, snapshot: then, who: own ? shortName(client) : source, failure },
    podIn(party, then),
    service,
  )
  return found && { sentence: unmarked(found.cause), field: found.suspects?.[0] }
}

function unresolved(call: CallTrace, then: Then): Found {
  const { name, lost } = call.lookup!
  const attempt = decisiveAttempt(call.lookup!)
  const pod = podOf(call.client)
  const dropped = lost && droppedByPolicy(call, lost, 'udp', then)
  if (dropped) return dropped
  const field = resolverField(call, attempt?.nameserver ?? '', then)
  if (!attempt) return { sentence: `${partyTitle(call.client)} has no name server.`, field }
  if (attempt.obstacle) {
    const isUntranslated = attempt.obstacle.type === 'no-rule'
    const gap = isUntranslated
      ? missingRule(call.client, { address: attempt.nameserver, port: 53 }, 'udp', then)
      : undefined
    return gap ?? { sentence: attemptText(attempt), field }
  }
  if (!attempt.server && !attempt.via && !hasFailed(attempt) && attempt.status)
    return {
      sentence: `${partyTitle(call.client)} asks ${attempt.nameserver}, which is not the cluster’s DNS and knows no Services.`,
      field,
    }
  const own = { sentence: attemptText(attempt) }
  if (hasFailed(attempt) || !then) return own
  const { service } = lookUpName(name, pod?.namespace ?? 'default', then)
  const alias = service?.spec?.externalName
  if (alias)
    return {
      sentence: `Service ${service.metadata.name} is an alias for ${alias}, which has no address in the lab.`,
      field: fieldOf(service, 'spec.externalName'),
    }
  if (service) return service.spec?.clusterIP === 'None' ? (noEndpoints(nameKey(service), then) ?? own) : own
  const unknown = unknownName(name, pod?.namespace ?? 'default', then)
  return unknown ? { sentence: capitalized(unmarked(unknown.text)), field: askingField(call, then) } : own
}

/** The hop that chose the port is a Service's rule, a proxy that reads the Service, or the client's own setting. */
function wrongPort(call: CallTrace, decisions: readonly Decision[], then: Then): Found {
  const end = endOf(call.hops)!
  const { destination, party, listening = [] } = end
  if (!party?.pod) return undefined
  const listens = `${partyTitle(party)} ${listensText(end, call.protocol)}`
  const gap = listenerGap(listening, { ...destination, protocol: call.protocol })
  if (!outranksPolicy(gap))
    return end.obstacle?.type === 'policy'
      ? undefined
      : { sentence: `${listens}, so it refuses a connection to ${destination.address}.` }
  const [rule, backend] = [serviceHopOf(call), call.backend]
  const service = rule?.name ?? backend?.service
  const [owner, types] = rule ? [call, ['service']] : [call.parent ?? call, ['proxy', 'proxy-pass', 'declared']]
  const decision = decisions.findLast((each) => each.call === owner && types.includes(each.words.type))
  if (!service) return { decision, sentence: `The call went to port ${destination.port}, and ${listens}.` }
  return {
    decision,
    sentence: `${titleOf(objectAt('Service', service))} sends connections to port ${destination.port}, and ${listens}.`,
    field: targetPortField(service, rule?.port ?? backend?.port, then),
  }
}

/** Why no rule translated a cluster IP. Undefined if no Service has the address. */
function missingRule({ machine }: Party, { address, port }: Endpoint, protocol: string, then: Then): Found {
  const service = then?.serviceAt(address)
  if (!service) return undefined
  const gap = servicePortGap(service, port, protocol)
  const title = `Service ${service.metadata.name}`
  if (!gap)
    return {
      sentence:
        machine === 'host'
          ? `The cluster IP of ${title} works only inside the cluster.`
          : `kube-proxy has written no rule for ${title} on ${machine}.`,
    }
  const ports = (service.spec?.ports ?? []).map((each) => `${each.port}/${each.protocol}`).join(', ')
  return {
    sentence: `The call went to port ${port}/${protocol.toUpperCase()}, and ${title} has only ${ports}.`,
    field: fieldOf(service, ['spec', 'ports', gap.index, gap.field]),
  }
}

function noRule(call: CallTrace, decisions: readonly Decision[], then: Then): Found {
  const dialed = call.dialed!
  const lookup = decisions.find((each) => each.call === call && each.words.type === 'lookup')
  return (
    missingRule(call.client, dialed, call.protocol, then) ??
    (lookup &&
      then && { decision: lookup, sentence: `${lookup.words.sentence} No Service or pod has ${dialed.address}.` })
  )
}

function ofProxy(
  { outcome, source, service, nearest, omitted }: ProxyDecision,
  { words }: Decision,
  then: Then,
): Found {
  // A route for this host that the controller left out says more than another host's rule.
  if (omitted && (nearest?.part ?? 'host') === 'host') {
    const route = omitted.source
    return (
      told(
        findingOf(then?.find(idOf(route)), then, route.field),
        `${words.sentence} It leaves out ${titleOf(route)}.`,
      ) ?? {
        sentence: `${words.sentence} It leaves out ${titleOf(route)}: ${omitted.reason}.`,
        field: fieldIn(idOf(route), route.field, then),
      }
    )
  }
  if (nearest)
    return {
      sentence: `${words.sentence} The nearest is in ${titleOf(nearest.source)}, but ${nearest.why}.`,
      field: fieldIn(idOf(nearest.source), nearestRuleField(nearest), then),
    }
  if (outcome === 'no-endpoints' && service) return noEndpoints(service, then)
  if (!source || !/^(bad-backend|refused)$/.test(outcome)) return undefined
  return told(findingOf(then?.find(idOf(source)), then, source.field))
}

/** The runtime refused the server a file. One that the pod has nowhere is only the path that was asked for. */
function ofRefusal({ call }: Decision, then: Then): Found {
  const { container, refusal } = (call.decision('refusal') ?? {}) as { container?: string; refusal?: Refusal }
  if (!refusal) return undefined
  const { text, verdict } = explainRefusal({ pod: podOf(call.server), container, refusal }, then, 'the server')
  return verdict && { sentence: `In ${partyTitle(call.server!)}, ${unmarked(text)}`, field: verdict.suspects[0] }
}

/** An application's 404 behind a proxy is about the path that the proxy sent. */
function ofAnswer({ call, words }: Decision): Found {
  const { parent, request } = call
  const rule = serviceHopOf(call)
  if (rule?.affinity === 'kept' && rule.choices > 1)
    return { sentence: `${words.sentence} sessionAffinity keeps this client on that pod.` }
  const source = statusOf(call) === 404 && parent?.proxied?.source
  const did =
    parent?.request?.path === request?.path
      ? 'passed the path on unchanged'
      : `rewrote the path from ${parent?.request?.path}`
  return source ? { sentence: `${words.sentence} ${titleOf(source)} ${did}.` } : undefined
}

function defaultCertificate({ call, words }: Decision, then: Then): Found {
  const { source, reason } = call.route ?? {}
  if (source?.kind !== 'Ingress') return undefined
  const ingress = idOf(source)
  const field = reason === undefined ? 'spec.tls' : source.field
  const lacks =
    reason === undefined
      ? `The proxy has no certificate for ${call.serverName} from ${titleOf(source)}.`
      : `The proxy leaves out ${titleOf(source)}: ${reason}.`
  return (
    told(findingOf(then?.find(ingress), then, field), words.sentence) ?? {
      sentence: `${words.sentence} ${lacks}`,
      field: fieldIn(ingress, field, then),
    }
  )
}

function askedForTls({ call, words }: Decision, then: Then): Found {
  const source = call.backend?.tlsSource
  if (!source) return { field: askingField(call, then) }
  return {
    sentence: `${words.sentence} ${titleOf(source)} asks for TLS to its backend.`,
    field: fieldIn(idOf(source), source.field, then),
  }
}

function deeper(last: Decision, decisions: readonly Decision[], then: Then): Found {
  const { call } = last
  const lost = decisions[decisions.indexOf(last) - 1]
  if (!call.dialed && call.hasFailed && call.lookup?.lost) return { ...unresolved(call, then), decision: lost }
  if (!call.dialed)
    return call.hasFailed ? unresolved(call, then) : { sentence: attemptText(decisiveAttempt(call.lookup!)!) }
  if (!call.hasFailed) return undefined
  switch (endOf(call.hops)?.obstacle?.type) {
    case 'no-endpoints':
      return noEndpoints(serviceHopOf(call)!.name, then)
    case 'policy':
      return wrongPort(call, decisions, then) ?? droppedByPolicy(call, call.hops, call.protocol, then)
    case 'no-listener':
      return wrongPort(call, decisions, then)
    case 'no-rule':
      return noRule(call, decisions, then)
    case undefined:
      if (call.end?.type === 'untrusted') return call.secret === '' ? defaultCertificate(last, then) : undefined
      if (call.end?.type === 'not-tls') return askedForTls(last, then)
      if (call.end?.type === 'cut') return undefined
      return call.proxied ? ofProxy(call.proxied, last, then) : (ofRefusal(last, then) ?? ofAnswer(last))
    default: {
      const balancer = call.hops.find((hop) => hop.type === 'balancer')
      return balancer?.refusal === 'targets' ? noEndpoints(balancer.name, then) : undefined
    }
  }
}

/** `call` is the one that decided the outcome. */
export function causeOf(call: CallTrace, decisions: readonly Decision[], then: Then): Cause {
  const last = decisions.findLast((each) => each.call === call) ?? decisions.at(-1)!
  const {
    decision = last,
    sentence = last.words.sentence,
    field = decision.words.field,
  } = deeper(last, decisions, then) ?? {}
  return { decision, sentence, field }
}
