/** How the story of a call names its parties and what they got. */
import type { ObjectId } from '../../../../preload/contract/api-object.ts'
import type { CallParty } from '../../../../preload/contract/call-picture.ts'
import { splitKey } from '../../../api/machinery/object.ts'
import type { CallTrace } from '../../../kernel/network/call-trace.ts'
import { hostPort } from '../../../kernel/network/connection.ts'
import { endOf, type ObjectField, type Party, type ServiceHop } from '../../../kernel/network/hop.ts'
import { withoutGeneratedParts, withoutTemplateHash } from '../../../text/pod-name.ts'
import { code, literal, prose, unmarked, type Prose } from '../../../text/marked-text.ts'
import { gatewayGroup } from '../../objects/object.ts'
import { builtInGroup } from '../outcome/findings.ts'
import { addressesOf, type Lookup } from '../../../kernel/network/lookup.ts'

const customGroups: Readonly<Record<string, string>> = {
  HTTPRoute: gatewayGroup,
  Gateway: gatewayGroup,
  IngressRoute: 'traefik.io',
}

export const idOf = ({ kind, namespace, name }: ObjectField): ObjectId => ({
  group: customGroups[kind] ?? builtInGroup(kind),
  kind,
  namespace,
  name,
})

/** `key` is `namespace/name`, and may end in `:port`. */
export function objectAt(kind: string, key: string): ObjectId {
  return idOf({ kind, ...splitKey(key.replace(/:.*/, '')) })
}

/** Names an object for a sentence, with its name marked as code. */
export const markedTitle = ({ kind, name }: ObjectField): Prose => prose`${kind} ${code(withoutTemplateHash(name))}`

/** Names an object for a picture, as plain text. */
export const titleOf = (object: ObjectField): string => unmarked(markedTitle(object))

/** Docker's containers have a network of their own too, with the engine's name in parentheses. */
export const podOf = (party: Party | undefined): ObjectId | undefined =>
  party?.pod?.includes('/') && !party.pod.startsWith('(') ? objectAt('Pod', party.pod) : undefined

export function markedParty(party: Party): Prose {
  const pod = podOf(party)
  if (pod) return markedTitle(pod)
  if (party.pod) return prose`Container at ${code(party.address)}`
  return party.machine === 'host' ? 'This computer' : prose`Machine ${code(party.machine)}`
}

/** Names a picture's column for a sentence. A client's column is titled with its program, or else with its pod. */
export function markedActor({ type, title, object }: CallParty): Prose {
  if (object && title === titleOf(object)) return markedTitle(object)
  return type === 'client' && !title.includes(' ') ? code(title) : literal(title)
}

export const partyTitle = (party: Party): string => unmarked(markedParty(party))

/** Names a party for a heading. A Deployment's pod gets the Deployment's name. */
export function shortName(party: Party): string {
  const pod = podOf(party)
  if (pod) return withoutGeneratedParts(pod.name)
  return party.pod ? party.address : party.machine
}

/** Names the Ingress or Gateway whose proxy served a call, or else the proxy itself. The result is marked text. */
export function entryTitle({ proxied }: CallTrace): Prose | undefined {
  const entry = proxied?.gateway ?? proxied?.source
  return entry ? markedTitle(entry) : proxied?.proxy
}

export const serviceHopOf = ({ hops }: Pick<CallTrace, 'hops'>): ServiceHop | undefined =>
  hops.findLast((hop) => hop.type === 'service')

export function resolvedText(lookup: Lookup): Prose {
  const [first, second] = addressesOf(lookup)
  return prose`${code(lookup.name)} is ${code(first)}${second ? ' and others' : ''}`
}

/** Names what the client meant to reach. */
export function targetName(call: CallTrace): string {
  const { lookup, dialed, backend, hops, isForwarded } = call
  const service = hops.findLast((hop) => 'name' in hop)?.name ?? backend?.service
  const { party } = endOf(hops) ?? {}
  if (call.secret !== undefined && call.serverName) return call.serverName
  if (service) return objectAt('Service', service).name
  if (lookup && !isForwarded) return lookup.name
  return party?.pod ? shortName(party) : hostPort(dialed!)
}

/** Returns the request's host without its port, because rules match it that way. */
export const hostOf = ({ request }: CallTrace): string => request?.host.replace(/:\d+$/, '') ?? ''

export const statusOf = ({ end }: CallTrace): number | undefined => (end?.type === 'status' ? end.status : undefined)

/** The calls that a server made for a request. A lookup that worked is part of the call that used it. */
export const innerCalls = ({ calls }: CallTrace): CallTrace[] => calls.filter((each) => each.dialed ?? each.hasFailed)

export const isRelay = (call: CallTrace): boolean =>
  call.proxied !== undefined || call.decision('proxy-pass') !== undefined

/** The call whose server made the status that the client got. A proxy passes its backend's on. */
export function answeredCall(call: CallTrace): CallTrace {
  const last = innerCalls(call).at(-1)
  return last && isRelay(call) && statusOf(last) === statusOf(call) ? answeredCall(last) : call
}

/** The innermost call that decided the outcome. An application's own 4xx does not follow from a call that failed. */
export function decidingCall(call: CallTrace): CallTrace {
  if (!call.hasFailed && call.end) return answeredCall(call)
  const isOpen = (each: CallTrace): boolean => each.hasFailed || (each.request !== undefined && !each.end)
  const failed = innerCalls(call)
    .slice(isRelay(call) ? -1 : 0)
    .findLast(isOpen)
  const status = statusOf(call) ?? 500
  return failed && (status >= 500 || status === statusOf(failed)) ? decidingCall(failed) : call
}
