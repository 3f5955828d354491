import { clamp, type Rect } from './geometry.ts'
import type { MapLayout } from './layout.ts'
import { agentHeight } from './node-layout.ts'
import type { Body } from './orbit-layout.ts'
import type { Wire } from './wiring.ts'
import { numberedPaths, numberOf, wireOf, type PathId } from './paths.ts'
import { lengthOf, pointAt, reversed, type Point, type Route } from './route.ts'

export interface PathPlace extends Point {
  readonly id: PathId
  readonly number: number
  /** From the caller to the one that it calls. */
  readonly route: Route
}

/** These go against their wire, which is directed towards the API server or the kubelet. */
const outward: ReadonlySet<PathId> = new Set(['to-kubelet', 'proxy', 'cri', 'etcd'])
/** Where among the nodes each path is numbered, so that the numbers stand apart. */
const nodeShare: Readonly<Partial<Record<PathId, number>>> = { 'to-kubelet': 0.5, proxy: 0.5, 'kube-proxy': 1 }

/** One wire and one place for the number of each path that the map has. The cloud's has an arrow, but no number. */
export function pathPlaces(wires: readonly Wire[], layout: MapLayout): PathPlace[] {
  const taken: Point[] = []
  return [...numberedPaths, 'cloud' as const].flatMap((id) => {
    const own = wires.filter(({ path }) => path === wireOf(id))
    const usual = own[Math.round((nodeShare[id] ?? 0) * (own.length - 1))]
    if (!usual) return []
    // Another node's wire may have the room that the usual one lacks.
    const { route, place } = freePlace(new Set([usual, ...own]), id, (point) => isClear(point, layout, taken)) ?? {
      route: routeOf(usual, id),
      place: placeOn(usual, id, own.length),
    }
    taken.push(place)
    return { id, number: numberOf(id), route, ...place }
  })
}

const routeOf = ({ route }: Wire, id: PathId): Route => (outward.has(id) ? reversed(route) : route)

/** Finds the first of a path's wires that has a free place, with that place. */
function freePlace(
  wires: ReadonlySet<Wire>,
  id: PathId,
  isFree: (point: Point) => boolean,
): { route: Route; place: Point } | undefined {
  for (const wire of wires) {
    const route = routeOf(wire, id)
    const wanted = placeOn(wire, id, wires.size)
    const place = isFree(wanted) ? wanted : placesNear(wanted, route).find(isFree)
    if (place) return { route, place }
  }
  return undefined
}

function placeOn({ route }: Wire, id: PathId, wireCount: number): Point {
  const middle = pointAt(route, 0.5)
  // The wire between two agents is too short to hold a number.
  if (id === 'cri') return { x: middle.x, y: middle.y - 25 }
  if (route.points.length === 2) return middle
  // The wires gather towards the API server, so there is most room by the node.
  const isShared = wireOf(id) !== id && wireCount === 1
  const along = Math.max(22, lengthOf(route) * (isShared ? 0.6 : 0.22))
  return pointAt(route, Math.min(0.9, along / lengthOf(route)))
}

/** Of a number's circle. */
const radius = 11
const distance = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y)

/** A label has room for a failure's sentence, but its usual words take no more than this. */
const textWidthMax = 130

function textOf(label: NonNullable<Body['label']>): Rect {
  const width = Math.min(label.width, textWidthMax)
  return { ...label, x: label.side === 'left' ? label.x + label.width - width : label.x, width }
}

function isClear(point: Point, { bodies, machines }: MapLayout, numbers: readonly Point[]): boolean {
  const distanceTo = ({ x, y, width, height }: Rect): number =>
    distance(point, { x: clamp(point.x, x, x + width), y: clamp(point.y, y, y + height) })
  return (
    numbers.every((other) => distance(point, other) >= 2 * radius) &&
    bodies.every((body) => distance(point, body) >= body.radius + radius) &&
    bodies.every(({ label }) => !label || distanceTo(textOf(label)) >= radius) &&
    machines.every(({ rect }) => distanceTo({ ...rect, y: rect.y + agentHeight / 2 }) >= radius) &&
    machines.every(({ agents }) => agents.every(({ rect }) => distanceTo(rect) >= radius))
  )
}

/** For a low map: the places on a route, nearest first, and then those beside it. */
function placesNear(wanted: Point, route: Route): Point[] {
  const along = Array.from({ length: 41 }, (_, step) => pointAt(route, step / 40))
  along.sort((a, b) => distance(a, wanted) - distance(b, wanted))
  const angles = Array.from({ length: 8 }, (_, step) => (step * Math.PI) / 4)
  const beside = [radius / 2, radius, 2 * radius, 3 * radius].flatMap((offset) =>
    along.flatMap(({ x, y }) =>
      angles.map((angle) => ({ x: x + offset * Math.sin(angle), y: y - offset * Math.cos(angle) })),
    ),
  )
  return [...along, ...beside]
}
