import { cellOf, clamp, type Rect } from './geometry.ts'

export interface MachineInput {
  readonly name: string
  /** The names of its control-plane processes; empty for a worker. */
  readonly components: readonly string[]
  /** Node agents such as kubelet, kube-proxy and containerd, whether running or not. */
  readonly agents: readonly string[]
  /** The components and agents that have a place but have not started. Set only where the user installs the cluster. */
  readonly absent?: readonly string[]
  /** A control-plane machine stands among the nodes only while it has something to show there. */
  readonly isNotable?: boolean
}

/** `full`: agents and pods; `compact`: a name and a count; `tile`: a coloured square. */
export type Detail = 'full' | 'compact' | 'tile'

export interface MachineBox {
  readonly name: string
  readonly rect: Rect
  readonly detail: Detail
  /** They stand on its top edge. */
  readonly agents: readonly { readonly name: string; readonly rect: Rect }[]
  readonly absent?: readonly string[] | undefined
  readonly podArea?: Rect
}

export const agentHeight = 26
/** The agents' lower halves, and the node's name. */
export const cardHeadHeight = 44
/** The pods' margin, in which a Service's lines run. */
const inset = 14
const cardGap = { x: 14, y: 24 }
const cardMin = { width: 164, height: 80 }
/** A narrower card shows two of its agents as icons. */
const namedAgentsWidth = 252
const cardMax = { width: 620, height: 340 }

export interface NodeLayout {
  readonly boxes: readonly MachineBox[]
  /** A frame around the nodes, when they are too many for a wire each. */
  readonly pool?: Rect
}

/** One row of cards if they fit; otherwise a pool with as much detail as fits. */
export function layOutNodes(machines: readonly MachineInput[], area: Rect): NodeLayout {
  const count = machines.length
  if (count * (cardMin.width + cardGap.x) - cardGap.x <= area.width) {
    const width = Math.min(area.width, count * (cardMax.width + cardGap.x) - cardGap.x)
    const row = { ...area, x: area.x + (area.width - width) / 2, width }
    const height = Math.min(area.height, cardMax.height)
    return { boxes: machines.map((machine, index) => card(machine, cellOf(row, count, height, cardGap, index))) }
  }
  const inner = { x: area.x + 8, y: area.y + 8, width: area.width - 16, height: area.height - 16 }
  const lowered = { ...inner, y: inner.y + agentHeight / 2, height: inner.height - agentHeight / 2 }
  const cards = gridOf(count, lowered, cardGap, { width: namedAgentsWidth, height: cardMin.height + 24 })
  if (cards) return { pool: area, boxes: machines.map((machine, index) => card(machine, cards[index]!)) }
  const compact = gridOf(count, inner, { x: 5, y: 5 }, { width: 112, height: 22 }, 64)
  const rects = compact ?? tilesOf(count, inner)
  const detail = compact ? 'compact' : 'tile'
  const boxes = machines.map(({ name }, index): MachineBox => ({ name, rect: rects[index]!, detail, agents: [] }))
  const last = rects.at(-1)!
  return { pool: { ...area, height: Math.max(area.height, last.y + last.height + 8 - area.y) }, boxes }
}

/** `footer` is kept free below the pods. */
export function card({ name, agents, absent }: MachineInput, rect: Rect, footer = 0): MachineBox {
  const isNamed = rect.width >= namedAgentsWidth
  const extra = isNamed ? clamp((rect.width - namedAgentsWidth) / 8, 0, 14) : 0
  const widthOf = (agent: string): number =>
    (agent === 'kubelet' ? 62 : !isNamed ? agentHeight : agent === 'kube-proxy' ? 84 : 64) + extra
  const x = rect.x + 10
  const [runtime, kubelet] = [widthOf('runtime'), widthOf('kubelet')]
  const startOf = (agent: string): number => {
    if (agent === 'kubelet') return x + runtime + 14 + extra
    return agent === 'kube-proxy' ? x + runtime + kubelet + 22 + 2 * extra : x
  }
  const top = agents.length > 0 ? cardHeadHeight : cardHeadHeight - 10
  return {
    name,
    rect,
    detail: 'full',
    absent,
    agents: agents.map((agent) => ({
      name: agent,
      rect: { x: startOf(agent), y: rect.y - agentHeight / 2, width: widthOf(agent), height: agentHeight },
    })),
    podArea: {
      x: rect.x + inset,
      y: rect.y + top,
      width: rect.width - 2 * inset,
      height: rect.height - top - 10 - footer,
    },
  }
}

/** The cells of the grid with the fewest rows whose cells have the least size. Undefined if there is none. */
function gridOf(
  count: number,
  area: Rect,
  gap: { x: number; y: number },
  least: { width: number; height: number },
  heightMax = Infinity,
): Rect[] | undefined {
  const rows = Math.ceil(count / Math.max(1, Math.floor((area.width + gap.x) / (least.width + gap.x))))
  const height = (area.height + gap.y) / rows - gap.y
  if (height < least.height) return undefined
  const columns = Math.ceil(count / rows)
  return Array.from({ length: count }, (_, index) => cellOf(area, columns, Math.min(height, heightMax), gap, index))
}

function tilesOf(count: number, area: Rect): Rect[] {
  const gap = count > 1_500 ? 1 : count > 400 ? 2 : 3
  const fitting = (length: number, side: number): number => Math.max(1, Math.floor((length + gap) / (side + gap)))
  let side = Math.max(2, Math.floor(Math.sqrt((area.width * area.height) / count)))
  while (side > (count > 400 ? 2 : 9) && fitting(area.width, side) * fitting(area.height, side) < count) side--
  const columns = fitting(area.width, side)
  const width = columns * (side + gap) - gap
  const used = { ...area, x: area.x + (area.width - width) / 2, width }
  return Array.from({ length: count }, (_, index) => ({
    ...cellOf(used, columns, side, { x: gap, y: gap }, index),
    width: side,
  }))
}
