import { largeIntegerNote, largeIntegerPath } from '../../../api/machinery/codec/large-integers.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'

/** Call before printing an object. One that has not passed the API server may hold an integer that kubectl has rounded. */
export function refuseLargeInteger(object: unknown): void {
  const { kind, metadata, items } = object as Partial<KubeObject> & { readonly items?: unknown }
  if (kind?.endsWith('List') && Array.isArray(items)) return items.forEach(refuseLargeInteger)
  if (metadata?.resourceVersion || largeIntegerPath(kind, object) === undefined) return
  throw new NotSimulatedError(largeIntegerNote.feature, largeIntegerNote.instead, largeIntegerNote)
}
