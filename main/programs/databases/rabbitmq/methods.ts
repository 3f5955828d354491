import { AmqpReader, AmqpSyntaxError, AmqpWriter, type FieldTable } from './field-table.ts'

/** Maps the type letters in method signatures to TypeScript types. Consecutive bits (`b`) are packed into octets. */
interface Kinds {
  readonly o: number
  readonly s: number
  readonly l: number
  readonly L: bigint
  readonly S: string
  readonly X: Uint8Array
  readonly T: FieldTable
  readonly b: boolean
}

/** AMQP 0-9-1 methods and RabbitMQ's extensions. Each has a class ID, a method ID and arguments as `name:type`. */
const signatures = {
  'connection.start': [10, 10, 'major:o minor:o serverProperties:T mechanisms:X locales:X'],
  'connection.start-ok': [10, 11, 'clientProperties:T mechanism:S response:X locale:S'],
  'connection.secure': [10, 20, 'challenge:X'],
  'connection.secure-ok': [10, 21, 'response:X'],
  'connection.tune': [10, 30, 'channelMax:s frameMax:l heartbeat:s'],
  'connection.tune-ok': [10, 31, 'channelMax:s frameMax:l heartbeat:s'],
  'connection.open': [10, 40, 'virtualHost:S reserved1:S reserved2:b'],
  'connection.open-ok': [10, 41, 'reserved1:S'],
  'connection.close': [10, 50, 'code:s text:S classId:s methodId:s'],
  'connection.close-ok': [10, 51, ''],
  'connection.blocked': [10, 60, 'reason:S'],
  'connection.unblocked': [10, 61, ''],
  'connection.update-secret': [10, 70, 'secret:X reason:S'],
  'connection.update-secret-ok': [10, 71, ''],
  'channel.open': [20, 10, 'reserved1:S'],
  'channel.open-ok': [20, 11, 'reserved1:X'],
  'channel.flow': [20, 20, 'active:b'],
  'channel.flow-ok': [20, 21, 'active:b'],
  'channel.close': [20, 40, 'code:s text:S classId:s methodId:s'],
  'channel.close-ok': [20, 41, ''],
  'exchange.declare': [
    40,
    10,
    'reserved1:s exchange:S type:S passive:b durable:b autoDelete:b internal:b noWait:b arguments:T',
  ],
  'exchange.declare-ok': [40, 11, ''],
  'exchange.delete': [40, 20, 'reserved1:s exchange:S ifUnused:b noWait:b'],
  'exchange.delete-ok': [40, 21, ''],
  'exchange.bind': [40, 30, 'reserved1:s destination:S source:S routingKey:S noWait:b arguments:T'],
  'exchange.bind-ok': [40, 31, ''],
  'exchange.unbind': [40, 40, 'reserved1:s destination:S source:S routingKey:S noWait:b arguments:T'],
  'exchange.unbind-ok': [40, 51, ''],
  'queue.declare': [50, 10, 'reserved1:s queue:S passive:b durable:b exclusive:b autoDelete:b noWait:b arguments:T'],
  'queue.declare-ok': [50, 11, 'queue:S messageCount:l consumerCount:l'],
  'queue.bind': [50, 20, 'reserved1:s queue:S exchange:S routingKey:S noWait:b arguments:T'],
  'queue.bind-ok': [50, 21, ''],
  'queue.purge': [50, 30, 'reserved1:s queue:S noWait:b'],
  'queue.purge-ok': [50, 31, 'messageCount:l'],
  'queue.delete': [50, 40, 'reserved1:s queue:S ifUnused:b ifEmpty:b noWait:b'],
  'queue.delete-ok': [50, 41, 'messageCount:l'],
  'queue.unbind': [50, 50, 'reserved1:s queue:S exchange:S routingKey:S arguments:T'],
  'queue.unbind-ok': [50, 51, ''],
  'basic.qos': [60, 10, 'prefetchSize:l prefetchCount:s global:b'],
  'basic.qos-ok': [60, 11, ''],
  'basic.consume': [60, 20, 'reserved1:s queue:S consumerTag:S noLocal:b noAck:b exclusive:b noWait:b arguments:T'],
  'basic.consume-ok': [60, 21, 'consumerTag:S'],
  'basic.cancel': [60, 30, 'consumerTag:S noWait:b'],
  'basic.cancel-ok': [60, 31, 'consumerTag:S'],
  'basic.publish': [60, 40, 'reserved1:s exchange:S routingKey:S mandatory:b immediate:b'],
  'basic.return': [60, 50, 'code:s text:S exchange:S routingKey:S'],
  'basic.deliver': [60, 60, 'consumerTag:S deliveryTag:L redelivered:b exchange:S routingKey:S'],
  'basic.get': [60, 70, 'reserved1:s queue:S noAck:b'],
  'basic.get-ok': [60, 71, 'deliveryTag:L redelivered:b exchange:S routingKey:S messageCount:l'],
  'basic.get-empty': [60, 72, 'reserved1:S'],
  'basic.ack': [60, 80, 'deliveryTag:L multiple:b'],
  'basic.reject': [60, 90, 'deliveryTag:L requeue:b'],
  'basic.recover-async': [60, 100, 'requeue:b'],
  'basic.recover': [60, 110, 'requeue:b'],
  'basic.recover-ok': [60, 111, ''],
  'basic.nack': [60, 120, 'deliveryTag:L multiple:b requeue:b'],
  'confirm.select': [85, 10, 'noWait:b'],
  'confirm.select-ok': [85, 11, ''],
  'tx.select': [90, 10, ''],
  'tx.select-ok': [90, 11, ''],
  'tx.commit': [90, 20, ''],
  'tx.commit-ok': [90, 21, ''],
  'tx.rollback': [90, 30, ''],
  'tx.rollback-ok': [90, 31, ''],
} as const

type Signatures = typeof signatures
export type MethodName = keyof Signatures
type Argument<Text extends string> = Text extends `${infer Name}:${infer Kind extends keyof Kinds}`
  ? { readonly [name in Name]: Kinds[Kind] }
  : unknown
type ArgumentsOf<Text extends string> = Text extends `${infer First} ${infer Rest}`
  ? Argument<First> & ArgumentsOf<Rest>
  : Argument<Text>
/** The argument types of the named method. */
export type MethodArguments<Name extends MethodName> = ArgumentsOf<Signatures[Name][2]>
/** The union of all methods with their arguments, discriminated by `name`. */
export type Method = { readonly [Name in MethodName]: { readonly name: Name } & MethodArguments<Name> }[MethodName]

interface Shape {
  readonly name: MethodName
  readonly classId: number
  readonly methodId: number
  readonly parts: readonly (readonly [name: string, kind: keyof Kinds])[]
}
const shapes = new Map<number | string, Shape>()
for (const [name, [classId, methodId, text]] of Object.entries(signatures)) {
  const shape = {
    name: name as MethodName,
    classId,
    methodId,
    parts: text === '' ? [] : text.split(' ').map((part) => part.split(':') as [string, keyof Kinds]),
  }
  shapes.set(name, shape)
  shapes.set(classId * 65_536 + methodId, shape)
}

const readers = { o: 'octet', s: 'short', l: 'long', L: 'longlong', S: 'shortstr', X: 'longstr', T: 'table' } as const

export function methodIds(name: MethodName): readonly [classId: number, methodId: number] {
  const { classId, methodId } = shapes.get(name)!
  return [classId, methodId]
}

/** Reads a method frame's payload. Returns undefined for an unknown method. Throws AmqpSyntaxError. */
export function readMethod(payload: Uint8Array): Method | undefined {
  const reader = new AmqpReader(payload)
  const shape = shapes.get(reader.short() * 65_536 + reader.short())
  if (!shape) return undefined
  const method: Record<string, unknown> = { name: shape.name }
  let bits = 0
  let used = 8
  for (const [name, kind] of shape.parts) {
    if (kind === 'b') {
      if (used === 8) {
        bits = reader.octet()
        used = 0
      }
      method[name] = ((bits >> used++) & 1) === 1
    } else {
      used = 8
      method[name] = reader[readers[kind]]()
    }
  }
  if (!reader.done) throw new AmqpSyntaxError("unexpected bytes after the method's arguments")
  return method as unknown as Method
}

/** Encodes a method as a method frame's payload. */
export function writeMethod(method: Method): Uint8Array {
  const shape = shapes.get(method.name)!
  const writer = new AmqpWriter()
  writer.short(shape.classId)
  writer.short(shape.methodId)
  const values = method as unknown as Readonly<Record<string, never>>
  for (let at = 0; at < shape.parts.length; at++) {
    const [name, kind] = shape.parts[at]!
    if (kind !== 'b') {
      writer[readers[kind]](values[name]!)
      continue
    }
    let bits = 0
    let count = 0
    for (; shape.parts[at + count]?.[1] === 'b' && count < 8; count++)
      if (values[shape.parts[at + count]![0]]) bits |= 1 << count
    at += count - 1
    writer.octet(bits)
  }
  return writer.done()
}
