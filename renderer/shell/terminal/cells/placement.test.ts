import { expect, test } from 'vitest'
import { placeCard } from './placement.ts'

const window = { width: 1000, height: 700 }
const card = { width: 400, height: 200 }
const rowAt = (top: number, left = 100) => ({ left, top, bottom: top + 20 })

test('a card stands below its rows, or above them if there is no room', () => {
  expect(placeCard(rowAt(400), card, window, 'below')).toMatchObject({ side: 'below', left: 100, top: 424 })
  expect(placeCard(rowAt(600), card, window, 'below')).toMatchObject({ side: 'above', bottom: 104 })
})

test('a card keeps its side while it fits there', () => {
  expect(placeCard(rowAt(400), card, window, 'above').side).toBe('above')
  expect(placeCard(rowAt(100), card, window, 'above').side).toBe('below')
})

test('a card stays inside the window', () => {
  expect(placeCard(rowAt(400, 900), card, window, 'below').left).toBe(592)
  expect(placeCard(rowAt(400, -10), card, window, 'below').left).toBe(8)
  expect(placeCard(rowAt(400), { ...card, height: 900 }, window, 'below')).toMatchObject({ maxHeight: 388 })
})
