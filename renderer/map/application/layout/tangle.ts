import { outsideId } from '../../../../main/explain/application/application.ts'
import type { Grid, Point, Shape } from './shape.ts'

/** A card's place in cells, which is NaN until it has one. */
interface Node {
  x: number
  y: number
  /** What each column further to the right costs. */
  pull: number
  readonly links: Link[]
}

interface Link {
  readonly from: Node
  readonly to: Node
}

/** Crossings are counted pair by pair. */
const crossedLinesMax = 40
const pulls = { entry: 1, data: -0.2, entered: 1.5 }

/** How badly each card stands, by the length, the direction and the crossings of its lines. */
export class Tangle {
  readonly #grid: Grid
  readonly #nodes: ReadonlyMap<string, Node>
  readonly #crossed: readonly Link[]

  constructor({ cards, lines }: Shape, grid: Grid) {
    this.#grid = grid
    this.#nodes = new Map(
      cards.map(({ id, side }) => [id, { x: NaN, y: NaN, pull: side ? pulls[side] : 0, links: [] }]),
    )
    const links = lines.flatMap((line) => {
      const [from, to] = [this.#nodes.get(line.from), this.#nodes.get(line.to)!]
      if (line.from === outsideId) to.pull += pulls.entered
      return from ? { from, to } : []
    })
    for (const link of links) for (const end of [link.from, link.to]) end.links.push(link)
    this.#crossed = links.length <= crossedLinesMax ? links : []
  }

  move(id: string, { x, y }: Point): void {
    const node = this.#nodes.get(id)!
    node.x = x / this.#grid.pitchX
    node.y = y / this.#grid.pitchY
  }

  costOf(id: string): number {
    const { x, pull, links } = this.#nodes.get(id)!
    let cost = pull * x
    for (const { from, to } of links) {
      const dx = to.x - from.x
      const dy = Math.abs(to.y - from.y)
      if (Number.isNaN(dx)) continue
      const direction = dx < 0 ? 3 : dx > 0 ? 0 : dy > 1.01 ? 2.5 : 1.4
      cost += Math.abs(dx) + 0.5 * Math.max(0, Math.abs(dx) - 1) + 0.5 * dy + 0.1 * dy * dy + direction
      for (const other of this.#crossed)
        if (parts(from, to, other.from, other.to) && parts(other.from, other.to, from, to)) cost += 0.5
    }
    return cost
  }
}

/** Whether `c` and `d` lie on different sides of the line through `a` and `b`. */
function parts(a: Point, b: Point, c: Point, d: Point): boolean {
  const dx = b.x - a.x
  const dy = b.y - a.y
  return (dx * (c.y - a.y) - dy * (c.x - a.x)) * (dx * (d.y - a.y) - dy * (d.x - a.x)) < -1e-6
}
