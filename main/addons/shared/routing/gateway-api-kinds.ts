import type { LabelSelector } from '../../../api/generated/types.ts'
import { defineKind, type Kind } from '../../../api/kinds/kind.ts'
import type { ConditionLike } from '../../../api/machinery/conditions.ts'
import { isDns1123Subdomain } from '../../../api/machinery/names.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'

export const gatewayGroup = 'gateway.networking.k8s.io'
export const controllerName = 'orrery.example/gateway-controller'
/** The label on a Gateway's Service that holds the Gateway's UID. */
export const ownerLabel = 'orrery.example/gateway-uid'

// Fields that the CRDs default are not optional here.

export interface Reference {
  readonly group: string
  readonly kind: string
  readonly name: string
  readonly namespace?: string
  readonly port?: number
  readonly sectionName?: string
}

export interface Conditions {
  readonly conditions?: readonly ConditionLike[]
}

export interface GatewayClass extends KubeObject {
  readonly spec: { readonly controllerName: string }
  readonly status?: Conditions
}

export interface Listener {
  readonly name: string
  readonly port: number
  readonly protocol: string
  readonly hostname?: string
  readonly tls?: { readonly certificateRefs?: readonly Reference[] }
  readonly allowedRoutes?: {
    readonly namespaces?: { readonly from: string; readonly selector?: LabelSelector }
    readonly kinds?: readonly { readonly kind: string }[]
  }
}

export interface Gateway extends KubeObject {
  readonly spec: { readonly gatewayClassName: string; readonly listeners: readonly Listener[] }
  readonly status?: Conditions & { readonly listeners?: readonly (Conditions & { readonly name: string })[] }
}

export interface ValueMatch {
  readonly type: string
  readonly value: string
}

export interface Match {
  readonly path: ValueMatch
  readonly method?: string
  readonly headers?: readonly (ValueMatch & { readonly name: string })[]
  readonly queryParams?: readonly (ValueMatch & { readonly name: string })[]
}

export interface HeaderModifier {
  readonly set?: readonly { readonly name: string; readonly value: string }[]
  readonly add?: readonly { readonly name: string; readonly value: string }[]
  readonly remove?: readonly string[]
}

export interface Rewrite {
  readonly hostname?: string
  readonly path?: { readonly replaceFullPath?: string; readonly replacePrefixMatch?: string }
}

export interface Filter {
  readonly type: string
  readonly requestHeaderModifier?: HeaderModifier
  readonly responseHeaderModifier?: HeaderModifier
  readonly urlRewrite?: Rewrite
  readonly requestRedirect?: Rewrite & { readonly scheme?: string; readonly port?: number; readonly statusCode: number }
}

export interface BackendRef extends Reference {
  readonly weight: number
}

export interface Rule {
  readonly matches?: readonly Match[]
  readonly filters?: readonly Filter[]
  readonly backendRefs?: readonly BackendRef[]
}

export interface HttpRoute extends KubeObject {
  readonly spec: {
    readonly parentRefs?: readonly Reference[]
    readonly hostnames?: readonly string[]
    readonly rules?: readonly Rule[]
  }
  readonly status?: {
    readonly parents?: readonly (Conditions & { readonly parentRef: Reference; readonly controllerName: string })[]
  }
}

export interface ReferenceGrant extends KubeObject {
  readonly spec: { readonly from: readonly Partial<Reference>[]; readonly to: readonly Partial<Reference>[] }
}

function customKind<T extends KubeObject>(kind: string, plural: string, version = 'v1'): Kind<T> {
  const namespaced = kind !== 'GatewayClass'
  const strategy = { validateName: isDns1123Subdomain }
  return defineKind<T>({ group: gatewayGroup, version, kind, plural, namespaced, schema: '', strategy })
}

export const gatewayClassKind = customKind<GatewayClass>('GatewayClass', 'gatewayclasses')
export const gatewayKind = customKind<Gateway>('Gateway', 'gateways')
export const httpRouteKind = customKind<HttpRoute>('HTTPRoute', 'httproutes')
export const referenceGrantKind = customKind<ReferenceGrant>('ReferenceGrant', 'referencegrants', 'v1beta1')
