/** The words for endpoints, Service rules, lookups and connections. */
import { capitalized } from '../../../../preload/contract/letter-case.ts'
import {
  destinationName,
  failureText,
  lookupOutcome,
  partyName,
  pickText,
  policyText,
  shownName,
} from '../../../../preload/contract/network-wording.ts'
import { machineOf } from '../../../../preload/contract/process-id.ts'
import type { RuleChange, ServiceConnection } from '../../../../preload/contract/topics/node-network.ts'
import { rateText } from '../../../text/number.ts'
import type { ActOf } from './event.ts'
import { listed, objectsText, oneOr, reasoned, who, type Group, type Words } from './phrases.ts'

export function endpointsWords({ events, shown }: Group<ActOf<'endpoints'>>): Words {
  const pods = [...new Set(events.flatMap(({ act }) => act.pods))]
  const all = events.map(({ write }) => write!.endpoints!)
  const services = [...new Set(all.flatMap(({ service }) => service ?? []))]
  const where = services.length > 0 ? `the endpoints of ${objectsText(services)}` : `EndpointSlice ${shown.subject}`
  const service = services.length > 0 ? objectsText(services) : where
  const count = { count: pods.length }
  const [are, them] = [oneOr(count, 'is', 'are'), oneOr(count, 'it', 'them')]
  const slice =
    services.length > 0 && events.every(({ subject }) => subject === shown.subject)
      ? `, in EndpointSlice ${shown.subject}`
      : ''
  /** `state` is what the slice says of the pods. Of those that it no longer lists, it says nothing. */
  function told(
    state: string | undefined,
    does: (pods: string) => string,
    rest = '',
  ): Pick<Words, 'sentence' | 'forms'> {
    const sentenceOf = (names: string, place: string): string =>
      state
        ? reasoned(who(shown.actor), `${names} ${state}`, `${does(them)} ${place}${rest}`)
        : reasoned(who(shown.actor), services.length === 1 ? events.at(-1)!.saw : undefined, `${does(names)} ${place}`)
    const short = objectsText(pods, 1)
    return {
      sentence: sentenceOf(objectsText(pods), where + slice),
      forms: [sentenceOf(short, where), `${who(shown.actor)} ${does(short)} ${service}.`],
    }
  }
  if (shown.act.side === 'added')
    return {
      title: 'Endpoints ready',
      ...told(
        `${oneOr(count, 'matches', 'match')} the Service’s selector and ${oneOr(count, 'counts', 'count')} as ready`,
        (names) => `adds ${names} to`,
      ),
      clause: { is: [`joins ${service}`, `join ${service}`] },
    }
  const [removal, ...others] = new Set(all.map((each) => each.removal))
  const state = others.length === 0 && { terminating: 'terminating', unready: 'not Ready' }[removal as string]
  const { ready, isWhole, added } = all.at(-1)!
  const left = services.length === 1 && isWhole && added.length === 0 ? `, which leaves ${ready || 'none'}` : ''
  return {
    title: 'Endpoints withdrawn',
    ...told(state ? `${are} ${state}` : undefined, (names) => `takes ${names} out of`, left),
    clause: { is: [`leaves ${service}`, `leave ${service}`] },
  }
}

/** Where a Service's first port leads now. */
function routeText({ rules: [rule] }: RuleChange): string {
  if (rule?.localOnly)
    return ': a connection from inside the cluster goes to a pod on the same node, and a node without one drops it'
  const ports = [...new Set(rule?.endpoints.map(({ text }) => text.slice(text.lastIndexOf(':') + 1)))]
  if (!rule || ports.length === 0) return ''
  if (rule.nodePort && rule.externalLocal)
    return `: a connection from outside to port ${rule.nodePort} keeps its source address and goes to a pod on the same node, and a node without one drops it`
  const nodePort = rule.nodePort ? `, or to port ${rule.nodePort} of any node,` : ''
  const endpoint = rule.choice === 'affinity' ? 'the same endpoint as that client’s last one' : 'one of its endpoints'
  return `: a connection to ${rule.clusterIp}:${rule.port}${nodePort} goes to port ${listed(ports)} of ${endpoint}`
}

/** Every node makes the same change, and one step tells it. */
export function rulesWords({ events, shown, count }: Group<ActOf<'rules'>>): Words {
  const { change } = shown.act
  const nodes = count === 1 ? 'one node' : `${change.isSampled ? 'at least ' : ''}${count} nodes`
  const names = [...new Set(events.map(({ act }) => act.change.service.split('/')[1]!))]
  const services = `${names.length > 1 ? 'Services' : 'Service'} ${listed(names)}`
  const podsOf = (side: 'added' | 'removed'): string =>
    objectsText(
      events.flatMap(({ act }) =>
        act.change[side].flatMap(({ owner }) => (owner?.pod ? (`Pod/${owner.pod}` as const) : [])),
      ),
    )
  const own = events.filter(({ subject }) => subject === shown.subject)
  const counts =
    names.length > 1 || change.isSampled
      ? ''
      : ` Its usable endpoints went from ${own[0]!.act.before} to ${own.at(-1)!.act.change.endpoints}.`
  const hasPods = shown.about.length > 1
  if (hasPods && change.added.length > 0)
    return {
      title: 'Added to Service rules',
      sentence: `kube-proxy adds ${podsOf('added')} to the rules of ${services} on ${nodes}, so connections can go there.${counts}`,
      forms: [
        `kube-proxy updates the rules on ${nodes}${(change.type === 'added' && names.length === 1 && routeText(change)) || ', so connections can go there'}.`,
      ],
    }
  if (hasPods && change.type !== 'removed')
    return {
      title: 'Removed from Service rules',
      sentence: `kube-proxy removes ${podsOf('removed')} from the rules of ${services} on ${nodes}, so no new connection goes there.${counts}`,
      forms: [`kube-proxy updates the rules on ${nodes}, so no new connection goes there.`],
    }
  const [saw, does] = {
    added: [
      'is new',
      `adds rules for it on ${nodes}, with ${change.endpoints || 'no'} usable endpoint${change.endpoints === 1 ? '' : 's'}${routeText(change)}`,
    ],
    updated: ['has changed', `rewrites its rules${routeText(change)}`],
    removed: ['is gone or has no cluster IP', `removes its rules from ${nodes}`],
  }[change.type]
  const sentence =
    names.length > 1
      ? `kube-proxy syncs the rules of ${services} on ${nodes}.`
      : reasoned('kube-proxy', `${services} ${saw}`, does!)
  const short = `kube-proxy ${change.type === 'removed' ? 'removes' : 'writes'} the rules of ${services}.`
  return { title: 'Service rules synced', sentence, forms: change.type === 'removed' ? [short] : [sentence, short] }
}

export function routesWords({ events, shown }: Group<ActOf<'routes'>>): Words {
  const objects = listed(events.map(({ subject }) => subject).sort())
  return shown.act.isRemoved
    ? { title: 'Routes removed', sentence: `The proxy drops the rules of ${objects} from its route table.` }
    : {
        title: 'Routes loaded',
        sentence: `The proxy loads the rules of ${objects} into its route table, and matches new requests against them.`,
      }
}

export function resolvedWords({ shown }: Group<ActOf<'resolved'>>): Words {
  const { result, headline, reason } = lookupOutcome(shown.act.lookup)
  const title = { answered: 'Name resolved', failed: 'Lookup failed', 'left the lab': 'Lookup forwarded' }[result]
  return { title, sentence: `${headline} ${reason}`, forms: [`${headline} ${reason}`, headline] }
}

export const allowedWords = ({ shown: { act } }: Group<ActOf<'allowed'>>): Words => ({
  title: `${capitalized(act.verdict.direction)} allowed`,
  sentence: policyText(act.verdict),
})

const dialedName = ({ rule, dialed }: ServiceConnection): string => (rule ? `Service ${shownName(rule.name)}` : dialed)

export function connectionWords({
  events,
  shown,
  count,
}: Group<ActOf<'picked' | 'arrived' | 'connected' | 'blocked'>>): Words {
  const { type, connection } = shown.act
  const { client, rule, dialed, destination, isFirst } = connection
  const caller = capitalized(partyName(client))
  const targets = listed(events.map(({ act }) => destinationName(act.connection)).sort())
  const noun = 'Connection'
  const failure = `${caller} could not connect to ${dialedName(connection)}.`
  if (type === 'blocked')
    return {
      noun,
      title: 'failed',
      sentence: `${failure} ${failureText(connection)}`,
      forms: [`${failure} ${failureText(connection)}`, failure],
    }
  if (type === 'picked')
    return {
      noun: 'Endpoint',
      title: 'chosen',
      sentence: `${caller} dialed ${dialed}. On ${machineOf(shown.record.process)}, kube-proxy’s rule for ${dialedName(connection)} picked ${pickText(rule!)}, and rewrote the destination to ${targets}.`,
      forms: [`kube-proxy’s rule for ${dialedName(connection)} picked ${pickText(rule!)}.`],
    }
  if (type === 'arrived') {
    const way = rule ? 'It never passed through kube-proxy itself.' : 'It went straight there, with no Service rule.'
    const sentence = `The connection from ${partyName(client)} reached ${targets}${count > 1 ? '' : ` at ${destination?.text}`}. ${way}`
    return { noun, title: 'arrived', sentence, forms: [`The connection from ${partyName(client)} reached ${targets}.`] }
  }
  const [through, target] = [rule ? ` through ${dialedName(connection)}` : '', destinationName(connection)]
  return isFirst
    ? {
        title: 'First connection',
        sentence: `${capitalized(target)} got its first connection, from ${partyName(client)}${through}.`,
      }
    : {
        noun,
        title: 'arrived',
        sentence: `${caller} connected to ${target}${through}.${count > 1 ? ' Other connections followed.' : ''}`,
      }
}

export function loadedWords({ shown: { act, about } }: Group<ActOf<'loaded'>>): Words {
  const [client, service] = about.map((key) => objectsText([key]))
  if (act.callsPerSecond === 0)
    return {
      title: 'Load falls',
      sentence: `${client} was the main client of ${service}.`,
    }
  const rate = `about ${rateText(act.callsPerSecond)} times a second`
  return {
    title: 'Load rises',
    sentence: `${client} calls ${service} ${rate}, more than all other pods together.`,
  }
}
