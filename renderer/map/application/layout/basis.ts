/** Whether an arrangement still suits the application. */
import type { Basis } from '../../../../preload/contract/picture.ts'
import { fold } from './fold.ts'
import type { Arrangement, Shape } from './shape.ts'

/** Such cards come and go with a test or a call, which is no reason to move the others. */
const passing = /\/(?:Pod|Job|Service|External)\//

export const lastingCards = ({ cards }: Shape): string[] => cards.map(({ id }) => id).filter((id) => !passing.test(id))

export const basisOf = (shape: Shape, folded: readonly string[]): Basis => ({
  cards: lastingCards(shape),
  lines: shape.lines.map(({ id }) => id),
  drawn: lastingCards(fold(shape, folded)).length,
})

export const isLargeChange = (changed: number, staying: number): boolean => changed >= 3 && changed > staying / 3

/** The arrangement must have a place for each drawn card. */
export function isOutdated({ basis, folded, places, grid, room, isTouched }: Arrangement, shape: Shape): boolean {
  const now = basisOf(shape, folded)
  const known = new Set([...basis.cards, ...basis.lines])
  const staying = now.cards.filter((id) => known.has(id)).length
  const gone = basis.cards.length - staying
  const changed = gone + now.cards.length - staying
  const isOutOfView = (id: string): boolean => ((places.get(id)?.y ?? 0) + grid.height) * grid.scale > room.height
  if (isTouched) return isLargeChange(changed, staying) || (gone > 0 && now.cards.some(isOutOfView))
  if (changed > 0 || now.drawn < basis.drawn) return true
  // Broken cards leave their folded namespaces, whose boxes then grow.
  if (now.drawn > basis.drawn && [...places.keys()].some(isOutOfView)) return true
  // An address in a program's code gives a line only once the pods run.
  return shape.lines.some(({ id, from, to, isFailing }) => {
    const [start, end] = [places.get(from), places.get(to)]
    return !known.has(id) && !isFailing && start && end && end.x <= start.x
  })
}
