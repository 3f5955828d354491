import { expect, test } from 'vitest'
import { steadyOrder } from './steady-order.ts'
import { gapsOf, minuteCounts, ratesOf, sinceFirstCount, steepestRise, trendPath } from './trend.ts'

test('rows trade places only for a clear lead', () => {
  const items = (counts) => Object.entries(counts).map(([key, count]) => ({ key, count }))
  const order = (counts) => steadyOrder(items(counts), items({ a: 0, b: 0 })).map(({ key }) => key)
  expect(order({ b: 22, a: 20 })).toEqual(['a', 'b'])
  expect(order({ b: 40, a: 20 })).toEqual(['b', 'a'])
  expect(order({ c: 21, d: 90, b: 20 })).toEqual(['d', 'b', 'c'])
})

test('a gap interrupts the line, and a zero does not', () => {
  const step = (count, countedMs = 15_000) => ({ count, sum: 0, countedMs })
  const rates = ratesOf([step(30), step(0), null, step(10, 5_000)], 'count')
  expect(rates).toEqual([2, 0, null, 2])
  expect(trendPath(rates, 2)).toBe('M12.50 0.0h0L37.50 100.0M87.50 0.0h0')
  expect(gapsOf(rates)).toEqual([{ from: 0.5, to: 0.75 }])
})

test('only a rise that stands out is marked', () => {
  expect(steepestRise([null, 10, 11, 30, 31])).toBe(3)
  expect(steepestRise([null, 114, 40, 4, 4, 4])).toBeUndefined()
  expect(steepestRise([30, 30, 30, 30, 30, 30, 2, 2])).toBeUndefined()
  expect(steepestRise([null, 10, 11, 10])).toBeUndefined()
})

test('a burst in a short step counts as itself for a minute, and a gap stays a gap', () => {
  const step = (count: number, countedMs = 15_000) => ({ count, sum: 0, countedMs })
  const trend = [null, null, null, null, null, step(16, 500), step(1), step(0), step(0), step(0), null]
  expect(minuteCounts(trend)).toEqual([null, 16, 17, 17, 17, 1, null])
  expect(minuteCounts(Array(6).fill(step(2)))).toEqual([8, 8])
})

test('a chart begins in the minute of its first value, and keeps later gaps', () => {
  const gap = (steps) => Array(steps).fill(null)
  expect(sinceFirstCount([...gap(31), 0, ...gap(7), 2])).toEqual([...gap(3), 0, ...gap(7), 2])
  expect(sinceFirstCount([...gap(39), 1])).toHaveLength(8)
})
