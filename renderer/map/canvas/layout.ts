/**
 * The geometry of the cluster map, in CSS px: control plane above, workers below. Larger clusters use the same code
 * with less detail.
 */
export interface Rect {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
}

export interface MachineInput {
  readonly name: string
  /** The names of its control-plane processes; empty for a worker. */
  readonly components: readonly string[]
  /** Node agents such as kubelet, kube-proxy and containerd, whether running or not. */
  readonly agents: readonly string[]
  /** The components and agents that have a place but have not started. Set only where the user installs the cluster. */
  readonly absent?: readonly string[]
  readonly pods: number
  /** The number of non-system pods. Defaults to all pods. */
  readonly userPods?: number
}

/** `full`: agents and pods; `compact`: a name and counts; `tile`: a coloured square. */
export type Detail = 'full' | 'compact' | 'tile'

export interface PodGrid {
  readonly area: Rect
  /** `named`: an icon and a name per pod; `marks`: an icon per pod; `counts`: a count per state. */
  readonly style: 'named' | 'marks' | 'counts'
  /** The number of leading pods that show their names. */
  readonly named: number
  readonly columns: number
  readonly cellWidth: number
  readonly cellHeight: number
}

export interface MachineBox {
  readonly name: string
  readonly rect: Rect
  readonly detail: Detail
  readonly controlPlane: boolean
  readonly components: readonly { readonly name: string; readonly rect: Rect }[]
  readonly agents: readonly { readonly name: string; readonly rect: Rect }[]
  readonly absent?: readonly string[] | undefined
  readonly podGrid: PodGrid | undefined
}

export interface MapLayout {
  readonly width: number
  readonly height: number
  readonly outside: Rect
  /** Where a cloud lab's provider is drawn. */
  readonly provider: Rect
  /** The network between several API servers and the workers. */
  readonly junction: Rect | undefined
  /** A frame around the workers, when there are too many for individual wires. */
  readonly pool: Rect | undefined
  /** The centre of the clients of live traffic. */
  readonly clients: { readonly x: number; readonly y: number } | undefined
  readonly machines: readonly MachineBox[]
}

type Part = MachineBox['components'][number]

export const hub = 'kube-apiserver'
const margin = 14
const headerHeight = 27
const agentHeight = 22
const inset = 9
const nameWidth = 196
/** A narrower pod shows only its workload's name. */
export const nameWidthMin = 150
const workloadWidthMin = 100
/** Between columns of pods, where a Service's lines run. */
const gutter = 6
const nameHeight = 22
/** Below these widths titles would be cut, so the map scrolls instead. */
const controlWidthMin = 248
const workerWidthMin = 228
/** A control-plane node narrower than this has two columns instead of three. */
const narrowBelow = 540

const clientsHeight = 28
/** Below this height, the map drops its spare spacing and the components' details. */
const shortBelow = 376
/** The minimum scale. Smaller text is unreadable, so the map scrolls instead. */
const scaleMin = 0.6

/** The factor by which the map must shrink to fit the height. */
export function fitScale(width: number, height: number, machines: readonly MachineInput[], clients = false): number {
  // Gaps grow with the height, so one estimate may fall short.
  for (let tried = height; height / tried > scaleMin;) {
    const needed = layOut((width * tried) / height, tried, machines, clients).height
    if (needed <= tried) return height / tried
    tried = needed
  }
  return scaleMin
}

export function layOut(
  givenWidth: number,
  givenHeight: number,
  machines: readonly MachineInput[],
  clients = false,
): MapLayout {
  const below = margin + (clients ? clientsHeight : 0)
  const short = givenHeight - below + margin < shortBelow
  const control = machines.filter((machine) => machine.components.length > 0)
  const workers = machines.filter((machine) => machine.components.length === 0)
  const width = Math.max(360, givenWidth, control.length * (controlWidthMin + 10) - 10 + 2 * margin)
  const span = { x: margin, width: width - 2 * margin }
  const several = control.length > 1
  // A real cluster's nodes have no known processes, so no space is reserved for wires.
  const wired = control.length > 0 || workers.some(({ agents }) => agents.length > 0)
  const top = !wired ? 50 : short && !several ? 38 : clamp(givenHeight * 0.1, several ? 56 : 40, 80)
  const usable = givenHeight - top - below
  const narrow = span.width / control.length < narrowBelow
  const componentsMax = Math.max(0, ...control.map(({ components }) => components.length))
  const least = narrow ? 54 + (componentsMax + 1) * 22 : short ? 118 : 162
  const partsHeight = control.length === 0 ? 0 : clamp(usable * (workers.length > 400 ? 0.2 : 0.4), least, 300)
  const controlHeight = workers.length === 0 ? Math.max(usable, partsHeight + 80) : partsHeight
  const controlBoxes = rows(control, { ...span, y: top, height: controlHeight }, control.length, 10).map(
    ({ machine, rect }) => controlBox(machine, rect, partsHeight, narrow),
  )
  // A cluster that is being installed needs room for the labels of failing paths.
  const isAssembled = machines.some(({ absent }) => absent)
  const gapMin = isAssembled ? 36 : 20
  const gap = !wired
    ? 0
    : several
      ? clamp(usable * 0.08, 34, 70)
      : short
        ? gapMin
        : clamp(usable * 0.16 - 26, gapMin + 6, 120)
  const area = {
    ...span,
    y: top + controlHeight + gap,
    height: Math.max(short ? 90 : 112, usable - controlHeight - gap),
  }
  const pooled = workers.length * (workerWidthMin + 10) - 10 > area.width
  if (!wired && !pooled)
    area.height = Math.min(area.height, 70 + nameHeight * Math.max(4, ...workers.map(({ pods }) => pods)))
  const boxes = [
    ...controlBoxes,
    ...(pooled
      ? workerBoxes(workers, { x: area.x + 6, y: area.y + 6, width: area.width - 12, height: area.height - 12 })
      : rows(workers, area, workers.length, 10).map(({ machine, rect }) => fullWorker(machine, rect))),
  ]
  const bottom = boxes.reduce((lowest, box) => Math.max(lowest, box.rect.y + box.rect.height), top)
  return {
    width,
    height: Math.max(givenHeight, Math.floor(bottom + below)),
    outside: { x: width / 2 - 60, y: 8, width: 120, height: 24 },
    provider: { x: width - margin - 150, y: 8, width: 130, height: 24 },
    junction: several ? { ...span, y: area.y - gap / 2 - 8, height: 16 } : undefined,
    pool: pooled ? { ...area, height: Math.max(area.height, bottom + 6 - area.y) } : undefined,
    clients: clients ? { x: width / 2, y: Math.max(bottom, pooled ? area.y + area.height : 0) + 27 } : undefined,
    machines: boxes,
  }
}

/** Places the API server's peers beside it, so that each wire is a straight line. */
function controlBox(machine: MachineInput, rect: Rect, partsHeight: number, narrow: boolean): MachineBox {
  const [x, y] = [rect.x + inset, rect.y + headerHeight]
  const [width, height] = [rect.width - 2 * inset, partsHeight - headerHeight - inset]
  const gap = narrow ? clamp(width * 0.25 - 42, 16, 44) : clamp(width * 0.07, machine.absent ? 80 : 30, 90)
  const column = narrow ? (width - gap) * 0.6 : (width - 2 * gap) / 3
  const others = machine.components.filter((name) => name !== hub)
  const left = narrow ? others : others.filter((name) => name === 'etcd')
  const right = others.filter((name) => !left.includes(name))
  const ownPodArea = rect.height > partsHeight
  const [row, spacing] = narrow || partsHeight < 150 ? [19, 3] : [agentHeight, 5]
  const agentsHeight = machine.agents.length === 0 ? -spacing : 2 * (row + spacing) + (ownPodArea ? -spacing : 17)
  const agentsTop = y + height - agentsHeight
  const criGap = narrow ? 16 : 32
  const half = (column - criGap) / 2
  const agentRect = (name: string): Rect =>
    name === 'kube-proxy'
      ? { x, y: agentsTop + row + spacing, width: column, height: row }
      : { x: name === 'kubelet' ? x + half + criGap : x, y: agentsTop, width: half, height: row }
  const podArea = ownPodArea
    ? { x, y: y + height + 24, width, height: rect.height - partsHeight - 24 }
    : { x, y: y + height - 17, width: column, height: 17 }
  return {
    name: machine.name,
    rect,
    detail: 'full',
    controlPlane: true,
    absent: machine.absent,
    components: [
      { name: hub, rect: { x: x + column + gap, y, width: narrow ? width - gap - column : column, height } },
      ...stack(left, { x, y, width: column, height: agentsTop - spacing - y }, spacing),
      ...stack(right, { x: x + 2 * (column + gap), y, width: column, height }, 7),
    ],
    agents: machine.agents.map((name) => ({ name, rect: agentRect(name) })),
    podGrid: podGrid(machine.pods, podArea, ownPodArea, machine.userPods),
  }
}

function stack(names: readonly string[], area: Rect, gap: number): Part[] {
  const height = (area.height - gap * (names.length - 1)) / names.length
  return names.map((name, index) => ({ name, rect: { ...area, y: area.y + index * (height + gap), height } }))
}

function workerBoxes(workers: readonly MachineInput[], area: Rect): MachineBox[] {
  const full = bestGrid(workers.length, area, 8, workerWidthMin, 104)
  if (full) return rows(workers, area, full.columns, 8).map(({ machine, rect }) => fullWorker(machine, rect))
  const compact = bestGrid(workers.length, area, 6, 100, 38)
  if (compact)
    return rows(workers, area, compact.columns, 6).map(({ machine, rect }) => bareBox(machine, rect, 'compact'))
  const tileGap = workers.length > 1_500 ? 1 : workers.length > 400 ? 2 : 3
  let side = Math.max(2, Math.floor(Math.sqrt((area.width * area.height) / workers.length)))
  while (
    side > (workers.length > 400 ? 2 : 9) &&
    Math.floor((area.width + tileGap) / (side + tileGap)) * Math.floor((area.height + tileGap) / (side + tileGap)) <
      workers.length
  )
    side--
  const columns = Math.max(1, Math.floor((area.width + tileGap) / (side + tileGap)))
  const used = columns * (side + tileGap) - tileGap
  const left = area.x + (area.width - used) / 2
  return workers.map((machine, index) =>
    bareBox(
      machine,
      {
        x: left + (index % columns) * (side + tileGap),
        y: area.y + Math.floor(index / columns) * (side + tileGap),
        width: side,
        height: side,
      },
      'tile',
    ),
  )
}

/** Agents on top, where the wires arrive; the node's name below its pods. */
function fullWorker(machine: MachineInput, rect: Rect): MachineBox {
  const [x, y, width] = [rect.x + inset, rect.y + inset, rect.width - 2 * inset]
  const criGap = clamp(width * 0.11, 22, 48)
  const unit = (width - criGap - 10) / 3.3
  const agentRect = (name: string): Rect => ({
    x: name === 'kube-proxy' ? x + width - unit * 1.3 : name === 'kubelet' ? x + unit + criGap : x,
    y,
    width: name === 'kube-proxy' ? unit * 1.3 : unit,
    height: agentHeight,
  })
  const podTop = machine.agents.length > 0 ? y + agentHeight + 8 : y
  const area = { x, y: podTop, width, height: rect.y + rect.height - headerHeight - podTop }
  return {
    ...bareBox(machine, rect, 'full'),
    absent: machine.absent,
    agents: machine.agents.map((name) => ({ name, rect: agentRect(name) })),
    podGrid: podGrid(machine.pods, area, true, machine.userPods),
  }
}

function bareBox(machine: MachineInput, rect: Rect, detail: Detail): MachineBox {
  return { name: machine.name, rect, detail, controlPlane: false, components: [], agents: [], podGrid: undefined }
}

/** Picks the most detailed style that fits: names for all pods, names for user pods only, icons, or counts. */
function podGrid(pods: number, area: Rect, mayName: boolean, userPods = pods): PodGrid {
  for (const each of mayName ? [nameWidth, nameWidthMin, workloadWidthMin] : []) {
    const columns = Math.max(1, Math.floor(area.width / each))
    const grid = {
      area,
      style: 'named' as const,
      columns,
      cellWidth: (area.width + gutter) / columns,
      cellHeight: nameHeight,
    }
    const rowCount = Math.floor(area.height / nameHeight)
    if (columns * rowCount >= pods && each >= nameWidthMin) return { ...grid, named: pods }
    const markCells = Math.ceil((pods - userPods) / marksPerCell(grid.cellWidth))
    if (columns * rowCount >= userPods + markCells) return { ...grid, named: userPods }
  }
  for (const cell of [20, 17, 15, 13]) {
    const across = Math.max(1, Math.floor(area.width / cell))
    if (across * Math.floor(area.height / cell) >= pods)
      return { area, style: 'marks', named: 0, columns: across, cellWidth: cell, cellHeight: cell }
  }
  return { area, style: 'counts', named: 0, columns: 1, cellWidth: area.width, cellHeight: 18 }
}

const marksPerCell = (cellWidth: number): number => Math.max(1, Math.floor((cellWidth - gutter) / nameHeight))

/** Where the pod at `index` of a grid is drawn. */
export function podRect(grid: PodGrid, index: number): Rect {
  if (grid.style === 'counts') return grid.area
  if (grid.style === 'named' && index >= grid.named) {
    const [across, mark] = [marksPerCell(grid.cellWidth), index - grid.named]
    const cell = cellRect(grid, grid.named + Math.floor(mark / across))
    return { ...cell, x: cell.x + (mark % across) * nameHeight, width: nameHeight }
  }
  return cellRect(grid, index)
}

function cellRect(grid: PodGrid, index: number): Rect {
  return {
    x: grid.area.x + (index % grid.columns) * grid.cellWidth,
    y: grid.area.y + Math.floor(index / grid.columns) * grid.cellHeight,
    width: grid.cellWidth - (grid.style === 'named' ? gutter : 0),
    height: grid.cellHeight,
  }
}

/**
 * The grid that makes `count` boxes as square as possible at or above the minimum size. Undefined if they do not fit.
 */
function bestGrid(
  count: number,
  area: Rect,
  gap: number,
  minWidth: number,
  minHeight: number,
): { readonly columns: number; readonly rows: number } | undefined {
  let best: { columns: number; rows: number; score: number } | undefined
  for (let columns = 1; columns <= count; columns++) {
    const rowCount = Math.ceil(count / columns)
    const width = (area.width - gap * (columns - 1)) / columns
    const height = (area.height - gap * (rowCount - 1)) / rowCount
    if (width < minWidth || height < minHeight) continue
    const score = -Math.abs(Math.log(width / height / 1.7)) - ((rowCount * columns - count) / columns) * 0.9
    if (!best || score > best.score) best = { columns, rows: rowCount, score }
  }
  return best
}

function rows(
  machines: readonly MachineInput[],
  area: Rect,
  columns: number,
  gap: number,
): { readonly machine: MachineInput; readonly rect: Rect }[] {
  const rowCount = Math.ceil(machines.length / Math.max(1, columns))
  const width = (area.width - gap * (columns - 1)) / Math.max(1, columns)
  const height = (area.height - gap * (rowCount - 1)) / Math.max(1, rowCount)
  return machines.map((machine, index) => ({
    machine,
    rect: {
      x: area.x + (index % columns) * (width + gap),
      y: area.y + Math.floor(index / columns) * (height + gap),
      width,
      height,
    },
  }))
}

/** The CSS that puts an absolutely positioned element on a rectangle. */
export function place({ x, y, width, height }: Rect): Record<string, string> {
  return { left: `${x}px`, top: `${y}px`, width: `${width}px`, height: `${height}px` }
}

function clamp(value: number, low: number, high: number): number {
  return Math.min(high, Math.max(low, value))
}
