/** The words for endpoints, Service rules, lookups and connections. */
import { capitalized } from '../../../../preload/contract/letter-case.ts'
import {
  destinationName,
  dialedName,
  failureText,
  lookupOutcome,
  partyName,
  pickText,
  policyText,
} from '../../../../preload/contract/network-wording.ts'
import { machineOf } from '../../../../preload/contract/process-id.ts'
import type { RuleChange } from '../../../../preload/contract/topics/node-network.ts'
import { counted, rateText } from '../../../text/number.ts'
import { code, prose, type Prose } from '../../../text/marked-text.ts'
import type { ActOf } from './event.ts'
import { deedSentence, listed, listedNames, objectsText, oneOr, who, whom, type Group, type Words } from './phrases.ts'

const removalStates: Readonly<Record<string, string>> = { terminating: 'terminating', unready: 'not Ready' }

export function endpointsWords({ events, shown }: Group<ActOf<'endpoints'>>): Words {
  const pods = [...new Set(events.flatMap(({ act }) => act.pods))]
  const changes = events.map(({ write }) => write!.endpoints!)
  const services = [...new Set(changes.flatMap(({ service }) => service ?? []))]
  const slice = prose`EndpointSlice ${code(shown.subject)}`
  const service = services.length > 0 ? objectsText(services) : slice
  const endpoints = services.length > 0 ? prose`the endpoints of ${service}` : slice
  const isOneSlice = services.length > 0 && events.every(({ subject }) => subject === shown.subject)
  const count = { count: pods.length }
  const [are, them] = [oneOr(count, 'is', 'are'), oneOr(count, 'it', 'them')]
  const actor = whom(shown.actor)

  /** A step names the pods and the slice, and a chapter counts the pods. */
  function wordsOf(
    sentenceOf: (names: Prose) => Prose,
    action: (names: Prose) => Prose,
  ): Pick<Words, 'sentence' | 'forms'> {
    const short = objectsText(pods, 1)
    return {
      sentence: prose`${sentenceOf(objectsText(pods))}${isOneSlice ? prose` The endpoints are listed in ${slice}.` : ''}`,
      forms: [sentenceOf(short), prose`${who(shown.actor)} ${action(short)} ${service}.`],
    }
  }

  if (shown.act.side === 'added') {
    const cause = oneOr(count, 'matches the Service’s selector and counts', 'match the Service’s selector and count')
    return {
      title: 'Endpoints ready',
      ...wordsOf(
        (names) => prose`${names} ${cause} as ready, so ${actor} adds ${them} to ${endpoints}.`,
        (names) => prose`adds ${names} to`,
      ),
      clause: { is: [prose`joins ${service}`, prose`join ${service}`] },
    }
  }
  const [removal = '', ...others] = new Set(changes.map((each) => each.removal))
  // A slice says nothing about the pods that it no longer lists.
  const state = others.length === 0 ? removalStates[removal] : undefined
  const { ready, isWhole, added } = changes.at(-1)!
  const isRestKnown = services.length === 1 && isWhole && added.length === 0
  const rest = isRestKnown
    ? ` That leaves ${ready === 0 ? 'no ready endpoint' : counted(ready, 'ready endpoint')}.`
    : ''
  const cause = services.length === 1 ? events.at(-1)!.saw : undefined
  const sentenceOf = (names: Prose): Prose =>
    state
      ? prose`${names} ${are} ${state}, so ${actor} removes ${them} from ${endpoints}.${rest}`
      : deedSentence(shown.actor, { cause, action: prose`removes ${names} from ${endpoints}` })
  return {
    title: 'Endpoints withdrawn',
    ...wordsOf(sentenceOf, (names) => prose`removes ${names} from`),
    clause: { is: [prose`leaves ${service}`, prose`leave ${service}`] },
  }
}

/** Says where a Service's first port leads now, after a space. '' if it leads nowhere. */
function routeText({ rules: [rule] }: RuleChange): Prose {
  const dropped = 'A node without such a pod drops the connection.'
  if (rule?.localOnly) return ` A connection from inside the cluster goes to a pod on the same node. ${dropped}`
  const ports = [...new Set(rule?.endpoints.map(({ text }) => text.slice(text.lastIndexOf(':') + 1)))]
  if (!rule || ports.length === 0) return ''
  if (rule.nodePort && rule.externalLocal)
    return ` A connection from outside to port ${rule.nodePort} keeps its source address, and goes to a pod on the same node. ${dropped}`
  const nodePort = rule.nodePort ? `, or to port ${rule.nodePort} of any node,` : ''
  const endpoint = rule.choice === 'affinity' ? 'the endpoint that the client used last' : 'one of the endpoints'
  return prose` A connection to ${code(`${rule.clusterIp}:${rule.port}`)}${nodePort} goes to port ${listed(ports)} on ${endpoint}.`
}

function serviceRulesSentence(change: RuleChange, service: Prose, nodes: string): Prose {
  switch (change.type) {
    case 'added': {
      const endpoints = change.endpoints === 0 ? 'no usable endpoints' : counted(change.endpoints, 'usable endpoint')
      return prose`${service} is new, so kube-proxy adds rules for it on ${nodes}. The Service has ${endpoints}.${routeText(change)}`
    }
    case 'updated':
      return prose`${service} has changed, so kube-proxy rewrites the rules for it.${routeText(change)}`
    case 'removed':
      return prose`${service} is gone or has no cluster IP, so kube-proxy removes the rules for it from ${nodes}.`
  }
}

/** Words the change of all nodes as one step, because every node makes the same change. */
export function rulesWords({ events, shown, count }: Group<ActOf<'rules'>>): Words {
  const { change } = shown.act
  const atLeast = change.isSampled ? 'at least ' : ''
  const nodes = count === 1 ? 'one node' : `${atLeast}${count} nodes`
  const names = [...new Set(events.map(({ act }) => act.change.service.split('/')[1]!))]
  const services = prose`${names.length > 1 ? 'Services' : 'Service'} ${listedNames(names)}`
  const podsOf = (side: 'added' | 'removed'): Prose =>
    objectsText(
      events.flatMap(({ act }) =>
        act.change[side].flatMap(({ owner }) => (owner?.pod ? (`Pod/${owner.pod}` as const) : [])),
      ),
    )
  const own = events.filter(({ subject }) => subject === shown.subject)
  const counts =
    names.length > 1 || change.isSampled
      ? ''
      : ` The number of usable endpoints goes from ${own[0]!.act.before} to ${own.at(-1)!.act.change.endpoints}.`
  const hasPods = shown.about.length > 1
  const updates = `kube-proxy updates the Service rules on ${nodes}`
  if (hasPods && change.added.length > 0) {
    const route = change.type === 'added' && names.length === 1 ? routeText(change) : ''
    return {
      title: 'Added to Service rules',
      sentence: prose`kube-proxy adds ${podsOf('added')} to the rules of ${services} on ${nodes}, so that connections can go there.${counts}`,
      forms: [route ? prose`${updates}.${route}` : `${updates}, so that connections can reach the new endpoints.`],
    }
  }
  if (hasPods && change.type !== 'removed')
    return {
      title: 'Removed from Service rules',
      sentence: prose`kube-proxy removes ${podsOf('removed')} from the rules of ${services} on ${nodes}, so that no new connection goes there.${counts}`,
      forms: [`${updates}, so that no new connection goes to a removed endpoint.`],
    }
  const sentence =
    names.length > 1
      ? prose`kube-proxy syncs the rules of ${services} on ${nodes}.`
      : serviceRulesSentence(change, services, nodes)
  const short = prose`kube-proxy ${change.type === 'removed' ? 'removes' : 'writes'} the rules of ${services}.`
  return { title: 'Service rules synced', sentence, forms: change.type === 'removed' ? [short] : [sentence, short] }
}

export function routesWords({ events, shown }: Group<ActOf<'routes'>>): Words {
  const objects = objectsText(events.flatMap(({ about }) => about).sort(), 3)
  return shown.act.isRemoved
    ? { title: 'Routes removed', sentence: prose`The proxy removes the rules of ${objects} from its route table.` }
    : {
        title: 'Routes loaded',
        sentence: prose`The proxy loads the rules of ${objects} into its route table, and matches new requests against them.`,
      }
}

export function resolvedWords({ shown }: Group<ActOf<'resolved'>>): Words {
  const { result, headline, reason } = lookupOutcome(shown.act.lookup)
  const title = { answered: 'Name resolved', failed: 'Lookup failed', 'left the lab': 'Lookup forwarded' }[result]
  return { title, sentence: prose`${headline} ${reason}`, forms: [prose`${headline} ${reason}`, headline] }
}

export const allowedWords = ({ shown: { act } }: Group<ActOf<'allowed'>>): Words => ({
  title: `${capitalized(act.verdict.direction)} allowed`,
  sentence: policyText(act.verdict),
})

export function connectionWords({
  events,
  shown,
  count,
}: Group<ActOf<'picked' | 'arrived' | 'connected' | 'blocked'>>): Words {
  const { type, connection } = shown.act
  const { client, rule, dialed, destination, isFirst } = connection
  const caller = capitalized(partyName(client))
  const targets = listed(events.map(({ act }) => destinationName(act.connection)).sort())
  const noun = 'connection'
  const failure = prose`${caller} could not connect to ${dialedName(connection)}.`
  if (type === 'blocked')
    return {
      noun,
      title: 'failed',
      sentence: prose`${failure} ${failureText(connection)}`,
      forms: [prose`${failure} ${failureText(connection)}`, failure],
    }
  if (type === 'picked')
    return {
      noun: 'endpoint',
      title: 'chosen',
      sentence: prose`${caller} connected to ${code(dialed)}. On ${code(machineOf(shown.record.process))}, kube-proxy’s rule for ${dialedName(connection)} picked ${pickText(rule!)}, and rewrote the destination to ${targets}.`,
      forms: [prose`kube-proxy’s rule for ${dialedName(connection)} picked ${pickText(rule!)}.`],
    }
  if (type === 'arrived') {
    const route = rule
      ? 'It did not pass through kube-proxy, which only writes the rules.'
      : 'It went there directly, without a Service rule.'
    const sentence = prose`The connection from ${partyName(client)} reached ${targets}${count > 1 ? '' : prose` at ${code(destination?.text)}`}. ${route}`
    return {
      noun,
      title: 'arrived',
      sentence,
      forms: [prose`The connection from ${partyName(client)} reached ${targets}.`],
    }
  }
  const [through, target] = [rule ? prose` through ${dialedName(connection)}` : '', destinationName(connection)]
  return isFirst
    ? {
        title: 'First connection',
        sentence: prose`${capitalized(target)} got its first connection, from ${partyName(client)}${through}.`,
      }
    : {
        noun,
        title: 'arrived',
        sentence: prose`${caller} connected to ${target}${through}.${count > 1 ? ' Other connections followed.' : ''}`,
      }
}

export function loadedWords({ shown: { act, about } }: Group<ActOf<'loaded'>>): Words {
  const [client, service] = about.map((key) => objectsText([key]))
  if (act.callsPerSecond === 0)
    return {
      title: 'Load falls',
      sentence: prose`${client} was the main client of ${service}.`,
    }
  const rate = `about ${rateText(act.callsPerSecond)} times per second`
  return {
    title: 'Load rises',
    sentence: prose`${client} calls ${service} ${rate}, which is more than all other pods together.`,
  }
}
