import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { typeOf } from '../../../main/explain/objects/relations/object-reader.ts'

/** Finds the lab's machine behind a Node. Other kinds, and a real cluster's nodes, have none. */
export const machineOf = <Machine extends { readonly name: string }>(
  object: ApiObject,
  machines: readonly Machine[],
): Machine | undefined =>
  typeOf(object) === 'Node' ? machines.find(({ name }) => name === object.metadata.name) : undefined
