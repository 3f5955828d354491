import type { Service } from '../../../generated/types.ts'
import { fieldPath } from '../../../machinery/field-error.ts'
import { cidrWarnings } from '../../networking/ip-ranges.ts'
import { ipWarnings } from '../fields/ip-validation.ts'
import { isServed } from '../../serving-release.ts'

const externalIpsWarning = { since: '1.36' } as const

/** Warnings about ignored, deprecated and non-canonical Service fields. */
export function serviceWarnings({ spec = {}, metadata }: Service): string[] {
  const { type, clusterIP, clusterIPs = [], externalIPs = [], loadBalancerIP } = spec
  const at = fieldPath('spec')
  const isHeadless = type === 'ClusterIP' && clusterIP === 'None'
  const isExternalName = type === 'ExternalName'
  const warnings: string[] = []
  if (metadata.annotations?.['service.kubernetes.io/topology-aware-hints'] !== undefined) {
    warnings.push(
      'annotation service.kubernetes.io/topology-aware-hints is deprecated, please use service.kubernetes.io/topology-mode instead',
    )
  }
  if (clusterIP && clusterIP !== 'None')
    warnings.push(...clusterIPs.flatMap((ip, index) => ipWarnings(ip, at.child('clusterIPs').index(index))))
  if (isHeadless) {
    if (loadBalancerIP) warnings.push('spec.loadBalancerIP is ignored for headless services')
    if (externalIPs.length > 0) warnings.push('spec.externalIPs is ignored for headless services')
    if (spec.sessionAffinity !== 'None') warnings.push('spec.SessionAffinity is ignored for headless services')
  }
  warnings.push(...externalIPs.flatMap((ip, index) => ipWarnings(ip, at.child('externalIPs').index(index))))
  if (externalIPs.length > 0 && !isHeadless && !isExternalName && isServed(externalIpsWarning))
    warnings.push('spec.externalIPs is deprecated and may no longer be implemented in some clusters')
  if (loadBalancerIP) warnings.push(...ipWarnings(loadBalancerIP, at.child('loadBalancerIP')))
  warnings.push(
    ...(spec.loadBalancerSourceRanges ?? []).flatMap((range, index) =>
      cidrWarnings(range, at.child('loadBalancerSourceRanges').index(index)),
    ),
  )
  if (isExternalName && externalIPs.length > 0)
    warnings.push('spec.externalIPs is ignored when spec.type is "ExternalName"')
  if (!isExternalName && spec.externalName)
    warnings.push('spec.externalName is ignored when spec.type is not "ExternalName"')
  if (spec.trafficDistribution === 'PreferClose')
    warnings.push('spec.trafficDistribution: "PreferClose" is deprecated; use "PreferSameZone"')
  return warnings
}
