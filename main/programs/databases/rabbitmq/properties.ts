import { AmqpReader, AmqpWriter, type Field, type FieldTable } from './field-table.ts'

/** The message properties of AMQP's `basic` class. */
export interface Properties {
  readonly contentType?: string
  readonly contentEncoding?: string
  readonly headers?: FieldTable
  /** 1 for a transient message, 2 for a persistent one. */
  readonly deliveryMode?: number
  readonly priority?: number
  readonly correlationId?: string
  readonly replyTo?: string
  /** The per-message TTL in milliseconds, as a string. */
  readonly expiration?: string
  readonly messageId?: string
  /** Seconds since the epoch. */
  readonly timestamp?: bigint
  readonly type?: string
  readonly userId?: string
  readonly appId?: string
  readonly clusterId?: string
}

/** The properties and their wire types, in the order of their flag bits from bit 15 down. */
const order = [
  ['contentType', 'shortstr'],
  ['contentEncoding', 'shortstr'],
  ['headers', 'table'],
  ['deliveryMode', 'octet'],
  ['priority', 'octet'],
  ['correlationId', 'shortstr'],
  ['replyTo', 'shortstr'],
  ['expiration', 'shortstr'],
  ['messageId', 'shortstr'],
  ['timestamp', 'longlong'],
  ['type', 'shortstr'],
  ['userId', 'shortstr'],
  ['appId', 'shortstr'],
  ['clusterId', 'shortstr'],
] as const satisfies readonly (readonly [keyof Properties, keyof AmqpReader])[]

/** Decodes the property flags and property list of a content header frame. Throws AmqpSyntaxError. */
export function readProperties(bytes: Uint8Array): Properties {
  const reader = new AmqpReader(bytes)
  const flags = reader.short()
  const properties: Record<string, unknown> = {}
  order.forEach(([name, kind], index) => {
    if (flags & (1 << (15 - index))) properties[name] = reader[kind]()
  })
  return properties as Properties
}

export function writeProperties(properties: Properties): Uint8Array {
  const writer = new AmqpWriter(64)
  writer.short(
    order.reduce((flags, [name], index) => (properties[name] === undefined ? flags : flags | (1 << (15 - index))), 0),
  )
  for (const [name, kind] of order) if (properties[name] !== undefined) writer[kind](properties[name] as never)
  return writer.done()
}

/** Returns a copy of the encoded properties with one header added or replaced. */
export function withHeader(properties: Uint8Array, name: string, value: Field): Uint8Array {
  const read = readProperties(properties)
  return writeProperties({ ...read, headers: new Map(read.headers).set(name, value) })
}
