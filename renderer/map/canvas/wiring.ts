import type { PathEnd } from '../../../preload/contract/observe.ts'
import { clamp, squareAround, type Circle, type Rect } from './geometry.ts'
import type { MapLayout } from './layout.ts'
import { runtimes } from './model.ts'
import { boxesByMachine, type MachineBox } from './node-layout.ts'
import { client, hub, provider, type Body } from './orbit-layout.ts'
import { pathOfProcess, type PathId } from './paths.ts'
import { curve, polyline, reversed, type Point, type Route } from './route.ts'

export interface Wire {
  readonly path: PathId
  /** A process name, or what else is at the end away from the API server. */
  readonly role: string
  /** '' for a body of the control plane, and for what pooled nodes share. */
  readonly machine: string
  readonly route: Route
}

/** An agent of a control-plane machine that has no box. It stands beside the machine's name, in the map's first line. */
export interface HeadingAgent {
  readonly name: string
  readonly machine: string
  readonly rect: Rect
}

const top = (rect: Rect, part = 0.5): Point => ({ x: rect.x + rect.width * part, y: rect.y })
const bottom = (rect: Rect, part = 0.5): Point => ({ x: rect.x + rect.width * part, y: rect.y + rect.height })
const agentOf = (box: MachineBox, role: string): Rect | undefined =>
  box.agents.find(({ name }) => (role === 'runtime' ? runtimes.has(name) : name === role))?.rect

/** The point of a circle that faces `to`. */
function rim({ x, y, radius }: Circle, to: Point): Point {
  const distance = Math.hypot(to.x - x, to.y - y)
  return { x: x + ((to.x - x) * radius) / distance, y: y + ((to.y - y) * radius) / distance }
}

/** From a body to the API server: straight, or under the names of a strip. */
function spoke(body: Body, sun: Body): Route {
  if (body.lane === undefined) return polyline(rim(body, sun), rim(sun, body))
  const corner = { x: body.x, y: body.lane }
  const reach = Math.sqrt(sun.radius ** 2 - (body.lane - sun.y) ** 2)
  return polyline(rim(body, corner), corner, { x: sun.x + Math.sign(body.x - sun.x) * reach, y: body.lane })
}

/** The map's lines. Messages travel only along them, so they never cross text. */
export class Wiring {
  /** Keyed by `role@machine`. Wires to the API server are directed towards it. */
  readonly wires = new Map<string, Wire>()
  readonly #layout: MapLayout
  readonly #boxes: ReadonlyMap<string, MachineBox>
  readonly #bodies: ReadonlyMap<string, Body>
  readonly #headingAgents: readonly HeadingAgent[]

  constructor(layout: MapLayout, headingAgents: readonly HeadingAgent[] = []) {
    this.#headingAgents = headingAgents
    this.#layout = layout
    this.#boxes = boxesByMachine(layout.machines)
    this.#bodies = new Map(layout.bodies.map((body) => [body.name, body]))
    for (const box of layout.machines) this.#wireInside(box)
    const sun = this.#bodies.get(hub)
    if (!sun) return
    this.#wireBodies(sun)
    this.#wireNodes(sun)
    for (const agent of headingAgents) this.#wireHeading(agent, sun)
  }

  /** The wires that a message takes, in its direction; none when the map has no line for it. */
  legs(from: PathEnd, to: PathEnd): Route[] {
    const there = this.#towards(from, to)
    const back = there ? undefined : this.#towards(to, from)
    return there ? [there] : back ? [reversed(back)] : []
  }

  /** The shape that stands for a message's sender or receiver. */
  rectOf(end: PathEnd): (Rect & { readonly isRound?: boolean }) | undefined {
    const body = this.#bodies.get(end.machine === '' ? client : end.process)
    if (body) return { ...squareAround(body), isRound: true }
    const box = this.#boxes.get(end.machine)
    const agent = box
      ? agentOf(box, roleOf(end))
      : this.#headingAgents.find(({ name, machine }) => name === end.process && machine === end.machine)?.rect
    return agent ? { ...agent, isRound: true } : box?.rect
  }

  #towards(from: PathEnd, to: PathEnd): Route | undefined {
    const wire = (role: string, machine = ''): Route | undefined => this.wires.get(`${role}@${machine}`)?.route
    const role = roleOf(from)
    if (to.process === hub) {
      if (from.machine === '') return wire(client)
      return (
        wire(role, from.machine) ?? (this.#bodies.has(role) || this.#boxes.has(from.machine) ? wire(role) : undefined)
      )
    }
    if (from.process === hub) return undefined
    const isLocal = from.machine === to.machine
    if (isLocal && to.process === 'kubelet')
      return wire(role === 'pod' ? 'probe' : role === 'runtime' ? role : '', from.machine)
    if (isLocal && from.process === 'kubelet') return undefined
    if (role === 'cloud-controller-manager' && !this.#boxes.has(to.machine)) return wire(provider)
    const [on, off] = from.pod || to.pod ? [wire('network', from.machine), wire('network', to.machine)] : []
    // The last segment of a node's wire runs along the network itself.
    return on && off && polyline(...on.points.slice(0, -1), ...off.points.slice(0, -1).reverse())
  }

  #add(role: string, machine: string, path: PathId, route: Route): void {
    this.wires.set(`${role}@${machine}`, { path, role, machine, route })
  }

  #wireBodies(sun: Body): void {
    for (const body of this.#layout.bodies) {
      const path = body.name === client ? 'kubectl' : pathOfProcess[body.name]
      if (path) this.#add(body.name, '', path, spoke(body, sun))
    }
    const [cloud, outside] = [this.#bodies.get('cloud-controller-manager'), this.#bodies.get(provider)]
    if (!cloud || !outside) return
    // Under the cloud controller's label.
    const y = cloud.y + Math.max(cloud.radius, 18) + 4
    const corners = [cloud, outside].map(({ x }) => ({ x, y }))
    this.#add(provider, '', 'cloud', polyline(rim(cloud, corners[0]!), ...corners, rim(outside, corners[1]!)))
  }

  #wireInside(box: MachineBox): void {
    const [kubelet, runtime] = [agentOf(box, 'kubelet'), agentOf(box, 'runtime')]
    if (!kubelet || !runtime) return
    const { y } = box.rect
    this.#add('runtime', box.name, 'cri', polyline({ x: runtime.x + runtime.width, y }, { x: kubelet.x, y }))
    this.#add('probe', box.name, 'pods', polyline({ x: bottom(kubelet).x, y: box.podArea!.y }, bottom(kubelet)))
  }

  /** The wire runs under the first line, and ends beside the API server's mark. */
  #wireHeading({ name, machine, rect }: HeadingAgent, sun: Body): void {
    if (name !== 'kubelet' && name !== 'kube-proxy') return
    const aside = sun.radius * (bottom(rect).x < sun.x ? -0.45 : 0.45)
    const end = { x: sun.x + aside, y: sun.y - Math.sqrt(sun.radius ** 2 - aside ** 2) }
    const start = { x: clamp(end.x, rect.x + 12, rect.x + rect.width - 12), y: bottom(rect).y }
    const corners = start.x === end.x ? [] : [start, end].map(({ x }) => ({ x, y: start.y + 3 }))
    this.#add(name, machine, name, polyline(start, ...corners, end))
  }

  #wireNodes(sun: Body): void {
    const { pool, machines, orbitBottom } = this.#layout
    /** `part` spreads the wires' ends over the lower side of the API server. They bend only above `clear`. */
    const rise = (start: Point, part: number, clear = start.y): Route => {
      const aside = (part - 0.5) * sun.radius * 1.3
      const end = { x: sun.x + aside, y: sun.y + Math.sqrt(sun.radius ** 2 - aside ** 2) }
      const gathered = { x: end.x, y: Math.max(end.y + 1, orbitBottom - 8) }
      return polyline(...(clear < start.y ? [start] : []), ...curve({ x: start.x, y: clear }, gathered), end)
    }
    const roles = [
      ['kubelet', 'kubelet'],
      ['kube-proxy', 'kube-proxy'],
      ['pod', 'from-pod'],
    ] as const
    if (pool) {
      for (const [index, [role, path]] of roles.entries())
        this.#add(role, '', path, rise(top(pool, 0.42 + index * 0.08), (index + 1) / 4))
      return
    }
    for (const [column, box] of machines.entries()) {
      const [kubelet, proxy] = [agentOf(box, 'kubelet'), agentOf(box, 'kube-proxy')]
      if (!kubelet || !proxy) continue
      const starts = [
        top(kubelet),
        top(proxy),
        { x: (proxy.x + proxy.width + box.rect.x + box.rect.width) / 2, y: box.rect.y },
      ]
      for (const [index, [role, path]] of roles.entries())
        this.#add(
          role,
          box.name,
          path,
          rise(starts[index]!, (column * 3 + index + 1) / (machines.length * 3 + 1), kubelet.y),
        )
      const [start, y] = [bottom(box.rect, 0.9), bottom(box.rect).y + 9]
      this.#add(
        'network',
        box.name,
        'pods',
        polyline(start, { x: start.x, y }, { x: bottom(machines[0]!.rect, 0.9).x, y }),
      )
    }
  }
}

function roleOf(end: PathEnd): string {
  return end.pod ? 'pod' : runtimes.has(end.process) ? 'runtime' : end.process
}
