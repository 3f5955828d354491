import { keyWriteTally, type KindUsage } from '../../../preload/contract/topics/etcd.ts'
import type { Process } from '../../kernel/machine.ts'
import type { Tally } from '../../kernel/tally.ts'
import type { KeyValue } from './client.ts'
import { bytesOf, type Commit, type MvccStore } from './mvcc/store.ts'

const root = '/registry/'
/** A client of etcd can make up any number of prefixes. */
const kindsShown = 300

/** Finds a key's storage prefix. That of a Service or a custom resource has two parts. */
export function kindOfKey(key: string): string {
  const end = key.startsWith(root) ? key.indexOf('/', root.length) : -1
  if (end < 0) return ''
  const first = key.slice(root.length, end)
  const secondEnd = first === 'services' || first.includes('.') ? key.indexOf('/', end + 1) : -1
  return secondEnd < 0 ? first : key.slice(root.length, secondEnd)
}

/** Counts a serving member's writes, and the keys that it holds of each kind. */
export class KeyCounts {
  readonly #store: MvccStore
  readonly #writes: Tally<'kind' | 'change' | 'revision', 'key'>
  /** Kept only once something has asked for it. */
  #kinds: Map<string, { kind: string; keys: number; bytes: number }> | undefined

  constructor({ kernel, id, scope }: Process, store: MvccStore) {
    this.#store = store
    this.#writes = kernel.tallies.open(keyWriteTally, id, scope)
  }

  /** As upstream, it includes the puts inside transactions. */
  get puts(): number {
    let puts = 0
    for (const { labels, count } of this.#writes.totals()) if (labels.change !== 'deleted') puts += count
    return puts
  }

  add({ events }: Commit): void {
    events.forEach(({ type, kv, prevKv }, index) => {
      const kind = kindOfKey(kv.key)
      const change = type === 'delete' ? 'deleted' : prevKv ? 'updated' : 'created'
      this.#writes.add({ kind, change, revision: index === 0 ? 'new' : '', key: kv.key }, bytesOf(kv))
      if (type === 'put') this.#hold(kind, kv, 1)
      if (prevKv) this.#hold(kind, prevKv, -1)
    })
  }

  /** Call it when a snapshot has replaced the store's contents. */
  forgetKeys(): void {
    this.#kinds = undefined
  }

  kinds(): KindUsage[] {
    if (!this.#kinds) {
      this.#kinds = new Map()
      for (const kv of this.#store.range({ key: '\0', rangeEnd: '\0' }).kvs) this.#hold(kindOfKey(kv.key), kv, 1)
    }
    return [...this.#kinds.values()]
      .sort((a, b) => b.bytes - a.bytes)
      .slice(0, kindsShown)
      .map((usage) => ({ ...usage }))
  }

  #hold(kind: string, kv: KeyValue, sign: 1 | -1): void {
    if (!this.#kinds) return
    const usage = this.#kinds.get(kind) ?? { kind, keys: 0, bytes: 0 }
    usage.keys += sign
    usage.bytes += sign * bytesOf(kv)
    if (usage.keys === 0) this.#kinds.delete(kind)
    else this.#kinds.set(kind, usage)
  }
}
