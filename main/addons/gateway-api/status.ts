import { conditionOf, type ConditionLike } from '../../api/machinery/conditions.ts'
import { canonicalJson } from '../../api/machinery/hash.ts'
import type { KubeObject } from '../../api/machinery/object.ts'
import {
  controllerName,
  gatewayGroup,
  type Conditions,
  type Gateway,
  type HttpRoute,
} from '../shared/routing/gateway-api-kinds.ts'
import { listenerProblem, problemOf, type GatewayResources, type Problem } from './resources.ts'

/** One condition for each key: True unless it has a problem. */
export function conditions(
  { metadata }: KubeObject,
  old: Conditions | undefined,
  now: string,
  problems: Readonly<Record<string, Problem | undefined>>,
): ConditionLike[] {
  return Object.entries(problems).map(([type, problem]) => {
    const status = problem ? 'False' : 'True'
    const previous = conditionOf(old?.conditions, type)
    const lastTransitionTime = previous?.status === status ? previous.lastTransitionTime : now
    return {
      type,
      status,
      reason: type,
      message: '',
      ...problem,
      lastTransitionTime,
      observedGeneration: metadata.generation,
    }
  })
}

export function gatewayStatus(
  resources: GatewayResources,
  gateway: Gateway,
  address: string | undefined,
  now: string,
): object {
  const listeners = gateway.spec.listeners.map((listener) => {
    const refused = listenerProblem(gateway, listener)
    const unresolved = listener.protocol === 'HTTPS' ? problemOf(resources.certificate(gateway, listener)) : undefined
    const problem = refused ?? unresolved
    const old = gateway.status?.listeners?.find(({ name }) => name === listener.name)
    return {
      name: listener.name,
      attachedRoutes: resources.routesOf(gateway, listener).length,
      supportedKinds: refused ? [] : [{ group: gatewayGroup, kind: 'HTTPRoute' }],
      conditions: conditions(gateway, old, now, {
        Accepted: refused,
        ResolvedRefs: unresolved,
        Programmed: problem && { ...problem, reason: 'Invalid' },
      }),
    }
  })
  const unlessAny = (type: string, reason: string): Problem | undefined =>
    listeners.some((each) => conditionOf(each.conditions, type)?.status === 'True')
      ? undefined
      : { reason, message: 'No listener is valid' }
  const unassigned = address ? undefined : { reason: 'AddressNotAssigned', message: 'Waiting for the Service' }
  return {
    addresses: address ? [{ type: 'IPAddress', value: address }] : [],
    listeners,
    conditions: conditions(gateway, gateway.status, now, {
      Accepted: unlessAny('Accepted', 'ListenersNotValid'),
      Programmed: unlessAny('Programmed', 'Invalid') ?? unassigned,
    }),
  }
}

/** Preserves other controllers' entries. Undefined if the route does not involve this controller. */
export function routeStatus(resources: GatewayResources, route: HttpRoute, now: string): object | undefined {
  const previous = route.status?.parents ?? []
  const foreign = previous.filter((each) => each.controllerName !== controllerName)
  const backends = (route.spec.rules ?? []).flatMap(({ backendRefs = [] }) => backendRefs)
  const own = (route.spec.parentRefs ?? []).flatMap((parentRef) => {
    const gateway = resources.parent(route, parentRef)
    if (!gateway) return []
    const old = previous.find((each) => canonicalJson(each.parentRef) === canonicalJson(parentRef))
    const problems = {
      Accepted: problemOf(resources.attachment(route, parentRef, gateway)),
      ResolvedRefs: backends.map((ref) => problemOf(resources.endpoints(route, ref))).find(Boolean),
    }
    return { parentRef, controllerName, conditions: conditions(route, old, now, problems) }
  })
  return own.length === 0 && foreign.length === previous.length ? undefined : { parents: [...foreign, ...own] }
}

/** The protocols, filters and match types that a Gateway's or route's status refuses as not simulated. */
export function refusedFeatures(status: object): string[] {
  const { listeners = [], parents = [] } = status as Partial<Record<string, { conditions?: Problem[] }[]>>
  return [...listeners, ...parents]
    .flatMap((each) => each.conditions ?? [])
    .filter(({ reason }) => reason === 'UnsupportedProtocol' || reason === 'UnsupportedValue')
    .flatMap(({ message }) => /^(.*) is not simulated$/.exec(message)?.[1] ?? [])
}
