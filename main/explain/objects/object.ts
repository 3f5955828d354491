import type { ApiObject } from '../../../preload/contract/api-object.ts'

export type { ApiObject }

/** Identifies an object in links and in the inspector. */
export interface ObjectReference {
  readonly group: string
  readonly kind: string
  /** '' when cluster-scoped. */
  readonly namespace: string
  readonly name: string
}

export function referenceTo(object: ApiObject): ObjectReference {
  return {
    group: groupOf(object.apiVersion),
    kind: object.kind,
    namespace: object.metadata.namespace ?? '',
    name: object.metadata.name,
  }
}

export function groupOf(apiVersion: string): string {
  const slash = apiVersion.indexOf('/')
  return slash < 0 ? '' : apiVersion.slice(0, slash)
}

export function sameReference(a: ObjectReference | undefined, b: ObjectReference | undefined): boolean {
  return !!a && !!b && a.kind === b.kind && a.name === b.name && a.namespace === b.namespace && a.group === b.group
}

/** `namespace/name`. */
export const nameKey = ({ metadata }: Pick<ApiObject, 'metadata'>): string =>
  `${metadata.namespace ?? ''}/${metadata.name}`

export function identityOf(object: ApiObject): string {
  return object.metadata.uid ?? nameKey(object)
}

export function keyOf({ group, kind, namespace, name }: ObjectReference): string {
  return `${group}/${kind}/${namespace}/${name}`
}

export const gatewayGroup = 'gateway.networking.k8s.io'

export const nodeReference = (name: string): ObjectReference => ({ group: '', kind: 'Node', namespace: '', name })
