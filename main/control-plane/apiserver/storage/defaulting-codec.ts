import { jsonEqual } from '../../../api/machinery/equality.ts'
import { cloneJson, deepFreeze } from '../../../api/machinery/json-value.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import type { ObjectCodec } from './stored-objects.ts'

/** Applies defaults to what `codec` decodes. It works on copies, because servers of other releases share the objects. */
export function defaultingCodec(codec: ObjectCodec, applyDefaults: (object: KubeObject) => void): ObjectCodec {
  const defaulted = new WeakMap<KubeObject, KubeObject>()
  return {
    encode: (object, key) => codec.encode(object, key),
    decode(kv) {
      const stored = codec.decode(kv)
      let object = defaulted.get(stored)
      if (!object) {
        const copy = cloneJson(stored)
        applyDefaults(copy)
        object = jsonEqual(copy, stored) ? stored : Object.isFrozen(stored) ? deepFreeze(copy) : copy
        defaulted.set(stored, object)
      }
      return object
    },
    forget: (kv) => codec.forget(kv),
    isUnreadable: (kv) => codec.isUnreadable?.(kv) ?? false,
    isStale: (kv) => codec.isStale?.(kv) ?? false,
  }
}
