import { expect, test } from 'vitest'
import type { Happening } from '../../../preload/contract/history.ts'
import { trendMark } from './trend-mark.ts'

const happening = (title: string, time: number, rest: Partial<Happening> = {}): Happening => {
  const workload = `Deployment/shop/${title.split(' ')[0]}` as const
  return { type: 'scaled', title, object: workload, workload, time, firstAt: time, count: 1, ...rest }
}
const story = (id: string, ...happenings: Happening[]) =>
  ({ id, origin: 'cluster', title: happenings[0]!.title, startedAt: happenings[0]!.firstAt, happenings }) as const

test('a mark counts every scaling of its workload in the span', () => {
  const stories = [
    story('a', happening('web scaled to 2', 20_000), happening('api scaled to 3', 30_000)),
    story('b', happening('web scaled to 4', 100_000)),
  ]
  expect(trendMark(stories, 0, Infinity, 105_000)).toMatchObject({
    id: 'b',
    text: 'web scaled, 2 times',
    time: 100_000,
    otherTimes: [20_000],
  })
  expect(trendMark(stories, 60_000, Infinity, 105_000)).toMatchObject({ text: 'web scaled to 4', otherTimes: [] })
  expect(trendMark(stories, 0, 60_000, 30_000)).toMatchObject({ text: 'web scaled to 2', otherTimes: [] })
  expect(trendMark(stories, 0, Infinity, 75_000)).toBeUndefined()
})

test('scalings are repeats by their type and workload, whatever their titles say', () => {
  const stories = [
    story('a', happening('web scaled to 1,000 replicas', 20_000)),
    story('b', happening('web scaled to 3', 50_000, { workload: 'Deployment/test/web' })),
    story('c', happening('web scaled down', 100_000)),
  ]
  expect(trendMark(stories, 0, Infinity, 105_000)).toMatchObject({ text: 'web scaled, 2 times', otherTimes: [20_000] })
})

test('repeats that began before the span get no number', () => {
  const stories = [story('a', happening('web crashed', 100_000, { type: 'crashed', firstAt: 10_000, count: 5 }))]
  expect(trendMark(stories, 0, Infinity, 105_000)?.text).toBe('web crashed, 5 times')
  expect(trendMark(stories, 60_000, Infinity, 105_000)?.text).toBe('web crashed, repeatedly')
})
