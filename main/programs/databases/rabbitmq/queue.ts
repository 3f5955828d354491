import type { Clock } from '../../../kernel/clock.ts'
import { wholeNumber, type FieldTable } from './field-table.ts'
import { sizeOf, type DeathReason, type Message } from './message.ts'
import type { MessageStore, Stored } from './message-store.ts'
import { ReadyList } from './ready-list.ts'

/** A message in one queue. */
export interface Entry {
  readonly message: Message
  /** The message's position in the queue. A requeued message returns to this position. */
  readonly sequence: number
  readonly expiresAt: number
  /** The number of times that the message has been delivered. */
  deliveries: number
  stored: Stored | undefined
}

/** A subscription to a queue, created by `basic.consume`. */
export interface Consumer {
  readonly tag: string
  readonly noAck: boolean
  readonly exclusive: boolean
  readonly priority: number
  readonly prefetch: number
  readonly arguments: FieldTable
  readonly owner: ConsumerOwner
}
export interface ConsumerOwner {
  /** The display name of the consumer's connection and channel. */
  readonly description: string
  hasCapacity(consumer: Consumer): boolean
  deliver(consumer: Consumer, queue: Queue, entry: Entry): void
  /** Called when the consumer is cancelled because its queue was deleted. */
  cancelled(consumer: Consumer): void
}

/** The broker services that a queue depends on. */
export interface QueueHost {
  readonly clock: Clock
  readonly store: MessageStore
  /** Reports a change in the memory used by messages. `bytes` is negative when memory is freed. */
  held(bytes: number): void
  deadLetter(queue: Queue, message: Message, reason: DeathReason): void
  /** Asks the broker to delete the queue, because it has expired or is an unused auto-delete queue. */
  ended(queue: Queue): void
}

export interface QueueOptions {
  readonly name: string
  readonly virtualHost: string
  readonly durable: boolean
  readonly autoDelete: boolean
  /** For an exclusive queue, the owning connection. The queue is deleted when that connection closes. */
  readonly owner: object | undefined
  readonly arguments: FieldTable
}

const defaultDeliveryLimit = 20

/** A queue. Messages are ordered by priority and then age, and delivered to consumers round-robin. */
export class Queue {
  readonly options: QueueOptions
  readonly name: string
  readonly type: string
  readonly consumers: Consumer[] = []
  readonly #host: QueueHost
  readonly #ready: ReadyList
  readonly #ttlMs: number
  readonly #expiresMs: number | undefined
  readonly #lengthMax: number
  readonly #bytesMax: number
  readonly #deliveryMax: number
  readonly #overflow: unknown
  readonly #isSingle: boolean
  #next = 0
  #turn = 0
  #unacked = 0
  #readyBytes = 0
  #expiry: { readonly at: number; readonly timer: { cancel(): void } } | undefined
  #unused: { cancel(): void } | undefined
  #ended = false

  constructor(options: QueueOptions, host: QueueHost) {
    this.options = options
    this.name = options.name
    this.#host = host
    const given = options.arguments
    this.type = (given.get('x-queue-type')?.value as string | undefined) ?? 'classic'
    this.#ready = new ReadyList(wholeNumber(given.get('x-max-priority')) ?? 0)
    this.#ttlMs = wholeNumber(given.get('x-message-ttl')) ?? Infinity
    this.#expiresMs = wholeNumber(given.get('x-expires'))
    this.#lengthMax = wholeNumber(given.get('x-max-length')) ?? Infinity
    this.#bytesMax = wholeNumber(given.get('x-max-length-bytes')) ?? Infinity
    this.#deliveryMax =
      this.type === 'quorum' ? (wholeNumber(given.get('x-delivery-limit')) ?? defaultDeliveryLimit) : Infinity
    this.#overflow = given.get('x-overflow')?.value
    this.#isSingle = given.get('x-single-active-consumer')?.value === true
    this.touch()
  }

  get readyCount(): number {
    return this.#ready.size
  }
  get unackedCount(): number {
    return this.#unacked
  }
  get readyBytes(): number {
    return this.#readyBytes
  }

  /** Marks the queue as used, which restarts its `x-expires` timer. */
  touch(): void {
    this.#unused?.cancel()
    this.#unused = undefined
    if (this.#expiresMs !== undefined && !this.#ended && this.consumers.length === 0)
      this.#unused = this.#host.clock.afterUncaused(this.#expiresMs, () => this.#host.ended(this))
  }

  /** Enqueues a message. Returns false if the queue is full and its overflow policy rejects publishes. */
  publish(message: Message): boolean {
    if (
      typeof this.#overflow === 'string' &&
      this.#overflow.startsWith('reject-publish') &&
      (this.#ready.size >= this.#lengthMax || this.#readyBytes + message.body.length > this.#bytesMax)
    ) {
      if (this.#overflow === 'reject-publish-dlx') this.#host.deadLetter(this, message, 'maxlen')
      return false
    }
    const entry = this.#enter(message, this.#next++)
    if (message.persistent && this.options.durable) entry.stored = this.#host.store.add(this, entry)
    this.#pump()
    while (this.#ready.size > this.#lengthMax || this.#readyBytes > this.#bytesMax)
      this.#give(this.#takeHead()!, 'maxlen')
    this.#expire()
    return true
  }

  /** Re-enqueues a persistent message loaded from disk at startup. */
  restore(message: Message, sequence: number, stored: Stored): void {
    this.#enter(message, sequence).stored = stored
    this.#next = Math.max(this.#next, sequence + 1)
    this.#expire()
  }

  #enter(message: Message, sequence: number): Entry {
    const ttl = Math.min(this.#ttlMs, message.ttlMs ?? Infinity)
    const entry: Entry = {
      message,
      sequence,
      expiresAt: this.#host.clock.now() + ttl,
      deliveries: 0,
      stored: undefined,
    }
    this.#host.held(sizeOf(message))
    this.#add(entry)
    return entry
  }

  #add(entry: Entry): void {
    this.#ready.add(entry)
    this.#readyBytes += entry.message.body.length
  }

  #takeHead(): Entry | undefined {
    const entry = this.#ready.take()
    if (entry) this.#readyBytes -= entry.message.body.length
    return entry
  }

  /** Takes the first message for `basic.get`. It stays unacknowledged until `done`, `requeue` or `reject` is called. */
  take(): Entry | undefined {
    this.#expire()
    const entry = this.#takeHead()
    if (entry) {
      entry.deliveries++
      this.#unacked++
    }
    return entry
  }

  /** Acknowledges a delivered message and removes it for good. */
  done(entry: Entry): void {
    this.#unacked--
    this.#forget(entry)
  }

  /** Returns an unacknowledged message to the queue, or dead-letters it if it has exceeded the delivery limit. */
  requeue(entry: Entry): void {
    this.#unacked--
    if (this.#ended) return this.#forget(entry)
    if (entry.deliveries > this.#deliveryMax) return this.#give(entry, 'delivery_limit')
    this.#add(entry)
    this.#pump()
    this.#expire()
  }

  /** Rejects a delivered message without requeueing. It is dead-lettered if the queue has a dead-letter exchange. */
  reject(entry: Entry): void {
    this.#unacked--
    this.#give(entry, 'rejected')
  }

  #forget(entry: Entry): void {
    if (entry.stored) this.#host.store.remove(entry.stored)
    this.#host.held(-sizeOf(entry.message))
  }

  #give(entry: Entry, reason: DeathReason): void {
    this.#forget(entry)
    if (!this.#ended) this.#host.deadLetter(this, entry.message, reason)
  }

  /** Discards all ready messages and returns their count. */
  purge(): number {
    const count = this.#ready.size
    for (let entry = this.#takeHead(); entry; entry = this.#takeHead()) this.#forget(entry)
    return count
  }

  /** Returns the ready messages in delivery order. */
  waiting(): Iterable<Entry> {
    return this.#ready
  }

  addConsumer(consumer: Consumer): void {
    this.consumers.push(consumer)
    this.touch()
    this.#pump()
  }

  removeConsumer(consumer: Consumer): void {
    const at = this.consumers.indexOf(consumer)
    if (at < 0) return
    this.consumers.splice(at, 1)
    this.touch()
    if (this.consumers.length === 0 && this.options.autoDelete) this.#host.ended(this)
    else this.#pump()
  }

  /** Resumes delivery when a consumer may have capacity again. */
  resume(): void {
    if (this.#ready.size > 0) this.#pump()
  }

  #pump(): void {
    while (this.#ready.size > 0) {
      const consumer = this.#nextConsumer()
      if (!consumer) return
      const head = this.#ready.first()!
      // The comparison is strict, so that a message with a TTL of 0 can still be delivered on arrival.
      if (head.expiresAt < this.#host.clock.now()) {
        this.#give(this.#takeHead()!, 'expired')
        continue
      }
      const entry = this.#takeHead()!
      entry.deliveries++
      if (consumer.noAck) this.#forget(entry)
      else this.#unacked++
      consumer.owner.deliver(consumer, this, entry)
    }
  }

  /** Picks the highest-priority consumer that has capacity, round-robin among equal priorities. */
  #nextConsumer(): Consumer | undefined {
    const { consumers } = this
    if (this.#isSingle) return consumers[0]?.owner.hasCapacity(consumers[0]) ? consumers[0] : undefined
    let best: number | undefined
    for (let step = 0; step < consumers.length; step++) {
      const at = (this.#turn + step) % consumers.length
      const each = consumers[at]!
      if ((best === undefined || each.priority > consumers[best]!.priority) && each.owner.hasCapacity(each)) best = at
    }
    if (best === undefined) return undefined
    this.#turn = best + 1
    return consumers[best]
  }

  /** Dead-letters or drops expired messages at the head of the queue, and sets a timer for the next expiry. */
  #expire(): void {
    const now = this.#host.clock.now()
    let head = this.#ready.first()
    for (; head && head.expiresAt <= now; head = this.#ready.first()) this.#give(this.#takeHead()!, 'expired')
    const at = head?.expiresAt ?? Infinity
    if (at === this.#expiry?.at) return
    this.#expiry?.timer.cancel()
    this.#expiry = undefined
    if (at === Infinity || this.#ended) return
    this.#expiry = {
      at,
      timer: this.#host.clock.after(at - now, () => {
        this.#expiry = undefined
        this.#expire()
      }),
    }
  }

  /** Deletes the queue: discards its messages and cancels its consumers. Returns the number of messages discarded. */
  end(): number {
    this.#ended = true
    const count = this.purge()
    this.#unused?.cancel()
    this.#expiry?.timer.cancel()
    for (const consumer of this.consumers.splice(0)) consumer.owner.cancelled(consumer)
    return count
  }
}
