import type { Link } from '../../../preload/contract/component-health.ts'
import { hub, type MachineBox } from './layout.ts'
import { lengthOf, pointAt, type Point } from './route.ts'
import type { Wire, Wiring } from './wiring.ts'

export interface DrawnWire extends Wire {
  readonly key: string
  readonly role: string
  readonly failing?: Link | undefined
}

/** Wires that no single client owns. */
const sharedRoles = new Set(['uplink', 'raft', 'probe', 'cloud-provider'])

/**
 * The wires that exist. Where the user installs the cluster, those are the ones that a client has tried. The past has
 * no `links`, so there a wire needs only both of its ends.
 */
export function drawnWires(
  wiring: Wiring,
  boxes: readonly MachineBox[],
  links: readonly Link[] | undefined,
  hasPods: (machine: string) => boolean,
): DrawnWire[] {
  const byName = new Map(boxes.map((box) => [box.name, box]))
  const isAssembled = boxes.some(({ absent }) => absent)
  const has = (machine: string, name: string): boolean => !byName.get(machine)?.absent?.includes(name)
  const running = (name: string): number => boxes.filter((box) => box.controlPlane && has(box.name, name)).length

  const isSharedUsed = (role: string, machine: string): boolean => {
    if (role === 'raft') return has(machine, 'etcd') && running('etcd') > 1
    if (role === 'uplink') return links?.some((link) => link.machine === machine) || has(machine, hub)
    return role === 'cloud-provider' || (hasPods(machine) && has(machine, 'kubelet'))
  }
  const hasEnds = (role: string, machine: string): boolean =>
    role === 'network' || role === 'pod'
      ? hasPods(machine)
      : running(hub) > 0 && has(machine, role === 'client' ? hub : role === 'runtime' ? 'kubelet' : role)

  return [...wiring.wires].flatMap(([key, wire]): DrawnWire | [] => {
    const { machine, path } = wire
    if (machine && !byName.has(machine)) return []
    const role = key.split('@')[0]!
    if (sharedRoles.has(role)) return !isAssembled || isSharedUsed(role, machine) ? { ...wire, key, role } : []
    const own = links?.filter(
      (link) =>
        (link.path === 'to-kubelet' ? 'kubelet' : link.path) === path &&
        (machine ? link.machine === machine : !byName.get(link.machine)?.controlPlane),
    )
    if (isAssembled && !(own ? own.length > 0 : hasEnds(role, machine))) return []
    return { ...wire, key, role, failing: own?.find(({ failure }) => failure) }
  })
}

/** Where a wire's label goes, and how wide it may be without covering a card. */
export function labelPlace({ route, role }: DrawnWire): Point & { readonly room: number } {
  const [first, last] = [route.points[0]!, route.points.at(-1)!]
  if (first.y === last.y) return { ...pointAt(route, 0.5), room: lengthOf(route) }
  // The pod network's wires meet in the middle, or else at the map's left edge.
  if (role === 'network') return { x: last.x < 20 ? first.x : last.x, y: last.y - 5, room: Infinity }
  if (role === 'client') return { ...pointAt(route, Math.abs(first.x - last.x) > 100 ? 0.5 : 0.4), room: Infinity }
  return { ...pointAt(route, Math.min(0.5, 16 / lengthOf(route))), room: Infinity }
}
