import { expect, test } from 'vitest'
import { applicationOf } from '../../../../main/explain/application/build.ts'
import { generatedApplication } from '../../../../test/support/application/generated-application.ts'
import { shapeOf } from '../shape-of.ts'
import { layOut, type Layout } from './layout.ts'
import { linesMax, overlaps, serviceRise, type Shape } from './shape.ts'

/** The picture's room at 1366×716 and at 1920×1080, above the terminal. */
const laptop = { width: 1_262, height: 392 }
const desktop = { width: 1_816, height: 640 }

const generated = (size: number, seed: number) => shapeOf(applicationOf(generatedApplication(size, seed).snapshot))

function faultsOf({ boxes, cards, lines, outside, width }: Layout) {
  const labels = lines.flatMap(({ id, label }) => (label ? { id: `the label of ${id}`, rect: label } : []))
  const titles = boxes.map(({ title }) => ({ id: title.text, rect: title }))
  const solid = [...cards, ...labels, ...titles, ...(outside ? [{ id: 'outside', rect: outside }] : [])]
  const segments = lines.flatMap(({ id, from, points }) =>
    points.slice(1).map((end, index) => {
      const start = points[index]!
      const [x, y] = [Math.min(start.x, end.x), Math.min(start.y, end.y)]
      return { id, from, rect: { x, y, width: Math.abs(start.x - end.x), height: Math.abs(start.y - end.y) } }
    }),
  )
  const pairs = <T extends { rect: (typeof cards)[number]['rect'] }>(all: readonly T[]) =>
    all.flatMap((a, index) => all.slice(0, index).flatMap((b) => (overlaps(a.rect, b.rect) ? [[a, b]] : [])))
  const isInBox = ({ id, rect }: (typeof cards)[number]) =>
    boxes.some(
      ({ namespace, rect: box }) =>
        id.startsWith(`${namespace}/`) &&
        rect.x > box.x &&
        rect.y - serviceRise > box.y &&
        rect.x + rect.width < box.x + box.width &&
        rect.y + rect.height < box.y + box.height,
    )
  const leavesFrame = ({ from, to, points }: (typeof lines)[number]) =>
    boxes.some(
      ({ rect }) =>
        [from, to].every((end) => cards.some((each) => each.id === end && overlaps(each.rect, rect))) &&
        points.some((point) => !overlaps({ ...point, width: 0, height: 0 }, rect)),
    )
  return [
    ...lines.filter(leavesFrame).map(({ id }) => `${id} leaves its namespace`),
    ...pairs(solid).map(([a, b]) => `${a!.id} lies on ${b!.id}`),
    ...pairs(boxes).map(([a, b]) => `${a!.namespace} lies on ${b!.namespace}`),
    ...cards.filter((card) => !isInBox(card)).map(({ id }) => `${id} is outside its namespace`),
    ...boxes.filter(({ rect }) => rect.x + rect.width > width).map(({ namespace }) => `${namespace} is cut`),
    ...segments.filter(({ rect }) => rect.width > 0 && rect.height > 0).map(({ id }) => `${id} is slanted`),
    ...segments.flatMap(({ id, rect }) =>
      solid.filter((each) => overlaps(rect, each.rect, -1)).map((each) => `${id} runs through ${each.id}`),
    ),
  ]
}

test.each([1, 2, 3, 5, 8, 11, 13, 15])('%i workloads all have a card in view, and every call a line', (size) => {
  for (const seed of [1, 2, 3]) {
    const shape = generated(size, seed)
    const room = seed === 3 ? desktop : laptop
    const layout = layOut({ shape, room })
    expect(faultsOf(layout)).toEqual([])
    expect(layout.cards.map(({ id }) => id)).toEqual(shape.cards.map(({ id }) => id))
    expect(layout.lines.map(({ id }) => id).sort()).toEqual(shape.lines.map(({ id }) => id).sort())
    expect(layout.height * layout.arrangement.grid.scale).toBeLessThanOrEqual(room.height)
    expect(layout.width * layout.arrangement.grid.scale).toBeLessThanOrEqual(room.width)
  }
})

const card = (namespace: string, name: string, isBroken = false) => ({
  id: `${namespace}/Deployment/${name}`,
  namespace,
  side: undefined,
  width: 100,
  serviceWidth: 90,
  isBroken,
})
const line = (from: string, to: string, more = {}) => ({
  id: `${from}>${to}`,
  from,
  to,
  isFailing: false,
  isBackground: false,
  labels: [{ width: 36, height: 16 }],
  ...more,
})

test.each([1, 4, 15])('15 workloads in %i namespaces fit a laptop', (namespaces) => {
  const cards = Array.from({ length: 15 }, (_, index) => card(`space-${index % namespaces}`, `app-${index}`))
  const layout = layOut({ shape: { cards, lines: [] }, room: laptop })
  expect(layout.cards).toHaveLength(15)
  expect(layout.height).toBeLessThanOrEqual(laptop.height)
})

test('a chain of calls reads from left to right, on one row', () => {
  const cards = ['db', 'web', 'api'].map((name) => card('shop', name))
  const [db, web, api] = cards.map(({ id }) => id) as [string, string, string]
  const layout = layOut({
    shape: { cards, lines: [line('outside', web), line(web, api), line(api, db)] },
    room: laptop,
  })
  expect(layout.cards.toSorted((a, b) => a.rect.x - b.rect.x).map(({ id }) => id)).toEqual([web, api, db])
  expect(layout.lines.map(({ points }) => points.length)).toEqual([2, 2, 2])
  expect(layout.lines.every(({ label }) => label)).toBe(true)
})

test.each([30, 100, 300])('%i workloads are all counted, and what is broken is not folded away', (size) => {
  const whole = generated(size, size)
  const broken = whole.cards.filter((_, index) => index % 29 === 7).map(({ id }) => id)
  const shape = {
    cards: whole.cards.map((each) => ({ ...each, isBroken: broken.includes(each.id) })),
    lines: whole.lines.map((each, index) => ({ ...each, isFailing: index === 5 })),
  }
  const layout = layOut({ shape, room: laptop })
  expect(faultsOf(layout)).toEqual([])
  expect(layout.cards.flatMap(({ id, members }) => members ?? id).sort()).toEqual(
    shape.cards.map(({ id }) => id).sort(),
  )
  expect(layout.cards.map(({ id }) => id)).toEqual(expect.arrayContaining(broken))
  expect(layout.lines.map(({ id }) => id)).toContain(shape.lines[5]!.id)
})

test('a card that has recovered folds away again, and moves no other', () => {
  const healthy = generated(60, 1)
  const id = healthy.cards.find(({ side }) => side === 'data')!.id
  const broken = { ...healthy, cards: healthy.cards.map((each) => ({ ...each, isBroken: each.id === id })) }
  const folded = [...new Set(healthy.cards.map(({ namespace }) => namespace))]
  const before = layOut({ shape: healthy, room: laptop, folded })
  const during = layOut({ shape: broken, room: laptop, folded, previous: before.arrangement })
  expect(during.cards.map((each) => each.id)).toContain(id)
  expect(layOut({ shape: healthy, room: laptop, folded, previous: during.arrangement }).cards).toEqual(before.cards)
})

test.each([1, 2, 12])('when cards break in %i folded namespaces, each namespace keeps one box', (count) => {
  const folded = Array.from({ length: 12 }, (_, index) => `team-${index}`)
  const cards = folded.flatMap((namespace) => [...'abcde'].map((name) => card(namespace, name)))
  const { arrangement } = layOut({ shape: { cards, lines: [] }, room: laptop, folded })
  const broken = cards.map((each, index) => ({ ...each, isBroken: index % 5 === 0 && index < 5 * count }))
  for (const isTouched of [false, true])
    for (const isSettled of [false, true]) {
      const previous = { ...arrangement, isTouched }
      const layout = layOut({ shape: { cards: broken, lines: [] }, room: laptop, folded, previous, isSettled })
      expect(layout.boxes).toHaveLength(folded.length)
      expect(faultsOf(layout)).toEqual([])
    }
})

test('a stored arrangement with two boxes for one namespace is replaced', () => {
  const { arrangement } = layOut({ shape: { cards: [card('a', 'x'), card('b', 'y')], lines: [] }, room: laptop })
  const places = new Map([...arrangement.places].map(([id, place]) => [id.replace('b/', 'a/'), place]))
  const previous = { ...arrangement, places, blocks: arrangement.blocks.map((each) => ({ ...each, namespace: 'a' })) }
  const shape = { cards: [card('a', 'x'), card('a', 'y')], lines: [] }
  expect(layOut({ shape, room: laptop, previous }).boxes).toHaveLength(1)
})

test('among too many lines, and in the background, those of the card in focus are drawn and the rest counted', () => {
  const cards = Array.from({ length: linesMax + 2 }, (_, index) => card('shop', `app-${index}`))
  const lines = cards.slice(1).map(({ id }, index) => line(cards[index]!.id, id))
  const many = layOut({ shape: { cards, lines }, room: laptop, focus: cards[3]!.id })
  expect(many.lines.map(({ id }) => id).sort()).toEqual([lines[2]!.id, lines[3]!.id])
  expect(many.linesLeftOut).toBe(lines.length)

  const few = { cards: cards.slice(0, 3), lines: [lines[0]!, { ...lines[1]!, isBackground: true }] }
  expect(layOut({ shape: few, room: laptop })).toMatchObject({ lines: [{ id: lines[0]!.id }], linesLeftOut: 1 })
  expect(layOut({ shape: few, room: laptop, focus: cards[2]!.id }).lines).toHaveLength(2)
})

test.each([1, 2, 3])('one more card or call moves no other card, and neither does one less (seed %i)', (seed) => {
  const whole = generated(6 * seed, seed)
  const first = (count: number, calls = Infinity): Shape => {
    const cards = whole.cards.slice(0, count)
    const ids = new Set(['outside', ...cards.map(({ id }) => id)])
    return { cards, lines: whole.lines.filter(({ from, to }) => ids.has(from) && ids.has(to)).slice(0, calls) }
  }
  const { length } = whole.cards
  const steps = [
    ...whole.cards.map((_, index) => first(index + 1, index)),
    first(length),
    first(length - 1),
    first(length),
  ]
  const places = new Map()
  let layout: Layout | undefined
  for (const shape of steps) {
    layout = layOut({ shape, room: laptop, previous: layout?.arrangement })
    expect(faultsOf(layout)).toEqual([])
    for (const { id, rect } of layout.cards) {
      expect(rect, id).toEqual(places.get(id) ?? rect)
      places.set(id, rect)
    }
  }
  expect(places.size).toBe(length)
})

test('an application that arrives at once is arranged as a whole', () => {
  const shape = generated(12, 1)
  const previous = layOut({ shape: { cards: shape.cards.slice(0, 2), lines: [] }, room: laptop }).arrangement
  expect(layOut({ shape, room: laptop, previous }).cards).toEqual(layOut({ shape, room: laptop }).cards)
})

test('calls that are seen late turn an untouched picture round once it has settled, and their end moves nothing', () => {
  const cards = ['hasher', 'rng', 'worker'].map((name) => card('coins', name))
  const silent = { cards, lines: [] }
  const shape = { cards, lines: cards.slice(0, 2).map(({ id }) => line(cards[2]!.id, id)) }
  const first = layOut({ shape: silent, room: laptop })
  const request = { shape, room: laptop, previous: first.arrangement, isSettled: true }
  expect(layOut({ ...request, isSettled: false }).cards).toEqual(first.cards)
  expect(layOut({ ...request, previous: { ...first.arrangement, isTouched: true } }).cards).toEqual(first.cards)
  const settled = layOut(request)
  expect(settled.lines.map(({ points }) => points[0]!.x < points.at(-1)!.x)).toEqual([true, true])
  expect(layOut({ ...request, shape: silent, previous: settled.arrangement }).cards).toEqual(settled.cards)
})

test.each([false, true])('a deleted namespace leaves no hole (touched: %s)', (isTouched) => {
  const cards = Array.from({ length: 12 }, (_, index) => card(index < 7 ? 'old' : 'new', `app-${index}`))
  const previous = { ...layOut({ shape: { cards, lines: [] }, room: laptop }).arrangement, isTouched }
  const request = { shape: { cards: cards.slice(7), lines: [] }, room: laptop }
  expect(layOut({ ...request, previous, isSettled: true }).cards).toEqual(layOut(request).cards)
})
