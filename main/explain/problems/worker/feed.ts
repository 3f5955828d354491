import type { ApiObject } from '../../objects/object.ts'
import { checkedKinds } from '../../diagnosis/problems.ts'
import { isKindName, type Snapshot } from '../../diagnosis/snapshot.ts'
import { swapped, type Cut, type Input, type ObjectId, type Result, type Update, type Values } from './messages.ts'

/** Copying this many objects to another thread takes a few milliseconds. */
const objectsPerUpdate = 100

const problemInputs: readonly Input[] = [...checkedKinds, 'now', 'outage', 'componentProblems']

interface SentList {
  readonly items: readonly ApiObject[]
  readonly ids: ReadonlyMap<ApiObject, ObjectId>
}

/** The window's side: turns a snapshot into updates for a `Checker`, and sends each version of an object once. */
export class Feed<T = Result> {
  /** Grows as passes read more. The rest is neither watched nor sent. */
  readonly inputs: Set<Input>
  #lists = new Map<string, SentList>()
  readonly #values = new Map<keyof Values, { readonly value: unknown; readonly text: string }>()
  #lastId = 0n

  constructor(inputs = problemInputs) {
    this.inputs = new Set([...inputs, 'otherKinds', 'scope', 'hidesSecrets', 'hidesDiagnoses'])
  }

  updates(snapshot: Snapshot, values: Values): Update[] {
    const objects: [ObjectId, ApiObject][] = []
    const lists = new Map<string, BigUint64Array | 'unchanged'>()
    const sent = new Map<string, SentList>()
    for (const [name, items] of this.#listsOf(snapshot)) {
      const before = this.#lists.get(name)
      if (before?.items === items) {
        sent.set(name, before)
        lists.set(name, 'unchanged')
        continue
      }
      const ids = new Map(items.map((item) => [item, before?.ids.get(item) ?? ++this.#lastId]))
      for (const [item, id] of ids) if (!before?.ids.has(item)) objects.push([id, item])
      sent.set(name, { items, ids })
      lists.set(name, BigUint64Array.from(ids.values()))
    }
    this.#lists = sent
    const cut: Cut = { inputs: [...this.inputs], lists, values: this.#changedValues(values) }
    const updates: Update[] = []
    while (objects.length > objectsPerUpdate) updates.push({ objects: objects.splice(-objectsPerUpdate) })
    return [...updates, { objects, cut }]
  }

  /** Puts the window's own objects back into the result of the last cut. */
  resultOf(data: unknown): T {
    const objects = new Map<unknown, ApiObject>()
    for (const { ids } of this.#lists.values()) for (const [object, id] of ids) objects.set(id, object)
    return swapped(data, (part) => (typeof part === 'bigint' ? objects.get(part) : undefined)) as T
  }

  #listsOf(snapshot: Snapshot): (readonly [string, readonly ApiObject[]])[] {
    const kinds = [...this.inputs].filter(isKindName).filter((kind) => snapshot.knows(kind))
    return [...kinds.map((kind) => [kind, snapshot.list(kind)] as const), ...snapshot.sources.otherKinds()]
  }

  #changedValues(values: Values): Cut['values'] {
    const changed = new Map<keyof Values, string>()
    for (const name of this.inputs) {
      if (name === 'otherKinds' || isKindName(name)) continue
      const [value, before] = [values[name](), this.#values.get(name)]
      if (before && before.value === value) continue
      const text = JSON.stringify([value])
      this.#values.set(name, { value, text })
      if (text !== before?.text) changed.set(name, text)
    }
    return changed
  }
}
