import type { LabelSelector } from '../../api/generated/types.ts'
import { defineKind, type Kind } from '../../api/kinds/kind.ts'
import { isDns1123Subdomain } from '../../api/machinery/names.ts'
import type { KubeObject } from '../../api/machinery/object.ts'

export interface IpAddressPool extends KubeObject {
  readonly spec: {
    /** CIDRs, or ranges such as `10.0.0.1-10.0.0.9`. */
    readonly addresses: readonly string[]
    readonly autoAssign?: boolean
    readonly avoidBuggyIPs?: boolean
    readonly serviceAllocation?: {
      readonly priority?: number
      readonly namespaces?: readonly string[]
      readonly namespaceSelectors?: readonly LabelSelector[]
      readonly serviceSelectors?: readonly LabelSelector[]
    }
  }
}

export interface L2Advertisement extends KubeObject {
  readonly spec?: {
    readonly ipAddressPools?: readonly string[]
    readonly ipAddressPoolSelectors?: readonly LabelSelector[]
    readonly nodeSelectors?: readonly LabelSelector[]
  }
}

function customKind<T extends KubeObject>(kind: string, plural: string): Kind<T> {
  const strategy = { validateName: isDns1123Subdomain }
  return defineKind<T>({
    group: 'metallb.io',
    version: 'v1beta1',
    kind,
    plural,
    namespaced: true,
    schema: '',
    strategy,
  })
}

export const poolKind = customKind<IpAddressPool>('IPAddressPool', 'ipaddresspools')
export const advertisementKind = customKind<L2Advertisement>('L2Advertisement', 'l2advertisements')

export const poolAnnotation = 'metallb.io/ip-allocated-from-pool'
