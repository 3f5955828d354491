import { literal, prose } from '../../../text/marked-text.ts'
import { type ApiObject, gatewayGroup } from '../../objects/object.ts'
import {
  causedBy,
  code,
  conditionEvidence,
  evidence,
  kubectl,
  listStep,
  reportedBy,
  reportText,
  type Context,
  type Finding,
  type RuleResult,
} from '../diagnosis.ts'
import { routeBackendsOf, type RouteSpec } from '../../objects/relations/references.ts'
import { isHttpRoute } from '../../objects/relations/routes.ts'
import { servicePortGap } from '../judges/connection.ts'
import { present } from '../present.ts'
import { fieldOf } from '../suspects.ts'
import { titleOf } from '../wording.ts'
import type { Snapshot } from '../snapshot.ts'
import { fixStep } from './advice.ts'
import { isNotSimulated } from './failure-messages.ts'
import { ungrantedReference } from './reference-grant.ts'
import { refusedByParent, type ParentReference } from './route-parent.ts'

interface RouteStatus {
  readonly parents?: readonly {
    readonly parentRef: ParentReference
    readonly conditions?: readonly { type: string; status: string; reason?: string; message?: string }[]
  }[]
}

/** Reports an Ingress or HTTPRoute with a rule whose requests its proxy fails. */
export function diagnoseRefusal(route: ApiObject, { snapshot }: Context): RuleResult {
  const refusal = snapshot.refusalOf(route)
  if (!refusal) return undefined
  return {
    code: refusal.notSimulated ? 'not-simulated' : 'rule-refused',
    reason: refusal.notSimulated ? 'Not simulated' : 'Rule refused',
    cause: prose`The proxy fails the requests that match a rule of ${titleOf(route)}: ${literal(refusal.reason)}.`,
    evidence: evidence(`Route table of ${refusal.proxy}`, refusal.reason),
    next: kubectl('describe', route, `Read the ${route.kind}'s status and events`),
  }
}

export function diagnoseRoute(route: ApiObject, context: Context): RuleResult {
  const { snapshot } = context
  const refused = diagnoseRefusal(route, context)
  if (refused?.code === 'not-simulated') return refused
  for (const { parentRef, conditions = [] } of (route.status as RouteStatus | undefined)?.parents ?? []) {
    const failing = conditions.find(({ type, status }) => /^(Accepted|ResolvedRefs)$/.test(type) && status === 'False')
    if (!failing) continue
    const port = isHttpRoute(route) && failing.reason === 'BackendNotFound' ? missingPort(route, context) : undefined
    if (port) return { ...port, evidence: conditionEvidence(failing) }
    const opening =
      failing.type === 'Accepted'
        ? prose`Gateway ${code(parentRef.name)} does not accept ${titleOf(route)}`
        : prose`${titleOf(route)} has a reference that its controller cannot use`
    return {
      ...reportedBy(failing, `Not ${failing.type}`),
      cause: prose`${opening}${reportText(failing)}`,
      evidence: conditionEvidence(failing),
      next: kubectl('describe', route, "Read the route's status"),
      ...(refusedByParent(route, parentRef, failing.reason, snapshot) ?? refusedBackend(route, failing, snapshot)),
    }
  }
  const services = routeBackendsOf(route).map(({ name, namespace }) => snapshot.get('Service', name, namespace))
  return (
    refused ??
    unattached(route, context) ??
    causedBy(context, services, `A backend of the ${route.kind} has a problem.`)
  )
}

function refusedBackend(
  route: ApiObject,
  { reason, message }: { readonly reason?: string; readonly message?: string },
  snapshot: Snapshot,
): Partial<Pick<Finding, 'cause' | 'suspects' | 'next'>> | undefined {
  if (reason === 'RefNotPermitted') return ungrantedReference(route, ['spec', 'rules'], 'Service', snapshot)
  if (reason !== 'InvalidKind' || isNotSimulated(message)) return undefined
  for (const [ruleAt, { backendRefs = [] }] of ((route.spec as RouteSpec).rules ?? []).entries()) {
    const refAt = backendRefs.findIndex(({ group, kind = 'Service' }) => group || kind !== 'Service')
    if (refAt < 0) continue
    const { kind = 'Service' } = backendRefs[refAt]!
    const suspect = fieldOf(route, [
      'spec',
      'rules',
      ruleAt,
      'backendRefs',
      refAt,
      kind === 'Service' ? 'group' : 'kind',
    ])
    return {
      suspects: [suspect],
      next: fixStep(suspect, 'Use a Service as the backend, and leave out `group`', route, snapshot),
    }
  }
  return undefined
}

/**
 * Reports a backend port that the Service lacks. Either end may be wrong, and the history puts the changed one first.
 */
function missingPort(route: ApiObject, { snapshot }: Context): Omit<Finding, 'evidence'> | undefined {
  for (const [ruleAt, { backendRefs = [] }] of ((route.spec as RouteSpec).rules ?? []).entries())
    for (const [refAt, ref] of backendRefs.entries()) {
      const { group, kind = 'Service', namespace = route.metadata.namespace, name, port = 0 } = ref
      if (group || kind !== 'Service') continue
      const service = snapshot.get('Service', name, namespace)
      // The status reports the first broken reference.
      if (!service) return undefined
      const gap = servicePortGap(service, port, 'tcp')
      if (!gap) continue
      return {
        code: 'missing-reference',
        reason: 'Port not found',
        cause: prose`${titleOf(route)} routes to ${titleOf(service)}, which has no TCP port ${code(port)}.`,
        suspects: present(
          fieldOf(route, ['spec', 'rules', ruleAt, 'backendRefs', refAt, 'port']),
          gap.index >= 0 && fieldOf(service, ['spec', 'ports', gap.index, gap.field]),
        ),
        next: listStep('services', namespace, "Compare the backend with the Services' names and ports"),
      }
    }
  return undefined
}

/**
 * Explains a route without a status. No controller writes one for a parent that is missing, or that it does not serve.
 */
function unattached(route: ApiObject, context: Context): RuleResult {
  const { parentRefs = [] } = (route.spec ?? {}) as { parentRefs?: readonly ParentReference[] }
  const { parents = [] } = (route.status ?? {}) as RouteStatus
  for (const [index, parent] of parentRefs.entries()) {
    const { group = gatewayGroup, kind = 'Gateway', namespace = route.metadata.namespace, name } = parent
    if (group !== gatewayGroup || kind !== 'Gateway') continue
    const gateways = context.snapshot.listOther(group, kind)
    // Without the right to list every namespace, only the route's own is known.
    if (!gateways || (namespace !== route.metadata.namespace && !context.snapshot.get('Namespace', namespace ?? '')))
      continue
    const gateway = gateways.find(({ metadata }) => metadata.name === name && metadata.namespace === namespace)
    if (!gateway) {
      const home = gateways.find(({ metadata }) => metadata.name === name)?.metadata.namespace
      const suspect = fieldOf(route, ['spec', 'parentRefs', index, 'namespace'])
      return {
        code: 'missing-reference',
        reason: 'Gateway not found',
        cause: prose`${titleOf(route)} refers to Gateway ${code(name)}, which does not exist in namespace ${code(namespace)}.`,
        evidence: evidence('spec.parentRefs', `${namespace}/${name}`),
        next: listStep('gateways', '', "Compare the reference with the Gateways' names and namespaces", { '-A': true }),
        ...(home && {
          cause: prose`${titleOf(route)} looks for Gateway ${code(name)} in namespace ${code(namespace)}, but that Gateway is in ${code(home)}.`,
          suspects: [suspect],
          next: fixStep(
            suspect,
            prose`Set ${code('namespace')} to ${code(home)} in the route's ${code('parentRefs')}`,
            route,
            context.snapshot,
          ),
        }),
      }
    }
    if (parents.some(({ parentRef }) => parentRef.name === name)) continue
    const inherited = causedBy(context, [gateway], prose`${titleOf(route)} is not attached to its Gateway.`)
    if (inherited) return inherited
  }
  return undefined
}
