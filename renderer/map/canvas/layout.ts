import type { Arrangement, Squeeze } from './arrangement.ts'
import { clamp, type Rect } from './geometry.ts'
import { agentHeight, card, cardMax, layOutNodes, type MachineBox, type MachineInput } from './node-layout.ts'
import { client, headerHeight, hub, layOutOrbit, provider, type Body } from './orbit-layout.ts'
import { layOutServices, linesHeight, serviceGrid } from './service-layout.ts'
import { layOutStrip, stripBottom, stripWidthMin } from './strip-layout.ts'

export interface MapInput {
  readonly machines: readonly MachineInput[]
  /** How many Services, Ingresses and routes could be drawn. */
  readonly services?: number
  readonly hasProvider?: boolean
  /** `orbit` if absent. */
  readonly arrangement?: Arrangement | undefined
  /** What gives up room for the pods, where the orbits must stay. */
  readonly squeeze?: Squeeze | undefined
  /** The machine that is shown alone, close up. */
  readonly closeUp?: string | undefined
  /** One of its pods fills it. */
  readonly hasOpenPod?: boolean
  /** Only these nodes are shown. */
  readonly range?: { readonly first: string; readonly count: number } | undefined
}

/** The control plane above, the nodes under it, and the Services that join their pods at the bottom. */
export interface MapLayout {
  readonly width: number
  readonly height: number
  readonly bodies: readonly Body[]
  /** The machines of the control plane, whether or not they have a box too. */
  readonly controls: readonly MachineInput[]
  /** Where the wires from the nodes gather, below the orbits. */
  readonly orbitBottom: number
  readonly machines: readonly MachineBox[]
  readonly pool: Rect | undefined
  /** A place for each Service that fits. */
  readonly services: readonly Rect[]
  /** The place for the count of those that do not. */
  readonly otherServices?: Rect | undefined
  /** The control plane stands in one row. */
  readonly isStrip: boolean
}

const margin = 16
const widthMin = 440
/** The room under a node's pods, close up, for its requests and actions. */
export const closeUpFooter = 44

/** The size for which the parts' proportions were chosen. */
const usual = { width: 1_180, height: 440 }
/** A squeezed part is laid out as in a map of this height: the lowest orbits, and one row of Services. */
const squeezedHeight = 320
const scaleMax = 2
/** Smaller text is unreadable, so the map scrolls instead. */
const scaleMin = 0.6

/** The map grows with its room, text included, and shrinks only where it cannot fit otherwise. */
export function fitScale(width: number, height: number, input: MapInput): number {
  const grown = Math.min(width / usual.width, height / usual.height, input.arrangement === 'dense' ? 1 : scaleMax)
  if (grown > 1.05) return Math.floor(grown * 20) / 20
  // Gaps grow with the height, so one estimate may fall short.
  for (let scale = Math.min(1, width / widthMin); scale > scaleMin;) {
    const needed = layOut(width / scale, height / scale, input).height
    if (needed <= height / scale + 0.01) return scale
    scale = height / needed
  }
  return scaleMin
}

export function layOut(givenWidth: number, givenHeight: number, input: MapInput): MapLayout {
  const width = Math.max(widthMin, givenWidth)
  const controls = input.machines.filter(({ components }) => components.length > 0)
  const closeUp = input.machines.find(({ name }) => name === input.closeUp)
  const hasWorkers = controls.length < input.machines.length
  const all = input.machines.filter((each) => !controls.includes(each) || each.isNotable || !hasWorkers)
  const start = all.findIndex(({ name }) => name === input.range?.first)
  const nodes = start < 0 ? all : all.slice(start, start + input.range!.count)

  const names = [...new Set(controls.flatMap(({ components }) => components))]
  const isTight = !closeUp && (input.arrangement ?? 'orbit') !== 'orbit'
  const isStrip = isTight && names.length > 0 && width >= stripWidthMin
  const span = { x: margin, width: width - 2 * margin }
  const services = input.hasOpenPod ? 0 : (input.services ?? 0)
  const shared = input.squeeze ? Math.min(givenHeight, squeezedHeight) : givenHeight
  const servicesShare = input.squeeze === 'orbits and services' ? shared : givenHeight
  const grid = serviceGrid(services, span.width, input.hasOpenPod ? 0 : servicesShare, isTight)
  const below = grid.height + 6

  const orbitBottom = isStrip ? stripBottom : orbitBottomOf(shared, names.length, closeUp !== undefined, nodes.length)
  const everyBody = [client, ...names, ...(input.hasProvider ? [provider] : [])]
  const around = (): Body[] => (isStrip ? layOutStrip(everyBody, width) : layOutOrbit(everyBody, width, orbitBottom))
  const bodies = names.length === 0 ? [] : closeUp ? [nearHub(width)] : around()
  const wires = names.length > 0 ? clamp(usualShare(shared) * 0.14 - 30, 14, closeUp || isStrip ? 20 : 56) : 0
  const top = orbitBottom + wires + agentHeight / 2
  const area = {
    ...span,
    y: top,
    height: Math.max(input.hasOpenPod ? 200 : closeUp ? 150 : nodes.length > 24 ? 96 : 80, givenHeight - top - below),
  }
  const { boxes, pool } = closeUp
    ? { boxes: [card(closeUp, area, input.hasOpenPod ? 0 : closeUpFooter)], pool: undefined }
    : layOutNodes(nodes, area, isTight ? Infinity : cardMax.height)

  const rects = pool ? [pool] : boxes.map(({ rect }) => rect)
  const [first = area, last = first] = [rects[0], rects.at(-1)]
  const bottom = last.y + last.height
  return {
    width,
    height: Math.max(givenHeight, Math.floor(bottom + below)),
    bodies,
    controls,
    orbitBottom,
    machines: boxes,
    pool,
    isStrip,
    ...layOutServices(services, grid, {
      ...(grid.columns > 1 ? span : { x: first.x, width: last.x + last.width - first.x }),
      y: bottom + linesHeight,
      height: grid.height,
    }),
  }
}

/** The height from which the control plane takes its share. More than the usual goes to the nodes, until they are full. */
const usualShare = (height: number): number => Math.min(height, Math.max(usual.height, height - 240))

/** Close to a node, the API server is only the end of its wires. It stands between the breadcrumb and the tools. */
const nearHub = (width: number): Body => ({
  name: hub,
  x: Math.max(width / 2, Math.min(width - 290, 720)),
  y: 22,
  radius: 16,
})

function orbitBottomOf(height: number, components: number, isCloseUp: boolean, nodes: number): number {
  // A real cluster's control plane is a line of buttons.
  if (components === 0) return headerHeight + 14
  if (isCloseUp) return headerHeight + 6
  return headerHeight + clamp(usualShare(height) * (nodes > 24 ? 0.24 : 0.35), components > 4 ? 114 : 90, 220)
}
