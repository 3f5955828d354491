import type { Node } from '../../../generated/types.ts'
import { fieldDuplicate, fieldForbidden, fieldInvalid, fieldPath } from '../../../machinery/field-error.ts'
import type { FieldError } from '../../../machinery/field-error.ts'
import { internalForm } from '../../../machinery/internal-form.ts'
import { quote } from '../../../machinery/go-text.ts'
import { quantityError } from '../../../machinery/quantity.ts'
import { resourceAmountErrors } from '../fields/quantity-validation.ts'
import { cidrErrors, isIpv6 } from '../fields/ip-validation.ts'
import { cidrWarnings } from '../../networking/ip-ranges.ts'
import { validateTaints } from '../pod/toleration-validation.ts'

// Upstream reports taint errors under metadata, although taints are in the spec.
const taintsPath = fieldPath('metadata', 'taints')

export function validateNode(node: Node): FieldError[] {
  return [
    ...validateTaints(node.spec?.taints, taintsPath),
    ...capacityErrors(node),
    ...featureErrors(node),
    ...podCidrErrors(node),
  ]
}

function addressErrors(node: Node): FieldError[] {
  const errors: FieldError[] = []
  const addresses = new Set<string>()
  for (const [index, address] of (node.status?.addresses ?? []).entries()) {
    const key = `${address.type}/${address.address}`
    if (addresses.has(key))
      errors.push(
        fieldDuplicate(fieldPath('status', 'addresses').index(index), internalForm(address, 'core.NodeAddress')),
      )
    addresses.add(key)
  }
  return errors
}

function capacityErrors(node: Node): FieldError[] {
  const errors: FieldError[] = []
  for (const list of ['capacity', 'allocatable'] as const) {
    for (const [name, amount] of Object.entries(node.status?.[list] ?? {})) {
      const at = fieldPath('status', list, name)
      const wrong = quantityError(amount)
      if (wrong !== undefined) errors.push(fieldInvalid(at, amount, wrong))
      else errors.push(...resourceAmountErrors(name, amount, at))
    }
  }
  return errors
}

/** status.declaredFeatures must be sorted and unique. */
function featureErrors({ status }: Node): FieldError[] {
  const at = fieldPath('status', 'declaredFeatures')
  return (status?.declaredFeatures ?? []).flatMap((feature, index, all) => {
    const before = index > 0 ? all[index - 1]! : undefined
    return [
      ...(before === feature
        ? [fieldDuplicate(at.index(index), feature)]
        : before !== undefined && before > feature
          ? [fieldInvalid(at.index(index), feature, 'list must be sorted alphabetically')]
          : []),
      ...(/^[A-Z][a-zA-Z0-9]*(\/[a-zA-Z][a-zA-Z0-9]*)*$/.test(feature)
        ? []
        : [
            fieldInvalid(
              at.index(index),
              feature,
              `invalid feature name ${quote(feature)}: must start with an UpperCamelCase segment, with subsequent segments separated by '/' (e.g., MyFeature or MyFeature/mySubFeature), and contain only alphanumeric characters and slashes`,
            ),
          ]),
    ]
  })
}

function podCidrErrors(node: Node): FieldError[] {
  const at = fieldPath('spec', 'podCIDRs')
  const cidrs = node.spec?.podCIDRs ?? []
  const errors = cidrs.flatMap((cidr, index) =>
    cidrErrors(cidr).map((message) => fieldInvalid(at.index(index), cidr, message)),
  )
  const isPair = cidrs.length === 2 && isIpv6(cidrs[0]!.split('/')[0]!) !== isIpv6(cidrs[1]!.split('/')[0]!)
  if (cidrs.length > 1 && !isPair)
    errors.push(fieldInvalid(at, cidrs, 'may specify no more than one CIDR for each IP family'))
  return errors
}

/** Labels, taints and unschedulable can change. podCIDRs and providerID can be set only once. */
export function validateNodeUpdate(node: Node, old: Node): FieldError[] {
  return [...validateNode(node), ...validateNodeChange(node, old)]
}

/** Validation shared by node updates and status updates. */
export function validateNodeChange(node: Node, old: Node): FieldError[] {
  const errors = [...capacityErrors(node), ...featureErrors(node), ...addressErrors(node)]
  const oldCidrs = old.spec?.podCIDRs ?? []
  const cidrs = node.spec?.podCIDRs ?? []
  const cidrsChange = fieldForbidden(
    fieldPath('spec', 'podCIDRs'),
    'node updates may not change podCIDR except from "" to valid',
  )
  if (oldCidrs.length > 0) {
    if (oldCidrs.length !== cidrs.length) errors.push(cidrsChange)
    else for (const [index, cidr] of oldCidrs.entries()) if (cidr !== cidrs[index]) errors.push(cidrsChange)
  }
  if (old.spec?.providerID && old.spec.providerID !== node.spec?.providerID) {
    errors.push(
      fieldForbidden(fieldPath('spec', 'providerID'), 'node updates may not change providerID except from "" to valid'),
    )
  }
  errors.push(...validateTaints(node.spec?.taints, taintsPath))
  if ((old.spec?.externalID ?? '') !== (node.spec?.externalID ?? ''))
    errors.push(fieldForbidden(fieldPath('spec', 'externalID'), 'may not be updated'))
  return errors
}

export function nodeWarnings({ spec = {} }: Node): string[] {
  return [
    ...(spec.configSource ? ['spec.configSource: the feature is removed'] : []),
    ...(spec.externalID ? ['spec.externalID: this field is deprecated, and is unused by Kubernetes'] : []),
    ...(spec.podCIDRs ?? []).flatMap((range, index) => cidrWarnings(range, fieldPath('spec', 'podCIDRs').index(index))),
  ]
}
