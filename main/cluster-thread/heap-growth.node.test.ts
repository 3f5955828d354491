import { getHeapStatistics, setFlagsFromString } from 'node:v8'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { limitHeapGrowth } from './heap-growth.node.ts'

vi.mock('node:v8', () => ({ getHeapStatistics: vi.fn(), setFlagsFromString: vi.fn() }))

function runWithHeap(mebibytes) {
  vi.mocked(getHeapStatistics).mockReturnValue({ used_heap_size: mebibytes * 2 ** 20 })
  vi.advanceTimersByTime(5_000)
}

beforeEach(() => void vi.useFakeTimers())
afterEach(() => {
  vi.useRealTimers()
  vi.restoreAllMocks()
  vi.mocked(setFlagsFromString).mockClear()
})

test('sets the limit once, when the heap is no longer small', () => {
  limitHeapGrowth()
  runWithHeap(60)
  expect(setFlagsFromString).not.toHaveBeenCalled()
  runWithHeap(100)
  expect(vi.mocked(setFlagsFromString).mock.calls).toEqual([['--heap-growing-percent=50']])
  expect(vi.getTimerCount()).toBe(0)
})

test('keeps a value that was passed to Node', () => {
  vi.spyOn(process, 'execArgv', 'get').mockReturnValue(['--heap-growing-percent=0'])
  limitHeapGrowth()
  runWithHeap(1_000)
  expect(setFlagsFromString).not.toHaveBeenCalled()
})
