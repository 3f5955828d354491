import type { Grid, Point, Shape } from './shape.ts'
import { Tangle } from './tangle.ts'

/** A namespace's cards, and the cells that they have to share. */
export interface Seating {
  readonly ids: readonly string[]
  readonly cells: readonly Point[]
}

/** What a swap may cost in each pass of each attempt. Accepting a loss leads out of a poor start. */
const attempts = [
  { tolerances: [0, 0, 0], isSpread: false },
  { tolerances: [2, 1.5, 1, 0.7, 0.4, 0.2, 0, 0], isSpread: false },
  { tolerances: [1, 0.7, 0.4, 0.2, 0, 0], isSpread: false },
  // Swaps cannot shift a whole picture out of its crowded first columns, so these start with free cells throughout.
  { tolerances: [1, 0.7, 0.4, 0.2, 0, 0], isSpread: true },
  { tolerances: [0.4, 0.2, 0, 0], isSpread: true },
]
/** With more cards, the first attempt has to do. */
const thoroughCardsMax = 40
/** A card tries this many cells after its own. */
const reach = 40

/** Fills each namespace's cells in the order of its cards, and then swaps cards wherever that straightens the lines. */
export function untangle(
  shape: Shape,
  grid: Grid,
  namespaces: readonly Seating[],
): { readonly places: Map<string, Point>; readonly cost: number } {
  const tangle = new Tangle(shape, grid)
  const costOf = (id: string | undefined): number => (id === undefined ? 0 : tangle.costOf(id))
  const linked = new Set<string | undefined>(shape.lines.flatMap(({ from, to }) => [from, to]))

  function improve(seated: (string | undefined)[], cells: readonly Point[], tolerance: number): void {
    const seat = (id: string | undefined, at: number): void => {
      seated[at] = id
      if (id !== undefined) tangle.move(id, cells[at]!)
    }
    for (let a = 0; a < cells.length; a++)
      for (let b = a + 1; b < Math.min(cells.length, a + reach); b++) {
        const [first, second] = [seated[a], seated[b]]
        if (!linked.has(first) && !linked.has(second)) continue
        const before = costOf(first) + costOf(second)
        seat(second, a)
        seat(first, b)
        if (costOf(first) + costOf(second) < before + tolerance - 1e-6) continue
        seat(first, a)
        seat(second, b)
      }
  }

  const results = attempts
    .slice(0, shape.cards.length > thoroughCardsMax ? 1 : undefined)
    .map(({ tolerances, isSpread }) => {
      const seats = namespaces.map(({ ids, cells }) => {
        const seated = cells.map((): string | undefined => undefined)
        ids.forEach((id, index) => {
          const at = isSpread ? Math.floor((index * cells.length) / ids.length) : index
          seated[at] = id
          tangle.move(id, cells[at]!)
        })
        return { cells, seated }
      })
      for (const tolerance of tolerances) for (const { seated, cells } of seats) improve(seated, cells, tolerance)
      const places = new Map(
        seats.flatMap(({ seated, cells }) => seated.flatMap((id, at) => (id ? [[id, cells[at]!] as const] : []))),
      )
      return { places, cost: shape.cards.reduce((sum, { id }) => sum + costOf(id), 0) }
    })
  return results.reduce((a, b) => (b.cost < a.cost - 1e-6 ? b : a))
}
