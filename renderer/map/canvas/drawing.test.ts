import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import type { MessageFlow } from '../../../preload/contract/observe.ts'
import { coalesce } from '../../shared/api/shared.ts'
import { rangeName } from './close-up.ts'
import { containersOf } from './containers.ts'
import { FlowPainter } from './flow-painter.ts'
import { areaOf } from './flow-surface.ts'
import { layOut } from './layout.ts'
import { LoadPainter } from './load-painter.ts'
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

const view = { x: 0, y: 0, width: 800, height: 600, scale: 1 }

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
    const arc = vi.fn<(x: number, y: number, radius: number) => void>()
    const known: Record<PropertyKey, unknown> = { clearRect: frames, arc, canvas: {} }
    const context = new Proxy({}, { get: (_, name) => known[name] ?? (() => {}) })
    const canvas = document.createElement('canvas')
    Object.assign(canvas, { getContext: () => context, transferControlToOffscreen: () => canvas })
    const route = polyline({ x: 0, y: 0 }, { x: 100, y: 0 })
    const painter = new FlowPainter(canvas, { route: () => route, colour: () => 'red', hidden: () => false })
    const framesIn = (ms: number): number => {
      frames.mockClear()
      vi.advanceTimersByTime(ms)
      return frames.mock.calls.length
    }
    painter.setView(view)
    const scene = { links: [{ route, ok: 5, failed: 0 }], view, colours: {}, isPaused: false }
    return { painter, load: new LoadPainter(canvas), canvas, arc, framesIn, scene }
  }

  it('are drawn only while a message is animated', () => {
    const { painter, canvas, framesIn } = painting()
    painter.setView({ ...view, y: 10 })
    expect(framesIn(1_000)).toBe(0)
    painter.add([heartbeat])
    expect(framesIn(2_000)).toBeGreaterThan(5)
    expect(framesIn(10_000)).toBe(0)
    expect(canvas.style.display).toBe('none')
  })

  it('are drawn for live traffic, but not while hidden', () => {
    const { painter, load, framesIn, scene } = painting()
    setHidden(true)
    load.show(scene)
    painter.add([heartbeat])
    expect(framesIn(2_000)).toBe(0)
    setHidden(false)
    load.show(scene)
    expect(framesIn(2_000)).toBeGreaterThan(20)
    load.stop()
  })

  it('move a request by less than its width', () => {
    const { load, arc, scene } = painting()
    load.show(scene)
    const [from, , radius] = arc.mock.lastCall!
    vi.advanceTimersToNextTimer()
    expect(arc.mock.lastCall![0]).toBeGreaterThan(from)
    expect(arc.mock.lastCall![0]).toBeLessThan(from + 2 * radius)
    load.stop()
  })

  it.each([{ isPaused: true }, { links: [] }, { view: { ...view, y: 100 } }])('stop for traffic with %j', (change) => {
    const { load, scene } = painting()
    load.show(scene)
    load.show({ ...scene, ...change })
    expect(vi.getTimerCount()).toBe(0)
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

it('paints only the visible area around the routes', () => {
  const routes = [polyline({ x: 100, y: 100 }, { x: 100, y: 400 })]
  expect(areaOf(routes, view)).toEqual({ x: 88, y: 88, width: 24, height: 324 })
  expect(areaOf(routes, { ...view, x: 50, y: 200, scale: 2 })).toEqual({ x: 126, y: 0, width: 48, height: 600 })
  expect(areaOf([], view)).toBeUndefined()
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
