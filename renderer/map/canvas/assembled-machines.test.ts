import { expect, test } from 'vitest'
import type { Link } from '../../../preload/contract/component-health.ts'
import { assembledMachines } from './assembled-machines.ts'
import { drawnWires } from './drawn-wires.ts'
import { layOut } from './layout.ts'
import { Wiring } from './wiring.ts'

const names = ['jumpbox', 'server', 'node-0']

function draw(started: Record<string, string[]>, links: Link[] | undefined) {
  const machines = assembledMachines(
    names.map((name) => ({ name, components: [], agents: [] })),
    { byHand: true, servers: ['server'], jumpBox: 'jumpbox' },
    new Map(names.map((name) => [name, started[name] ?? []])),
  )
  const layout = layOut(1100, 400, { machines })
  const wires = drawnWires(new Wiring(layout), layout, links, () => false)
  const places = [...layout.bodies, ...layout.machines.map((box) => ({ ...box, absent: [] }))]
  return {
    places,
    names: [...layout.controls, ...layout.machines].map(({ name }) => name),
    wires: wires.map(({ key }) => key),
  }
}
const some = { server: ['etcd', 'kube-apiserver', 'kube-scheduler'], 'node-0': ['containerd'] }

test('nothing moves when a component joins', () => {
  expect(draw(some, []).places).toEqual(draw({}, []).places)
})

test('a wire needs a client that has used it, or in the past both of its ends', () => {
  expect(draw(some, []).wires).toEqual([])
  expect(draw(some, [{ path: 'etcd', machine: 'server' }]).wires).toEqual(['etcd@'])
  expect(draw(some, undefined).wires).toEqual(['client@', 'etcd@', 'kube-scheduler@'])
})

test('the jump box becomes a machine once it runs a component', () => {
  expect(draw({}, []).names).toEqual(['server', 'node-0'])
  const { names, wires } = draw({ jumpbox: ['etcd'], server: ['kube-apiserver'] }, [
    { path: 'etcd', machine: 'jumpbox' },
  ])
  expect(names).toContain('jumpbox')
  expect(wires).toEqual(['etcd@'])
})
