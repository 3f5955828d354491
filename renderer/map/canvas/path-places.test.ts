import { expect, test } from 'vitest'
import { layOut } from './layout.ts'
import { shapesOf } from './lit-shapes.ts'
import { componentOrder } from './model.ts'
import { pathPlaces } from './path-places.ts'
import { pathOfFlow } from './paths.ts'
import { Wiring } from './wiring.ts'

const agents = ['kubelet', 'kube-proxy', 'containerd']
const layoutOf = (workers, width, height = 440) =>
  layOut(width, height, {
    machines: [
      { name: 'controlplane', components: componentOrder, agents },
      ...Array.from({ length: workers }, (_, index) => ({ name: `worker-${index + 1}`, components: [], agents })),
    ],
    services: 1,
    hasProvider: true,
  })
const sizes = [1, 2, 3].flatMap((workers) =>
  [912, 1274, 1330].flatMap((width) => [270, 320, 380, 440].map((height) => [workers, width, height])),
)

test.each(sizes)('%i workers in %i × %i px: the numbers cover no other, and no component', (workers, width, height) => {
  const layout = layoutOf(workers, width, height)
  const places = pathPlaces([...new Wiring(layout).wires.values()], layout).filter(({ number }) => number)
  expect(places.map(({ number }) => number)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10])
  for (const [index, a] of places.entries())
    for (const b of places.slice(0, index))
      expect(Math.hypot(a.x - b.x, a.y - b.y), `${a.number} and ${b.number}`).toBeGreaterThanOrEqual(22)
  for (const { number, x, y } of places) {
    const bodies = layout.bodies.filter((body) => Math.hypot(x - body.x, y - body.y) < body.radius + 11)
    const labels = layout.bodies.flatMap(({ name, label }) =>
      label
        ? { name, rect: { ...label, width: 120, x: label.x + (label.side === 'left' ? label.width - 120 : 0) } }
        : [],
    )
    const cards = layout.machines.map(({ name, rect }) => ({ name, rect: { ...rect, y: rect.y + 13 } }))
    const agents = [...labels, ...cards, ...layout.machines.flatMap((machine) => machine.agents)].filter(({ rect }) => {
      const dx = Math.max(rect.x - x, 0, x - rect.x - rect.width)
      return Math.hypot(dx, Math.max(rect.y - y, 0, y - rect.y - rect.height)) < 11
    })
    expect(
      [...bodies, ...agents].map(({ name }) => name),
      `under ${number}`,
    ).toEqual([])
  }
})

test('only the paths that the API server opens lead away from it', () => {
  const layout = layoutOf(3, 912)
  const [sun] = layout.bodies
  const isAtSun = ({ x, y }) => Math.hypot(x - sun.x, y - sun.y) <= sun.radius + 1
  const places = pathPlaces([...new Wiring(layout).wires.values()], layout)
  const idsWith = (end) => places.filter(({ route }) => isAtSun(route.points.at(end))).map(({ id }) => id)
  expect(idsWith(0)).toEqual(['to-kubelet', 'proxy', 'etcd'])
  expect(idsWith(-1)).toEqual(['kubectl', 'kubelet', 'kube-proxy', 'controllers', 'scheduler', 'from-pod', 'cloud'])
})

test('a message between a pod and the API server belongs to the path of the one that called', () => {
  const server = { machine: 'controlplane', process: 'kube-apiserver' }
  const pod = { machine: 'worker-1', process: 'coredns', pod: 'kube-system/coredns' }
  expect(pathOfFlow({ from: pod, to: server, kind: 'request', label: 'GET /api/v1/services' })).toBe('from-pod')
  expect(pathOfFlow({ from: server, to: pod, kind: 'watch', label: 'ADDED Service web' })).toBe('from-pod')
  expect(pathOfFlow({ from: server, to: pod, kind: 'request', label: 'GET /metrics' })).toBe('proxy')
})

test.each([
  ['control-plane', 5],
  ['cloud', 2],
  ['runtime', 3],
  ['services', 1],
  ['caption', 0],
])('the part %s has %i shapes', (part, count) => {
  expect(shapesOf(part, layoutOf(3, 912), new Map())).toHaveLength(count)
})
