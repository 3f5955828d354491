import { shallowRef } from 'vue'
import type { Cell, Health, Kind } from '../../../main/api/kinds/kind.ts'
import { commonHealth } from '../../../main/explain/objects/health.ts'
import type { Resource } from './discovery.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'

interface Registry {
  readonly builtInKinds: readonly Kind[]
  kindFor(group: string, kind: string): Kind | undefined
  healthOf(object: ApiObject, now: number): Health
}

const registry = shallowRef<Registry>()
export const kindsLoading = shallowRef(false)

/**
 * Loads the declarations of the built-in kinds, which provide health and relations. Until then, and for other kinds,
 * health is derived from conditions.
 */
export async function loadKinds(): Promise<void> {
  kindsLoading.value = !registry.value
  try {
    const [{ builtInKinds, kindFor }, { healthOf }] = await Promise.all([
      import('../../../main/api/kinds/registry.ts'),
      import('../../../main/explain/objects/kinds.ts'),
    ])
    registry.value = { builtInKinds, kindFor, healthOf }
  } finally {
    kindsLoading.value = false
  }
  healthCache = new WeakMap()
}

/** The built-in kinds. Reactive, and empty until `loadKinds` has finished. */
export function declaredKinds(): readonly Kind[] {
  return registry.value?.builtInKinds ?? []
}

let healthCache = new WeakMap<ApiObject, Health>()

/** `healthOf`, cached per object version, for views that show thousands of objects. */
export function cachedHealth(object: ApiObject, now: number): Health {
  void registry.value
  let known = healthCache.get(object)
  if (!known) healthCache.set(object, (known = healthOf(object, now)))
  return known
}

/** The object's health, with a one-sentence reason. Reactive: updates when the kind declarations load. */
export function healthOf(object: ApiObject, now: number): Health {
  return registry.value ? registry.value.healthOf(object, now) : commonHealth(object)
}

/** Returns a function that prints a cell by column name, like the server's Table but with ages relative to `now`. */
export function cellPrinter(
  group: string,
  kind: string,
): ((column: string, object: ApiObject, now: number) => Cell | undefined) | undefined {
  const columns = registry.value?.kindFor(group, kind)?.columns
  if (!columns || columns.length === 0) return undefined
  const byName = new Map(columns.map((column) => [column.name, column]))
  return (name, object, now) => byName.get(name)?.cell(object as never, now)
}

/** The object's etcd key. Custom resources are stored under their group and plural. */
export function storageKeyOf(object: ApiObject, resource: Resource): string {
  const declared = registry.value?.kindFor(resource.group, resource.kind)
  const stored = declared?.storedAs
    ? registry.value?.kindFor(declared.storedAs.group, declared.storedAs.kind)
    : declared
  const prefix = stored?.storagePrefix ?? (resource.group ? `${resource.group}/${resource.plural}` : resource.plural)
  const { namespace, name } = object.metadata
  return `/registry/${prefix}/${namespace ? `${namespace}/` : ''}${name}`
}
