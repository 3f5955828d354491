import { deleteDB, openDB, type IDBPDatabase } from 'idb'

/** To `ask`, the holder only answers. To `request`, it stops unless that would lose work. To `force`, it stops. */
export type Demand = 'ask' | 'request' | 'force'
export type Answer = 'running' | 'unstored'

export interface Holder {
  readonly id: string
  /** Resolves once it has released the lock, closed or crashed. */
  readonly gone: Promise<'gone'>
}

const store = 'lock'
const key = 'holder'

/**
 * Lets one tab of an origin run the lab. Web Locks need HTTPS, so this uses IndexedDB. A record names the holder, and
 * changes only by compare-and-swap. The holder keeps an empty database of that name open, and a request to delete it
 * ends only when the holder has gone.
 */
export class TabLock {
  /** Until the lab starts, there is nothing to stop. */
  onDemand: (demand: Demand) => Answer | undefined = () => 'running'
  readonly #id = `orrery-tab-${crypto.getRandomValues(new Uint32Array(2)).join('-')}`
  #presence: IDBPDatabase | undefined
  #channel: BroadcastChannel | undefined

  /** Takes the lock if no tab has it, or if `from` still has. Otherwise returns its holder. Throws without storage. */
  async take(from?: Holder): Promise<Holder | undefined> {
    const [records, presence] = await Promise.all([
      openDB('orrery-tabs', 1, { upgrade: (empty) => void empty.createObjectStore(store) }),
      openDB(this.#id),
    ])
    this.#presence = presence
    const channel = (this.#channel = new BroadcastChannel(this.#id))
    channel.onmessage = ({ data }: MessageEvent<Demand>) => {
      const answer = this.onDemand(data)
      if (answer) channel.postMessage({ demand: data, answer })
    }
    const transaction = records.transaction(store, 'readwrite')
    records.close()
    const id = (await transaction.store.get(key)) as string | undefined
    if (id === undefined || id === from?.id) {
      await Promise.all([transaction.store.put(this.#id, key), transaction.done])
      return undefined
    }
    this.release()
    void deleteDB(this.#id)
    return { id, gone: deleteDB(id).then(() => 'gone') }
  }

  release(): void {
    this.#channel?.close()
    this.#presence?.close()
  }
}

/** A frozen tab is `silent`, and may never get the demand. */
export function demandOf(holder: Holder, demand: Demand, waitMs: number): Promise<Answer | 'gone' | 'silent'> {
  const channel = new BroadcastChannel(holder.id)
  const reply = new Promise<Answer | 'silent'>((resolve) => {
    channel.onmessage = ({ data }: MessageEvent<{ demand?: Demand; answer: Answer }>) => {
      if (data.demand === demand) resolve(data.answer)
    }
    setTimeout(resolve, waitMs, 'silent')
  })
  channel.postMessage(demand)
  return Promise.race([holder.gone, reply]).finally(() => channel.close())
}
