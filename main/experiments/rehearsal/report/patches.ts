import type { ObjectPatch, RehearsalObject } from '../../../../preload/contract/rehearsal.ts'
import { kindFor } from '../../../api/kinds/registry.ts'
import type { JsonObject } from '../../../api/machinery/json-value.ts'
import { parseGroupVersion } from '../../../api/machinery/object.ts'
import { mustSchemaOf } from '../../../api/machinery/schema.ts'
import { applyStrategicMergePatch, combinePatches } from '../../../api/machinery/strategic-merge-patch.ts'
import { idOf, keyOfId } from '../input/objects.ts'

function schemaFor({ apiVersion, kind }: ObjectPatch['target']): ReturnType<typeof mustSchemaOf> {
  return mustSchemaOf(kindFor(parseGroupVersion(apiVersion).group, kind)!.schema)
}

/** One patch for each object, with the same effect as all of them in order. */
export function combined(patches: readonly ObjectPatch[]): ObjectPatch[] {
  const byTarget = new Map<string, ObjectPatch>()
  for (const patch of patches) {
    const key = keyOfId(patch.target)
    const known = byTarget.get(key)
    const merge = known?.action === 'create' ? applyStrategicMergePatch : combinePatches
    const body = known && merge(known.body as JsonObject, patch.body as JsonObject, schemaFor(patch.target))
    byTarget.set(key, known && body ? { ...known, body } : patch)
  }
  return [...byTarget.values()]
}

export function patched(
  objects: readonly RehearsalObject[],
  namespace: string,
  patches: readonly ObjectPatch[],
): readonly RehearsalObject[] {
  return patches.reduce(
    (all, { target, action, body }) =>
      action === 'create'
        ? [...all, body as RehearsalObject]
        : all.map((object) =>
            keyOfId(idOf(object, namespace)) === keyOfId(target)
              ? (applyStrategicMergePatch(
                  object as JsonObject,
                  body as JsonObject,
                  schemaFor(target),
                ) as RehearsalObject)
              : object,
          ),
    objects,
  )
}
