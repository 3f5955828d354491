import type { Application, Card } from '../../../main/explain/application/application.ts'
import { textWidth } from '../../../main/explain/story/storyboard/text-width.ts'
import { isFailing, labelForms } from './call-words.ts'
import { isBroken, keepsData, serviceText, serviceWidthOf } from './card-words.ts'
import { isMarked, marksWidthOf, type Hub } from './hubs.ts'
import { serviceIndent, type Shape } from './layout/shape.ts'

export const labelLineHeight = 16
const cardPadding = 22

export function shapeOf({ cards, calls }: Application, hubs: readonly Hub[] = []): Shape {
  return {
    cards: cards
      .filter(({ type }) => type !== 'outside')
      .map((card) => ({
        id: card.id,
        namespace: card.namespace,
        side: card.type === 'entry' ? 'entry' : keepsData(card) ? 'data' : undefined,
        width: widthOf(card),
        serviceWidth: serviceWidthOf(serviceText(card)),
        marksWidth: marksWidthOf(card.id, hubs),
        isBroken: isBroken(card),
      })),
    lines: calls.map((call) => ({
      id: call.id,
      from: call.from,
      to: call.to,
      isFailing: isFailing(call) && (call.background === undefined || call.seen !== undefined),
      isBackground:
        isMarked(call, hubs) || (call.background !== undefined && !call.correction && !(call.seen && isFailing(call))),
      isMarked: call.background === undefined && isMarked(call, hubs),
      labels: labelForms(call, true).map((form) => ({
        width: Math.max(...form.map((line) => textWidth(line))),
        height: form.length * labelLineHeight,
      })),
    })),
  }
}

const widthOf = (card: Card): number =>
  Math.max(
    textWidth(card.name, true) + cardPadding,
    card.hosts[0] ? serviceWidthOf(serviceText(card)) + 2 * serviceIndent : 0,
  )

/** One namespace, and the namespaces that it has calls with or that have something broken. */
export function around(shape: Shape, namespace: string): Shape {
  const namespaceOf = new Map(shape.cards.map((card) => [card.id, card.namespace]))
  const own = shape.lines.filter(({ from, to }) => [from, to].some((id) => namespaceOf.get(id) === namespace))
  const linked = new Set([namespace, ...own.flatMap(({ from, to }) => [namespaceOf.get(from), namespaceOf.get(to)])])
  const cards = shape.cards.filter((card) => linked.has(card.namespace) || card.isBroken)
  const isKept = new Set(cards.map(({ id }) => id))
  const isFailingThere = ({ from, to, isFailing }: Shape['lines'][number]): boolean =>
    isFailing && isKept.has(from) && isKept.has(to)
  return { cards, lines: [...new Set([...own, ...shape.lines.filter(isFailingThere)])] }
}
