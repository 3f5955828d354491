import type { PathEnd } from '../../../preload/contract/observe.ts'
import { hub, type MachineBox, type MapLayout, type Rect } from './layout.ts'
import { runtimes } from './model.ts'
import { pathOfProcess, type PathId } from './paths.ts'
import { curve, polyline, reversed, type Point, type Route } from './route.ts'

export interface Wire {
  readonly path: PathId
  /** '' when several machines share it. */
  readonly machine: string
  readonly route: Route
}

const top = (rect: Rect, part = 0.5): Point => ({ x: rect.x + rect.width * part, y: rect.y })
const bottom = (rect: Rect, part = 0.5): Point => ({ x: rect.x + rect.width * part, y: rect.y + rect.height })
const partOf = (box: MachineBox, name: string): Rect | undefined =>
  [...box.components, ...box.agents].find((part) => part.name === name)?.rect

/** A horizontal line between facing sides, at the height of `from`. */
function across(from: Rect, to: Rect): Route {
  const y = from.y + from.height / 2
  return from.x < to.x
    ? polyline({ x: from.x + from.width, y }, { x: to.x, y })
    : polyline({ x: from.x, y }, { x: to.x + to.width, y })
}

/** The map's lines. Messages travel only along them, so they never cross text. */
export class Wiring {
  /** Keyed by `role@machine`. Wires to an API server are directed towards it. */
  readonly wires = new Map<string, Wire>()
  readonly #layout: MapLayout
  readonly #boxes: ReadonlyMap<string, MachineBox>

  constructor(layout: MapLayout) {
    this.#layout = layout
    this.#boxes = new Map(layout.machines.map((box) => [box.name, box]))
    const controls = layout.machines.filter((box) => box.controlPlane)
    const workers = layout.machines.filter((box) => !box.controlPlane)
    for (const [index, box] of controls.entries()) this.#wireControl(box, (index + 1) / (controls.length + 1))
    for (const box of layout.machines) {
      const kubelet = partOf(box, 'kubelet')
      const runtime = box.agents.find(({ name }) => runtimes.has(name))?.rect
      if (kubelet && runtime) this.#add('runtime', box.name, 'cri', across(runtime, kubelet))
    }
    if (controls[0]) this.#wireWorkers(workers, controls[0])
  }

  /** The wires that a message takes, in its direction; none when the map has no line for it. */
  legs(from: PathEnd, to: PathEnd): Route[] {
    return this.#towards(from, to) ?? this.#towards(to, from)?.map(reversed).reverse() ?? []
  }

  /** The box that represents a message's sender or receiver. */
  rectOf(end: PathEnd): Rect | undefined {
    if (end.machine === '') return this.#layout.outside
    const box = this.#boxes.get(end.machine)
    return box && (partOf(box, roleOf(end) === 'runtime' ? (box.agents.at(-1)?.name ?? '') : end.process) ?? box.rect)
  }

  #towards(from: PathEnd, to: PathEnd): Route[] | undefined {
    const wire = (role: string, machine: string): Route | undefined => this.wires.get(`${role}@${machine}`)?.route
    const only = (route: Route | undefined): Route[] | undefined => route && [route]
    const role = roleOf(from)
    const local = from.machine === to.machine
    if (to.process === hub) {
      if (from.machine === '') return only(wire('client', to.machine))
      const worker = this.#boxes.get(from.machine)?.controlPlane === false
      const first = wire(role, from.machine) ?? (worker ? wire(role, '') : undefined)
      if (!first || local) return only(first)
      const [out, into] = [wire('uplink', from.machine), wire('uplink', to.machine)]
      return [first, ...(out ? [out] : []), ...(into ? [reversed(into)] : [])]
    }
    if (from.process === hub) return undefined
    if (local && to.process === 'kubelet' && (role === 'runtime' || role === 'pod'))
      return only(wire(role === 'pod' ? 'probe' : role, from.machine))
    if (local && from.process === 'kubelet') return undefined
    if (!this.#boxes.has(to.machine))
      return role === 'cloud-controller-manager' ? only(wire('cloud-provider', from.machine)) : undefined
    const bus = role === 'etcd' && to.process === 'etcd' ? 'raft' : from.pod || to.pod ? 'network' : ''
    const [on, off] = [wire(bus, from.machine), wire(bus, to.machine)]
    // The last segment of a bus wire runs along the bus itself.
    return on && off && [polyline(...on.points.slice(0, -1), ...off.points.slice(0, -1).reverse())]
  }

  #add(role: string, machine: string, path: PathId, route: Route): void {
    this.wires.set(`${role}@${machine}`, { path, machine, route })
  }

  #wireControl(box: MachineBox, part: number): void {
    const { outside, provider, junction, machines } = this.#layout
    const server = partOf(box, hub)!
    const entry = { x: top(server).x, y: box.rect.y - (junction ? 8 : 0) }
    this.#add('client', box.name, 'kubectl', polyline(...curve(bottom(outside, part), entry), top(server)))
    for (const { name, rect } of [...box.components, ...box.agents]) {
      const path = pathOfProcess[name]
      if (!path) continue
      const route = across(rect, server)
      const [start, exit] = [route.points[0]!, bottom(server, 0.4)]
      // Without an API server on this machine, the wire continues to the network.
      const isRemote = junction && box.absent?.includes(hub)
      this.#add(name, box.name, path, isRemote ? polyline(start, { x: exit.x, y: start.y }, exit) : route)
    }
    const manager = partOf(box, 'cloud-controller-manager')
    if (manager) {
      const side = manager.x < server.x ? box.rect.x - 4 : box.rect.x + box.rect.width + 4
      const out = across(manager, { ...manager, x: side, width: 0 }).points
      const route = polyline(...out, { x: side, y: 3 }, { x: top(provider).x, y: 3 }, top(provider))
      this.#add('cloud-provider', box.name, 'cloud', route)
    }
    const pods = box.podGrid?.area
    if (pods && pods.y > server.y + server.height)
      this.#add('pod', box.name, 'proxy', polyline({ x: top(server).x, y: pods.y }, bottom(server)))
    if (!junction) return
    this.#add('uplink', box.name, 'kubelet', polyline(bottom(server, 0.4), { x: top(server, 0.4).x, y: junction.y }))
    const etcd = partOf(box, 'etcd')
    const members = machines.filter((each) => partOf(each, 'etcd'))
    if (!etcd || members.length < 2) return
    const [x, y, bus] = [box.rect.x + 4, etcd.y + etcd.height / 2, box.rect.y - 5]
    this.#add(
      'raft',
      box.name,
      'etcd',
      polyline({ x: etcd.x, y }, { x, y }, { x, y: bus }, { x: members[0]!.rect.x + 4, y: bus }),
    )
  }

  #wireWorkers(workers: readonly MachineBox[], control: MachineBox): void {
    const { junction, pool } = this.#layout
    const server = partOf(control, hub)!
    const rise = (start: Point, edge: number, part: number): Route => {
      if (junction) return polyline(start, { x: start.x, y: junction.y + junction.height })
      const end = bottom(server, part)
      return polyline(start, ...curve({ x: start.x, y: edge }, { x: end.x, y: bottom(control.rect).y }), end)
    }
    const roles = [
      ['kubelet', 'kubelet'],
      ['pod', 'proxy'],
      ['kube-proxy', 'kube-proxy'],
    ] as const
    if (pool) {
      for (const [index, [role, path]] of roles.entries())
        this.#add(role, '', path, rise(top(pool, 0.35 + index * 0.15), pool.y, (index + 1) / 4))
      return
    }
    if (!workers[0]) return
    const corner = {
      x: control.agents.length > 0 ? control.rect.x - 7 : top(control.rect).x,
      y: bottom(workers[0].rect).y + 9,
    }
    const y = bottom(control.rect).y - 20
    if (control.agents.length > 0)
      this.#add('network', control.name, 'pods', polyline({ x: control.rect.x, y }, { x: corner.x, y }, corner, corner))
    for (const [column, box] of workers.entries()) {
      const [kubelet, proxy] = [partOf(box, 'kubelet'), partOf(box, 'kube-proxy')]
      if (!kubelet || !proxy || !box.podGrid) continue
      const podsTop = box.podGrid.area.y
      const starts = [top(kubelet), { x: (kubelet.x + kubelet.width + proxy.x) / 2, y: podsTop }, top(proxy)]
      for (const [index, [role, path]] of roles.entries())
        this.#add(
          role,
          box.name,
          path,
          rise(starts[index]!, box.rect.y, (column * 3 + index + 1) / (workers.length * 3 + 1)),
        )
      this.#add('probe', box.name, 'pods', polyline({ x: top(kubelet).x, y: podsTop }, bottom(kubelet)))
      this.#add('network', box.name, 'pods', polyline(bottom(box.rect), { x: top(box.rect).x, y: corner.y }, corner))
    }
  }
}

function roleOf(end: PathEnd): string {
  return end.pod ? 'pod' : runtimes.has(end.process) ? 'runtime' : end.process
}
