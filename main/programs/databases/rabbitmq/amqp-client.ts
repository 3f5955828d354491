import { DialError } from '../../../kernel/network/connection.ts'
import { dialBytes, type ByteStream } from '../../network/byte-stream.ts'
import { lookUp } from '../../network/name-lookup.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { tableOf, AmqpReader } from './field-table.ts'
import {
  contentFrames,
  frameBody,
  frameHeader,
  frameHeartbeat,
  frameMethod,
  FrameReader,
  heartbeatFrame,
  methodFrame,
  protocolHeader,
} from './frames.ts'
import { readMethod, type Method, type MethodArguments, type MethodName } from './methods.ts'

export interface AmqpAddress {
  readonly host: string
  readonly port: number
  readonly user: string
  readonly password: string
  readonly virtualHost: string
  readonly heartbeat: number
}

export interface Received {
  readonly method: Method
  readonly body: Uint8Array
}

/** Thrown when the server closes the channel or connection, or the socket closes. */
export class AmqpClosed extends Error {
  readonly code: number | undefined
  constructor(code: number | undefined, text: string) {
    super(text)
    this.code = code
  }
}

/** An AMQP client with one channel and one outstanding request at a time. */
export class AmqpClient {
  readonly #stream: ByteStream
  readonly #frames: FrameReader
  #frameMax = 131_072
  /** Deliveries that arrived while the client was waiting for another method. */
  readonly #early: Received[] = []

  private constructor(stream: ByteStream) {
    this.#stream = stream
    this.#frames = new FrameReader(stream, this.#frameMax)
  }

  /**
   * Connects, authenticates and opens a channel. Returns undefined if the server is unreachable. Throws AmqpClosed if
   * the server rejects the connection.
   */
  static async open(context: ProcessContext, address: AmqpAddress): Promise<AmqpClient | undefined> {
    const found = await lookUp(context, address.host)
    if (!found.found) return undefined
    try {
      const client = new AmqpClient(await dialBytes(context, { address: found.addresses[0]!, port: address.port }))
      await client.#logIn(address)
      if (address.heartbeat > 0)
        context.clock.every(address.heartbeat * 500, () => client.#stream.write(heartbeatFrame))
      return client
    } catch (error) {
      if (error instanceof DialError) return undefined
      throw error
    }
  }

  async #logIn({ user, password, virtualHost, heartbeat }: AmqpAddress): Promise<void> {
    const text = (value: string): Uint8Array => new TextEncoder().encode(value)
    this.#stream.write(protocolHeader)
    await this.#expect('connection.start')
    const clientProperties = tableOf({
      product: 'rabbitmq-c',
      version: '0.11.0',
      platform: 'Linux',
      copyright: '',
      information: 'See https://github.com/alanxz/rabbitmq-c',
      capabilities: {
        authentication_failure_close: true,
        exchange_exchange_bindings: true,
        consumer_cancel_notify: true,
      },
    })
    this.send(
      {
        name: 'connection.start-ok',
        clientProperties,
        mechanism: 'PLAIN',
        response: text(`\0${user}\0${password}`),
        locale: 'en_US',
      },
      0,
    )
    const { channelMax, frameMax } = await this.#expect('connection.tune')
    this.#frameMax = frameMax
    this.send({ name: 'connection.tune-ok', channelMax, frameMax, heartbeat }, 0)
    this.send({ name: 'connection.open', virtualHost, reserved1: '', reserved2: true }, 0)
    await this.#expect('connection.open-ok')
    await this.ask({ name: 'channel.open', reserved1: '' }, 'channel.open-ok')
  }

  send(method: Method, channel = 1): void {
    this.#stream.write(methodFrame(channel, method))
  }

  publish(method: MethodArguments<'basic.publish'>, properties: Uint8Array, body: Uint8Array): void {
    this.#stream.write(contentFrames(1, { name: 'basic.publish', ...method }, properties, body, this.#frameMax))
  }

  async ask<Name extends MethodName>(method: Method, answer: Name): Promise<MethodArguments<Name>> {
    this.send(method)
    return this.#expect(answer)
  }

  async #expect<Name extends MethodName>(name: Name): Promise<MethodArguments<Name>> {
    for (;;) {
      const received = await this.#receive()
      if (received.method.name === name) return received.method as unknown as MethodArguments<Name>
      this.#early.push(received)
    }
  }

  /** Returns the next incoming method of any type, with its content. Throws AmqpClosed. */
  async next(): Promise<Received> {
    return this.#early.shift() ?? this.#receive()
  }

  async #receive(): Promise<Received> {
    for (;;) {
      const frame = await this.#frames.next()
      if (!frame) throw new AmqpClosed(undefined, 'a socket error occurred')
      if (frame.type === frameHeartbeat) continue
      const method = frame.type === frameMethod ? readMethod(frame.payload) : undefined
      if (!method) throw new AmqpClosed(undefined, 'unexpected protocol state')
      if (method.name === 'channel.close' || method.name === 'connection.close')
        throw new AmqpClosed(
          method.code,
          `server ${method.name === 'channel.close' ? 'channel' : 'connection'} error ${method.code}, message: ${method.text}`,
        )
      const hasContent =
        method.name === 'basic.deliver' || method.name === 'basic.get-ok' || method.name === 'basic.return'
      return { method, body: hasContent ? await this.#content() : new Uint8Array(0) }
    }
  }

  async #content(): Promise<Uint8Array> {
    const header = await this.#frames.next()
    if (header?.type !== frameHeader) throw new AmqpClosed(undefined, 'unexpected protocol state')
    const reader = new AmqpReader(header.payload)
    reader.long()
    const body = new Uint8Array(Number(reader.longlong()))
    for (let at = 0; at < body.length;) {
      const frame = await this.#frames.next()
      if (frame?.type !== frameBody) throw new AmqpClosed(undefined, 'unexpected protocol state')
      body.set(frame.payload, at)
      at += frame.payload.length
    }
    return body
  }

  /** Sends `connection.close` and waits for `close-ok`, which ensures that the server processed all earlier frames. */
  async close(): Promise<void> {
    this.send({ name: 'connection.close', code: 200, text: 'Client Requested', classId: 0, methodId: 0 }, 0)
    await this.#expect('connection.close-ok')
    this.#stream.close()
  }
}
