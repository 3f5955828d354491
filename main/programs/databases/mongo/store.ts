import { decodeBson, encodeBson, type Document, type Value } from './bson.ts'
import { sameValue, valueAt } from './compare.ts'
import { MongoError } from './mongo-error.ts'

export interface Index {
  readonly name: string
  readonly key: Document
  readonly unique: boolean
}

/** The documents of one collection, keyed by `_id`. */
export class Collection {
  readonly name: string
  readonly uuid: string
  readonly documents = new Map<string, Document>()
  readonly indexes: Index[] = [{ name: '_id_', key: { _id: 1 }, unique: true }]

  constructor(name: string, uuid: string) {
    this.name = name
    this.uuid = uuid
  }

  /**
   * Inserts a document or, if `replaces` is set, replaces the one with the same `_id`. Throws DuplicateKey if that
   * violates a unique index.
   */
  put(database: string, document: Document, replaces: boolean): void {
    const key = keyOf(document._id)
    const refuse = (index: Index): never => {
      const shown = Object.keys(index.key)
        .map((path) => `${path}: ${shownKey(valueAt(document, path))}`)
        .join(', ')
      throw new MongoError(
        11000,
        'DuplicateKey',
        `E11000 duplicate key error collection: ${database}.${this.name} index: ${index.name} dup key: { ${shown} }`,
      )
    }
    if (!replaces && this.documents.has(key)) refuse(this.indexes[0]!)
    for (const index of this.indexes.slice(1)) {
      if (!index.unique) continue
      for (const [other, each] of this.documents)
        if (
          other !== key &&
          Object.keys(index.key).every((path) => sameValue(valueAt(each, path), valueAt(document, path)))
        )
          refuse(index)
    }
    this.documents.set(key, document)
  }
}

/** Encodes an `_id` as a string for use as a Map key. */
export function keyOf(id: Value): string {
  return String.fromCharCode(...encodeBson({ id }))
}

function shownKey(value: Value): string {
  if (typeof value === 'string') return JSON.stringify(value)
  if (typeof value === 'object' && value !== null && 'hex' in value) return `ObjectId('${String(value.hex)}')`
  return value === undefined ? 'null' : typeof value === 'object' ? JSON.stringify(value) : String(value)
}

const sizes = new WeakMap<Document, number>()
const documentOverheadBytes = 128

/**
 * Returns a document's size in bytes. It is safe to cache because updates replace documents instead of mutating them.
 */
export function documentBytes(document: Document): number {
  if (!sizes.has(document)) sizes.set(document, encodeBson(document).length + documentOverheadBytes)
  return sizes.get(document)!
}

/** A server's in-memory databases and their collections, keyed by name. */
export class MongoStore {
  readonly databases = new Map<string, Map<string, Collection>>()

  get sizeBytes(): number {
    let sum = 0
    for (const collections of this.databases.values())
      for (const { documents } of collections.values())
        for (const document of documents.values()) sum += documentBytes(document)
    return sum
  }

  collection(database: string, name: string): Collection | undefined {
    return this.databases.get(database)?.get(name)
  }

  /** Returns a collection, creating it if necessary, as MongoDB does on the first write. */
  ensure(database: string, name: string, newUuid: () => string): Collection {
    let collections = this.databases.get(database)
    if (!collections) this.databases.set(database, (collections = new Map()))
    let collection = collections.get(name)
    if (!collection) collections.set(name, (collection = new Collection(name, newUuid())))
    return collection
  }

  drop(database: string, name: string): boolean {
    const collections = this.databases.get(database)
    const there = collections?.delete(name) ?? false
    if (collections?.size === 0) this.databases.delete(database)
    return there
  }

  /** Serializes all databases as one BSON document. */
  dump(): Uint8Array {
    return encodeBson({
      collections: [...this.databases].flatMap(([database, collections]) =>
        [...collections.values()].map(({ name, uuid, documents, indexes }) => ({
          database,
          name,
          uuid,
          indexes: indexes.map((index) => ({ ...index })),
          documents: [...documents.values()],
        })),
      ),
    })
  }

  load(bytes: Uint8Array): void {
    this.databases.clear()
    for (const each of decodeBson(bytes).document.collections as readonly Document[]) {
      const collection = this.ensure(String(each.database), String(each.name), () => String(each.uuid))
      collection.indexes.splice(0, collection.indexes.length, ...(each.indexes as unknown as readonly Index[]))
      for (const document of each.documents as readonly Document[])
        collection.documents.set(keyOf(document._id), document)
    }
  }
}
