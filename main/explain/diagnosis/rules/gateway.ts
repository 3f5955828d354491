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
  type RuleResult,
} from '../diagnosis.ts'
import type { Snapshot } from '../snapshot.ts'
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
    cause: `No controller named ${code(controllerName)} has accepted the GatewayClass.`,
    evidence: evidence('spec.controllerName', controllerName),
    next: listStep('pods', '', 'Check that its controller runs', { '-A': true }),
  }
}

export function diagnoseGateway(gateway: ApiObject, context: Context): RuleResult {
  const { snapshot } = context
  const next = kubectl('describe', gateway, 'Read its status')
  const refused = condition(gateway, 'Accepted', 'False')
  const { listeners = [] } = (gateway.status ?? {}) as { listeners?: readonly { name: string }[] }
  for (const status of listeners) {
    const listener = { ...gateway, status }
    const failing =
      condition(listener, 'Conflicted', 'True') ??
      condition(listener, 'Accepted', 'False') ??
      condition(listener, 'ResolvedRefs', 'False')
    if (!failing) continue
    return {
      ...reportedBy(failing, 'Listener not valid'),
      cause:
        `Listener ${code(status.name)} of the Gateway ` +
        (failing.type === 'ResolvedRefs'
          ? 'refers to something that does not exist, or that it may not use.'
          : 'is not valid, so it takes no requests.'),
      evidence: conditionEvidence(failing),
      next,
    }
  }
  if (refused) {
    return {
      ...reportedBy(refused, 'Not Accepted'),
      cause: `Its controller does not accept the Gateway${reportText(refused)}`,
      evidence: conditionEvidence(refused),
      next,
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
      ? 'No load balancer has given the Gateway an address.'
      : `The Gateway is not programmed${reportText(unprogrammed)}`,
    evidence: conditionEvidence(unprogrammed),
    next,
  }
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
        ? `The Gateway names GatewayClass ${code(gatewayClassName)}, which does not exist.`
        : `The controller of GatewayClass ${code(gatewayClassName)} has not accepted the Gateway.`,
      evidence: evidence('spec.gatewayClassName', gatewayClassName),
      next: listStep('gatewayclasses', '', 'List the classes and their controllers'),
    }
  )
}
