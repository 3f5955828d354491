import { groupOf, type ApiObject } from '../../api/object.ts'
import { causedBy, code, conditionEvidence, evidence, kubectl, type Context, type RuleResult } from '../diagnosis.ts'
import { routeBackendsOf } from '../references.ts'

interface RouteStatus {
  readonly parents?: readonly {
    readonly parentRef: { readonly name: string }
    readonly conditions?: readonly { type: string; status: string; reason?: string; message?: string }[]
  }[]
}

export const isHttpRoute = (object: ApiObject): boolean =>
  object.kind === 'HTTPRoute' && groupOf(object.apiVersion) === 'gateway.networking.k8s.io'

/** For an Ingress or HTTPRoute with a rule that its proxy fails. */
export function diagnoseRefusal(route: ApiObject, { snapshot }: Context): RuleResult {
  const refusal = snapshot.refusalOf(route)
  if (!refusal) return undefined
  return {
    reason: refusal.notSimulated ? 'Not simulated' : 'Rule refused',
    cause: `Requests for a rule of this ${route.kind} fail at the proxy: ${refusal.reason}.`,
    evidence: evidence(`Route table of ${refusal.proxy}`, refusal.reason),
    next: kubectl('describe', route, 'Read its status and events'),
  }
}

export function diagnoseHttpRoute(route: ApiObject, context: Context): RuleResult {
  const refused = diagnoseRefusal(route, context)
  if (refused?.reason === 'Not simulated') return refused
  for (const { parentRef, conditions = [] } of (route.status as RouteStatus | undefined)?.parents ?? []) {
    const failing = conditions.find(({ type, status }) => /^(Accepted|ResolvedRefs)$/.test(type) && status === 'False')
    if (!failing) continue
    return {
      reason: failing.reason ?? `Not ${failing.type}`,
      cause:
        failing.type === 'Accepted'
          ? `Gateway ${code(parentRef.name)} does not accept the HTTPRoute.`
          : 'The HTTPRoute refers to something that does not exist, or that it may not use.',
      evidence: conditionEvidence(failing),
      next: kubectl('describe', route, 'Read its status'),
    }
  }
  const services = routeBackendsOf(route).map(({ name, namespace }) => context.snapshot.get('Service', name, namespace))
  return refused ?? causedBy(context, services, 'A backend of the HTTPRoute has a problem.')
}
