import { expect, test } from 'vitest'
import { scaleTop } from './scale.ts'
import { pointsOf } from './series.ts'

test('a rate has gaps where the process was down or restarted', () => {
  const samples = [10, 20, 50, 2, 6, undefined, 8, 10].map((count, index) => ({
    time: index * 2_000,
    values: count === undefined ? {} : { count },
  }))
  expect(pointsOf(samples, { key: 'count', rate: true })).toEqual([null, 5, 10, null, 2, null, null, 1])
  expect(pointsOf(samples, { key: 'count' })).toEqual([10, 20, 50, 2, 6, null, 8, 10])
})

test('an old spike does not flatten the chart, and the present always fits', () => {
  const calm = Array(12).fill(2)
  expect(scaleTop([null, 200, ...calm])).toBe(8)
  expect(scaleTop([120, 60, 110, 40, 30, 2, 2, 2, 2, 2, 2])).toBe(8)
  expect(scaleTop([...calm, 200])).toBe(200)
  expect(scaleTop([0, 5, ...Array(12).fill(0)])).toBe(5)
})
