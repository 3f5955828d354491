import { typeFrom } from '../../../main/explain/objects/relations/object-reader.ts'
import type { ApiObject, ObjectReference } from '../../../main/explain/objects/object.ts'

/** Reads `Kind[.group]/[namespace/]name`. */
export function parseInspected(text: string): ObjectReference {
  const [type = '', ...path] = text.split('/')
  return { ...typeFrom(type), name: path.pop() ?? '', namespace: path.pop() ?? '' }
}

/** The object of that name. For a name that ends in `*`, the newest match, and one that is not being deleted first. */
export function matchInspected({ name }: ObjectReference, objects: readonly ApiObject[]): ApiObject | undefined {
  if (!name.endsWith('*')) return objects.find(({ metadata }) => metadata.name === name)
  const rank = ({ metadata }: ApiObject): string => `${metadata.deletionTimestamp ? 0 : 1}${metadata.creationTimestamp}`
  return objects
    .filter(({ metadata }) => metadata.name.startsWith(name.slice(0, -1)))
    .sort((a, b) => rank(a).localeCompare(rank(b)))
    .at(-1)
}
