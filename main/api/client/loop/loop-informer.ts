import type { Kind } from '../../kinds/kind.ts'
import { keyOf, type KubeObject } from '../../machinery/object.ts'
import type { Informer, InformerHandler } from '../contract.ts'
import type { ObjectStore, StoreEvent } from '../object-store.ts'
import type { StepRecorder } from './registry.ts'
import type { WatchDelay } from './watch-delay.ts'

interface Reader {
  readonly step: StepRecorder | undefined
}

/**
 * One loop's view of a shared informer. It reports reads to a step. While the loop's watch is delayed it works from a
 * copy, so that the process's other loops stay current.
 */
export class LoopInformer<T extends KubeObject> implements Informer<T> {
  readonly kind: Kind<T>
  readonly shared: ObjectStore<T>
  /** What the loop sees: the shared store, or its copy. */
  store: ObjectStore<T>
  readonly #reader: Reader
  #handlers: readonly InformerHandler<T>[] = []
  #relay: InformerHandler<T> | undefined

  constructor(shared: ObjectStore<T>, reader: Reader) {
    this.kind = shared.kind
    this.shared = this.store = shared
    this.#reader = reader
  }

  get synced(): boolean {
    return this.shared.synced
  }

  get delivering(): StoreEvent | undefined {
    return this.store.delivering
  }

  get(namespace: string | undefined, name: string): T | undefined {
    const object = this.store.get(namespace, name)
    this.#reader.step?.read(this.kind, object ? [object] : [])
    return object
  }

  list(namespace?: string): readonly T[] {
    return this.#read(this.store.list(namespace))
  }

  byIndex(index: string, value: string): readonly T[] {
    return this.#read(this.store.byIndex(index, value))
  }

  addIndex(index: string, valuesOf: (object: T) => readonly string[]): void {
    this.shared.addIndex(index, valuesOf)
    this.store.addIndex(index, valuesOf)
  }

  onChange(handler: InformerHandler<T>): () => void {
    this.#handlers = [...this.#handlers, handler]
    this.store.onChange(handler)
    return () => {
      this.#handlers = this.#handlers.filter((each) => each !== handler)
      this.store.handlers.delete(handler)
    }
  }

  /** Switches to a copy that gets each event through `delay`. */
  detach(delay: WatchDelay): void {
    const copy = this.shared.copy()
    const relay = (object: T): void => {
      const event = this.shared.delivering!
      const deliver = (): void => (event.type === 'deleted' ? copy.remove(keyOf(object), object) : copy.put(object))
      // The first list is not part of the watch.
      if (this.shared.synced) delay.add(event, deliver)
      else deliver()
    }
    this.#moveTo(copy)
    this.shared.handlers.add((this.#relay = { added: relay, updated: relay, deleted: relay }))
  }

  /** Call once the copy has caught up. */
  attach(): void {
    this.shared.handlers.delete(this.#relay!)
    this.#relay = undefined
    this.#moveTo(this.shared)
  }

  #moveTo(store: ObjectStore<T>): void {
    for (const handler of this.#handlers) {
      this.store.handlers.delete(handler)
      store.handlers.add(handler)
    }
    this.store = store
  }

  #read(objects: readonly T[]): readonly T[] {
    this.#reader.step?.read(this.kind, objects)
    return objects
  }
}
