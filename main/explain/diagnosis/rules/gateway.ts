import { prose } from '../../../text/marked-text.ts'
import { conditionsOf } from '../../objects/health.ts'
import { type ApiObject, gatewayGroup } from '../../objects/object.ts'
import {
  causedBy,
  code,
  condition,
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
import { gatewaysBehind } from '../judges/gateway-service.ts'
import type { Snapshot } from '../snapshot.ts'
import { fieldOf } from '../suspects.ts'
import { titleOf } from '../wording.ts'
import { fixStep, withoutValue } from './advice.ts'
import { isNotSimulated } from './failure-messages.ts'
import { ungrantedReference } from './reference-grant.ts'
import { diagnoseStatus, startSeconds } from './status.ts'

/** A proxy has started and received an address within this time. */
const programmedSeconds = 60

const isUnclaimed = (object: ApiObject, snapshot: Snapshot): boolean =>
  !conditionsOf(object).some(({ type, status }) => type === 'Accepted' && status !== 'Unknown') &&
  snapshot.secondsSince(object.metadata.creationTimestamp) >= startSeconds

export function diagnoseGatewayClass(gatewayClass: ApiObject, context: Context): RuleResult {
  if (!isUnclaimed(gatewayClass, context.snapshot)) return diagnoseStatus(gatewayClass, context)
  const { controllerName } = gatewayClass.spec as { controllerName: string }
  return {
    code: 'no-controller',
    reason: 'No controller',
    warning: true,
    cause: prose`No controller named ${code(controllerName)} has accepted ${titleOf(gatewayClass)}.`,
    evidence: evidence('spec.controllerName', controllerName),
    next: listStep('pods', '', 'Check that this controller is running', { '-A': true }),
  }
}

interface Listener {
  readonly name: string
  readonly tls?: { readonly certificateRefs?: readonly { kind?: string; namespace?: string; name: string }[] }
}

/** The field of a listener that each of the Gateway API's reasons is about, and what to do with it. */
const listenerFields = new Map<string, readonly [field: readonly string[], fix: string]>([
  ['UnsupportedProtocol', [['protocol'], 'Use a protocol that the controller supports']],
  ['ProtocolConflict', [['port'], 'Give each protocol its own port']],
  ['HostnameConflict', [['hostname'], 'Give each listener on that port its own hostname']],
  ['PortUnavailable', [['port'], 'Use a port that the controller offers']],
  [
    'InvalidRouteKinds',
    [['allowedRoutes', 'kinds'], "List only the route kinds that the listener's protocol supports"],
  ],
])

function listenerField(
  gateway: ApiObject,
  name: string,
  { reason = '', message = '' }: { readonly reason?: string | undefined; readonly message?: string | undefined },
  snapshot: Snapshot,
): Partial<Pick<Finding, 'cause' | 'suspects' | 'next'>> | undefined {
  const { listeners = [] } = gateway.spec as { listeners?: readonly Listener[] }
  const index = listeners.findIndex((each) => each.name === name)
  if (index < 0 || isNotSimulated(message)) return undefined
  const path = ['spec', 'listeners', index]
  if (reason === 'RefNotPermitted') return ungrantedReference(gateway, [...path, 'tls'], 'Secret', snapshot)
  const [field, fix] = listenerFields.get(reason) ?? []
  if (field && fix) {
    const suspect = fieldOf(gateway, [...path, ...field])
    return { suspects: [suspect], next: fixStep(suspect, fix, gateway, snapshot) }
  }
  const [reference, another] = listeners[index]?.tls?.certificateRefs ?? []
  if (reason !== 'InvalidCertificateRef' || !reference || another) return undefined
  const { kind = 'Secret', namespace = gateway.metadata.namespace } = reference
  // A Secret that does not exist is left to the rule for broken references.
  const secret = kind === 'Secret' && snapshot.get('Secret', reference.name, namespace)
  if (!secret) return undefined
  const isTls = secret.type === 'kubernetes.io/tls'
  const suspect = isTls ? withoutValue(fieldOf(secret, 'data')) : fieldOf(secret, 'type')
  const purpose = isTls
    ? 'Store a certificate in `tls.crt` and its key in `tls.key`'
    : 'Set `type` to `kubernetes.io/tls`'
  return {
    suspects: [suspect, fieldOf(gateway, [...path, 'tls', 'certificateRefs', 0, 'name'])],
    next: fixStep(suspect, purpose, gateway, snapshot),
  }
}

export function diagnoseGateway(gateway: ApiObject, context: Context): RuleResult {
  const { snapshot } = context
  const next = kubectl('describe', gateway, "Read the Gateway's status")
  const refused = condition(gateway, 'Accepted', 'False')
  const { listeners = [] } = (gateway.status ?? {}) as { listeners?: readonly { name: string }[] }
  for (const status of listeners) {
    const listener = { ...gateway, status }
    const failing =
      condition(listener, 'Conflicted', 'True') ??
      condition(listener, 'Accepted', 'False') ??
      condition(listener, 'ResolvedRefs', 'False')
    if (!failing) continue
    const fault = failing.type === 'ResolvedRefs' ? 'has a reference that its controller cannot use' : 'is not valid'
    return {
      ...reportedBy(failing, 'Listener not valid'),
      cause: prose`Listener ${code(status.name)} of ${titleOf(gateway)} ${fault}${reportText(failing)}`,
      evidence: conditionEvidence(failing),
      next,
      ...listenerField(gateway, status.name, failing, snapshot),
    }
  }
  if (refused) {
    return {
      ...reportedBy(refused, 'Not Accepted'),
      cause: prose`${titleOf(gateway)} is not accepted by its controller${reportText(refused)}`,
      evidence: conditionEvidence(refused),
      next,
      ...(refused.reason === 'UnsupportedAddress' &&
        !isNotSimulated(refused.message) && { suspects: [fieldOf(gateway, 'spec.addresses')] }),
    }
  }
  if (isUnclaimed(gateway, snapshot)) return unclaimed(gateway, context)
  const unprogrammed = condition(gateway, 'Programmed', 'False')
  if (!unprogrammed || snapshot.secondsSince(gateway.metadata.creationTimestamp) < programmedSeconds) return undefined
  const hasNoAddress = unprogrammed.reason === 'AddressNotAssigned'
  return {
    ...reportedBy(unprogrammed, 'Not Programmed'),
    warning: true,
    cause: hasNoAddress
      ? prose`No load balancer has given ${titleOf(gateway)} an address.`
      : prose`${titleOf(gateway)} has not been set up by its controller${reportText(unprogrammed)}`,
    evidence: conditionEvidence(unprogrammed),
    next,
  }
}

/**
 * Blames a Service's closed port on its Gateway. The proxy opens no port for an invalid listener, although the Service
 * lists it.
 */
export function causedByGateway(service: ApiObject, context: Context): RuleResult {
  const owners = gatewaysBehind(service, context.snapshot)
  const cause = causedBy(context, owners, prose`${titleOf(service)} has a port that its Gateway does not serve.`)
  return cause?.warning ? undefined : cause
}

function unclaimed(gateway: ApiObject, context: Context): RuleResult {
  const { gatewayClassName } = gateway.spec as { gatewayClassName: string }
  const classes = context.snapshot.listOther(gatewayGroup, 'GatewayClass')
  const gatewayClass = classes?.find(({ metadata }) => metadata.name === gatewayClassName)
  const isMissing = classes !== undefined && !gatewayClass
  return (
    causedBy(context, [gatewayClass], 'No controller serves the Gateway.') ?? {
      code: isMissing ? 'missing-reference' : 'no-controller',
      reason: isMissing ? 'GatewayClass not found' : 'No controller',
      warning: !isMissing,
      cause: isMissing
        ? prose`${titleOf(gateway)} refers to GatewayClass ${code(gatewayClassName)}, which does not exist.`
        : prose`The controller of GatewayClass ${code(gatewayClassName)} has not accepted ${titleOf(gateway)}.`,
      evidence: evidence('spec.gatewayClassName', gatewayClassName),
      next: listStep('gatewayclasses', '', 'List the GatewayClasses and their controllers'),
    }
  )
}
