import { AmqpError, shown } from './amqp-error.ts'
import { Exchange, exchangeTypes, type Binding, type ExchangeOptions, type ExchangeType } from './exchange.ts'
import { typeWord, type Field, type FieldTable } from './field-table.ts'
import { deadLettered, type DeathReason, type Message } from './message.ts'
import { Queue, type QueueHost, type QueueOptions } from './queue.ts'

const predeclared: readonly (readonly [name: string, type: ExchangeType])[] = [
  ['', 'direct'],
  ['amq.direct', 'direct'],
  ['amq.fanout', 'fanout'],
  ['amq.headers', 'headers'],
  ['amq.match', 'headers'],
  ['amq.rabbitmq.trace', 'topic'],
  ['amq.topic', 'topic'],
]

/** The broker services that a virtual host depends on. */
export interface VirtualHostOwner extends Omit<QueueHost, 'deadLetter' | 'ended'> {
  /** Called when a durable queue, exchange or binding is created, changed or deleted. */
  changed(): void
}

/** A virtual host, with its exchanges, queues and bindings. */
export class VirtualHost {
  readonly name: string
  readonly exchanges = new Map<string, Exchange>()
  readonly queues = new Map<string, Queue>()
  /** Bindings indexed by destination, with keys such as `queue jobs`. */
  readonly #leadingTo = new Map<string, Set<Binding>>()
  /** Exclusive queues indexed by their owning connection. */
  readonly #exclusive = new Map<object, Set<Queue>>()
  readonly #owner: VirtualHostOwner
  readonly #host: QueueHost

  constructor(name: string, owner: VirtualHostOwner) {
    this.name = name
    this.#owner = owner
    this.#host = {
      clock: owner.clock,
      store: owner.store,
      held: (bytes) => owner.held(bytes),
      deadLetter: (queue, message, reason) => this.#deadLetter(queue, message, reason),
      ended: (queue) => void this.deleteQueue(queue),
    }
    for (const [each, type] of predeclared)
      this.exchanges.set(
        each,
        new Exchange({
          name: each,
          type,
          durable: true,
          autoDelete: false,
          internal: each === 'amq.rabbitmq.trace',
          arguments: new Map(),
        }),
      )
  }

  /** Looks up an exchange. Throws NOT_FOUND if it does not exist. */
  exchange(name: string): Exchange {
    const found = this.exchanges.get(name)
    if (!found) throw new AmqpError(404, `no ${shown('exchange', name, this.name)}`)
    return found
  }

  /** Looks up a queue. Throws NOT_FOUND, or RESOURCE_LOCKED if it is exclusive to another connection. */
  queue(name: string, connection: object | undefined): Queue {
    const found = this.queues.get(name)
    if (!found) throw new AmqpError(404, `no ${shown('queue', name, this.name)}`)
    if (found.options.owner && found.options.owner !== connection) throw this.locked(name)
    return found
  }

  locked(name: string): AmqpError {
    return new AmqpError(
      405,
      `cannot obtain exclusive access to locked ${shown('queue', name, this.name)}. It could be originally declared on another connection or the exclusive property value does not match that of the original declaration.`,
    )
  }

  addExchange(options: ExchangeOptions): Exchange {
    const exchange = new Exchange(options)
    this.exchanges.set(options.name, exchange)
    if (options.durable) this.#owner.changed()
    return exchange
  }

  addQueue(options: Omit<QueueOptions, 'virtualHost'>): Queue {
    const queue = new Queue({ ...options, virtualHost: this.name }, this.#host)
    this.queues.set(options.name, queue)
    if (options.owner) {
      const others = this.#exclusive.get(options.owner)
      if (others) others.add(queue)
      else this.#exclusive.set(options.owner, new Set([queue]))
    }
    if (options.durable) this.#owner.changed()
    return queue
  }

  /** Adds a binding, unless an identical one exists. */
  bind(binding: Binding): void {
    const source = this.exchange(binding.source)
    if (source.find(binding)) return
    source.add(binding)
    const key = `${binding.kind} ${binding.destination}`
    const others = this.#leadingTo.get(key)
    if (others) others.add(binding)
    else this.#leadingTo.set(key, new Set([binding]))
    if (this.isLasting(binding)) this.#owner.changed()
  }

  unbind(binding: Binding): void {
    const source = this.exchanges.get(binding.source)
    const found = source?.find(binding)
    if (found) this.#cut(source!, found)
  }

  #cut(source: Exchange, binding: Binding): void {
    source.remove(binding)
    const key = `${binding.kind} ${binding.destination}`
    const others = this.#leadingTo.get(key)
    others?.delete(binding)
    if (others?.size === 0) this.#leadingTo.delete(key)
    if (source.size === 0 && source.options.autoDelete) this.deleteExchange(source)
    if (source.options.durable) this.#owner.changed()
  }

  /** Whether a binding survives a restart, which requires a durable source and a durable destination. */
  isLasting({ kind, source, destination }: Binding): boolean {
    return (
      this.exchanges.get(source)?.options.durable === true &&
      (kind === 'queue' ? this.queues : this.exchanges).get(destination)?.options.durable === true
    )
  }

  /** Returns the bindings to a queue or exchange, excluding the implicit one from the default exchange. */
  bindingsTo(kind: Binding['kind'], name: string): readonly Binding[] {
    return [...(this.#leadingTo.get(`${kind} ${name}`) ?? [])]
  }

  #cutAllTo(kind: Binding['kind'], name: string): void {
    for (const binding of this.bindingsTo(kind, name)) this.#cut(this.exchanges.get(binding.source)!, binding)
  }

  deleteExchange(exchange: Exchange): void {
    if (!this.exchanges.delete(exchange.name)) return
    for (const binding of [...exchange.bindings()]) this.#cut(exchange, binding)
    this.#cutAllTo('exchange', exchange.name)
    if (exchange.options.durable) this.#owner.changed()
  }

  /** Deletes a queue and its bindings. Returns the number of messages discarded. */
  deleteQueue(queue: Queue): number {
    if (this.queues.get(queue.name) !== queue) return 0
    this.queues.delete(queue.name)
    if (queue.options.owner) this.#exclusive.get(queue.options.owner)?.delete(queue)
    this.#cutAllTo('queue', queue.name)
    if (queue.options.durable) this.#owner.changed()
    return queue.end()
  }

  /** Deletes the exclusive queues of a connection that has closed. */
  deleteQueuesOf(owner: object): void {
    for (const queue of this.#exclusive.get(owner) ?? []) this.deleteQueue(queue)
    this.#exclusive.delete(owner)
  }

  /**
   * Returns the queues that a message is routed to, following exchange-to-exchange bindings and alternate exchanges.
   */
  route(exchange: Exchange, routingKeys: readonly string[], headers: FieldTable | undefined): Set<Queue> {
    const queues = new Set<Queue>()
    const seen = new Set<Exchange>()
    const open = [exchange]
    for (let next = open.pop(); next; next = open.pop()) {
      if (seen.has(next)) continue
      seen.add(next)
      let isRouted = false
      for (const key of routingKeys) {
        if (next.name === '') {
          const queue = this.queues.get(key)
          if (queue) queues.add(queue)
          isRouted ||= queue !== undefined
          continue
        }
        for (const { kind, destination } of next.matching(key, headers)) {
          isRouted = true
          if (kind === 'queue') queues.add(this.queues.get(destination)!)
          else open.push(this.exchanges.get(destination)!)
        }
      }
      const alternate = isRouted ? undefined : next.options.arguments.get('alternate-exchange')?.value
      const other = typeof alternate === 'string' ? this.exchanges.get(alternate) : undefined
      if (other) open.push(other)
    }
    return queues
  }

  #deadLetter(queue: Queue, message: Message, reason: DeathReason): void {
    const given = queue.options.arguments
    const name = given.get('x-dead-letter-exchange')?.value
    const exchange = typeof name === 'string' ? this.exchanges.get(name) : undefined
    if (!exchange) return
    const key = given.get('x-dead-letter-routing-key')?.value
    const dead = deadLettered(
      message,
      queue.name,
      reason,
      { exchange: exchange.name, routingKey: typeof key === 'string' ? key : undefined },
      this.#owner.clock.now(),
    )
    // Publish in a separate event, so that queues that dead-letter to each other are not re-entered.
    if (dead)
      this.#owner.clock.after(0, () =>
        [...this.route(exchange, [dead.routingKey], undefined)].forEach((each) => each.publish(dead)),
      )
  }
}

export function isExchangeType(type: string): type is ExchangeType {
  return (exchangeTypes as readonly string[]).includes(type)
}

/** Throws PRECONDITION_FAILED if a queue or exchange is redeclared with a different value for a property. */
export function demandSame(what: string, name: string, received: unknown, current: unknown): void {
  if (received !== current)
    throw new AmqpError(
      406,
      `inequivalent arg '${name}' for ${what}: received '${String(received)}' but current is '${String(current)}'`,
    )
}

const described = (field: Field | undefined): string =>
  field === undefined ? 'none' : `the value '${String(field.value as string)}' of type '${typeWord(field)}'`

/** Throws PRECONDITION_FAILED if a queue or exchange is redeclared with different values for the named arguments. */
export function demandSameArguments(
  what: string,
  names: readonly string[],
  received: FieldTable,
  current: FieldTable,
): void {
  for (const name of names) {
    const [now, before] = [received.get(name), current.get(name)]
    if (now && before) demandSame(what, name, String(now.value as string), String(before.value as string))
    else if (now ?? before)
      throw new AmqpError(
        406,
        `inequivalent arg '${name}' for ${what}: received ${described(now)} but current is ${described(before)}`,
      )
  }
}
