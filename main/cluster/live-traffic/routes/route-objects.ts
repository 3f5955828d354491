import type { RouteSource } from '../../../../preload/contract/topics/routing.ts'
import type { Ingress, IngressClass } from '../../../api/generated/types.ts'
import { ingressClassKind } from '../../../api/kinds/networking/ingress-class.ts'
import { ingressKind } from '../../../api/kinds/networking/ingress.ts'
import type { ConditionLike } from '../../../api/machinery/conditions.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import type { ObjectCache } from '../../../api/kinds/object-cache.ts'

/** What Ingresses and HTTPRoutes themselves say, for those that are in no proxy's table. */

const group = 'gateway.networking.k8s.io'
export const routeKinds = { Ingress: ingressKind, HTTPRoute: { group, kind: 'HTTPRoute' } } as const

interface HttpRoute extends KubeObject {
  readonly spec?: {
    readonly parentRefs?: readonly { kind?: string; namespace?: string; name: string }[]
    readonly hostnames?: readonly string[]
    readonly rules?: readonly {
      readonly matches?: readonly { path?: { value?: string }; method?: string; headers?: []; queryParams?: [] }[]
    }[]
  }
  readonly status?: { readonly parents?: readonly { readonly conditions?: readonly ConditionLike[] }[] }
}

interface Gateway extends KubeObject {
  readonly spec?: { readonly gatewayClassName?: string }
}

export const sourceOf = ({ kind = '', metadata: { namespace = '', name } }: KubeObject): RouteSource => ({
  kind,
  namespace,
  name,
})

export function listRoutes(objects: ObjectCache): KubeObject[] {
  return Object.values(routeKinds).flatMap((kind) => objects.list(kind))
}

export function parentsOf({ metadata, spec }: HttpRoute): RouteSource[] {
  return (spec?.parentRefs ?? [])
    .filter(({ kind = 'Gateway' }) => kind === 'Gateway')
    .map(({ namespace = metadata.namespace ?? '', name }) => ({ kind: 'Gateway', namespace, name }))
}

/** The host and path of the first rule that a plain GET matches, or of the first rule for `wantedHost`. */
export function firstRequest(route: KubeObject, wantedHost?: string): { host: string | undefined; path: string } {
  // For a regular expression, use the text before its first operator.
  const literal = (path = ''): string => path.replace(/^\^/, '').replace(/\.?[(*[$?+\\].*$/, '') || '/'
  if (route.kind === 'Ingress') {
    const rules = (route as Ingress).spec?.rules ?? []
    const rule = rules.find(({ host }) => host === wantedHost) ?? rules[0]
    return { host: wantedHost ?? rule?.host, path: literal(rule?.http?.paths[0]?.path) }
  }
  const { hostnames, rules = [] } = (route as HttpRoute).spec ?? {}
  const matches = rules.flatMap((rule) => rule.matches ?? [])
  const plain = matches.find(({ headers, queryParams, method = 'GET' }) => !headers && !queryParams && method === 'GET')
  return { host: wantedHost ?? hostnames?.[0], path: literal((plain ?? matches[0])?.path?.value) }
}

/** A clause that says why no running proxy has the object's rules. */
export function whyUnserved(route: KubeObject, objects: ObjectCache): string {
  return route.kind === 'Ingress' ? unservedIngress(route, objects) : unservedRoute(route, objects)
}

function unservedIngress({ metadata, spec }: Ingress, objects: ObjectCache): string {
  const annotated = metadata.annotations?.['kubernetes.io/ingress.class']
  const name = spec?.ingressClassName
  if (name === undefined)
    return annotated === undefined
      ? 'it has no ingressClassName, and no running controller serves Ingresses without one'
      : `no running controller serves the class ${annotated} of its annotation`
  const found = objects.get<IngressClass>(ingressClassKind, undefined, name)
  if (!found) return `its IngressClass ${name} does not exist`
  return `its IngressClass ${name} names the controller ${found.spec?.controller}, which is not running or has not loaded it`
}

function unservedRoute(route: HttpRoute, objects: ObjectCache): string {
  const parents = parentsOf(route)
  if (parents.length === 0) return 'its parentRefs name no Gateway'
  const refused = (route.status?.parents ?? [])
    .flatMap(({ conditions = [] }) => conditions)
    .find(({ type, status }) => type === 'Accepted' && status === 'False')
  if (refused) return `its Gateway does not accept it (${[refused.reason, refused.message].filter(Boolean).join(': ')})`
  const [gateway] = parents.flatMap(
    ({ namespace, name }) => objects.get<Gateway>({ group, kind: 'Gateway' }, namespace, name) ?? [],
  )
  if (!gateway) return `its Gateway ${parents[0]!.namespace}/${parents[0]!.name} does not exist`
  const className = gateway.spec?.gatewayClassName ?? ''
  return objects.get({ group, kind: 'GatewayClass' }, undefined, className)
    ? `no running proxy of Gateway ${gateway.metadata.name} has loaded it`
    : `the GatewayClass ${className} of its Gateway does not exist`
}
