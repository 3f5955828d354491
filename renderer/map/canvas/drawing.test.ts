import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import type { MessageFlow } from '../../../preload/contract/observe.ts'
import { coalesce } from '../../shared/api/shared.ts'
import { rangeName } from './close-up.ts'
import { containersOf } from './containers.ts'
import { FlowPainter } from './flow-painter.ts'
import { layOut } from './layout.ts'
import { sumLoad, targetKey } from './load.ts'
import type { MachineInput } from './node-layout.ts'
import { polyline } from './route.ts'
import { RoutineTraffic } from './routine-traffic.ts'

const heartbeat: MessageFlow = {
  from: { machine: 'w0', process: 'kubelet' },
  to: { machine: 'cp', process: 'kube-apiserver' },
  kind: 'heartbeat',
  label: 'PUT /lease',
  count: 1,
  bytes: 0,
  sentAt: 0,
  transitMs: 1,
  spanId: 0,
  user: false,
}

function machines(workers: number): MachineInput[] {
  const agents = ['kubelet', 'kube-proxy', 'containerd']
  return [
    { name: 'cp', components: ['kube-apiserver', 'etcd', 'kube-scheduler'], agents },
    ...Array.from({ length: workers }, (_, index) => ({ name: `w${index}`, components: [], agents })),
  ]
}

function setHidden(hidden: boolean): void {
  Object.defineProperty(document, 'hidden', { value: hidden, configurable: true })
  document.dispatchEvent(new Event('visibilitychange'))
}

describe('animation frames', () => {
  beforeEach(() => vi.useFakeTimers())
  afterEach(() => {
    setHidden(false)
    vi.useRealTimers()
  })

  function painting() {
    const frames = vi.fn()
    const context = new Proxy({}, { get: (_, name) => (name === 'clearRect' ? frames : () => {}) })
    const canvas = { getContext: () => context } as unknown as HTMLCanvasElement
    const route = polyline({ x: 0, y: 0 }, { x: 100, y: 0 })
    const painter = new FlowPainter(canvas, { route: () => route, colour: () => 'red', hidden: () => false })
    const framesIn = (ms: number): number => {
      frames.mockClear()
      vi.advanceTimersByTime(ms)
      return frames.mock.calls.length
    }
    return { painter, framesIn, link: { route, ok: 5, failed: 0 } }
  }

  it('are drawn only while a message is animated', () => {
    const { painter, framesIn } = painting()
    painter.scrollTo(0, 10)
    expect(framesIn(1_000)).toBe(0)
    painter.add([heartbeat])
    expect(framesIn(2_000)).toBeGreaterThan(5)
    expect(framesIn(10_000)).toBe(0)
  })

  it('are drawn for live traffic, but not while hidden', () => {
    const { painter, framesIn, link } = painting()
    setHidden(true)
    painter.showLoad([link])
    painter.add([heartbeat])
    expect(framesIn(2_000)).toBe(0)
    setHidden(false)
    painter.clear()
    expect(framesIn(2_000)).toBeGreaterThan(20)
    painter.stop()
  })

  it('show heartbeats only for a few seconds after a command', () => {
    const routine = new RoutineTraffic()
    expect(routine.isWorthDrawing([heartbeat])).toBe(false)
    expect(routine.isWorthDrawing([{ ...heartbeat, user: true }])).toBe(true)
    vi.advanceTimersByTime(3_000)
    expect(routine.isWorthDrawing([heartbeat])).toBe(true)
    vi.advanceTimersByTime(3_000)
    expect(routine.isWorthDrawing([heartbeat])).toBe(false)
  })

  it.each([
    ['POST /apis/authentication.k8s.io/v1/tokenreviews', false],
    ['201', false],
    ['POST /api/v1/namespaces/default/pods', true],
  ])('take a component’s %s for activity: %s', (label, isActivity) => {
    expect(new RoutineTraffic().isWorthDrawing([{ ...heartbeat, kind: 'write', label }])).toBe(isActivity)
  })

  it('pause while the page is hidden, and catch up once when it is shown', () => {
    const run = vi.fn()
    const update = coalesce(10, run)
    setHidden(true)
    for (let change = 0; change < 3; change++) {
      update.schedule()
      vi.advanceTimersByTime(100)
    }
    expect(run).not.toHaveBeenCalled()
    setHidden(false)
    expect(run).toHaveBeenCalledOnce()
  })
})

it('fits 5,000 nodes as named groups, which part when they are shown alone', () => {
  const input = { machines: machines(5_000) }
  const layout = layOut(1130, 420, input)
  expect(layout.height).toBe(420)
  expect(layout.machines.map(({ members }) => rangeName(members!)).slice(0, 2)).toEqual(['w0 to 499', 'w500 to 999'])
  const closer = (count: number) => layOut(1130, 420, { ...input, range: { first: 'w500', count } }).machines
  expect(closer(500).map(({ members }) => members?.length)).toEqual(Array.from({ length: 10 }, () => 50))
  expect(
    closer(10)
      .map(({ name, detail }) => `${name} ${detail}`)
      .at(-1),
  ).toBe('w509 compact')
})

it('sums the requests of a Service and a node, and counts those that reach no pod', () => {
  const from = { from: 'w0', target: { kind: 'Service', namespace: 'default', name: 'web' } } as const
  const pod = { namespace: 'default', name: 'web-a', node: 'w1' }
  const load = sumLoad([
    { ...from, pod, ok: 4, failed: 1 },
    { ...from, pod, ok: 2, failed: 0 },
    { ...from, ok: 0, failed: 3 },
  ])
  expect(load.targets.get(targetKey(from.target))).toMatchObject({ ok: 6, failed: 4 })
  expect(load.nodes.get('w1')).toEqual({ ok: 6, failed: 1 })
})

it('says in words that a pod is terminating', () => {
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web' },
    spec: { containers: [{ name: 'nginx' }] },
    status: { containerStatuses: [{ name: 'nginx', ready: true, state: { running: {} } }] },
  }
  expect(containersOf(pod, 'running')).toMatchObject([{ text: 'nginx', mark: 'running' }])
  expect(containersOf(pod, 'terminating')).toMatchObject([{ text: 'Terminating', mark: 'terminating' }])
})
