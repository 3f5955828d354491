import { callId } from '../../../../main/explain/application/application.ts'
import { groupBy } from '../../../../main/explain/objects/group-by.ts'
import type { Shape, ShapeCard, ShapeLine } from './shape.ts'

export interface FoldedLine extends ShapeLine {
  /** The calls that it stands for. */
  readonly calls: readonly string[]
}

export interface FoldedShape extends Shape {
  readonly lines: readonly FoldedLine[]
  /** The cards inside each folded namespace's card. */
  readonly members: ReadonlyMap<string, readonly string[]>
}

/** No kind has an empty name, so no other card has this id. */
export const foldId = (namespace: string): string => `${namespace}//`

const foldWidth = 140

/** Replaces the cards of `namespaces` by one each. What is broken stays, and so do the ends of a failing line. */
export function fold({ cards, lines }: Shape, namespaces: readonly string[]): FoldedShape {
  const folded = new Set(namespaces)
  const failing = new Set(lines.flatMap(({ isFailing, from, to }) => (isFailing ? [from, to] : [])))
  const isHidden = ({ id, namespace, isBroken }: ShapeCard): boolean =>
    folded.has(namespace) && !isBroken && !failing.has(id)
  const hidden = groupBy(cards.filter(isHidden), ({ namespace }) => [namespace])
  const standIns = new Map([...hidden].flatMap(([namespace, all]) => all.map(({ id }) => [id, foldId(namespace)])))
  const ends = ({ from, to }: ShapeLine): [string, string] => [standIns.get(from) ?? from, standIns.get(to) ?? to]
  const merged = groupBy(lines, (line) => (ends(line)[0] === ends(line)[1] ? [] : [callId(...ends(line))]))
  const folds = [...hidden.keys()].map((namespace) => ({
    id: foldId(namespace),
    namespace,
    side: undefined,
    width: foldWidth,
    serviceWidth: 0,
    isBroken: false,
  }))
  return {
    cards: [...cards.filter((card) => !isHidden(card)), ...folds],
    lines: [...merged].map(([id, all]) => {
      const [from, to] = ends(all[0]!)
      // A folded namespace has no marks.
      const isBackground = all.every((each) => each.isBackground && (!each.isMarked || each.id === id))
      return {
        ...all[0]!,
        id,
        from,
        to,
        isBackground,
        calls: all.map((each) => each.id),
        ...(all.length > 1 && { labels: [] }),
      }
    }),
    members: new Map([...hidden].map(([namespace, all]) => [foldId(namespace), all.map(({ id }) => id)])),
  }
}

/** The namespaces in the order in which they give up their room: those that no entry leads into, the largest first. */
export function foldingOrder({ cards }: Shape): string[] {
  const hasEntry = (all: readonly ShapeCard[]): number => Number(all.some(({ side }) => side === 'entry'))
  return [...groupBy(cards, ({ namespace }) => [namespace])]
    .filter(([, all]) => all.length > 1)
    .sort(([, a], [, b]) => hasEntry(a) - hasEntry(b) || b.length - a.length)
    .map(([namespace]) => namespace)
}
