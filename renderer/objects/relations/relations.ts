import { declaredKinds } from '../../shared/api/kinds.ts'
import {
  referenceTo,
  sameReference,
  type ApiObject,
  type ObjectReference,
} from '../../../main/explain/objects/object.ts'
import { typeOf, type ObjectReader } from '../../../main/explain/objects/relations/object-reader.ts'
import { dependentsOf, findOwner, ownedTypesOf, ownersOf } from './ownership.ts'
import { podOf, templatePathOf } from '../../../main/explain/objects/relations/pod-template.ts'
import { nearMisses, type NearMiss } from '../../../main/explain/objects/relations/selector-search.ts'
import {
  labelQueryOf,
  matchesQuery,
  selectorTypesOf,
  type LabelQuery,
} from '../../../main/explain/objects/relations/selectors.ts'
import { crossesNamespaces, userTypesOf, usesOf, type Use } from '../../../main/explain/objects/relations/uses.ts'

export interface Related {
  readonly reference: ObjectReference
  /** `null` if it does not exist, and `undefined` if that is not known. */
  readonly object: ApiObject | null | undefined
  readonly role?: string
  readonly optional?: boolean
}

export interface Relations {
  readonly ownedBy: readonly Related[]
  readonly owns: readonly Related[]
  readonly selects: readonly Related[]
  readonly selectedBy: readonly Related[]
  readonly uses: readonly Related[]
  readonly usedBy: readonly Related[]
  /** Set when the object's selector is known to match nothing. */
  readonly unmatched?: { readonly query: LabelQuery; readonly nearest: readonly NearMiss[] }
}

const related = (object: ApiObject): Related => ({ reference: referenceTo(object), object })
const cachedUses = new WeakMap<ApiObject, readonly Use[]>()

/** Whether a string occurs in a JSON value. Much cheaper than collecting each of thousands of pods' references. */
function mentions(value: unknown, name: string): boolean {
  if (typeof value !== 'object' || value === null) return value === name
  for (const key in value) if (mentions((value as Record<string, unknown>)[key], name)) return true
  return false
}

/** Each list's latest search, so that a change to one kind does not search the others again. */
const searches = new WeakMap<readonly ApiObject[], { target: ObjectReference; users: Related[] }>()

function usersIn(list: readonly ApiObject[], target: ObjectReference, reader: ObjectReader): Related[] {
  const before = searches.get(list)
  if (before && sameReference(before.target, target)) return before.users
  const users: Related[] = []
  for (const user of list) {
    if (user.kind === 'Pod' && !mentions(user.spec, target.name) && !target.name.startsWith(user.metadata.name))
      continue
    if (!cachedUses.has(user)) cachedUses.set(user, usesOf(user, reader))
    const use = cachedUses.get(user)!.find(({ reference }) => sameReference(reference, target))
    if (use) users.push({ ...related(user), role: use.role })
  }
  searches.set(list, { target, users })
  return users
}

export function usersOf(object: ApiObject, reader: ObjectReader, types = userTypesOf(object)): Related[] {
  // References come from the kinds' declarations, so nothing may be cached before those load.
  if (declaredKinds().length === 0) return []
  const target = referenceTo(object)
  return types.flatMap((type) =>
    usersIn(reader.listOf(type, crossesNamespaces(type) ? '' : target.namespace) ?? [], target, reader),
  )
}

/** For a workload, what selects the pods of its template. */
export function selectorsOf(object: ApiObject, reader: ObjectReader): Related[] {
  const target = podOf(object) ?? object
  return selectorTypesOf(typeOf(target))
    .flatMap((type) => reader.listOf(type, object.metadata.namespace) ?? [])
    .filter((each) => matchesQuery(labelQueryOf(each), target))
    .map(related)
}

function selectionOf(object: ApiObject, reader: ObjectReader): Pick<Relations, 'selects' | 'unmatched'> {
  const query = labelQueryOf(object)
  const candidates = query && reader.listOf(query.type, object.metadata.namespace)
  const selects = (candidates ?? []).filter((each) => matchesQuery(query, each)).map(related)
  // A workload creates the pods that it selects, so having none is no fault of its selector.
  if (!query || !candidates || selects.length > 0 || templatePathOf(object)) return { selects }
  return { selects, unmatched: { query, nearest: nearMisses(query.selectors[0]!, candidates) } }
}

export const usedObjectsOf = (object: ApiObject, reader: ObjectReader): Related[] =>
  usesOf(object, reader).map((use) => ({ ...use, object: reader.objectAt(use.reference) }))

/** An object's links in both directions, for the inspector and the map's close-up. */
export function findRelations(object: ApiObject, reader: ObjectReader): Relations {
  return {
    ownedBy: ownersOf(object, reader).map((owner) => ({
      reference: owner.reference,
      object: findOwner(owner, reader),
      role: owner.controller ? 'controller' : undefined,
    })),
    owns: dependentsOf(object, ownedTypesOf(object, reader), reader).map(related),
    ...selectionOf(object, reader),
    selectedBy: selectorsOf(object, reader),
    uses: usedObjectsOf(object, reader),
    usedBy: usersOf(object, reader),
  }
}
