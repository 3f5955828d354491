/** How requests get in: Ingresses, Gateways, load balancers, node ports and host ports. */
import { nameKind } from '../../api/machinery/internet.ts'
import { prose } from '../../text/marked-text.ts'
import { code } from '../diagnosis/diagnosis.ts'
import { missingBackendPort } from '../diagnosis/forecast.ts'
import { lookUpName } from '../diagnosis/judges/name.ts'
import type { Snapshot, Stored } from '../diagnosis/snapshot.ts'
import { listOf } from '../objects/list-of.ts'
import { gatewayGroup, referenceTo, type ApiObject, type ObjectReference } from '../objects/object.ts'
import { backendsOf, isRoute, stringsOf, type HttpRouteSpec } from '../objects/relations/routes.ts'
import { outsideId, type CallPort, type CallStop, type Card } from './application.ts'
import { coreReference, externalCard, objectCard, outsideCard } from './cards.ts'
import type { CallDetails, ApplicationDrawing } from './drawing.ts'
import { perObject } from '../objects/memo.ts'
import { isInfrastructure } from './system.ts'
import { resourceState } from './workload-state.ts'
import { objectId, referenceId } from './workloads.ts'

type Protocol = CallPort['protocol']

interface Listener {
  readonly hostname?: string
  readonly protocol?: string
}

const backends = perObject((route: ApiObject) => backendsOf(route))
const hostsOf = (route: ApiObject): string[] => backends(route).flatMap(({ hosts }) => hosts)

function addEntry(drawing: ApplicationDrawing, card: Card): string {
  drawing.addCall(drawing.addCard(outsideCard), drawing.addCard(card), {})
  return card.id
}

/** A backend can only mean a Service, so one that is missing is certainly a mistake. */
const isAlwaysFault = (): boolean => true

function addRoutes(drawing: ApplicationDrawing, from: string, route: ApiObject, stop?: CallStop): void {
  const { snapshot } = drawing
  // With one host, the entry's card already names it, and a path is enough.
  const hasSeveralHosts = new Set(drawing.cards.get(from)!.hosts).size > 1
  for (const { namespace, service: name, port: backendPort, paths, hosts } of backends(route)) {
    if (!name) continue
    const service = snapshot.get('Service', name, namespace)
    const port =
      typeof backendPort === 'number'
        ? backendPort
        : service?.spec?.ports?.find((each) => each.name === backendPort)?.port
    const reference = coreReference('Service', namespace, name)
    const lacksPort = service && port === undefined && service.spec?.type !== 'ExternalName'
    // An HTTPRoute's rule without a path matches every path.
    const matchedPaths = paths.length > 0 || route.kind !== 'HTTPRoute' ? paths : ['/']
    const details: CallDetails = {
      port: { service: reference, port: port || undefined, protocol: route.kind === 'UDPRoute' ? 'UDP' : 'TCP' },
      routes: matchedPaths.map((path) =>
        hasSeveralHosts && hosts[0] ? `${hosts[0]}${path === '/' ? '' : path}` : path,
      ),
      setting: { object: referenceTo(route), place: `backend ${name}` },
      stop:
        stop ??
        (lacksPort
          ? { at: 'way', label: `no port ${backendPort}`, ...missingBackendPort(route, name, backendPort) }
          : undefined),
    }
    if (service) drawing.callService(from, service, details)
    else if (snapshot.lacks('Service', name, namespace)) drawing.callMissing(from, details, isAlwaysFault)
  }
}

function ingressCard(ingress: Stored<'Ingress'>, snapshot: Snapshot): Card {
  const hosts = [...new Set(hostsOf(ingress))]
  const card = objectCard('entry', ingress, { hosts, note: ingress.spec?.tls?.length ? 'HTTPS' : 'HTTP' })
  if (snapshot.refusalOf(ingress) && !snapshot.sources.hidesDiagnoses())
    return { ...card, mark: 'failed', trouble: 'rule refused' }
  if (!ingress.status || ingress.status.loadBalancer?.ingress?.length) return card
  // Not every controller publishes an address.
  const name = ingress.spec?.ingressClassName
  const hasNoClass = name
    ? snapshot.lacks('IngressClass', name)
    : snapshot.knows('IngressClass') && snapshot.list('IngressClass').length === 0
  return hasNoClass ? { ...card, mark: 'pending', trouble: 'no address' } : card
}

function refusalBy(gateway: string, route: ApiObject): CallStop | undefined {
  interface Parent {
    readonly parentRef?: { readonly name?: string }
    readonly conditions?: readonly { readonly type: string; readonly status: string }[]
  }
  const parents = listOf((route.status as { parents?: Parent[] } | undefined)?.parents).filter(
    ({ parentRef }) => parentRef?.name === gateway,
  )
  const isRefused = ({ conditions }: Parent): boolean =>
    listOf(conditions).some(({ type, status }) => type === 'Accepted' && status === 'False')
  if (parents.length === 0 || !parents.every(isRefused)) return undefined
  const reason = prose`Gateway ${code(gateway)} does not accept ${route.kind} ${code(route.metadata.name)}.`
  return { at: 'caller', label: 'route not accepted', reason, culprit: referenceTo(route) }
}

/** Lists the user's routes of every kind of the Gateway API. */
function gatewayRoutes(snapshot: Snapshot): ApiObject[] {
  return [...snapshot.sources.otherKinds()]
    .filter(([groupAndKind]) => groupAndKind.startsWith(`${gatewayGroup}/`))
    .flatMap(([, objects]) => objects)
    .filter((object) => isRoute(object) && !isInfrastructure(object))
}

const parentRefsOf = (route: ApiObject): Readonly<NonNullable<HttpRouteSpec['parentRefs']>> =>
  listOf((route.spec as HttpRouteSpec | undefined)?.parentRefs)

/** Lists the Gateways that a route names, whether or not they exist. */
function parentGateways(route: ApiObject): ObjectReference[] {
  return parentRefsOf(route)
    .filter(({ kind = 'Gateway' }) => kind === 'Gateway')
    .map(({ name = '', namespace = route.metadata.namespace ?? '' }) => ({
      group: gatewayGroup,
      kind: 'Gateway',
      namespace,
      name,
    }))
}

/** A mesh's route has a Service as its parent, and is no way in. */
const isMeshRoute = (route: ApiObject): boolean => parentRefsOf(route).some(({ kind }) => kind === 'Service')

/** Draws a route as an entry of its own, since none of its Gateways is there to draw. */
function addUnattachedRoute(drawing: ApplicationDrawing, route: ApiObject): void {
  const { snapshot } = drawing
  const parents = parentGateways(route)
  const lacksGateway = parents.length > 0 && parents.every((parent) => snapshot.find(parent) === null)
  const state =
    lacksGateway && !snapshot.sources.hidesDiagnoses() ? ({ mark: 'failed', trouble: 'no such Gateway' } as const) : {}
  const card = objectCard('entry', route, { hosts: [...new Set(hostsOf(route))], ...state })
  addRoutes(drawing, addEntry(drawing, card), route)
}

function gatewayCard(gateway: ApiObject, routes: readonly ApiObject[]): Card {
  const listeners = listOf((gateway.spec as { listeners?: Listener[] } | undefined)?.listeners)
  const routeHosts = routes.flatMap(hostsOf)
  const hosts = routeHosts.length > 0 ? routeHosts : listeners.flatMap(({ hostname }) => stringsOf(hostname))
  const note = [...new Set(listeners.map(({ protocol }) => protocol))].join(', ') || undefined
  return objectCard('entry', gateway, { hosts: [...new Set(hosts)], note, ...resourceState(gateway) })
}

function addGateway(drawing: ApplicationDrawing, gateway: ApiObject, routes: readonly ApiObject[]): void {
  if (routes.length === 0 && isInfrastructure(gateway)) return
  const id = addEntry(drawing, gatewayCard(gateway, routes))
  for (const route of routes) addRoutes(drawing, id, route, refusalBy(gateway.metadata.name, route))
}

function addGateways(drawing: ApplicationDrawing): void {
  const { snapshot } = drawing
  const gateways = snapshot.listOther(gatewayGroup, 'Gateway') ?? []
  const byId = new Map(gateways.map((gateway) => [objectId(gateway), { gateway, routes: [] as ApiObject[] }]))
  for (const route of gatewayRoutes(snapshot)) {
    // A route names a Gateway once for each listener that it attaches to.
    const parents = new Set(parentGateways(route).flatMap((parent) => byId.get(referenceId(parent)) ?? []))
    for (const { routes } of parents) routes.push(route)
    if (parents.size === 0 && !isMeshRoute(route)) addUnattachedRoute(drawing, route)
  }
  for (const { gateway, routes } of byId.values()) addGateway(drawing, gateway, routes)
}

function addExposed(drawing: ApplicationDrawing, service: Stored<'Service'>): void {
  const { type, ports = [], externalIPs = [] } = service.spec ?? {}
  if (type !== 'LoadBalancer' && type !== 'NodePort' && externalIPs.length === 0) return
  for (const { port, nodePort, protocol = 'TCP' } of ports) {
    const nodePortLabel = nodePort ? `node port :${nodePort}` : 'node port'
    const route =
      type === 'NodePort' ? nodePortLabel : `${type === 'LoadBalancer' ? 'load balancer' : 'external IP'} :${port}`
    drawing.callService(drawing.addCard(outsideCard), service, {
      port: { service: referenceTo(service), port, protocol: protocol as Protocol },
      routes: [route],
    })
  }
}

/** From an ExternalName Service to what it stands for. */
function addAlias(drawing: ApplicationDrawing, alias: Stored<'Service'>): void {
  const host = alias.spec?.externalName?.replace(/\.$/, '')
  if (alias.spec?.type !== 'ExternalName' || !host) return
  const setting = { object: referenceTo(alias), place: 'externalName' }
  const { service, member, domain } = lookUpName(host, '', drawing.snapshot)
  if (service && domain) {
    const port = { service: referenceTo(service), port: undefined, protocol: 'TCP' } as const
    drawing.callService(objectId(alias), service, { setting, port }, member)
  } else if (nameKind(host) !== 'cluster')
    drawing.addCall(objectId(alias), drawing.addCard(externalCard(host)), { setting })
}

export function addEntries(drawing: ApplicationDrawing): void {
  const { snapshot, workloads } = drawing
  for (const ingress of snapshot.list('Ingress'))
    if (!isInfrastructure(ingress)) addRoutes(drawing, addEntry(drawing, ingressCard(ingress, snapshot)), ingress)
  addGateways(drawing)
  for (const service of workloads.behind.keys()) {
    addExposed(drawing, service)
    addAlias(drawing, service)
  }
  for (const { id, templates } of workloads.byId.values()) {
    const ports = templates.flatMap(({ spec }) => spec?.containers ?? []).flatMap((container) => container.ports ?? [])
    for (const { hostPort, containerPort: port, protocol = 'TCP' } of ports.filter((each) => each.hostPort)) {
      drawing.addCard(outsideCard)
      drawing.addCall(outsideId, id, {
        port: { service: undefined, port, protocol: protocol as Protocol },
        routes: [`host port :${hostPort}`],
      })
    }
  }
}
