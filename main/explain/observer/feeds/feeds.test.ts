import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import type { TrafficKind } from '../../../kernel/traffic-kind.ts'
import type { MessageBatch } from '../../../../preload/contract/observe.ts'
import { SimulatedDisk } from '../../../kernel/disk.ts'
import { nodeHost } from '../../../kernel/host.node.ts'
import { Kernel } from '../../../kernel/kernel.ts'
import { Machine } from '../../../kernel/machine.ts'
import { Network } from '../../../kernel/network/network.ts'
import { MessageFeed } from './message-feed.ts'
import { TraceFeed } from '../recording/trace-feed.ts'

const kernelOf = (): Kernel => new Kernel({ host: nodeHost, seed: 1, epoch: 0 })

describe('the message feed', () => {
  test('can leave out heartbeats, except soon after a write', async () => {
    vi.useFakeTimers()
    onTestFinished(() => void vi.useRealTimers())
    const kernel = kernelOf()
    const feed = new MessageFeed(kernel, new Network(kernel))
    const batches: string[][] = []
    feed.listen(({ flows }) => batches.push(flows.map(({ label, count }) => `${count} ${label}`)), {
      skipsRoutine: true,
    })
    for (let second = 0; second < 10; second++) {
      feed.addOutside('kubelet', 'a', 'heartbeat', 'PUT lease', false)
      await vi.advanceTimersByTimeAsync(1_000)
    }
    expect(batches).toEqual([])
    feed.addOutside('kubectl', 'a', 'write', 'POST pods', true)
    feed.addOutside('kubelet', 'a', 'heartbeat', 'PUT lease', false)
    await vi.advanceTimersByTimeAsync(100)
    expect(batches).toEqual([['1 POST pods', '1 PUT lease']])
  })

  test.each([true, false])('sends heartbeats a second after a write only if a user caused it: %s', async (user) => {
    vi.useFakeTimers()
    onTestFinished(() => void vi.useRealTimers())
    const kernel = kernelOf()
    const feed = new MessageFeed(kernel, new Network(kernel))
    const kinds: string[] = []
    feed.listen(({ flows }) => kinds.push(...flows.map(({ kind }) => kind)), { skipsRoutine: true })
    feed.addOutside('client', 'a', 'write', 'POST pods', user)
    feed.addOutside('kubelet', 'a', 'write', 'PATCH status', false)
    await vi.advanceTimersByTimeAsync(1_000)
    feed.addOutside('kubelet', 'a', 'heartbeat', 'PUT lease', false)
    await vi.advanceTimersByTimeAsync(1_000)
    expect(kinds).toEqual(['write', 'write', ...(user ? ['heartbeat'] : [])])
  })

  test('merges similar messages, names both ends, and marks those that a user caused', async () => {
    const kernel = kernelOf()
    const network = new Network(kernel)
    const [a, b] = ['a', 'b'].map(
      (name, index) => new Machine(network, name, `10.0.0.${index + 1}`, new SimulatedDisk(kernel, name)),
    )
    b!.stack.listen(6443, () => {})
    const feed = new MessageFeed(kernel, network)
    const batches: MessageBatch[] = []
    const stop = feed.listen((batch) => batches.push(batch))
    const connection = await kernel.settle(
      a!.stack.dial({ address: '10.0.0.2', port: 6443 }, 'tcp', undefined, 'kubelet'),
    )
    const send = (label: string, kind: TrafficKind): void => connection.send({ kind, label, bytes: 10, body: null })
    kernel.trace.start('kubectl@outside', 'kubectl: POST pods', { user: true })
    send('POST pods', 'write')
    kernel.trace.current = 0
    for (let index = 0; index < 3; index++) send('PUT lease', 'heartbeat')
    await vi.waitFor(() => expect(batches).toHaveLength(1))
    expect(
      batches[0]!.flows.map(({ from, to, label, count, bytes, user }) => ({ from, to, label, count, bytes, user })),
    ).toEqual([
      {
        from: { machine: 'a', process: 'kubelet' },
        to: { machine: 'b', process: 'kube-apiserver' },
        label: 'POST pods',
        count: 1,
        bytes: 10,
        user: true,
      },
      {
        from: { machine: 'a', process: 'kubelet' },
        to: { machine: 'b', process: 'kube-apiserver' },
        label: 'PUT lease',
        count: 3,
        bytes: 30,
        user: false,
      },
    ])
    stop()
    feed.close()
  })

  test.each([
    ['kubectl apply', 'traffic', false],
    ['kubectl apply', 'dns', false],
    ['kubectl apply', 'write', true],
    ['kubectl exec', 'traffic', true],
    ['kubectl run', 'dns', true],
  ] as const)('after %s, marks %s as the user’s: %s', async (command, kind, user) => {
    const kernel = kernelOf()
    const network = new Network(kernel)
    const [a, b] = ['a', 'b'].map(
      (name, index) => new Machine(network, name, `10.0.0.${index + 1}`, new SimulatedDisk(kernel, name)),
    )
    b!.stack.listen(80, () => {})
    const connection = await kernel.settle(a!.stack.dial({ address: '10.0.0.2', port: 80 }, 'tcp'))
    const feed = new MessageFeed(kernel, network)
    onTestFinished(() => feed.close())
    const batch = new Promise<MessageBatch>((resolve) => feed.listen(resolve))
    kernel.trace.end(kernel.trace.start('kubectl@a', 'kubectl: POST', { user: true, method: 'POST', command }))
    connection.send({ kind, label: 'GET /', bytes: 10, body: null })
    expect((await batch).flows).toMatchObject([{ kind, user }])
  })

  test('counts the flows that it drops beyond its limit', async () => {
    const kernel = kernelOf()
    const network = new Network(kernel)
    const feed = new MessageFeed(kernel, network)
    const batches: MessageBatch[] = []
    feed.listen((batch) => batches.push(batch))
    for (let index = 0; index < 1_000; index++) feed.addOutside(`client-${index}`, 'controlplane', 'read', 'GET', false)
    await vi.waitFor(() => expect(batches).toHaveLength(1))
    expect(batches[0]!.flows).toHaveLength(400)
    expect(batches[0]!.dropped).toBe(600)
    feed.close()
  })
})

describe('the trace feed', () => {
  beforeEach(() => void vi.useFakeTimers())
  afterEach(() => void vi.useRealTimers())

  test('groups spans under their root span', () => {
    const { trace } = kernelOf()
    const feed = new TraceFeed(trace)
    const root = trace.start('kubectl@outside', 'kubectl: POST pods', { user: true }, 0)
    const request = trace.start('kube-apiserver@controlplane', 'POST pods', {}, root.id)
    trace.start('kube-scheduler@controlplane', 'schedule', {}, request.id)
    trace.start('kubelet@worker-1', 'PUT lease', {}, 0)
    feed.listenRoots(10, true, (traces) =>
      expect(traces.map(({ root: first, spanCount }) => [first.name, spanCount])).toEqual([['kubectl: POST pods', 3]]),
    )()
    feed.listenTree(root.id, (spans) =>
      expect(spans.map((span) => span.name)).toEqual(['kubectl: POST pods', 'POST pods', 'schedule']),
    )()
    expect(feed.rootOf(request.id)).toBe(root.id)
    expect(() => feed.rootOf(99)).toThrow('span 99 has expired')
    feed.close()
  })

  test('evicts the oldest traces, starting with those that no user requested', () => {
    const { trace } = kernelOf()
    const feed = new TraceFeed(trace)
    const asked = trace.start('kubectl@outside', 'kubectl: POST pods', { user: true }, 0)
    const first = trace.start('kubelet@worker-1', 'noise', {}, 0)
    for (let index = 0; index < 500; index++) trace.start('kubelet@worker-1', 'noise', {}, 0)
    expect(feed.rootOf(asked.id)).toBe(asked.id)
    expect(() => feed.rootOf(first.id)).toThrow('has expired')
    feed.close()
  })

  test('keeps the spans of 400 traces, also when users requested all of them', () => {
    const { trace } = kernelOf()
    const feed = new TraceFeed(trace)
    const traceOf = (attributes) => {
      const root = trace.start('client@outside', 'request', attributes, 0)
      const child = trace.start('kube-apiserver@controlplane', 'GET pods', {}, root.id)
      trace.end(child)
      trace.end(root)
      return [root.id, child.id]
    }
    const requested = Array.from({ length: 500 }, () => traceOf({ user: true }))
    const background = Array.from({ length: 1_000 }, () => traceOf({}))
    const isKept = (id) => {
      try {
        return feed.rootOf(id) > 0
      } catch {
        return false
      }
    }
    expect([...requested, ...background].flat().filter(isKept)).toEqual(
      [...requested.slice(-399), background.at(-1)].flat(),
    )
    feed.close()
  })
})
