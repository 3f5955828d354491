import { expect, test } from 'vitest'
import { NodeUnderTest } from '../../../node/runtime/testing/node-under-test.ts'

/** Starts a broker, and a client container that has amqp-tools. */
async function start(
  image = 'rabbitmq:4',
  overrides: Parameters<NodeUnderTest['run']>[1] = {},
): Promise<{
  node: NodeUnderTest
  broker: Awaited<ReturnType<NodeUnderTest['run']>>
  shell: (script: string) => Promise<string>
}> {
  const node = new NodeUnderTest()
  const broker = await node.run(image, overrides)
  const client = await node.run('debian', { command: ['sleep', 'infinity'] })
  await node.kernel.runFor(5_000)
  await node.exec(client.containerId, 'sh', '-c', 'apt-get update && apt-get install -y amqp-tools')
  const shell = async (script: string): Promise<string> => {
    const { out, err } = await node.exec(
      client.containerId,
      'sh',
      '-c',
      `export URL=amqp://guest:guest@${broker.ip}\n${script}`,
    )
    return out + err
  }
  return { node, broker, shell }
}

test('tools declare, publish, get and consume', async () => {
  const { node, broker, shell } = await start()
  expect(
    await shell(
      'amqp-declare-queue --url=$URL -q jobs -d; for f in apple banana cherry; do amqp-publish --url=$URL -r jobs -p -b $f; done',
    ),
  ).toBe('jobs\n')
  expect(await shell('amqp-get --url=$URL -q jobs; echo; amqp-consume --url=$URL -q jobs -c 1 cat; echo')).toBe(
    'apple\nbanana\n',
  )
  // A message is requeued if the consumer's command fails.
  expect(
    await shell(
      'amqp-consume --url=$URL -q jobs -c 1 false; amqp-get --url=$URL -q jobs; amqp-get --url=$URL -q jobs; echo " $?"',
    ),
  ).toBe('cherry 2\n')
  expect(await shell('amqp-get --url=$URL -q none')).toBe(
    "basic.get: server channel error 404, message: NOT_FOUND - no queue 'none' in vhost '/'\n",
  )
  expect((await node.exec(broker.containerId, 'rabbitmqctl', 'list_queues', '-q')).out).toBe(
    'name\tmessages\njobs\t0\n',
  )
})

test.each(['rabbitmq:3.13-management-alpine', 'rabbitmq:3-alpine', 'rabbitmq:4.1.3-management'])(
  '%s starts, and its probes pass',
  async (image) => {
    const node = new NodeUnderTest()
    const { containerId } = await node.run(image)
    const probe = async (command: string): Promise<number> =>
      (await node.exec(containerId, 'rabbitmq-diagnostics', '-q', ...command.split(' '))).code
    expect([await probe('ping'), await probe('check_running')]).toEqual([0, 69])
    await node.kernel.runFor(5_000)
    const port = `check_port_listener ${image.includes('management') ? 15672 : 15692}`
    for (const command of [
      'ping',
      'check_running',
      'check_port_connectivity',
      'check_local_alarms',
      'check_virtual_hosts',
      'check_protocol_listener amqp',
      port,
    ])
      expect(await probe(command), command).toBe(0)
    expect(await probe('check_port_listener 1883')).toBe(69)
  },
)

test('users may do what they are allowed to, guest comes from anywhere only where a setting says so', async () => {
  const { node, broker, shell } = await start('rabbitmq:4', {
    env: [
      { name: 'RABBITMQ_DEFAULT_USER', value: 'boss' },
      { name: 'RABBITMQ_DEFAULT_PASS', value: 'secret' },
    ],
  })
  const ctl = async (...words: readonly string[]): Promise<string> => {
    const { code, out, err } = await node.exec(broker.containerId, 'rabbitmqctl', '-q', ...words)
    return `${out}${err}${code}`
  }
  const as = (login: string, command: string): Promise<string> =>
    shell(`${command.replace(' ', ` --url=amqp://${login}@${broker.ip} `)}`)
  expect(await as('guest:guest', 'amqp-declare-queue -q a')).toContain('ACCESS_REFUSED - Login was refused')
  expect(await as('boss:secret', 'amqp-declare-queue -q tasks')).toBe('tasks\n')
  expect(await ctl('add_user', 'reader', 'pw')).toContain('Done.')
  expect(await ctl('add_user', 'reader', 'pw')).toBe('Error:\nUser "reader" already exists\n70')
  expect(await as('reader:pw', 'amqp-get -q tasks')).toContain("access to vhost '/' refused for user 'reader'")
  expect(await ctl('set_permissions', '-p', '/', 'reader', '', '', '^tasks$')).toBe('0')
  expect(await as('boss:secret', 'amqp-publish -r tasks -b one')).toBe('')
  expect(await as('reader:pw', 'amqp-get -q tasks')).toBe('one')
  expect(await as('reader:pw', 'amqp-declare-queue -q mine')).toContain(
    "ACCESS_REFUSED - configure access to queue 'mine' in vhost '/' refused for user 'reader'",
  )
  expect(await ctl('list_permissions')).toBe('user\tconfigure\twrite\tread\nboss\t.*\t.*\t.*\nreader\t\t\t^tasks$\n0')
  const strict = await start('rabbitmq:4', { env: [{ name: 'RABBITMQ_CONFIG_FILES', value: '/none' }] })
  expect(await strict.shell('amqp-declare-queue --url=$URL -q a')).toContain('ACCESS_REFUSED')
  expect(strict.node.log(strict.broker.logPath)).toContain("user 'guest' can only connect via localhost")
})

test('enabled plugins open their ports, and durable state survives on the same volume', async () => {
  const node = new NodeUnderTest()
  const mounts = [{ ...node.mountOf('/var/lib/rabbitmq', {}), readOnly: false }]
  const first = await node.run('rabbitmq:4', { mounts }, { hostname: 'queue-0' })
  await node.kernel.runFor(5_000)
  const run = async (containerId: string, script: string): Promise<string> => {
    const { out, err } = await node.exec(containerId, 'sh', '-c', script)
    return out + err
  }
  await run(first.containerId, 'apt-get update && apt-get install -y curl')
  const call = (method: string, path: string, body: object): string =>
    `curl -s -u guest:guest -X${method} -d '${JSON.stringify(body)}' localhost:15672/api/${path}`
  expect(await run(first.containerId, 'curl -sS localhost:15672/api/overview')).toContain('curl: (7)')
  expect(await run(first.containerId, 'rabbitmq-plugins enable rabbitmq_management')).toContain('started 1 plugins.')
  expect(await run(first.containerId, call('PUT', 'queues/%2F/jobs', { durable: true }))).toBe('')
  for (const delivery_mode of [1, 2])
    expect(
      await run(
        first.containerId,
        call('POST', 'exchanges/%2F/amq.default/publish', {
          routing_key: 'jobs',
          payload: `mode ${delivery_mode}`,
          payload_encoding: 'string',
          properties: { delivery_mode },
        }),
      ),
    ).toBe('{"routed":true}')
  await run(first.containerId, 'rabbitmqctl add_user other pw')
  await node.settle(node.client.stopContainer(first.containerId, 30))
  const second = await node.run('rabbitmq:4-management', { mounts }, { hostname: 'queue-0' })
  await node.kernel.runFor(5_000)
  await run(second.containerId, 'apt-get update && apt-get install -y curl')
  const got = JSON.parse(
    await run(
      second.containerId,
      call('POST', 'queues/%2F/jobs/get', { count: 5, ackmode: 'ack_requeue_false', encoding: 'auto' }),
    ),
  ) as unknown[]
  expect(got).toMatchObject([
    { payload: 'mode 2', routing_key: 'jobs', message_count: 0, properties: { delivery_mode: 2 } },
  ])
  expect(await run(second.containerId, 'rabbitmqctl -s list_users')).toBe('guest\t[administrator]\nother\t[]\n')
  expect(await run(second.containerId, 'curl -s localhost:15692/metrics | grep ^rabbitmq_queues')).toBe(
    'rabbitmq_queues 1\n',
  )
})
