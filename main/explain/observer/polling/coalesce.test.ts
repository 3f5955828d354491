import { afterEach, expect, test, vi } from 'vitest'
import { Coalescer, CoalescerGroup } from './coalesce.node.ts'

afterEach(() => void vi.useRealTimers())

test('a group flushes its listeners together, except cancelled ones', () => {
  vi.useFakeTimers()
  const group = new CoalescerGroup(250)
  const [leader, follower, cancelled] = [vi.fn(), vi.fn(), vi.fn()]
  const counts = () => [leader, follower, cancelled].map(({ mock }) => mock.calls.length)
  group.poke(leader)
  vi.advanceTimersByTime(100)
  for (const flush of [leader, leader, follower, cancelled]) group.poke(flush)
  group.cancel(cancelled)
  vi.advanceTimersByTime(100)
  expect(counts()).toEqual([1, 0, 0])
  vi.advanceTimersByTime(100)
  expect(counts()).toEqual([2, 1, 0])
})

test('the shortest requested period wins', () => {
  vi.useFakeTimers()
  const flush = vi.fn()
  const coalescer = new Coalescer(100, flush)
  coalescer.poke()
  vi.advanceTimersByTime(0)
  coalescer.pokeWithin(500)
  vi.advanceTimersByTime(90)
  expect(flush).toHaveBeenCalledTimes(1)
  coalescer.poke()
  coalescer.pokeWithin(500)
  vi.advanceTimersByTime(10)
  expect(flush).toHaveBeenCalledTimes(2)
  vi.advanceTimersByTime(1_000)
  expect(flush).toHaveBeenCalledTimes(2)
})

test('a slow flush leaves the thread four fifths of its time', () => {
  vi.useFakeTimers()
  const flush = vi.fn(() => vi.setSystemTime(Date.now() + 1_000))
  const coalescer = new Coalescer(500, flush)
  coalescer.poke()
  vi.advanceTimersByTime(1)
  coalescer.poke()
  vi.advanceTimersByTime(3_900)
  expect(flush).toHaveBeenCalledTimes(1)
  vi.advanceTimersByTime(200)
  expect(flush).toHaveBeenCalledTimes(2)
  vi.useRealTimers()
})
