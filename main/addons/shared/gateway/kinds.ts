import type { LabelSelector } from '../../../api/generated/types.ts'
import { defineKind, type Kind } from '../../../api/kinds/kind.ts'
import type { ConditionLike } from '../../../api/machinery/conditions.ts'
import { isDns1123Subdomain } from '../../../api/machinery/names.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'

export const gatewayGroup = 'gateway.networking.k8s.io'

// Fields that every release's CRDs default are not optional here.

export interface Reference {
  readonly group: string
  readonly kind: string
  readonly name: string
  readonly namespace?: string
  readonly port?: number
  readonly sectionName?: string
}

export interface Condition extends ConditionLike {
  observedGeneration?: number
}

export interface Conditions {
  readonly conditions?: readonly Condition[]
}

export interface GatewayClass extends KubeObject {
  readonly spec: { readonly controllerName: string; readonly parametersRef?: Reference }
  readonly status?: Conditions & { readonly supportedFeatures?: readonly unknown[] }
}

export interface Listener {
  readonly name: string
  readonly port: number
  readonly protocol: string
  readonly hostname?: string
  readonly tls?: {
    readonly mode?: string
    readonly certificateRefs?: readonly Reference[]
    readonly options?: Readonly<Record<string, string>>
  }
  readonly allowedRoutes?: {
    readonly namespaces?: { readonly from: string; readonly selector?: LabelSelector }
    readonly kinds?: readonly { readonly group?: string; readonly kind: string }[]
  }
}

export interface Address {
  readonly type: string
  readonly value?: string
}

interface FrontendTls {
  readonly validation?: object
}

export interface Gateway extends KubeObject {
  readonly spec: {
    readonly gatewayClassName: string
    readonly listeners: readonly Listener[]
    readonly addresses?: readonly Address[]
    readonly infrastructure?: {
      readonly labels?: Readonly<Record<string, string>>
      readonly annotations?: Readonly<Record<string, string>>
      readonly parametersRef?: Reference
    }
    readonly tls?: {
      readonly backend?: { readonly clientCertificateRef?: Reference }
      readonly frontend?: {
        readonly default?: FrontendTls
        readonly perPort?: readonly { readonly port: number; readonly tls: FrontendTls }[]
      }
    }
    readonly defaultScope?: string
  }
  readonly status?: Conditions & {
    readonly addresses?: readonly Address[]
    readonly listeners?: readonly (Conditions & { readonly name: string })[]
  }
}

export interface ListenerSet extends KubeObject {
  readonly spec: { readonly parentRef: Reference }
  readonly status?: Conditions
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

export interface Cors {
  readonly allowOrigins?: readonly string[]
  readonly allowMethods?: readonly string[]
  readonly allowHeaders?: readonly string[]
  readonly exposeHeaders?: readonly string[]
  readonly allowCredentials?: boolean
  readonly maxAge?: number
}

export interface Filter {
  readonly type: string
  readonly requestHeaderModifier?: HeaderModifier
  readonly responseHeaderModifier?: HeaderModifier
  readonly urlRewrite?: Rewrite
  readonly requestRedirect?: Rewrite & { readonly scheme?: string; readonly port?: number; readonly statusCode: number }
  readonly requestMirror?: {
    readonly backendRef: Reference
    readonly percent?: number
    readonly fraction?: { readonly numerator: number; readonly denominator?: number }
  }
  readonly cors?: Cors
  readonly extensionRef?: Reference
}

export interface BackendRef extends Reference {
  readonly weight: number
  readonly filters?: readonly Filter[]
}

export interface Rule {
  readonly name?: string
  readonly matches?: readonly Match[]
  readonly filters?: readonly Filter[]
  readonly backendRefs?: readonly BackendRef[]
  readonly timeouts?: { readonly request?: string; readonly backendRequest?: string }
}

export interface ParentStatus extends Conditions {
  readonly parentRef: Reference
  readonly controllerName: string
}

/** What routes of all kinds share. */
export interface Route extends KubeObject {
  readonly spec: { readonly parentRefs?: readonly Reference[]; readonly useDefaultGateways?: string }
  readonly status?: { readonly parents?: readonly ParentStatus[] }
}

export interface HttpRoute extends Route {
  readonly spec: Route['spec'] & { readonly hostnames?: readonly string[]; readonly rules?: readonly Rule[] }
}

export interface ReferenceGrant extends KubeObject {
  readonly spec: { readonly from: readonly Partial<Reference>[]; readonly to: readonly Partial<Reference>[] }
}

export interface AncestorStatus extends Conditions {
  readonly ancestorRef: Reference
  readonly controllerName: string
}

/** An object that attaches to others, in any of the three forms that implementations use. */
export interface Policy extends KubeObject {
  readonly spec?: {
    readonly targetRef?: Reference
    readonly targetRefs?: readonly Reference[]
    readonly targetSelectors?: readonly (LabelSelector & {
      readonly group?: string
      readonly kind: string
      readonly namespaces?: { readonly from: string }
    })[]
  }
  readonly status?: { readonly ancestors?: readonly AncestorStatus[] }
}

/** A kind whose CRD may be absent. It is watched in the version that the cluster serves. */
export interface OptionalKind {
  readonly group: string
  readonly kind: string
}

export function customKind<T extends KubeObject>(
  kind: string,
  plural: string,
  { group = gatewayGroup, version = 'v1', namespaced = true } = {},
): Kind<T> {
  const strategy = { validateName: isDns1123Subdomain }
  return defineKind<T>({ group, version, kind, plural, namespaced, schema: '', strategy })
}

export const gatewayClassKind = customKind<GatewayClass>('GatewayClass', 'gatewayclasses', { namespaced: false })
export const gatewayKind = customKind<Gateway>('Gateway', 'gateways')
export const httpRouteKind = customKind<HttpRoute>('HTTPRoute', 'httproutes')
// Releases before 1.5 serve it only as v1beta1.
export const referenceGrantKind = customKind<ReferenceGrant>('ReferenceGrant', 'referencegrants', {
  version: 'v1beta1',
})

const experimentalGroup = 'gateway.networking.x-k8s.io'

export const otherRouteKinds: readonly OptionalKind[] = ['GRPCRoute', 'TLSRoute', 'TCPRoute', 'UDPRoute'].map(
  (kind) => ({ group: gatewayGroup, kind }),
)
export const listenerSetKinds: readonly OptionalKind[] = [
  { group: gatewayGroup, kind: 'ListenerSet' },
  { group: experimentalGroup, kind: 'XListenerSet' },
]
export const backendPolicyKinds: readonly OptionalKind[] = [
  { group: gatewayGroup, kind: 'BackendTLSPolicy' },
  { group: gatewayGroup, kind: 'BackendLBPolicy' },
  { group: experimentalGroup, kind: 'XBackendTrafficPolicy' },
]
