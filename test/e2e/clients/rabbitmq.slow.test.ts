import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect } from 'vitest'
import { realKubectl } from '../../parity/real-tools.ts'
import { testThatNeeds } from '../../support/test-that-needs.ts'
import { until } from '../../support/until.ts'
import { run, startLab, type LabProcess } from '../support/lab-process.ts'

const test = testThatNeeds('linux-x64')

/** The subset of amqplib that this test uses. */
interface Amqplib {
  connect(url: string): Promise<AmqpConnection>
}
interface AmqpConnection {
  createConfirmChannel(): Promise<AmqpChannel>
  on(event: 'error', onError: (error: Error) => void): void
  close(): Promise<void>
}
interface Delivery {
  readonly content: Buffer
  readonly fields: { readonly redelivered: boolean; readonly routingKey: string }
  readonly properties: { readonly headers?: Readonly<Record<string, unknown>> }
}
interface AmqpChannel {
  assertQueue(name: string, options?: object): Promise<{ readonly queue: string; readonly messageCount: number }>
  assertExchange(name: string, type: string): Promise<unknown>
  bindQueue(queue: string, exchange: string, pattern: string): Promise<unknown>
  publish(exchange: string, key: string, content: Buffer, options?: object): boolean
  waitForConfirms(): Promise<void>
  prefetch(count: number): Promise<unknown>
  consume(queue: string, take: (message: Delivery) => void, options?: object): Promise<{ readonly consumerTag: string }>
  cancel(tag: string): Promise<unknown>
  get(queue: string, options?: object): Promise<Delivery | false>
  ack(message: Delivery): void
  nack(message: Delivery, allUpTo: boolean, requeue: boolean): void
  on(event: 'error', onError: (error: Error) => void): void
}
const library = 'amqplib'
const { connect } = (await import(library)) as Amqplib

const manifest = {
  apiVersion: 'v1',
  kind: 'List',
  items: [
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'rabbitmq' },
      spec: {
        type: 'NodePort',
        selector: { app: 'rabbitmq' },
        ports: [
          { name: 'amqp', port: 5672 },
          { name: 'http', port: 15672 },
        ],
      },
    },
    {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata: { name: 'rabbitmq' },
      spec: {
        serviceName: 'rabbitmq',
        selector: { matchLabels: { app: 'rabbitmq' } },
        template: {
          metadata: { labels: { app: 'rabbitmq' } },
          spec: {
            containers: [
              {
                name: 'rabbitmq',
                image: 'rabbitmq:4-management',
                readinessProbe: {
                  exec: { command: ['rabbitmq-diagnostics', 'check_port_connectivity'] },
                  timeoutSeconds: 5,
                },
                volumeMounts: [{ name: 'data', mountPath: '/var/lib/rabbitmq' }],
              },
            ],
          },
        },
        volumeClaimTemplates: [
          {
            metadata: { name: 'data' },
            spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
          },
        ],
      },
    },
  ],
}

let lab: LabProcess
let ports: readonly string[]
const kubectl = async (line: string): Promise<string> => {
  const { code, stdout, stderr } = await run(realKubectl(), line.split(' '), { KUBECONFIG: lab.facts.kubeconfig })
  expect(code, `${stdout}\n${stderr}`).toBe(0)
  return stdout.trim()
}

beforeAll(async () => {
  lab = await startLab(['--headless', '--ephemeral', '--nodes', '1', '--seed', '6'])
  const file = join(lab.home, 'rabbitmq.json')
  writeFileSync(file, JSON.stringify(manifest))
  await kubectl(`apply -f ${file}`)
  await kubectl('rollout status statefulset/rabbitmq --timeout=90s')
  ports = (await kubectl('get service rabbitmq -o jsonpath={.spec.ports[*].nodePort}')).split(' ')
})
afterAll(async () => {
  expect(await lab.stop()).toBe(0)
})

async function open(
  login = 'guest:guest',
): Promise<{ connection: AmqpConnection; channel: AmqpChannel; errors: string[] }> {
  const connection = await connect(`amqp://${login}@127.0.0.1:${ports[0]}`)
  const errors: string[] = []
  const onError = (error: Error): void => void errors.push(error.message)
  connection.on('error', onError)
  const channel = await connection.createConfirmChannel()
  channel.on('error', onError)
  return { connection, channel, errors }
}

test('amqplib declares, routes, publishes with confirms, and consumes with a prefetch limit', async () => {
  const { connection, channel } = await open()
  await channel.assertExchange('news', 'topic')
  const { queue } = await channel.assertQueue('', { exclusive: true })
  expect(queue).toMatch(/^amq\.gen-/)
  await channel.bindQueue(queue, 'news', 'sport.#')
  for (let at = 0; at < 200; at++)
    channel.publish('news', at % 2 === 0 ? 'sport.rowing' : 'weather', Buffer.from(String(at)), { headers: { at } })
  await channel.waitForConfirms()
  await channel.prefetch(10)
  const taken: Delivery[] = []
  const { consumerTag } = await channel.consume(queue, (message) => void taken.push(message))
  await until('the first ten', 10_000, () => taken.length === 10)
  await new Promise((resolve) => setTimeout(resolve, 200))
  expect(taken).toHaveLength(10)
  for (let at = 0; at < 100; at++) {
    await until(`message ${at}`, 10_000, () => taken.length > at)
    channel.ack(taken[at]!)
  }
  expect(taken.map(({ content }) => Number(content.toString()))).toEqual(Array.from({ length: 100 }, (_, at) => at * 2))
  expect(taken[7]!.properties.headers).toEqual({ at: 14 })
  await channel.cancel(consumerTag)
  await connection.close()
})

test("errors have RabbitMQ's codes and messages, and a refused login gets the reason", async () => {
  const { connection, channel, errors } = await open()
  await expect(channel.get('nowhere')).rejects.toThrow(
    "404 (NOT-FOUND) with message \"NOT_FOUND - no queue 'nowhere' in vhost '/'\"",
  )
  expect(errors).toHaveLength(1)
  await connection.close()
  await expect(open('guest:wrong')).rejects.toThrow(
    'ACCESS_REFUSED - Login was refused using authentication mechanism PLAIN. For details see the broker logfile.',
  )
})

test('persistent messages outlive the pod, others do not, and the management API shows them', async () => {
  const first = await open()
  await first.channel.assertQueue('jobs', { durable: true })
  for (const deliveryMode of [2, 1, 2])
    first.channel.publish('', 'jobs', Buffer.from(`mode ${deliveryMode}`), { deliveryMode })
  await first.channel.waitForConfirms()
  await kubectl('delete pod rabbitmq-0 --grace-period=0 --force')
  await kubectl('rollout status statefulset/rabbitmq --timeout=90s')
  const answer = await fetch(`http://127.0.0.1:${ports[1]}/api/queues/%2F/jobs`, {
    headers: { authorization: `Basic ${btoa('guest:guest')}` },
  })
  expect(await answer.json()).toMatchObject({ name: 'jobs', durable: true, messages: 2 })
  const second = await open()
  const got: string[] = []
  for (
    let message = await second.channel.get('jobs', { noAck: true });
    message;
    message = await second.channel.get('jobs', { noAck: true })
  )
    got.push(message.content.toString())
  expect(got).toEqual(['mode 2', 'mode 2'])
  await second.connection.close()
})
