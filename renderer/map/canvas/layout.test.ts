import fc from 'fast-check'
import { expect, it } from 'vitest'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import {
  arrangements,
  chooseArrangement,
  chooseSqueeze,
  namesAll,
  type Arrangement,
  type Squeeze,
} from './arrangement.ts'
import { squareAround, type Rect } from './geometry.ts'
import { fitScale, layOut } from './layout.ts'
import type { MachineInput } from './node-layout.ts'
import { cutName, layOutOpenPod, layOutPods } from './pod-layout.ts'

const agents = ['kubelet', 'kube-proxy', 'containerd']
const components = ['kube-apiserver', 'etcd', 'kube-scheduler', 'kube-controller-manager']
const cluster = (workers: number, controls = 1): MachineInput[] => [
  ...Array.from({ length: controls }, (_, index) => ({ name: `cp-${index}`, components, agents })),
  ...Array.from({ length: workers }, (_, index) => ({ name: `w-${index}`, components: [], agents })),
]
const podsOf = (workload: string, count: number) =>
  Array.from({ length: count }, (_, index) => ({
    metadata: {
      namespace: 'default',
      name: `${workload}-5d9f8c7b6d-${String(index)
        .padStart(5, '0')
        .replace(/\d/g, (digit) => 'bcdfghjklm'[Number(digit)]!)}`,
    },
  })) as ApiObject[]
const overlap = (a: Rect, b: Rect): boolean =>
  a.x + 0.01 < b.x + b.width && b.x + 0.01 < a.x + a.width && a.y + 0.01 < b.y + b.height && b.y + 0.01 < a.y + a.height
const inside = (a: Rect, b: Rect): boolean =>
  a.x >= b.x - 0.01 &&
  a.y >= b.y - 0.01 &&
  a.x + a.width <= b.x + b.width + 0.01 &&
  a.y + a.height <= b.y + b.height + 1
const overlapping = (rects: Rect[]) =>
  rects.filter((rect, index) => rects.slice(index + 1, index + 60).some((other) => overlap(rect, other)))

it('keeps every part inside the map and clear of the others', () => {
  fc.assert(
    fc.property(
      fc.integer({ min: 640, max: 2600 }),
      fc.integer({ min: 300, max: 1500 }),
      fc.oneof(fc.integer({ min: 0, max: 12 }), fc.integer({ min: 0, max: 240 })),
      fc.integer({ min: 1, max: 3 }),
      fc.oneof(fc.integer({ min: 0, max: 9 }), fc.integer({ min: 0, max: 400 })),
      fc.constantFrom(...arrangements),
      (width, height, workers, controls, services, arrangement) => {
        const layout = layOut(width, height, { machines: cluster(workers, controls), services, arrangement })
        if (height >= 320) expect(layout.otherServices === undefined).toBe(layout.services.length === services)
        expect(layout.machines.flatMap(({ name, members }) => members ?? name)).toHaveLength(workers || controls)
        const parts = [
          ...layout.bodies.map(squareAround),
          ...layout.machines.map(({ rect }) => rect),
          ...layout.services,
          ...(layout.otherServices ? [layout.otherServices] : []),
          ...(layout.isStrip ? layout.bodies.flatMap(({ label }) => label ?? []) : []),
        ]
        expect(overlapping(parts)).toEqual([])
        expect(parts.filter((part) => !inside(part, { x: 0, y: 0, ...layout }))).toEqual([])
        for (const box of layout.machines) expect(overlapping(box.agents.map(({ rect }) => rect))).toEqual([])
      },
    ),
    { numRuns: 120, seed: 76 },
  )
})

it('reduces the detail as the number of nodes grows', () => {
  const detail = (count: number) => layOut(1100, 520, { machines: cluster(count) }).machines.at(-1)?.detail
  expect([3, 30, 1000].map(detail)).toEqual(['full', 'compact', 'group'])
})

it('moves nothing when the first Service appears', () => {
  const [before, after] = [0, 1].map((services) => layOut(1180, 440, { machines: cluster(3), services }))
  expect(after!.services).toHaveLength(1)
  expect({ ...after, services: [] }).toEqual(before)
})

it('gives a close-up the whole width, and only the API server above it', () => {
  const { machines, bodies } = layOut(1180, 440, { machines: cluster(3), closeUp: 'cp-0' })
  expect(machines.map(({ name, rect }) => [name, rect.width])).toEqual([['cp-0', 1148]])
  expect(bodies.map(({ name }) => name)).toEqual(['kube-apiserver'])
})

it.each([200, 240, 300, 375, 440, 740])('fits a map into a height of %i px', (height) => {
  const input = { machines: cluster(3) }
  const scale = fitScale(1770, height, input)
  expect(layOut(1770 / scale, Math.floor(height / scale), input).height * scale).toBeLessThanOrEqual(height + 0.01)
  expect(Math.sign(scale - 1)).toBe(height < 300 ? -1 : Number(height > 440))
})

it('handles an empty cluster and a tiny viewport', () => {
  expect(layOut(0, 0, { machines: [] }).machines).toEqual([])
  expect(layOut(10, 10, { machines: cluster(1) }).machines.map(({ rect }) => rect.width > 0)).toEqual([true])
})

const area = { x: 0, y: 0, width: 340, height: 130 }

it('draws pods as cards, then rows, then one row for each workload', () => {
  const styles = (count: number) => [...new Set(layOutPods(podsOf('web', count), area).map(({ style }) => style))]
  expect([2, 6, 110].map(styles)).toEqual([['card'], ['row'], ['group']])
})

it('gives every pod one cell, inside the area', () => {
  fc.assert(
    fc.property(fc.array(fc.integer({ min: 1, max: 6 }), { maxLength: 30 }), (counts) => {
      const pods = counts.flatMap((count, index) => podsOf(`app${index}`, count))
      const cells = layOutPods(pods, area)
      expect(cells.flatMap((cell) => cell.pods)).toEqual(pods)
      expect(overlapping(cells.map(({ rect }) => rect))).toEqual([])
      expect(cells.filter(({ rect }) => !inside(rect, area))).toEqual([])
    }),
    { numRuns: 60, seed: 76 },
  )
})

/** The picture's place at 1366×716, with the terminal shown. */
const laptop = { width: 1272, height: 468 }

/** Workloads whose pods are spread over three nodes, each with a Service. */
function application(replicas: readonly number[], { width, height } = laptop) {
  const all = replicas.flatMap((count, index) => podsOf(`catalog${index}`, count))
  const pods = new Map([0, 1, 2].map((node) => [`w-${node}`, all.filter((_, index) => index % 3 === node)]))
  const layoutOf = (arrangement: Arrangement) =>
    layOut(width, height, { machines: cluster(3), services: replicas.length, arrangement })
  return { pods, layoutOf }
}

it('names 36 pods and 12 Services under a strip, and keeps the orbits for a few', () => {
  const demand = application(Array(12).fill(3))
  expect([application([3]), application([3, 3, 3]), demand].map((each) => chooseArrangement(each))).toEqual([
    'orbit',
    'orbit',
    'strip',
  ])
  const layout = demand.layoutOf('strip')
  expect([layout.isStrip, layout.services.length]).toEqual([true, 12])
  const styles = layout.machines.flatMap(({ name, podArea }) => layOutPods(demand.pods.get(name)!, podArea!))
  expect(styles.map(({ style }) => style)).toEqual(Array(36).fill('row'))
})

it('names or counts every pod and Service of 1 to 300 workloads', () => {
  const replicas = fc.array(fc.integer({ min: 1, max: 4 }), { minLength: 1, maxLength: 300, size: 'max' })
  fc.assert(
    fc.property(
      fc.oneof(
        replicas,
        replicas.map((all) => all.slice(0, 1 + (all.length % 15))),
      ),
      (counts) => {
        const demand = application(counts)
        const layout = demand.layoutOf(chooseArrangement(demand))
        expect(layout.height).toBe(laptop.height)
        expect(layout.otherServices === undefined).toBe(layout.services.length === counts.length)
        for (const { name, podArea } of layout.machines) {
          const cells = layOutPods(demand.pods.get(name)!, podArea!)
          expect(cells.flatMap(({ pods }) => pods)).toEqual(demand.pods.get(name))
          expect(cells.filter(({ rect }) => !inside(rect, podArea!))).toEqual([])
          if (namesAll(layout, demand.pods)) expect(cells).toHaveLength(demand.pods.get(name)!.length)
        }
      },
    ),
    { numRuns: 60, seed: 91 },
  )
})

it.each(arrangements)('gives the nodes most of the room of a hidden terminal, in the arrangement %s', (arrangement) => {
  for (const count of [1, 5, 12]) {
    const [shown, hidden] = [0, 140].map((more) => {
      const demand = application(Array(count).fill(3), { ...laptop, height: laptop.height + more })
      return demand.layoutOf(arrangement).machines[0]!.rect.height
    })
    expect(hidden! - shown!).toBeGreaterThanOrEqual(135)
  }
})

it('does not return to the orbits between rollouts, but when the pods have gone', () => {
  for (let replicas = 1; replicas <= 45; replicas += 2) {
    const rollout = [1, 1.25, 1.5, 1.25, 2, 1.25, 1].map((share) => Math.ceil(replicas * share))
    const seen: Arrangement[] = []
    for (const count of [...rollout, ...rollout]) seen.push(chooseArrangement(application([count]), seen.at(-1)))
    expect(seen.join(' '), `${replicas} replicas`).not.toMatch(/(strip|dense) orbit/)
    expect(chooseArrangement(application([3]), seen.at(-1))).toBe('orbit')
  }
})

it.each([
  [470, undefined],
  [415, 'orbits'],
  [388, 'orbits and services'],
])('names three pods on each node under the orbits, beside a lesson and in %i px', (height, expected) => {
  const own = [...podsOf('web', 2), ...podsOf('nginx-deployment', 1)]
  const pods = new Map([0, 1, 2].map((node) => [`w-${node}`, own]))
  const layoutOf = (squeeze?: Squeeze) => layOut(910, height, { machines: cluster(3), services: 2, squeeze })
  expect(chooseSqueeze(pods, layoutOf)).toBe(expected)
  const { machines, services } = layoutOf(chooseSqueeze(pods, layoutOf))
  expect(services).toHaveLength(2)
  for (const { podArea } of machines) expect(layOutPods(own, podArea!)).toHaveLength(3)
})

it('gives a pod close up most of its node, above the other pods', () => {
  const [open, ...others] = podsOf('web', 3)
  const room = { x: 0, y: 0, width: 880, height: 300 }
  const cells = layOutOpenPod(open!, others, room)
  expect(cells.map(({ style }) => style)).toEqual(['open', 'row', 'row'])
  expect(cells[0]!.rect.height).toBeGreaterThan(250)
  expect(overlapping(cells.map(({ rect }) => rect))).toEqual([])
})

it('cuts a name once, and keeps its workload and its end', () => {
  const name = 'web-5d9f8c7b6d-x7k2p'
  expect([200, 100, 64].map((width) => cutName(name, width))).toEqual([name, 'web…-x7k2p', 'w…-x7k2p'])
})
