import { expect, test } from 'vitest'
import { UsageLog, usageRetention } from './usage-log.ts'

const periodMs = 15_000
const reading = (key: string, cpu: number, memory = 1) => ({ key, container: 'main', cpu, memory })

test('it keeps 30 minutes, and forgets pods that are gone for longer', () => {
  const log = new UsageLog()
  const sizes = new Set<number>()
  const last = 999 * periodMs
  for (let round = 0; round < 1_000; round++) {
    log.record(round * periodMs, periodMs, [reading('a/steady', round), reading(`a/job-${round}`, 7)])
    if (round > 300) sizes.add(log.bytes)
  }
  expect(sizes.size).toBe(1)
  expect(log.size).toBe(122)
  expect(log.samples(() => ['a/steady'], 0, last).map(({ cpu }) => cpu)).toEqual(
    Array.from({ length: 121 }, (_, index) => 879 + index),
  )
  // It has the place of a pod that was forgotten, and none of that pod's readings.
  expect(log.samples(() => ['a/job-990'], 0, last)).toMatchObject([{ time: 990 * periodMs, cpu: 7 }])
})

test('it drops the oldest rounds to stay within its bytes', () => {
  const log = new UsageLog({ ...usageRetention, bytes: 50_000 })
  const readings = Array.from({ length: 1_000 }, (_, index) => reading(`a/pod-${index}`, 0))
  for (let round = 0; round < 20; round++) log.record(round * periodMs, periodMs, readings)
  expect(log.bytes).toBeLessThanOrEqual(50_000)
  expect(log.samples(() => ['a/pod-0'], 0, Infinity).map(({ time }) => time / periodMs)).toEqual([
    14, 15, 16, 17, 18, 19,
  ])
})

test('large amounts stay exact, and a missing round or reading is a gap', () => {
  const log = new UsageLog()
  const large = reading('node', 64e9 + 1, 2 ** 40 + 1)
  for (const round of [0, 1, 3, 4, 5]) log.record(round * periodMs, periodMs, round === 4 ? [] : [large])
  expect(log.samples(() => ['node'], 0, Infinity).map(({ followsGap }) => followsGap)).toEqual([
    true,
    false,
    true,
    true,
  ])
  expect(log.read(['node', 'other'], 5 * periodMs)).toEqual([['node', { cpu: large.cpu, memory: large.memory }]])
  expect(log.read(['node'], 7 * periodMs)).toEqual([])
})
