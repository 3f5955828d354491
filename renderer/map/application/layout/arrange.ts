import { outsideId } from '../../../../main/explain/application/application.ts'
import { clamp } from '../../canvas/geometry.ts'
import { basisOf } from './basis.ts'
import { flowsOf, type Flow } from './flow.ts'
import { fold, foldingOrder } from './fold.ts'
import { pack, type Packing } from './pack.ts'
import { cellsOf, legendOf, margin, outsideRoom, outsideSize, padding } from './shape.ts'
import type { Arrangement, Block, Grid, Point, Shape, Size } from './shape.ts'
import { untangle } from './untangle.ts'

/** From the roomiest to the densest. `cost` is weighed against the packing's. */
const densities = [
  { width: 176, height: 78, gapX: 64, gapY: 46, cost: 0 },
  { width: 144, height: 54, gapX: 52, gapY: 38, cost: 2.5 },
  { width: 120, height: 50, gapX: 44, gapY: 30, cost: 6 },
]
const widthMax = 232
/** A name that no card holds whole needs this much to be recognised. */
const longNameWidth = 144
const gapMax = 140
/** A small application leaves room for this many columns, into which it can grow. */
const columnsMin = 4
/** The room for which the measures were chosen. */
const usual = { width: 1_180, height: 390 }
const cutNameCost = 2
/** So many packings get their cards placed, and are then judged by their lines too. */
const fitsMax = 8
const tangleWeight = 0.25
/** Spare room widens the cards up to this, before it widens the gaps. */
const roomyWidth = 188

interface Fit {
  readonly grid: Grid
  readonly packing: Packing
  readonly cost: number
}

/** Places every card anew. Without `chosen`, it folds as few namespaces as let the rest fit. */
export function arrange(whole: Shape, room: Size, chosen?: readonly string[]): Arrangement {
  const order = foldingOrder(whole)
  const isAlone = whole.cards.every(({ namespace }) => namespace === whole.cards[0]!.namespace)
  const foldings = chosen ? [chosen] : [[], ...(isAlone ? [] : order.map((_, index) => order.slice(0, index + 1)))]
  for (const folded of foldings) {
    const shape = fold(whole, folded)
    const isLast = folded === foldings.at(-1)
    const grids = gridsOf(shape, room).filter(({ grid }) => shape.cards.length <= capacityOf(grid, room))
    if (grids.length === 0 && !isLast) continue
    const flows = flowsOf(shape)
    const fitsOf = (grid: Grid, cost: number): Fit[] =>
      pack(flows, grid, columnsOf(grid, room), heightOf(grid, room)).map((packing) => ({
        grid,
        packing,
        cost: cost + packing.cost,
      }))
    const fits = grids
      .flatMap(({ grid, cost }) => fitsOf(grid, cost))
      .filter(({ grid, packing }) => packing.height <= heightOf(grid, room))
      .sort((a, b) => a.cost - b.cost)
    if (fits.length === 0 && !isLast) continue
    // What has to scroll anyway keeps its names whole.
    const tried = fits.length > 0 ? fits.slice(0, fitsMax) : fitsOf(gridOf(shape, 1, 1), 0).slice(0, 1)
    const [best] = tried.map((fit) => placed(shape, flows, fit, room)).sort((a, b) => a.cost - b.cost)
    return { ...best!.parts, room, folded, basis: basisOf(whole, folded), isTouched: false }
  }
  throw new Error('The last folding always gives an arrangement')
}

function gridOf({ cards }: Shape, density: number, scale: number, share = 1): Grid {
  const { width: usualLeast, height, gapX, gapY } = densities[density]!
  const least = Math.max(usualLeast, cards.some(({ width }) => width > widthMax) ? longNameWidth : 0)
  const widths = cards.map(({ width }) => width).sort((a, b) => a - b)
  const width = clamp(widths[Math.ceil(widths.length * share) - 1] ?? 0, least, widthMax)
  return { scale, width, height, pitchX: width + gapX, pitchY: height + gapY }
}

/** The picture grows with its room, text included, where the application then still fits. */
function gridsOf(shape: Shape, room: Size): { readonly grid: Grid; readonly cost: number }[] {
  const grown = clamp(Math.floor(Math.min(room.width / usual.width, room.height / usual.height) * 10) / 10, 1, 2)
  const scales = [...new Set([grown, Math.round((grown + 1) * 5) / 10, 1])]
  const all = scales.flatMap((scale) =>
    densities.flatMap(({ cost }, density) =>
      [1, 0.8, 0].map((share) => {
        const grid = gridOf(shape, density, scale, share)
        const cut = shape.cards.filter(({ width }) => width > grid.width).length
        return { grid, cost: cost + 4 * (grown - scale) + cutNameCost * cut }
      }),
    ),
  )
  return [...new Map(all.map((each) => [JSON.stringify(each.grid), each])).values()]
}

const spanOf = ({ scale, width }: Grid, room: Size): number =>
  room.width / scale - outsideRoom - margin - 2 * padding.side - width
const columnsOf = (grid: Grid, room: Size): number => Math.max(1, Math.floor(spanOf(grid, room) / grid.pitchX) + 1)
const heightOf = ({ scale }: Grid, room: Size): number => Math.floor(room.height / scale) - 6
const capacityOf = (grid: Grid, room: Size): number =>
  columnsOf(grid, room) * Math.ceil(heightOf(grid, room) / grid.pitchY)

/** Spreads the columns over the room, and centres them by whole cells, so that the rest stays usable. */
function placed(
  shape: Shape,
  flows: readonly Flow[],
  { grid: tight, packing, cost }: Fit,
  room: Size,
): { readonly parts: Pick<Arrangement, 'grid' | 'blocks' | 'places' | 'outside'>; readonly cost: number } {
  const used = Math.max(1, ...packing.boxes.map(({ column, columns }) => column + columns))
  const columns = Math.max(used, columnsMin)
  const spare = (spanOf(tight, room) - (columns - 1) * tight.pitchX) / columns
  const widened = clamp(Math.floor(spare * 0.6), 0, Math.max(0, roomyWidth - tight.width))
  const width = tight.width + widened
  const spread = Math.floor((spanOf(tight, room) - widened) / (columns - 1))
  const grid = { ...tight, width, pitchX: clamp(spread, tight.pitchX + widened, width + gapMax) }
  const centred = (spare: number, pitch: number): number =>
    spare <= 0 ? 0 : Math.floor(Math.floor(spare / pitch / 2) * pitch + (spare % pitch) / 2)
  const left = outsideRoom + centred(spanOf(grid, room) - (used - 1) * grid.pitchX, grid.pitchX)
  const top = 2 + centred(heightOf(grid, room) - packing.height, grid.pitchY)
  const blocks = packing.boxes.map(({ column, columns, rows, top: y }, index) => ({
    namespace: flows[index]!.namespace,
    x: left + padding.side + column * grid.pitchX,
    y: top + padding.top + y,
    columns,
    rows,
  }))
  const namespaces = blocks.map((block, index) => ({
    ids: flows[index]!.cards.map(({ id }) => id),
    cells: cellsOf(block, grid),
  }))
  const { places, cost: tangle } = untangle(shape, grid, namespaces)
  const entered = shape.lines.flatMap(({ from, to }) => (from === outsideId ? places.get(to)! : []))
  const [nearest = { y: top + padding.top }] = entered.sort((a, b) => a.x - b.x || a.y - b.y)
  const lowest = heightOf(grid, room) - outsideSize.height - legendOf(shape).height / grid.scale
  const outside = { x: left - outsideRoom + 6, y: Math.max(0, Math.min(nearest.y + grid.height / 2 - 24, lowest)) }
  return {
    parts: {
      grid,
      blocks: blocks.map((block, index) =>
        trimmed(
          block,
          namespaces[index]!.ids.map((id) => places.get(id)!),
          grid,
        ),
      ),
      places,
      outside,
    },
    cost: cost + tangleWeight * tangle,
  }
}

/** Without its empty last columns and rows. */
const trimmed = (block: Block, places: readonly Point[], { pitchX, pitchY }: Grid): Block => ({
  ...block,
  columns: Math.max(...places.map(({ x }) => (x - block.x) / pitchX)) + 1,
  rows: Math.max(...places.map(({ y }) => (y - block.y) / pitchY)) + 1,
})
