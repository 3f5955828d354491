import { expect, test } from 'vitest'
import { Random } from '../../../kernel/random.ts'
import { NodeUnderTest } from '../../../node/runtime/testing/node-under-test.ts'
import { AmqpReader, AmqpSyntaxError, tableOf, type FieldTable } from './field-table.ts'
import { contentFrames, methodFrame, protocolHeader } from './frames.ts'
import { readMethod, writeMethod, type Method } from './methods.ts'
import { readProperties, writeProperties } from './properties.ts'

const text = (value: string): Uint8Array => new TextEncoder().encode(value)
const arguments_: FieldTable = tableOf({
  text: 'x',
  whole: 7,
  large: 2 ** 40,
  part: 1.5,
  yes: true,
  list: [1, 'a', { deep: null }],
})

const login: readonly Uint8Array[] = [
  protocolHeader,
  methodFrame(0, {
    name: 'connection.start-ok',
    clientProperties: new Map(),
    mechanism: 'PLAIN',
    response: text('\0guest\0guest'),
    locale: 'en_US',
  }),
  methodFrame(0, { name: 'connection.tune-ok', channelMax: 100, frameMax: 131_072, heartbeat: 0 }),
  methodFrame(0, { name: 'connection.open', virtualHost: '/', reserved1: '', reserved2: false }),
  methodFrame(1, { name: 'channel.open', reserved1: '' }),
]
const publish = {
  name: 'basic.publish',
  reserved1: 0,
  exchange: '',
  routingKey: 'jobs',
  mandatory: true,
  immediate: false,
} as const
/** Valid client frames, which the tests corrupt to produce malformed ones. */
const good: readonly Uint8Array[] = [
  methodFrame(1, {
    name: 'queue.declare',
    reserved1: 0,
    queue: 'jobs',
    passive: false,
    durable: true,
    exclusive: false,
    autoDelete: false,
    noWait: false,
    arguments: arguments_,
  }),
  contentFrames(
    1,
    publish,
    writeProperties({ headers: arguments_, deliveryMode: 2, priority: 3, expiration: '500' }),
    text('some work'),
    131_072,
  ),
  methodFrame(1, {
    name: 'basic.consume',
    reserved1: 0,
    queue: 'jobs',
    consumerTag: 'me',
    noLocal: false,
    noAck: false,
    exclusive: false,
    noWait: false,
    arguments: new Map(),
  }),
  methodFrame(1, { name: 'basic.nack', deliveryTag: 1n, multiple: true, requeue: true }),
  methodFrame(1, {
    name: 'queue.bind',
    reserved1: 0,
    queue: 'jobs',
    exchange: 'amq.topic',
    routingKey: '#.a.#.b.#',
    noWait: false,
    arguments: arguments_,
  }),
  methodFrame(1, { name: 'tx.select' }),
  methodFrame(2, { name: 'channel.open', reserved1: '' }),
  methodFrame(1, { name: 'channel.close', code: 200, text: '', classId: 0, methodId: 0 }),
]

test('what is written is read again', () => {
  const method: Method = {
    name: 'queue.declare',
    reserved1: 0,
    queue: 'ä',
    passive: true,
    durable: false,
    exclusive: true,
    autoDelete: false,
    noWait: true,
    arguments: arguments_,
  }
  expect(readMethod(writeMethod(method))).toEqual(method)
  const properties = { contentType: 'a', headers: arguments_, timestamp: 5n, clusterId: 'z' }
  expect(readProperties(writeProperties(properties))).toEqual(properties)
})

test('nonsense is a syntax error, whatever it is, and nests only so deep', () => {
  const random = new Random(3)
  for (let round = 0; round < 20_000; round++) {
    const bytes = writeMethod({
      name: 'basic.consume',
      reserved1: 0,
      queue: 'jobs',
      consumerTag: '',
      noLocal: false,
      noAck: false,
      exclusive: false,
      noWait: false,
      arguments: arguments_,
    })
    for (let change = 0; change < 3; change++) bytes[4 + random.below(bytes.length - 4)] = random.below(256)
    try {
      readMethod(bytes.subarray(0, 4 + random.below(bytes.length - 3)))
    } catch (error) {
      expect(error).toBeInstanceOf(AmqpSyntaxError)
    }
  }
  let nested = new Uint8Array(0)
  for (let depth = 0; depth < 5_000; depth++) {
    const outer = new Uint8Array(nested.length + 7)
    outer.set([1, 97, 70])
    new DataView(outer.buffer).setUint32(3, nested.length)
    outer.set(nested, 7)
    nested = outer
  }
  const whole = new Uint8Array(nested.length + 4)
  new DataView(whole.buffer).setUint32(0, nested.length)
  whole.set(nested, 4)
  expect(() => new AmqpReader(whole).table()).toThrow('too deep')
})

test('a broker outlives clients that send it broken frames, and still serves others', async () => {
  const node = new NodeUnderTest()
  const broker = await node.run('rabbitmq')
  const client = await node.run('debian', { command: ['sleep', 'infinity'] })
  await node.kernel.runFor(5_000)
  const random = new Random(11)
  let refused = 0
  for (let round = 0; round < 300; round++) {
    const connection = await node.settle(node.stacks.get(client.sandboxId)!.dial({ address: broker.ip, port: 5672 }))
    let answers = ''
    connection.onMessage(({ body }) => {
      if (body instanceof Uint8Array) answers += String.fromCharCode(...body)
    })
    const send = (bytes: Uint8Array): void =>
      connection.send({ kind: 'traffic', label: '', bytes: bytes.length, body: bytes })
    for (const each of login.slice(0, round % 10 === 0 ? random.below(login.length) : login.length)) send(each)
    for (let step = 0; step < 6; step++) {
      const bytes = good[random.below(good.length)]!.slice()
      for (let change = random.below(3); change > 0; change--) bytes[random.below(bytes.length)] = random.below(256)
      send(random.below(8) === 0 ? bytes.subarray(0, random.below(bytes.length)) : bytes)
    }
    await node.kernel.runFor(20)
    if (/ - /.test(answers)) refused++
    connection.close('reset')
    await node.kernel.runFor(5)
  }
  expect(refused).toBeGreaterThan(50)
  const { code, out } = await node.exec(broker.containerId, 'rabbitmqctl', '-q', 'list_connections')
  expect([code, out]).toEqual([0, ''])
  await node.exec(client.containerId, 'sh', '-c', 'apt-get update && apt-get install -y amqp-tools')
  expect(
    (
      await node.exec(
        client.containerId,
        'sh',
        '-c',
        `U=amqp://guest:guest@${broker.ip}; amqp-declare-queue -u $U -q fresh; amqp-publish -u $U -r fresh -b fine; amqp-get -u $U -q fresh`,
      )
    ).out,
  ).toBe('fresh\nfine')
})

test('messages beyond the memory that there is hold publishers back, not the consumers who make room', async () => {
  const node = new NodeUnderTest()
  const broker = await node.run('rabbitmq', {
    resources: { cpuRequestMillis: 0, cpuLimitMillis: 0, memoryLimitBytes: 256 * 1_048_576 },
  })
  const client = await node.run('debian', { command: ['sleep', 'infinity'] })
  await node.kernel.runFor(5_000)
  const connection = await node.settle(node.stacks.get(client.sandboxId)!.dial({ address: broker.ip, port: 5672 }))
  const send = (bytes: Uint8Array): void =>
    connection.send({ kind: 'traffic', label: '', bytes: bytes.length, body: bytes })
  for (const each of login) send(each)
  send(
    methodFrame(1, {
      name: 'queue.declare',
      reserved1: 0,
      queue: 'full',
      passive: false,
      durable: false,
      exclusive: false,
      autoDelete: false,
      noWait: false,
      arguments: new Map(),
    }),
  )
  const large = contentFrames(
    1,
    { ...publish, routingKey: 'full' },
    writeProperties({}),
    new Uint8Array(1_000_000),
    131_072,
  )
  for (let count = 0; count < 60; count++) send(large)
  await node.kernel.runFor(2_000)
  const messages = async (): Promise<number> =>
    Number((await node.exec(broker.containerId, 'rabbitmqctl', '-s', 'list_queues', 'messages')).out)
  const held = await messages()
  expect(held).toBeGreaterThan(10)
  expect(held).toBeLessThan(40)
  expect((await node.exec(broker.containerId, 'rabbitmq-diagnostics', '-q', 'check_local_alarms')).code).toBe(69)
  await node.exec(broker.containerId, 'rabbitmqctl', 'purge_queue', 'full')
  await node.kernel.runFor(2_000)
  // The purge unblocks the publisher, and the queue refills up to the memory limit.
  expect(await messages()).toBe(Math.min(held, 60 - held))
})
