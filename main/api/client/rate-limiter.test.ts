import { expect, test } from 'vitest'
import { Clock } from '../../kernel/clock.ts'
import { nodeHost } from '../../kernel/host.node.ts'
import type { HttpTransport } from '../../kernel/http.ts'
import { Journal } from '../../kernel/journal.ts'
import { Kernel } from '../../kernel/kernel.ts'
import { Scope } from '../../kernel/scope.ts'
import { podKind } from '../kinds/core/pod/pod.ts'
import { ClientMetrics } from './client-metrics.ts'
import type { RateLimit } from './rate-limit.ts'
import { RateLimiters } from './rate-limiter.ts'
import { restClient } from './rest-client.ts'

function setUp(limit: RateLimit, timeoutMs?: number) {
  const kernel = new Kernel({ host: nodeHost, seed: 1, epoch: 0 })
  const sentAt: number[] = []
  const transport: HttpTransport = {
    request: () => (sentAt.push(Math.round(kernel.now())), Promise.resolve({ status: 200, headers: {}, body: {} })),
    stream: () => (sentAt.push(kernel.now()), new Promise(() => {})),
  }
  const journal = new Journal(() => kernel.now())
  const metrics = new ClientMetrics()
  const limiters = new RateLimiters({ clock: new Clock(kernel, new Scope()), journal }, 'server:6443', metrics)
  const client = restClient(transport, { limiter: limiters.create(limit), timeoutMs })
  const send = async (count: number, forMs: number): Promise<number[]> => {
    for (let index = 0; index < count; index++) void client.get(podKind, `p${index}`, 'default')
    await kernel.runFor(forMs)
    return sentAt.splice(0)
  }
  return { client, send, journal, metrics }
}

test('a burst passes immediately, later requests wait, and the bucket refills when idle', async () => {
  const { send } = setUp({ qps: 10, burst: 3 })
  expect(await send(5, 1_000)).toEqual([0, 0, 0, 100, 200])
  expect(await send(4, 1_000)).toEqual([1_000, 1_000, 1_000, 1_100])
})

test('a QPS of 0 defaults to 5, and a negative QPS disables limiting', async () => {
  expect(await setUp({ qps: 0, burst: 1 }).send(3, 1_000)).toEqual([0, 200, 400])
  expect(await setUp({ qps: -1, burst: 1 }).send(3, 1_000)).toEqual([0, 0, 0])
})

test("watches and informers' lists take no token, and other lists do", async () => {
  const { client, send } = setUp({ qps: 1, burst: 1 })
  const ignore = (): void => {}
  client.watch(podKind, {}, ignore, ignore)
  void client.list(podKind, { forInformer: true })
  void client.list(podKind)
  expect(await send(1, 2_000)).toEqual([0, 0, 0, 1_000])
})

test('a request whose wait would exceed its timeout fails immediately and takes no token', async () => {
  const { client, send } = setUp({ qps: 0.1, burst: 1 }, 5_000)
  await send(1, 1_000)
  await expect(client.get(podKind, 'p', 'default')).rejects.toThrow('would exceed context deadline')
  await send(0, 5_000)
  expect(await send(1, 10_000)).toEqual([10_000])
})

test('waits over a second are logged once in ten seconds, and every wait is measured', async () => {
  const { send, journal, metrics } = setUp({ qps: 2, burst: 1 })
  await send(30, 20_000)
  const line = (delay: string, name: string): string =>
    `"Waited before sending request" delay="${delay}" reason="client-side throttling, not priority and fairness" ` +
    `verb="GET" URL="https://server:6443/api/v1/namespaces/default/pods/${name}"`
  expect(journal.lines().map(({ text }) => text)).toEqual([line('1.5s', 'p3'), line('11.5s', 'p23')])
  expect(metrics.waits.get('GET')).toMatchObject({ count: 30, sum: 217.5 })
})
