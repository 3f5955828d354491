import { expect, test } from 'vitest'
import { builtInRepairs, drill } from './format/drill.ts'

const repairs = builtInRepairs()
const seeds = Array.from({ length: 200 }, (_, index) => index + 1)

test('200 drills are repeatable, distinct and renamed, and use every repair', () => {
  const drills = seeds.map((seed) => drill(seed, repairs))
  expect(drill(7)).toEqual(drills[6])
  const texts = drills.map(({ steps, finish }) => JSON.stringify([steps, finish]))
  expect(new Set(texts).size).toBe(200)
  expect(texts.filter((text) => /shop|store-?front|8080/.test(text))).toEqual([])
  expect(new Set(texts.join().match(/node0\d/g)).size).toBe(3)
  expect(new Set(drills.flatMap(({ description }) => description.split(', '))).size).toBe(repairs.length)
})

test.each([0, -1, 1.5, NaN, 1e6])('the seed %s is refused', (seed) => {
  expect(() => drill(seed, repairs)).toThrow('from 1 to 999999')
})
