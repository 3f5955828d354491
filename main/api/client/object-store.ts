import type { Kind } from '../kinds/kind.ts'
import { keyOf, objectKey, type KubeObject } from '../machinery/object.ts'
import type { Informer, InformerHandler } from './contract.ts'

export interface StoreEvent {
  readonly type: 'added' | 'modified' | 'deleted'
  readonly kind: Pick<Kind, 'group' | 'kind'>
  readonly object: KubeObject
}

interface Index<T> {
  readonly valuesOf: (object: T) => readonly string[]
  readonly buckets: Map<string, Bucket<T>>
}

/** Objects by key. The array that readers get is built on demand and invalidated on change. */
class Bucket<T> {
  readonly #objects = new Map<string, T>()
  #array: readonly T[] | undefined

  get size(): number {
    return this.#objects.size
  }

  get(key: string): T | undefined {
    return this.#objects.get(key)
  }

  set(key: string, object: T): void {
    this.#objects.set(key, object)
    this.#array = undefined
  }

  delete(key: string): void {
    if (this.#objects.delete(key)) this.#array = undefined
  }

  array(): readonly T[] {
    return (this.#array ??= [...this.#objects.values()])
  }

  keys(): IterableIterator<string> {
    return this.#objects.keys()
  }
}

const none: readonly never[] = []
const noIndices: ReadonlyMap<string, never> = new Map<string, never>()
const byNamespace = '\0namespace'
const namespaceOf = ({ metadata }: KubeObject): readonly string[] => (metadata.namespace ? [metadata.namespace] : none)

/**
 * The local cache of one kind. Handlers run in registration order, in the kernel event and trace that delivered the
 * change, after the cache and all indexes are updated.
 */
export class ObjectStore<T extends KubeObject> implements Informer<T> {
  readonly kind: Kind<T>
  readonly handlers = new Set<InformerHandler<T>>()
  synced = false
  /** Set while the handlers run. */
  delivering: StoreEvent | undefined
  readonly #all = new Bucket<T>()
  #indices: ReadonlyMap<string, Index<T>> = noIndices

  constructor(kind: Kind<T>) {
    this.kind = kind
  }

  get size(): number {
    return this.#all.size
  }

  get(namespace: string | undefined, name: string): T | undefined {
    return this.#all.get(objectKey(namespace, name))
  }

  getByKey(key: string): T | undefined {
    return this.#all.get(key)
  }

  list(namespace?: string): readonly T[] {
    if (!namespace) return this.#all.array()
    // Built on first use: each node has ten informers that never need it.
    this.addIndex(byNamespace, namespaceOf)
    return this.byIndex(byNamespace, namespace)
  }

  byIndex(index: string, value: string): readonly T[] {
    const found = this.#indices.get(index)
    if (!found) throw new Error(`informer of ${this.kind.kind} has no index ${index}`)
    return found.buckets.get(value)?.array() ?? none
  }

  addIndex(index: string, valuesOf: (object: T) => readonly string[]): void {
    if (this.#indices.has(index)) return
    const result: Index<T> = { valuesOf, buckets: new Map() }
    this.#indices = new Map(this.#indices).set(index, result)
    for (const object of this.#all.array()) enter(result, keyOf(object), object)
  }

  onChange(handler: InformerHandler<T>): () => void {
    this.handlers.add(handler)
    if (this.synced) for (const object of this.#all.array()) handler.added?.(object)
    return () => this.handlers.delete(handler)
  }

  /** With the same objects and indexes, and no handlers. */
  copy(): ObjectStore<T> {
    const copy = new ObjectStore(this.kind)
    for (const [name, { valuesOf }] of this.#indices) copy.addIndex(name, valuesOf)
    copy.replace(this.list())
    return copy
  }

  replace(items: readonly T[]): void {
    const present = new Set<string>()
    for (const item of items) {
      present.add(keyOf(item))
      this.put(item)
    }
    for (const key of [...this.#all.keys()]) if (!present.has(key)) this.remove(key, this.#all.get(key)!)
    this.synced = true
  }

  put(object: T): void {
    const key = keyOf(object)
    const old = this.#all.get(key)
    if (old !== undefined && old.metadata.uid !== object.metadata.uid) {
      // The object was deleted and recreated between watches. Handlers see both events.
      this.remove(key, old)
      return this.put(object)
    }
    if (old !== undefined && old.metadata.resourceVersion === object.metadata.resourceVersion) return
    this.#all.set(key, object)
    for (const index of this.#indices.values()) move(index, key, old, object)
    this.delivering = { type: old === undefined ? 'added' : 'modified', kind: this.kind, object }
    for (const handler of this.handlers) {
      if (old === undefined) handler.added?.(object)
      else handler.updated?.(object, old)
    }
    this.delivering = undefined
  }

  remove(key: string, last: T): void {
    const old = this.#all.get(key)
    if (old === undefined) return
    this.#all.delete(key)
    for (const index of this.#indices.values()) leave(index, key, index.valuesOf(old))
    this.delivering = { type: 'deleted', kind: this.kind, object: last }
    for (const handler of this.handlers) handler.deleted?.(last)
    this.delivering = undefined
  }
}

function enter<T>(index: Index<T>, key: string, object: T, values = index.valuesOf(object)): void {
  for (const value of values) {
    let bucket = index.buckets.get(value)
    if (!bucket) index.buckets.set(value, (bucket = new Bucket()))
    bucket.set(key, object)
  }
}

function leave<T>(index: Index<T>, key: string, values: readonly string[]): void {
  for (const value of values) {
    const bucket = index.buckets.get(value)
    bucket?.delete(key)
    if (bucket?.size === 0) index.buckets.delete(value)
  }
}

function move<T>(index: Index<T>, key: string, old: T | undefined, object: T): void {
  const now = index.valuesOf(object)
  if (old !== undefined) {
    const gone = index.valuesOf(old).filter((value) => !now.includes(value))
    if (gone.length > 0) leave(index, key, gone)
  }
  enter(index, key, object, now)
}
