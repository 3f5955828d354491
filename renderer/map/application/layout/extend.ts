import { blockGap, boxOf, cellsOf, margin, outsideSize, overlaps, padding } from './shape.ts'
import type { Arrangement, Block, Grid, Point, Shape } from './shape.ts'
import { Tangle } from './tangle.ts'

interface Offer {
  readonly place: Point
  readonly block: Block
  /** The block that it takes the place of. */
  readonly instead?: Block
  readonly pushed?: ReadonlyMap<Block, Block>
  readonly cost: number
}

const hiddenCost = 100
const pushCost = 50
const keyOf = ({ x, y }: Point): string => `${x} ${y}`

/** Where the other boxes go, to the right or down, when one grows that way. Those that stay are left out. */
function pushedAside(grown: Block, others: readonly Block[], grid: Grid, axis: 'x' | 'y'): Map<Block, Block> {
  const pushed = new Map<Block, Block>()
  const standing = [boxOf(grown, grid)]
  const isInTheWay = (block: Block): boolean => standing.some((box) => overlaps(box, boxOf(block, grid), blockGap - 1))
  for (const block of others.toSorted((a, b) => a[axis] - b[axis])) {
    let moved = block
    while (isInTheWay(moved)) moved = { ...moved, [axis]: moved[axis] + (axis === 'x' ? grid.pitchX : grid.pitchY) }
    if (moved !== block) pushed.set(block, moved)
    standing.push(boxOf(moved, grid))
  }
  return pushed
}

/** Finds a place for each new card in its namespace's one box. Other cards move only with a box that is in its way. */
export function extend(previous: Arrangement, shape: Shape): Arrangement {
  const { grid, room, outside } = previous
  const present = new Set(shape.cards.map(({ id }) => id))
  const places = new Map([...previous.places].filter(([id]) => present.has(id)))
  const arrivals = shape.cards.filter(({ id }) => !places.has(id))
  if (arrivals.length === 0) return previous

  let taken = new Set([...places.values()].map(keyOf))
  let blocks = previous.blocks.filter((block) => cellsOf(block, grid).some((cell) => taken.has(keyOf(cell))))
  const tangle = new Tangle(shape, grid)
  for (const [id, place] of places) tangle.move(id, place)
  const [width, height] = [room.width / grid.scale, room.height / grid.scale]
  const origin = blocks[0] ?? previous.blocks[0]!

  function isFree(block: Block, instead?: Block): boolean {
    const box = boxOf(block, grid)
    const others = blocks.filter((each) => each !== instead).map((each) => boxOf(each, grid))
    const isInside = box.x >= outside.x + outsideSize.width && box.y >= 0 && box.x + box.width <= width - margin / 2
    return (
      (isInside || (block.x === origin.x && block.columns === 1 && box.y >= 0)) &&
      !others.some((other) => overlaps(box, other, blockGap - 1))
    )
  }
  const grown = (block: Block): Block[] => [
    block,
    { ...block, columns: block.columns + 1 },
    { ...block, rows: block.rows + 1 },
    { ...block, columns: block.columns + 1, x: block.x - grid.pitchX },
    { ...block, rows: block.rows + 1, y: block.y - grid.pitchY },
  ]
  function pushing(instead: Block, axis: 'x' | 'y'): Omit<Offer, 'place'>[] {
    const block = axis === 'x' ? { ...instead, columns: instead.columns + 1 } : { ...instead, rows: instead.rows + 1 }
    const pushed = pushedAside(
      block,
      blocks.filter((each) => each !== instead),
      grid,
      axis,
    )
    const boxes = [block, ...pushed.values()].map((each) => boxOf(each, grid))
    if (axis === 'x' && boxes.some((box) => box.x + box.width > width - margin / 2)) return []
    const hidden = boxes.slice(1).filter((box) => box.y + box.height - padding.bottom > height)
    return [{ block, pushed, cost: pushCost + pushed.size + hidden.length * hiddenCost }]
  }
  function offersIn(instead: Block): Offer[] {
    const free = grown(instead)
      .filter((block) => block === instead || isFree(block, instead))
      .map((block) => ({ block, cost: block === instead ? 0 : 2 }))
    const own = new Set(cellsOf(instead, grid).map(keyOf))
    return [...free, ...pushing(instead, 'x'), ...pushing(instead, 'y')]
      .flatMap((offer) =>
        cellsOf(offer.block, grid).map((place, index) => ({
          ...offer,
          place,
          instead,
          cost: offer.cost + index / 1_000,
        })),
      )
      .filter(({ place }) => !own.has(keyOf(place)) || !taken.has(keyOf(place)))
  }
  function offersFor(namespace: string): Offer[] {
    const own = blocks.find((block) => block.namespace === namespace)
    if (own) return offersIn(own)
    const boxes = blocks.map((block) => boxOf(block, grid))
    const tops = new Set([2, ...boxes.flatMap((box) => [box.y, box.y + box.height + blockGap])])
    const apart = [...tops].flatMap((top) =>
      Array.from({ length: Math.ceil(width / grid.pitchX) }, (_, column) => {
        const place = { x: (origin.x % grid.pitchX) + column * grid.pitchX, y: top + padding.top }
        const distance = Math.abs(place.x - origin.x - 1) / grid.pitchX + Math.abs(place.y - origin.y) / grid.pitchY
        return { place, block: { ...place, namespace, columns: 1, rows: 1 }, cost: 20 + distance / 10 }
      }),
    )
    return apart.filter(({ block }) => isFree(block))
  }

  for (const { id, namespace } of arrivals) {
    const costOf = ({ place, block, cost }: Offer): number => {
      tangle.move(id, place)
      const box = boxOf(block, grid)
      const isHidden = place.y + grid.height > height
      return (
        cost + tangle.costOf(id) + (isHidden ? hiddenCost + place.y / grid.pitchY : box.y + box.height > height ? 1 : 0)
      )
    }
    const [best] = offersFor(namespace)
      .map((offer) => ({ ...offer, cost: costOf(offer) }))
      .sort((a, b) => a.cost - b.cost)
    const { place, block, instead, pushed = new Map<Block, Block>() } = best!
    const moves = new Map(
      [...pushed].flatMap(([from, to]) => {
        const targets = cellsOf(to, grid)
        return cellsOf(from, grid).map((cell, index) => [keyOf(cell), targets[index]!] as const)
      }),
    )
    for (const [other, old] of places) places.set(other, moves.get(keyOf(old)) ?? old)
    places.set(id, place)
    for (const [each, at] of places) tangle.move(each, at)
    taken = new Set([...places.values()].map(keyOf))
    blocks = [...blocks.filter((each) => each !== instead).map((each) => pushed.get(each) ?? each), block]
  }
  const cells = new Map(blocks.flatMap((block) => cellsOf(block, grid).map((cell) => [keyOf(cell), block.namespace])))
  const kept = [...previous.places].filter(
    ([id, place]) => !taken.has(keyOf(place)) && id.startsWith(`${cells.get(keyOf(place))}/`),
  )
  return { ...previous, blocks, places: new Map([...kept, ...places]) }
}
