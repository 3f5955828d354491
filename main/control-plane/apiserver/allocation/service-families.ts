import type { Service } from '../../../api/generated/types.ts'
import { clusterIpErrors } from '../../../api/kinds/core/service/service-validation.ts'
import { fieldInvalid, fieldPath, type FieldError } from '../../../api/machinery/field-error.ts'

export type IpFamily = 'IPv4' | 'IPv6'

const at = fieldPath('spec')
const policyAt = at.child('ipFamilyPolicy')

/**
 * Sets a Service's IP families from its spec, its previous version and the cluster's `families` (primary first).
 * Mutates the Service and returns validation errors. Follows upstream's initIPFamilyFields.
 */
export function initIpFamilies(
  service: Service,
  old: Service | undefined,
  families: readonly IpFamily[],
): FieldError[] {
  const spec = (service.spec ??= {})
  if (isSettledPreference(service, old)) return []
  const isSelectorless = spec.clusterIP === 'None' && Object.keys(spec.selector ?? {}).length === 0
  spec.ipFamilyPolicy ??= old?.spec?.ipFamilyPolicy ?? (isSelectorless ? 'RequireDualStack' : 'SingleStack')
  const wrong = clusterIpErrors(spec)
  if (wrong.length > 0) return wrong

  const errors = old ? reductionErrors(service, old) : []
  const isSingle = spec.ipFamilyPolicy === 'SingleStack'
  if (isSingle && spec.clusterIPs?.length === 2)
    errors.push(
      fieldInvalid(
        policyAt,
        spec.ipFamilyPolicy,
        "must be 'RequireDualStack' or 'PreferDualStack' when multiple cluster IPs are specified",
      ),
    )
  if (isSingle && spec.ipFamilies?.length === 2)
    errors.push(
      fieldInvalid(
        policyAt,
        spec.ipFamilyPolicy,
        "must be 'RequireDualStack' or 'PreferDualStack' when multiple IP families are specified",
      ),
    )
  const chosen = [...((spec.ipFamilies ?? []) as IpFamily[])]
  for (const [index, address] of (spec.clusterIPs ?? []).entries()) {
    if (address === 'None') break
    if (index < chosen.length) continue
    const family = familyOf(address)
    if (families.includes(family)) chosen.push(family)
    else
      errors.push(
        fieldInvalid(
          at.child('clusterIPs').index(index),
          spec.clusterIPs,
          `${family} is not configured on this cluster`,
        ),
      )
  }
  if (errors.length > 0) return errors

  // A headless Service without a selector may use any families, regardless of the cluster's.
  if (!isSelectorless) {
    if (spec.ipFamilyPolicy === 'RequireDualStack' && families.length < 2)
      errors.push(fieldInvalid(policyAt, spec.ipFamilyPolicy, 'this cluster is not configured for dual-stack services'))
    for (const [index, family] of chosen.entries())
      if (!families.includes(family))
        errors.push(fieldInvalid(at.child('ipFamilies').index(index), family, 'not configured on this cluster'))
    if (errors.length > 0) return errors
  }
  if (chosen.length === 0) chosen.push(families[0]!)
  if (chosen.length === 1 && !isSingle && (isSelectorless || families.length === 2))
    chosen.push(chosen[0] === 'IPv4' ? 'IPv6' : 'IPv4')
  spec.ipFamilies = chosen
  return []
}

/** An unchanged PreferDualStack Service keeps its families, even if the cluster has since become dual-stack. */
function isSettledPreference({ spec = {} }: Service, old: Service | undefined): boolean {
  const was = old?.spec
  return (
    was !== undefined &&
    was.type === spec.type &&
    spec.ipFamilyPolicy === 'PreferDualStack' &&
    (was.ipFamilyPolicy ?? 'PreferDualStack') === 'PreferDualStack' &&
    isSame(spec.clusterIPs, was.clusterIPs) &&
    isSame(spec.ipFamilies, was.ipFamilies)
  )
}

/**
 * Switching to SingleStack drops the secondary address and family if they are otherwise unchanged. A dual-stack Service
 * cannot drop them.
 */
function reductionErrors({ spec = {} }: Service, { spec: was = {} }: Service): FieldError[] {
  if (spec.ipFamilyPolicy === 'SingleStack') {
    if (isSame(spec.clusterIPs, was.clusterIPs)) spec.clusterIPs = spec.clusterIPs?.slice(0, 1)
    if (isSame(spec.ipFamilies, was.ipFamilies)) spec.ipFamilies = spec.ipFamilies?.slice(0, 1)
    return []
  }
  const isReduced = (now: readonly string[] = [], before: readonly string[] = []): boolean =>
    now.length > 0 && now.length < before.length
  return [
    ...(isReduced(spec.clusterIPs, was.clusterIPs)
      ? [fieldInvalid(policyAt, spec.ipFamilyPolicy, "must be 'SingleStack' to release the secondary cluster IP")]
      : []),
    ...(isReduced(spec.ipFamilies, was.ipFamilies)
      ? [fieldInvalid(policyAt, spec.ipFamilyPolicy, "must be 'SingleStack' to release the secondary IP family")]
      : []),
  ]
}

function isSame(a: readonly string[] = [], b: readonly string[] = []): boolean {
  return a.length === b.length && a.every((each, index) => each === b[index])
}

export function familyOf(address: string): IpFamily {
  return address.includes(':') ? 'IPv6' : 'IPv4'
}
