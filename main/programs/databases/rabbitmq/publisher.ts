import { joinBytes } from '../../../kernel/bytes.ts'
import { AmqpError, shown } from './amqp-error.ts'
import type { ChannelHost } from './channel.ts'
import { AmqpReader, type Field } from './field-table.ts'
import { messageOf, type Message } from './message.ts'
import type { MethodArguments } from './methods.ts'
import { readProperties, writeProperties, type Properties } from './properties.ts'
import type { Queue } from './queue.ts'
import { demandPermission } from './users.ts'

/** A published message whose content frames have not all arrived yet. */
interface Arriving {
  readonly method: MethodArguments<'basic.publish'>
  properties: Uint8Array | undefined
  readonly parts: Uint8Array[]
  received: number
  size: number
}

interface Step {
  readonly commit: () => void
  readonly rollBack: () => void
}

/**
 * Assembles a channel's published messages from frames and routes them to queues. Handles publisher confirms and
 * transactions.
 */
export class Publisher {
  readonly #host: ChannelHost
  #arriving: Arriving | undefined
  #mode: 'plain' | 'confirm' | 'tx' = 'plain'
  #published = 0
  #steps: Step[] = []
  #isOver = false
  /** The internal queue that backs Direct Reply-To (`amq.rabbitmq.reply-to`) on this channel. */
  replyQueue: string | undefined

  constructor(host: ChannelHost) {
    this.#host = host
  }

  /** Whether a publish is in progress, so that more content frames are expected. */
  get isOpen(): boolean {
    return this.#arriving !== undefined
  }

  /** Builds the UNEXPECTED_FRAME error for another frame arriving in place of a content frame. */
  interrupted(): AmqpError {
    return new AmqpError(
      505,
      this.#arriving?.properties
        ? 'expected content body, got non content body frame instead'
        : 'expected content header for class 60, got non content header frame instead',
    )
  }

  choose(mode: 'confirm' | 'tx'): void {
    if (this.#mode !== 'plain' && this.#mode !== mode)
      throw new AmqpError(
        406,
        mode === 'tx' ? 'cannot switch from confirm to tx mode' : 'cannot switch from tx to confirm mode',
      )
    this.#mode = mode
  }

  begin(method: MethodArguments<'basic.publish'>): void {
    this.#arriving = { method, properties: undefined, parts: [], received: 0, size: 0 }
  }

  header(payload: Uint8Array): void {
    const arriving = this.#arriving
    if (!arriving) throw new AmqpError(505, 'expected method frame, got non method frame instead')
    if (arriving.properties) throw this.interrupted()
    const reader = new AmqpReader(payload)
    const classId = reader.short()
    if (classId !== 60)
      throw new AmqpError(505, `expected content header for class 60, got one for class ${classId} instead`)
    reader.short()
    const size = Number(reader.longlong())
    if (size > messageBytesMax)
      throw new AmqpError(406, `message size ${size} is larger than configured max size ${messageBytesMax}`)
    arriving.size = size
    arriving.properties = payload.slice(12)
    if (size === 0) this.#complete(arriving)
  }

  body(payload: Uint8Array): void {
    const arriving = this.#arriving
    if (!arriving) throw new AmqpError(505, 'expected method frame, got non method frame instead')
    if (!arriving.properties) throw this.interrupted()
    if (arriving.received + payload.length > arriving.size)
      throw new AmqpError(505, 'content is larger than the size in its header')
    arriving.parts.push(payload.slice())
    arriving.received += payload.length
    this.#host.broker.held(payload.length)
    if (arriving.received === arriving.size) this.#complete(arriving)
  }

  #complete({ method, properties: bytes, parts, received }: Arriving): void {
    this.#arriving = undefined
    this.#host.broker.held(-received)
    let properties = bytes!
    let read = readProperties(properties)
    if (read.replyTo === 'amq.rabbitmq.reply-to') {
      if (this.replyQueue === undefined) throw new AmqpError(406, 'fast reply consumer does not exist')
      read = { ...read, replyTo: this.replyQueue }
      properties = writeProperties(read)
    }
    this.#check(method, read)
    const { virtualHost } = this.#host
    const exchange = virtualHost.exchange(method.exchange)
    if (exchange.options.internal)
      throw new AmqpError(403, `cannot publish to internal ${shown('exchange', exchange.name, virtualHost.name)}`)
    const copies = ['CC', 'BCC'].flatMap((name) =>
      ((read.headers?.get(name)?.value ?? []) as readonly Field[]).map(({ value }) => String(value as string)),
    )
    if (read.headers?.has('BCC'))
      properties = writeProperties({ ...read, headers: new Map([...read.headers].filter(([name]) => name !== 'BCC')) })
    const message = messageOf(method.exchange, method.routingKey, properties, read, joinBytes(parts))
    const queues = virtualHost.route(exchange, [method.routingKey, ...copies], read.headers)
    if (this.#mode === 'tx')
      this.#steps.push({ commit: () => void this.#give(message, queues, method.mandatory), rollBack: () => {} })
    else this.#give(message, queues, method.mandatory)
  }

  #check({ exchange, immediate }: MethodArguments<'basic.publish'>, { expiration, userId }: Properties): void {
    const { user, virtualHost } = this.#host
    if (immediate) throw new AmqpError(540, 'immediate=true')
    demandPermission(user, virtualHost.name, 'write', 'exchange', exchange)
    if (userId !== undefined && userId !== user.name)
      throw new AmqpError(406, `user_id property set to '${userId}' but authenticated user was '${user.name}'`)
    const wrong = expiration === undefined ? undefined : wrongExpiration(expiration)
    if (wrong !== undefined) throw new AmqpError(406, `invalid expiration '${expiration}': ${wrong}`)
  }

  #give(message: Message, queues: ReadonlySet<Queue>, isMandatory: boolean): void {
    const host = this.#host
    const tag = ++this.#published
    if (queues.size === 0 && isMandatory)
      host.sendContent(
        {
          name: 'basic.return',
          code: 312,
          text: 'NO_ROUTE',
          exchange: message.exchange,
          routingKey: message.routingKey,
        },
        message.properties,
        message.body,
      )
    let isTaken = true
    for (const queue of queues) isTaken = queue.publish(message) && isTaken
    if (this.#mode !== 'confirm') return
    const notify = (): void => {
      if (!this.#isOver)
        host.send(
          isTaken
            ? { name: 'basic.ack', deliveryTag: BigInt(tag), multiple: false }
            : { name: 'basic.nack', deliveryTag: BigInt(tag), multiple: false, requeue: false },
        )
    }
    if (message.persistent) host.broker.store.whenPersisted(notify)
    else notify()
  }

  /** Runs `commit` immediately or, in transaction mode, defers the step until `tx.commit` or `tx.rollback`. */
  inTransaction(commit: () => void, rollBack: () => void): void {
    if (this.#mode === 'tx') this.#steps.push({ commit, rollBack })
    else commit()
  }

  commit(then: () => void): void {
    if (this.#mode !== 'tx') throw new AmqpError(406, 'channel is not transactional')
    for (const { commit } of this.#steps.splice(0)) commit()
    this.#host.broker.store.whenPersisted(then)
  }

  rollback(): void {
    if (this.#mode !== 'tx') throw new AmqpError(406, 'channel is not transactional')
    for (const { rollBack } of this.#steps.splice(0)) rollBack()
  }

  end(): void {
    this.#isOver = true
    this.#host.broker.held(-(this.#arriving?.received ?? 0))
    this.#arriving = undefined
    for (const { rollBack } of this.#steps.splice(0)) rollBack()
  }
}

const messageBytesMax = 16_777_216

/** Validates the `expiration` property. Returns RabbitMQ's Erlang error term if it is invalid. */
function wrongExpiration(text: string): string | undefined {
  const [, number, rest] = /^(-?\d+)?(.*)$/s.exec(text)!
  if (number === undefined) return 'no_integer'
  if (rest !== '') return `{leftover_string,"${rest}"}`
  return number.startsWith('-')
    ? `{value_negative,${number}}`
    : Number(number) > 2 ** 32 - 1
      ? `{value_too_big,${number}}`
      : undefined
}
