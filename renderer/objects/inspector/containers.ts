import type { ApiObject } from '../../../main/explain/objects/object.ts'

/** An object's container names, with init containers last. Empty if it has none. */
export function containersOf(object: ApiObject): readonly string[] {
  const spec = object.spec as
    { containers?: readonly { name: string }[]; initContainers?: readonly { name: string }[] } | undefined
  return [...(spec?.containers ?? []), ...(spec?.initContainers ?? [])].map((container) => container.name)
}
