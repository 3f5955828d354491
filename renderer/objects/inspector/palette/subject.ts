import type { Pod } from '../../../../main/api/generated/types.ts'
import { groupBy } from '../../../../main/explain/objects/group-by.ts'
import { keyOf, referenceTo, type ApiObject } from '../../../../main/explain/objects/object.ts'
import { templatePathOf } from '../../../../main/explain/objects/relations/pod-template.ts'
import type { Search, SearchDocument } from '../../../../main/explain/search/search.ts'
import { kindTerm } from '../../../../main/explain/search/terms.ts'
import { nameTerm, type Wish } from '../../../../main/explain/search/wish.ts'
import type { ObjectIndex } from './object-index.ts'

export const idOf = (object: ApiObject): string => keyOf(referenceTo(object))
export const titleOf = ({ kind, metadata: { name } }: ApiObject): string => (kind === 'Node' ? name : `${kind} ${name}`)
export const placeOf = ({ kind, metadata: { namespace } }: ApiObject): string => (namespace ? `in ${namespace}` : kind)

/** People say "pod" for its workload, and the reverse. */
export function kindTermsOf(object: ApiObject): string[] {
  if (object.kind === 'Pod') return ['pod', 'deployment']
  return [kindTerm(object.kind), ...(templatePathOf(object) ? ['pod', 'deployment'] : [])]
}

/** The terms of a wish that may stand for an object: its kind, its name and its namespace. */
export function subjectTerms(wish: Wish, index: ObjectIndex, object: ApiObject): string[] {
  const { uid, namespace } = object.metadata
  const means = (name: string): boolean =>
    name === namespace || index.named(name).some(({ metadata }) => metadata.uid === uid)
  return [...kindTermsOf(object), ...wish.names.filter(means).map(nameTerm)]
}

/** The terms of the objects that a wish names. */
export function namedTerms(wish: Wish, index: ObjectIndex): string[] {
  return [...wish.names.map(nameTerm), ...new Set(wish.names.flatMap(index.named).flatMap(kindTermsOf))]
}

/** The names of two workloads, as in "can web reach api". The second is the one that is called. */
export function pairOf({ names }: Wish, index: ObjectIndex): readonly string[] {
  const workloads = names.filter((name) => index.named(name).some(({ kind }) => kind === 'Pod' || kind === 'Service'))
  return new Set(workloads.map((name) => index.named(name)[0])).size === 2 ? workloads : []
}

/** The objects that a wish may be about, by kind: those that it names, or else the user's. Kinds that it mentions come first. */
export function subjectsOf(search: Search, index: ObjectIndex, document: SearchDocument): (readonly ApiObject[])[] {
  const { names, terms } = search.wish
  const objects = names.flatMap(index.named)
  const isOnNamed = (pod: ApiObject): boolean => names.includes((pod as Pod).spec?.nodeName ?? '')
  const meansPodsThere = terms.includes('pod') && objects.every(({ kind }) => kind === 'Node')
  const there = meansPodsThere ? (index.byKind.get('Pod') ?? []).filter(isOnNamed) : []
  const named = groupBy([...new Set([...objects, ...there])], ({ kind }) => [kind])
  // A name may be an ordinary word, as "load" is in "load test" beside a load-generator.
  const mayBeAny = names.every((name) => search.termsIn(document).includes(nameTerm(name)))
  const rank = ([first]: readonly ApiObject[]): number =>
    terms.includes(kindTerm(first!.kind)) ? 0 : kindTermsOf(first!).some((kind) => terms.includes(kind)) ? 1 : 2
  return [named, ...(mayBeAny ? [index.byKind] : [])].flatMap((groups) =>
    [...groups.values()].sort((a, b) => rank(a) - rank(b)),
  )
}
