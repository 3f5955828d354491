import type { Process } from '../../../kernel/machine.ts'
import type { EtcdClient, KeyValue, RangeResponse, RequestOp } from '../../etcd/client.ts'
import type { Feed } from './feed.ts'
import { StorageMetrics } from './storage-metrics.ts'
import { rangeEndOf } from './keys.ts'

/** The result of a conditional write: its revision, or the key's current value on conflict. */
export type Written =
  { readonly revision: number } | { readonly revision: undefined; readonly current: KeyValue | undefined }

/**
 * Reads and conditional writes of etcd keys. Each write is announced to the feed, so watchers are notified under its
 * trace span.
 */
export class Storage {
  readonly metrics = new StorageMetrics()
  readonly etcd: EtcdClient
  readonly feed: Feed

  readonly #process: Process

  constructor(process: Process, etcd: EtcdClient, feed: Feed) {
    this.#process = process
    this.etcd = etcd
    this.feed = feed
  }

  /** While the clock is paused, an etcd read could queue behind an in-flight write, so reads use the caches. */
  get #readsCaches(): boolean {
    return this.#process.kernel.instant && this.feed.ready
  }

  async read(key: string): Promise<{ readonly kv: KeyValue | undefined; readonly revision: number }> {
    const cache = this.#readsCaches ? this.feed.readerOf(key) : undefined
    if (cache?.storedAt) return { kv: cache.storedAt(key), revision: this.feed.revision }
    const { kvs, header } = await this.#spanned('get', key, () => this.etcd.range({ key }))
    return { kv: kvs[0], revision: header.revision }
  }

  /** Writes if the key's revision is `expected`, where 0 means that the key must not exist. */
  write(key: string, expected: number, value: Uint8Array, lease?: number): Promise<Written> {
    return this.#transact(key, expected, { type: 'put', request: lease ? { key, value, lease } : { key, value } })
  }

  /** Deletes the key if its revision is `expected`. */
  remove(key: string, expected: number): Promise<Written> {
    return this.#transact(key, expected, { type: 'deleteRange', request: { key } })
  }

  /** Returns etcd's current revision, using a linearizable read. */
  async currentRevision(): Promise<number> {
    if (this.#readsCaches) return this.feed.revision
    return (await this.etcd.range({ key: '/registry/-', countOnly: true })).header.revision
  }

  /** Reads a page of a range at one revision (0 for the latest), starting at the key `from`. */
  page(start: string, from: string, limit: number, revision: number): Promise<RangeResponse> {
    return this.#spanned('list', start, () =>
      this.etcd.range({ key: from, rangeEnd: rangeEndOf(start), limit, revision }),
    )
  }

  #transact(key: string, expected: number, change: RequestOp): Promise<Written> {
    return this.#spanned(change.type === 'put' ? (expected === 0 ? 'create' : 'update') : 'delete', key, () =>
      this.#conditionally(key, expected, change),
    )
  }

  /** Runs an etcd request in its own span, which becomes the parent of the work that it triggers. */
  async #spanned<R>(verb: string, key: string, run: () => Promise<R>): Promise<R> {
    const { trace } = this.#process.kernel
    const parent = trace.current
    const span = parent === 0 ? undefined : this.#process.span(`etcd ${verb}`, { key }, parent)
    const begun = this.#process.clock.now()
    let failed = true
    try {
      const result = await run()
      failed = false
      return result
    } finally {
      this.metrics.add(verb, key, (this.#process.clock.now() - begun) / 1000, failed)
      if (span) {
        this.#process.endSpan(span, failed ? { failed } : undefined)
        trace.current = parent
      }
    }
  }

  async #conditionally(key: string, expected: number, change: RequestOp): Promise<Written> {
    const finished = this.feed.writing(key)
    let revision: number | undefined
    try {
      const response = await this.etcd.txn({
        compare: [{ key, target: 'mod', result: 'equal', value: expected }],
        success: [change],
        failure: [{ type: 'range', request: { key } }],
      })
      if (response.succeeded) {
        revision = response.header.revision
        return { revision }
      }
      const found = response.responses[0]
      return { revision: undefined, current: found?.type === 'range' ? found.response.kvs[0] : undefined }
    } finally {
      finished(revision)
    }
  }
}
