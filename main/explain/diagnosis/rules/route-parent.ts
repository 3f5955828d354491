/** Leads from the reason for which a Gateway does not accept a route to the field that decided it. */
import type { LabelSelector } from '../../../api/generated/types.ts'
import { nearestName } from '../../../api/machinery/nearest-name.ts'
import { proseList } from '../../../api/machinery/prose-list.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { type ApiObject, gatewayGroup } from '../../objects/object.ts'
import { code, labelText, type Finding } from '../diagnosis.ts'
import { present } from '../present.ts'
import type { Snapshot } from '../snapshot.ts'
import { fieldOf } from '../suspects.ts'
import { titleOf } from '../wording.ts'
import { alternativesText, correctTypoText, fixStep, withoutValue } from './advice.ts'

export interface ParentReference {
  readonly group?: string
  readonly kind?: string
  readonly namespace?: string
  readonly name: string
  readonly sectionName?: string
  readonly port?: number
}

interface Listener {
  readonly name: string
  readonly port: number
  readonly protocol: string
  readonly hostname?: string
  readonly allowedRoutes?: {
    readonly namespaces?: { readonly from?: string; readonly selector?: LabelSelector }
    readonly kinds?: readonly { readonly kind: string }[]
  }
}

interface Attachment {
  readonly route: ApiObject
  readonly parent: ParentReference
  /** The index of `parent` in the route's parentRefs. */
  readonly index: number
  readonly gateway: ApiObject
  readonly listeners: readonly Listener[]
  /** The listeners that have the parent's section name and port. */
  readonly named: readonly Listener[]
  readonly snapshot: Snapshot
}

/** `cause` continues the sentence "Gateway … does not accept route …, because". */
type Explanation = Pick<Finding, 'cause' | 'suspects' | 'next'>

function noListener({
  route,
  parent,
  index,
  gateway,
  listeners,
  named,
  snapshot,
}: Attachment): Explanation | undefined {
  if (named.length > 0) return undefined
  const { sectionName, port } = parent
  const names = listeners.map(({ name }) => name)
  const section = listeners.find(({ name }) => name === sectionName)
  const isName = sectionName !== undefined && !section
  const suspect = fieldOf(route, ['spec', 'parentRefs', index, isName ? 'sectionName' : 'port'])
  const suspects = [suspect, withoutValue(fieldOf(gateway, 'spec.listeners'))]
  if (isName) {
    const near = nearestName(sectionName, names)
    return {
      cause: prose`the Gateway has no listener named ${code(sectionName)}.${alternativesText(sectionName, names, 'listener')}`,
      suspects,
      next: fixStep(
        suspect,
        near ? correctTypoText(sectionName, near) : "Set `sectionName` to a listener's name",
        route,
        snapshot,
      ),
    }
  }
  const ports = proseList([...new Set((section ? [section] : listeners).map((each) => code(each.port)))])
  return {
    cause: prose`the route asks for port ${code(port)}. ${section ? prose`Listener ${code(section.name)}` : 'The Gateway'} listens only on ${ports}.`,
    suspects,
    next: fixStep(suspect, "Set the route's `port` to a listener's port", route, snapshot),
  }
}

const routeProtocols: Readonly<Record<string, readonly string[]>> = {
  HTTPRoute: ['HTTP', 'HTTPS'],
  GRPCRoute: ['HTTP', 'HTTPS'],
  TLSRoute: ['TLS'],
  TCPRoute: ['TCP', 'TLS'],
  UDPRoute: ['UDP'],
}

const speaks = ({ protocol }: Listener, { kind }: ApiObject): boolean =>
  routeProtocols[kind]?.includes(protocol) ?? true

function takesKind(listener: Listener, route: ApiObject): boolean {
  const { kinds = [] } = listener.allowedRoutes ?? {}
  return speaks(listener, route) && (kinds.length === 0 || kinds.some(({ kind }) => kind === route.kind))
}

function notAllowed({ route, gateway, listeners, named, snapshot }: Attachment): Explanation | undefined {
  const suitable = named.filter((each) => takesKind(each, route))
  // A listener with a selector is meant for other namespaces, so it is the likelier one.
  const listener =
    suitable.find((each) => each.allowedRoutes?.namespaces?.from === 'Selector') ?? suitable[0] ?? named[0]
  if (!listener) return undefined
  const title = prose`listener ${code(listener.name)}`
  const blame = (cause: Prose, field: readonly string[], fix: Prose, other?: ApiObject): Explanation => {
    const suspect = fieldOf(gateway, ['spec', 'listeners', listeners.indexOf(listener), ...field])
    return {
      cause,
      suspects: present(suspect, other && fieldOf(other, 'metadata.labels')),
      next: fixStep(suspect, fix, route, snapshot),
    }
  }
  if (!speaks(listener, route))
    return blame(
      prose`${title} uses protocol ${code(listener.protocol)}, which does not support ${route.kind}s.`,
      ['protocol'],
      prose`Give the Gateway a listener with protocol ${code(routeProtocols[route.kind]?.[0])}`,
    )
  if (suitable.length === 0)
    return blame(
      prose`${title} allows only other kinds of routes.`,
      ['allowedRoutes', 'kinds'],
      prose`Add ${code(route.kind)} to the listener's ${code('allowedRoutes.kinds')}`,
    )
  const { namespace = '' } = route.metadata
  const { from = 'Same', selector } = listener.allowedRoutes?.namespaces ?? {}
  if (from === 'Selector') {
    const wanted = selector?.matchExpressions?.length ? '' : labelText(selector?.matchLabels)
    return blame(
      prose`${title} allows only routes from namespaces ${wanted ? prose`with the label ${code(wanted)}` : 'that its selector matches'}. Namespace ${code(namespace)} does not match.`,
      ['allowedRoutes', 'namespaces', 'selector'],
      prose`Make the selector match namespace ${code(namespace)}, or label that namespace`,
      snapshot.get('Namespace', namespace),
    )
  }
  if (from !== 'Same' || namespace === gateway.metadata.namespace) return undefined
  return blame(
    prose`${title} allows only routes from its own namespace, ${code(gateway.metadata.namespace)}. The route is in namespace ${code(namespace)}.`,
    ['allowedRoutes', 'namespaces', 'from'],
    prose`To allow routes from namespace ${code(namespace)}, set the listener's ${code('allowedRoutes.namespaces.from')} to ${code('Selector')} or ${code('All')}`,
  )
}

function otherHostname({ route, gateway, listeners, named, snapshot }: Attachment): Explanation | undefined {
  const { hostnames = [] } = route.spec as { hostnames?: readonly string[] }
  const serving = named.filter(({ hostname }) => hostname)
  if (!serving[0] || hostnames.length === 0) return undefined
  const served = [...new Set(serving.map(({ hostname }) => hostname))]
  const apex = hostnames.find((each) => served.includes(`*.${each}`))
  const wildcard = apex ? prose` A wildcard does not match ${code(apex)} itself.` : ''
  const subject =
    serving.length === 1 ? prose`listener ${code(serving[0].name)} serves` : "the Gateway's listeners serve"
  const suspect = fieldOf(route, 'spec.hostnames')
  return {
    cause: prose`their hostnames do not match. The route is for ${proseList(hostnames.map(code))}, but ${subject} only ${proseList(served.map(code))}.${wildcard}`,
    suspects: [suspect, fieldOf(gateway, ['spec', 'listeners', listeners.indexOf(serving[0]), 'hostname'])],
    next: fixStep(
      suspect,
      'Use a hostname that a listener serves, or add a listener for this hostname',
      route,
      snapshot,
    ),
  }
}

/** The Gateway API defines these reasons, so every implementation reports them. */
const explanations = new Map([
  ['NoMatchingParent', noListener],
  ['NotAllowedByListeners', notAllowed],
  ['NoMatchingListenerHostname', otherHostname],
])

/**
 * Explains why a Gateway refuses a route. `reported` is the parent in the route's status. Returns undefined if the
 * current objects do not show why.
 */
export function refusedByParent(
  route: ApiObject,
  reported: ParentReference,
  reason: string | undefined,
  snapshot: Snapshot,
): Explanation | undefined {
  const { parentRefs = [] } = (route.spec ?? {}) as { parentRefs?: readonly ParentReference[] }
  const own = route.metadata.namespace ?? ''
  const keyOf = ({ namespace = own, name, sectionName, port }: ParentReference): string =>
    [namespace, name, sectionName, port].join('/')
  const index = parentRefs.findIndex((each) => keyOf(each) === keyOf(reported))
  const [parent, explain] = [parentRefs[index], explanations.get(reason ?? '')]
  if (!parent || !explain) return undefined
  const { kind = 'Gateway', namespace = own, name: gatewayName, sectionName, port: wanted } = parent
  const gateway = snapshot.find({ group: gatewayGroup, kind, namespace, name: gatewayName })
  if (!gateway) return undefined
  const { listeners = [] } = gateway.spec as { listeners?: readonly Listener[] }
  const named = listeners.filter(({ name, port }) => (sectionName ?? name) === name && (wanted ?? port) === port)
  const found = explain({ route, parent, index, gateway, listeners, named, snapshot })
  return (
    found && { ...found, cause: prose`${titleOf(gateway)} does not accept ${titleOf(route)}, because ${found.cause}` }
  )
}
