import type { Finding } from '../../diagnosis/diagnosis.ts'
import type { FindingSummary } from '../../diagnosis/marks.ts'
import type { ApiObject } from '../../objects/object.ts'
import type { Report } from '../report.ts'
import type { KindName, Sources } from '../../diagnosis/snapshot.ts'

/** What a pass reads besides lists of objects. Each is JSON. */
export interface Values extends Omit<Sources, 'otherKinds' | 'isExpected'> {
  readonly now: () => number
  readonly outage: () => Finding | undefined
  readonly expectedDenials: () => readonly string[]
}

export type Input = KindName | 'otherKinds' | keyof Values

/** Stands for an object that both threads hold. No JSON value is a bigint, so no user's data can pass for one. */
export type ObjectId = bigint

/** The state of the inputs at one instant. */
export interface Cut {
  readonly inputs: readonly Input[]
  /** Every known list, by its kind or, for `otherKinds`, by `group/Kind`. */
  readonly lists: ReadonlyMap<string, BigUint64Array | 'unchanged'>
  /** The values that changed, each as the JSON text of a list with one item. */
  readonly values: ReadonlyMap<keyof Values, string>
}

/** From the window. Only the last update of a round has the cut. */
export interface Update {
  readonly objects: readonly (readonly [ObjectId, ApiObject])[]
  readonly cut?: Cut
}

export interface Result extends Report {
  readonly marks: readonly (readonly [uid: string, mark: FindingSummary])[]
}

/** One for each update. */
export type Answer =
  | { readonly type: 'received' }
  /** The pass read inputs that the cut lacked, so its result was dropped. */
  | { readonly type: 'lacks'; readonly inputs: readonly Input[] }
  /** `result` has ids in place of objects, and is absent if it is the same as before. */
  | { readonly type: 'checked'; readonly tookMs: number; readonly result?: unknown }
  | { readonly type: 'failed'; readonly error: Error }

/** Copies JSON-like data with some parts swapped. Parts that are shared stay shared, so the copy is no larger. */
export function swapped(data: unknown, swap: (part: unknown) => unknown): unknown {
  const copies = new Map<object, unknown>()
  const copy = (part: unknown): unknown => {
    const other = swap(part)
    if (other !== undefined || typeof part !== 'object' || part === null) return other ?? part
    if (!copies.has(part)) {
      const entries = (): [string, unknown][] => Object.entries(part).map(([key, value]) => [key, copy(value)])
      copies.set(part, Array.isArray(part) ? part.map(copy) : Object.fromEntries(entries()))
    }
    return copies.get(part)
  }
  return copy(data)
}
