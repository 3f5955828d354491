import { expect, test } from 'vitest'
import { claimAfter, noClaim, type Answer } from './claim.ts'

const rows = (count: number) => ({ rows: count, columns: 0 })
const read: Answer = { size: rows(14), effects: ['read'], isRunning: false, hasGrown: false, isDiscussed: false }

test.each<[string, number, Partial<Answer>, number]>([
  ['a table', 0, {}, 14],
  ['a program without a story, such as cat', 0, { effects: [] }, 14],
  ['a longer table', 10, {}, 14],
  ['a shorter table, an error or clear', 20, { size: rows(3) }, 20],
  ['a change', 20, { effects: ['change'] }, 0],
  ['a read, then a change', 20, { effects: ['read', 'change'] }, 0],
  ['a change, then a read', 20, { effects: ['change', 'read'] }, 14],
  ['a change, then a watch', 20, { effects: ['change', 'read'], isRunning: true }, 0],
  ['a change in a tour', 20, { effects: ['change'], isDiscussed: true }, 14],
  ['a watch that fits the usual rows', 0, { size: rows(8), isRunning: true }, 8],
  ['a watch that fits the held rows', 20, { isRunning: true }, 20],
  ['a watch that overflows', 0, { size: rows(9), isRunning: true }, Infinity],
  ['more output after a pause', 12, { hasGrown: true }, Infinity],
  ['no more output after a pause', 14, { hasGrown: true }, 14],
  ['the end of a watch', Infinity, { hasGrown: true }, Infinity],
])('%s, with %d rows held', (_, held, change, claimed) => {
  expect(claimAfter(rows(held), { ...read, ...change }, 8).rows).toBe(claimed)
})

test('a table that widens a little asks for no more columns, and a change gives them back', () => {
  const wide = (columns: number): Answer => ({ ...read, size: { rows: 5, columns } })
  const held = claimAfter(noClaim, wide(121), 8)
  expect(held.columns).toBe(130)
  expect([124, 60].map((columns) => claimAfter(held, wide(columns), 8))).toEqual([held, held])
  expect(claimAfter(held, { ...read, effects: ['change'] }, 8)).toEqual(noClaim)
})
