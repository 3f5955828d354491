import { expect, test } from 'vitest'
import { pointsOf } from './series.ts'

test('a rate has gaps where the process was down or restarted', () => {
  const samples = [10, 20, 50, 2, 6, undefined, 8, 10].map((count, index) => ({
    time: index * 2_000,
    values: count === undefined ? {} : { count },
  }))
  expect(pointsOf(samples, { key: 'count', rate: true })).toEqual([null, 5, 10, null, 2, null, null, 1])
  expect(pointsOf(samples, { key: 'count' })).toEqual([10, 20, 50, 2, 6, null, 8, 10])
})
