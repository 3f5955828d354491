import type { ObjectReference } from '../../../main/explain/objects/object.ts'
import { typeFrom, typeName } from '../../../main/explain/objects/relations/object-reader.ts'
import type { Place } from '../../shared/stores/navigation.ts'

/** What follows `map/application` in a route. */
export type ApplicationRoute =
  | { readonly type: 'whole' }
  /** Every namespace is folded. */
  | { readonly type: 'namespaces' }
  | { readonly type: 'corrections' }
  | { readonly type: 'in'; readonly namespace: string }
  | { readonly type: 'of'; readonly reference: ObjectReference }
  | { readonly type: 'call'; readonly from: string; readonly to: string }
  | { readonly type: 'policies'; readonly namespace: string | undefined }

export function applicationRouteOf([picture, type, first, second, third]: readonly string[]): ApplicationRoute {
  if (picture !== 'application') return { type: 'whole' }
  if (type === 'namespaces' || type === 'corrections') return { type }
  if (type === 'policies') return { type, namespace: first }
  if (type === 'in' && first) return { type, namespace: first }
  if (type === 'call' && first && second) return { type, from: first, to: second }
  if (type !== 'of' || !first || !second || !third) return { type: 'whole' }
  return { type, reference: { ...typeFrom(third), namespace: first === '*' ? '' : first, name: second } }
}

export const applicationPlace = (...path: string[]): Place => ({ view: 'map', path: ['application', ...path] })

export const closeUpPlace = (reference: ObjectReference): Place =>
  applicationPlace('of', reference.namespace || '*', reference.name, typeName(reference))
