import type { Ingress } from '../../../api/generated/types.ts'
import type { Unstructured } from '../../../api/machinery/object.ts'
import { gatewayGroup, type ObjectName } from './lab-reader.ts'

interface Reference {
  readonly group?: string
  readonly kind?: string
  readonly name: string
  readonly namespace?: string
}

interface GatewaySpec {
  readonly parentRefs?: readonly Reference[]
  readonly rules?: readonly { readonly backendRefs?: readonly Reference[] }[]
  readonly gatewayClassName?: string
  readonly listeners?: readonly { readonly tls?: { readonly certificateRefs?: readonly Reference[] } }[]
}

type HasService = (namespace: string, name: string) => boolean

/** The part of an Ingress or HTTPRoute that leads to the given Services, or undefined if none does. */
export function routeTo(route: Unstructured, hasService: HasService): Unstructured | undefined {
  return route.kind === 'Ingress' ? ingressTo(route, hasService) : httpRouteTo(route, hasService)
}

/** The objects that an HTTPRoute or a Gateway names, apart from backends. */
export function gatewayReferences(object: Unstructured): ObjectName[] {
  const { parentRefs = [], gatewayClassName, listeners = [] } = (object['spec'] ?? {}) as GatewaySpec
  const { namespace } = object.metadata
  return [
    ...parentRefs.map((parent) => ({ group: gatewayGroup, kind: 'Gateway', namespace, ...parent })),
    ...(gatewayClassName ? [{ group: gatewayGroup, kind: 'GatewayClass', name: gatewayClassName }] : []),
    ...listeners
      .flatMap(({ tls }) => tls?.certificateRefs ?? [])
      .map((certificate) => ({ group: '', kind: 'Secret', namespace, ...certificate })),
  ]
}

function ingressTo(ingress: Unstructured, hasService: HasService): Unstructured | undefined {
  const { defaultBackend, rules: all = [], ...spec } = (ingress as Ingress).spec ?? {}
  const isKept = (backend: typeof defaultBackend): boolean =>
    hasService(ingress.metadata.namespace!, backend?.service?.name ?? '')
  const rules = all
    .map((rule) => ({ ...rule, http: { paths: (rule.http?.paths ?? []).filter(({ backend }) => isKept(backend)) } }))
    .filter(({ http }) => http.paths.length > 0)
  if (rules.length === 0 && !isKept(defaultBackend)) return undefined
  return { ...ingress, spec: { ...spec, ...(isKept(defaultBackend) && { defaultBackend }), rules } }
}

function httpRouteTo(route: Unstructured, hasService: HasService): Unstructured | undefined {
  const spec = (route['spec'] ?? {}) as GatewaySpec
  const isKept = ({ kind = 'Service', namespace = route.metadata.namespace!, name }: Reference): boolean =>
    kind === 'Service' && hasService(namespace, name)
  const rules = (spec.rules ?? [])
    .map((rule) => ({ ...rule, backendRefs: (rule.backendRefs ?? []).filter(isKept) }))
    .filter(({ backendRefs }) => backendRefs.length > 0)
  return rules.length > 0 ? { ...route, spec: { ...spec, rules } } : undefined
}
