import type { Wait } from '../../../../preload/contract/topics/decisions.ts'
import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import type { Command } from './command.ts'

const waitsMax = 5_000

/** An object that cannot go on. */
export interface Waiter {
  readonly object: ObjectKey
  readonly wait: Wait
  /** What can end the wait. A name may be `*`. */
  readonly awaits: readonly ObjectKey[]
  /** The story in which it began. A lesson's setup has none. */
  readonly story: Command | undefined
  /** The last story that changed something that it awaits. It gets the object if that makes progress. */
  supplier?: Command
}

/** The present waits, at most one for each object. */
export class Waits {
  readonly #byObject = new Map<ObjectKey, Waiter>()
  readonly #byAwaited = new Map<ObjectKey, Set<Waiter>>()

  get isEmpty(): boolean {
    return this.#byObject.size === 0
  }

  of(object: ObjectKey | undefined): Waiter | undefined {
    return object && this.#byObject.get(object)
  }

  awaiting(key: ObjectKey): Waiter[] {
    return [...(this.#byAwaited.get(key) ?? [])]
  }

  begin(waiter: Waiter): void {
    this.end(waiter.object)
    this.#byObject.set(waiter.object, waiter)
    for (const key of waiter.awaits) this.#byAwaited.set(key, (this.#byAwaited.get(key) ?? new Set()).add(waiter))
    if (this.#byObject.size > waitsMax) this.end(this.#byObject.keys().next().value!)
  }

  end(object: ObjectKey): void {
    const waiter = this.#byObject.get(object)
    if (!waiter) return
    this.#byObject.delete(object)
    for (const key of waiter.awaits) {
      const waiters = this.#byAwaited.get(key)
      if (waiters?.delete(waiter) && waiters.size === 0) this.#byAwaited.delete(key)
    }
  }
}
