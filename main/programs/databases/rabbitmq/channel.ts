import { AmqpError, shown } from './amqp-error.ts'
import { checkQueueArguments, comparedArguments } from './arguments.ts'
import type { Broker } from './broker.ts'
import type { Binding } from './exchange.ts'
import { wholeNumber, type Field } from './field-table.ts'
import type { MethodArguments, Method, MethodName } from './methods.ts'
import { withHeader } from './properties.ts'
import { Publisher } from './publisher.ts'
import type { Consumer, ConsumerOwner, Entry, Queue } from './queue.ts'
import type { User } from './users.ts'
import { demandPermission, type PermissionKind } from './users.ts'
import { demandSame, demandSameArguments, isExchangeType, type VirtualHost } from './virtual-host.ts'

/** The connection state and operations that a channel depends on. */
export interface ChannelHost {
  readonly broker: Broker
  readonly virtualHost: VirtualHost
  readonly user: User
  readonly description: string
  readonly number: number
  send(method: Method): void
  sendContent(method: Method, properties: Uint8Array, body: Uint8Array): void
  /** Whether the client advertised this capability in its client properties. */
  can(capability: string): boolean
}

interface Unacked {
  readonly queue: Queue
  readonly entry: Entry
  readonly consumer: Consumer | undefined
}

interface Consuming {
  readonly consumer: Consumer
  readonly queue: Queue
}

type Answering = Extract<MethodName, `${string}-ok` | 'basic.get-empty'>
/** The Direct Reply-To pseudo-queue, which lets an RPC client receive replies without declaring a queue. */
const replyTo = 'amq.rabbitmq.reply-to'

/**
 * One AMQP channel, which declares, binds, consumes and acknowledges. `Publisher` handles publishing. Every method may
 * throw AmqpError.
 */
export class Channel implements ConsumerOwner {
  readonly description: string
  readonly publisher: Publisher
  readonly #host: ChannelHost
  readonly #connection: object
  readonly #unacked = new Map<number, Unacked>()
  readonly #consumers = new Map<string, Consuming>()
  readonly #counts = new Map<Consumer, number>()
  #nextTag = 1
  #prefetch = 0
  #channelPrefetch = 0
  #lastQueue = ''

  constructor(host: ChannelHost, connection: object) {
    this.#host = host
    this.#connection = connection
    this.description = `${host.description} (${host.number})`
    this.publisher = new Publisher(host)
  }

  get consumerCount(): number {
    return this.#consumers.size
  }
  get unackedCount(): number {
    return this.#unacked.size
  }

  get #at(): VirtualHost {
    return this.#host.virtualHost
  }

  #demand(kind: PermissionKind, what: 'queue' | 'exchange', name: string): void {
    demandPermission(this.#host.user, this.#at.name, kind, what, name)
  }

  /** Looks up a queue. An empty name means the queue last declared on this channel. */
  #queue(name: string): Queue {
    if (name === '' && this.#lastQueue === '') throw new AmqpError(404, 'no previously declared queue')
    return this.#at.queue(name === '' ? this.#lastQueue : name, this.#connection)
  }

  #answer<Name extends Answering>(noWait: boolean, name: Name, values: MethodArguments<Name>): void {
    if (!noWait) this.#host.send({ name, ...(values as object) } as unknown as Method)
  }

  handle(method: Method): void {
    switch (method.name) {
      case 'exchange.declare':
        return this.#declareExchange(method)
      case 'exchange.delete':
        return this.#deleteExchange(method)
      case 'exchange.bind':
      case 'exchange.unbind':
        this.#bind(
          {
            source: method.source,
            kind: 'exchange',
            destination: method.destination,
            routingKey: method.routingKey,
            arguments: method.arguments,
          },
          method.name === 'exchange.bind',
        )
        return this.#answer(method.noWait, `${method.name}-ok`, {})
      case 'queue.declare':
        return this.#declareQueue(method)
      case 'queue.bind':
      case 'queue.unbind': {
        // Unbinding a queue that does not exist succeeds.
        if (method.name === 'queue.unbind' && method.queue !== '' && !this.#at.queues.has(method.queue))
          return this.#answer(false, 'queue.unbind-ok', {})
        const { name } = this.#queue(method.queue)
        const routingKey = method.queue === '' && method.routingKey === '' ? name : method.routingKey
        this.#bind(
          { source: method.exchange, kind: 'queue', destination: name, routingKey, arguments: method.arguments },
          method.name === 'queue.bind',
        )
        return this.#answer(method.name === 'queue.bind' && method.noWait, `${method.name}-ok`, {})
      }
      case 'queue.purge': {
        const queue = this.#queue(method.queue)
        this.#demand('read', 'queue', queue.name)
        return this.#answer(method.noWait, 'queue.purge-ok', { messageCount: queue.purge() })
      }
      case 'queue.delete':
        return this.#deleteQueue(method)
      case 'basic.qos':
        if (method.prefetchSize !== 0) throw new AmqpError(540, `prefetch_size!=0 (${method.prefetchSize})`)
        if (method.global) {
          this.#channelPrefetch = method.prefetchCount
          this.#resume()
        } else this.#prefetch = method.prefetchCount
        return this.#answer(false, 'basic.qos-ok', {})
      case 'basic.consume':
        return this.#consume(method)
      case 'basic.cancel': {
        const found = this.#consumers.get(method.consumerTag)
        this.#answer(method.noWait, 'basic.cancel-ok', { consumerTag: method.consumerTag })
        if (found) this.#stop(found)
        return
      }
      case 'basic.get':
        return this.#get(method)
      case 'basic.ack':
        return this.#settle(this.#take(Number(method.deliveryTag), method.multiple), ({ queue, entry }) =>
          queue.done(entry),
        )
      case 'basic.nack':
      case 'basic.reject':
        return this.#settle(
          this.#take(Number(method.deliveryTag), method.name === 'basic.nack' && method.multiple),
          ({ queue, entry }) => (method.requeue ? queue.requeue(entry) : queue.reject(entry)),
        )
      case 'basic.recover':
      case 'basic.recover-async':
        if (!method.requeue) throw new AmqpError(540, 'requeue=false')
        this.#requeueAll()
        return this.#answer(method.name === 'basic.recover-async', 'basic.recover-ok', {})
      case 'confirm.select':
      case 'tx.select':
        this.publisher.choose(method.name === 'tx.select' ? 'tx' : 'confirm')
        return this.#answer(method.name === 'confirm.select' && method.noWait, `${method.name}-ok`, {})
      case 'tx.commit':
        return this.publisher.commit(() => this.#answer(false, 'tx.commit-ok', {}))
      case 'tx.rollback':
        this.publisher.rollback()
        return this.#answer(false, 'tx.rollback-ok', {})
      case 'channel.flow':
        if (!method.active) throw new AmqpError(540, 'active=false')
        return this.#answer(false, 'channel.flow-ok', { active: true })
      case 'channel.open':
        throw new AmqpError(504, "second 'channel.open' seen")
      default:
        throw new AmqpError(503, 'unimplemented method')
    }
  }

  #declareExchange({
    exchange: name,
    type,
    passive,
    durable,
    autoDelete,
    internal,
    noWait,
    arguments: given,
  }: MethodArguments<'exchange.declare'>): void {
    const current = this.#at.exchanges.get(name)
    if (passive) this.#at.exchange(name)
    else {
      if (!isExchangeType(type)) throw new AmqpError(406, `invalid exchange type '${type}'`)
      if (name === '') throw new AmqpError(403, 'operation not permitted on the default exchange')
      this.#demand('configure', 'exchange', name)
      if (current) {
        const what = shown('exchange', name, this.#at.name)
        demandSame(what, 'type', type, current.options.type)
        demandSame(what, 'durable', durable, current.options.durable)
        demandSame(what, 'auto_delete', autoDelete, current.options.autoDelete)
        demandSame(what, 'internal', internal, current.options.internal)
        demandSameArguments(what, ['alternate-exchange'], given, current.options.arguments)
      } else {
        if (name.startsWith('amq.'))
          throw new AmqpError(403, `exchange name '${name}' contains reserved prefix 'amq.*'`)
        this.#at.addExchange({ name, type, durable, autoDelete, internal, arguments: given })
      }
    }
    this.#answer(noWait, 'exchange.declare-ok', {})
  }

  #deleteExchange({ exchange: name, ifUnused, noWait }: MethodArguments<'exchange.delete'>): void {
    if (name === '') throw new AmqpError(403, 'operation not permitted on the default exchange')
    if (name.startsWith('amq.'))
      throw new AmqpError(403, `deletion of system ${shown('exchange', name, this.#at.name)} not allowed`)
    this.#demand('configure', 'exchange', name)
    const exchange = this.#at.exchanges.get(name)
    if (exchange && ifUnused && exchange.size > 0)
      throw new AmqpError(406, `${shown('exchange', name, this.#at.name)} in use`)
    if (exchange) this.#at.deleteExchange(exchange)
    this.#answer(noWait, 'exchange.delete-ok', {})
  }

  #bind(binding: Binding, isNew: boolean): void {
    this.#demand('write', binding.kind, binding.destination)
    this.#demand('read', 'exchange', binding.source)
    if (binding.source === '' || (binding.kind === 'exchange' && binding.destination === ''))
      throw new AmqpError(403, 'operation not permitted on the default exchange')
    if (!isNew) return this.#at.unbind(binding)
    this.#at.exchange(binding.source)
    if (binding.kind === 'exchange') this.#at.exchange(binding.destination)
    this.#at.bind(binding)
  }

  #declareQueue({
    queue: wanted,
    passive,
    durable,
    exclusive,
    autoDelete,
    noWait,
    arguments: given,
  }: MethodArguments<'queue.declare'>): void {
    const name = wanted === '' && !passive ? this.#host.broker.makeName('amq.gen-') : wanted
    let queue = this.#at.queues.get(name)
    if (queue || passive) queue = this.#at.queue(name, this.#connection)
    if (passive) queue!.touch()
    else {
      this.#demand('configure', 'queue', name)
      if (queue) {
        const what = shown('queue', name, this.#at.name)
        const { options } = queue
        demandSame(what, 'durable', durable, options.durable)
        if (exclusive !== (options.owner !== undefined)) throw this.#at.locked(name)
        demandSame(what, 'auto_delete', autoDelete, options.autoDelete)
        demandSameArguments(what, comparedArguments, given, options.arguments)
        queue.touch()
      } else {
        if (wanted.startsWith('amq.')) throw new AmqpError(403, `queue name '${name}' contains reserved prefix 'amq.*'`)
        checkQueueArguments(name, this.#at.name, given, durable, exclusive)
        queue = this.#at.addQueue({
          name,
          durable,
          autoDelete,
          owner: exclusive ? this.#connection : undefined,
          arguments: given,
        })
      }
    }
    this.#lastQueue = name
    this.#answer(noWait, 'queue.declare-ok', {
      queue: name,
      messageCount: queue!.readyCount,
      consumerCount: queue!.consumers.length,
    })
  }

  #deleteQueue({ queue: name, ifUnused, ifEmpty, noWait }: MethodArguments<'queue.delete'>): void {
    const wanted = name === '' ? this.#lastQueue : name
    let messageCount = 0
    // Deleting a queue that does not exist succeeds.
    if (this.#at.queues.has(wanted) || wanted === '') {
      const queue = this.#queue(wanted)
      this.#demand('configure', 'queue', queue.name)
      if (ifUnused && queue.consumers.length > 0)
        throw new AmqpError(406, `${shown('queue', queue.name, this.#at.name)} in use`)
      if (ifEmpty && queue.readyCount > 0)
        throw new AmqpError(406, `${shown('queue', queue.name, this.#at.name)} not empty`)
      messageCount = this.#at.deleteQueue(queue)
    }
    this.#answer(noWait, 'queue.delete-ok', { messageCount })
  }

  #consume({
    queue: name,
    consumerTag,
    noAck,
    exclusive,
    noWait,
    arguments: given,
  }: MethodArguments<'basic.consume'>): void {
    if (name === replyTo) {
      if (!noAck) throw new AmqpError(406, 'reply consumer cannot acknowledge')
      if (this.publisher.replyQueue !== undefined) throw new AmqpError(406, 'reply consumer already set')
    }
    const queue = name === replyTo ? this.#makeReplyQueue() : this.#queue(name)
    if (name !== replyTo) this.#demand('read', 'queue', queue.name)
    const tag = consumerTag === '' ? this.#host.broker.makeName('amq.ctag-') : consumerTag
    if (this.#consumers.has(tag)) throw new AmqpError(530, `attempt to reuse consumer tag '${tag}'`)
    if (queue.consumers.length > 0 && (exclusive || queue.consumers[0]!.exclusive))
      throw new AmqpError(403, `${shown('queue', queue.name, this.#at.name)} in exclusive use`)
    const consumer: Consumer = {
      tag,
      noAck,
      exclusive,
      priority: wholeNumber(given.get('x-priority')) ?? 0,
      prefetch: this.#prefetch,
      arguments: given,
      owner: this,
    }
    this.#consumers.set(tag, { consumer, queue })
    this.#answer(noWait, 'basic.consume-ok', { consumerTag: tag })
    queue.addConsumer(consumer)
  }

  #makeReplyQueue(): Queue {
    const queue = this.#at.addQueue({
      name: this.#host.broker.makeName(`${replyTo}.`),
      durable: false,
      autoDelete: true,
      owner: this.#connection,
      arguments: new Map(),
    })
    this.publisher.replyQueue = queue.name
    return queue
  }

  #get({ queue: name, noAck }: MethodArguments<'basic.get'>): void {
    const queue = this.#queue(name)
    this.#demand('read', 'queue', queue.name)
    queue.touch()
    const entry = queue.take()
    if (!entry) return this.#answer(false, 'basic.get-empty', { reserved1: '' })
    const { exchange, routingKey } = entry.message
    const deliveryTag = BigInt(this.#nextTag++)
    if (noAck) queue.done(entry)
    else this.#unacked.set(Number(deliveryTag), { queue, entry, consumer: undefined })
    const { properties, body } = this.#delivered(queue, entry)
    this.#host.sendContent(
      {
        name: 'basic.get-ok',
        deliveryTag,
        redelivered: entry.deliveries > 1,
        exchange,
        routingKey,
        messageCount: queue.readyCount,
      },
      properties,
      body,
    )
  }

  hasCapacity(consumer: Consumer): boolean {
    if (consumer.noAck) return true
    if (this.#channelPrefetch > 0 && this.#unacked.size >= this.#channelPrefetch) return false
    return consumer.prefetch === 0 || (this.#counts.get(consumer) ?? 0) < consumer.prefetch
  }

  deliver(consumer: Consumer, queue: Queue, entry: Entry): void {
    const tag = this.#nextTag++
    if (!consumer.noAck) {
      this.#unacked.set(tag, { queue, entry, consumer })
      this.#counts.set(consumer, (this.#counts.get(consumer) ?? 0) + 1)
    }
    const { exchange, routingKey } = entry.message
    const { properties, body } = this.#delivered(queue, entry)
    this.#host.sendContent(
      {
        name: 'basic.deliver',
        consumerTag: consumer.tag,
        deliveryTag: BigInt(tag),
        redelivered: entry.deliveries > 1,
        exchange,
        routingKey,
      },
      properties,
      body,
    )
  }

  /** Returns the content to deliver. Quorum queues add an `x-delivery-count` header to redelivered messages. */
  #delivered(
    queue: Queue,
    { message, deliveries }: Entry,
  ): { readonly properties: Uint8Array; readonly body: Uint8Array } {
    if (queue.type !== 'quorum' || deliveries < 2) return message
    const count: Field = { type: 'l', value: BigInt(deliveries - 1) }
    return { properties: withHeader(message.properties, 'x-delivery-count', count), body: message.body }
  }

  cancelled({ tag }: Consumer): void {
    this.#consumers.delete(tag)
    if (this.#host.can('consumer_cancel_notify'))
      this.#host.send({ name: 'basic.cancel', consumerTag: tag, noWait: true })
  }

  #stop({ consumer, queue }: Consuming): void {
    this.#consumers.delete(consumer.tag)
    queue.removeConsumer(consumer)
  }

  /**
   * Removes and returns the unacknowledged messages that a delivery tag covers. Throws PRECONDITION_FAILED for an
   * unknown tag.
   */
  #take(tag: number, isMultiple: boolean): readonly [tag: number, each: Unacked][] {
    const taken: [number, Unacked][] = []
    if (isMultiple) {
      for (const each of this.#unacked) {
        if (tag !== 0 && each[0] > tag) break
        taken.push(each)
      }
    } else {
      const found = this.#unacked.get(tag)
      if (found) taken.push([tag, found])
    }
    if (taken.length === 0 && !(isMultiple && tag === 0)) throw new AmqpError(406, `unknown delivery tag ${tag}`)
    for (const [each, { consumer }] of taken) {
      this.#unacked.delete(each)
      if (consumer) this.#counts.set(consumer, this.#counts.get(consumer)! - 1)
    }
    return taken
  }

  #settle(taken: readonly (readonly [tag: number, each: Unacked])[], end: (each: Unacked) => void): void {
    this.publisher.inTransaction(
      () => {
        for (const [, each] of taken) end(each)
        this.#resume()
      },
      () => {
        for (const [tag, each] of taken) {
          this.#unacked.set(tag, each)
          if (each.consumer) this.#counts.set(each.consumer, this.#counts.get(each.consumer)! + 1)
        }
      },
    )
  }

  /** Resumes delivery to this channel's consumers, which may be below their prefetch limit again. */
  #resume(): void {
    for (const { queue } of [...this.#consumers.values()]) queue.resume()
  }

  #requeueAll(): void {
    const all = [...this.#unacked.values()]
    this.#unacked.clear()
    this.#counts.clear()
    for (const { queue, entry } of all) queue.requeue(entry)
  }

  /** Closes the channel: cancels its consumers and requeues its unacknowledged messages. */
  end(): void {
    for (const each of [...this.#consumers.values()]) this.#stop(each)
    this.#requeueAll()
    this.publisher.end()
  }
}
