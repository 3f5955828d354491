import { expect, test } from 'vitest'
import { sampleLessons } from './sample.ts'

const ids = Array.from({ length: 30 }, (_, index) => `tasks/t${index}`)

test('samples keep their size, and those of consecutive rounds cover every lesson', () => {
  const samples = Array.from({ length: 5 }, (_, round) => sampleLessons(ids, 6, [], 3 + round))
  for (const sample of samples) expect(new Set(sample).size).toBe(6)
  expect(new Set(samples.flat())).toEqual(new Set(ids))
})

test('the chosen lessons and their steps come first, and one whose name only starts alike does not', () => {
  expect(sampleLessons(ids, 3, ['tasks/t21', 'tour/other', 'tasks/t2'], 0)).toEqual([
    'tasks/t21',
    'tasks/t2',
    'tasks/t0',
  ])
  expect(sampleLessons(['a/b/1.md', 'a/cd/1.md', 'a/c/1.md'], 1, ['a/c'], 0)).toEqual(['a/c/1.md'])
})
