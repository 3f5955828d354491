import { expect, test, vi } from 'vitest'
import { standardSpec, workersMax } from '../../cluster/spec/spec.ts'
import { desktopBudget, expectedHeapMiB, HeapBudget } from './heap-budget.ts'

test('the largest lab fits once', () => {
  expect(Math.floor(desktopBudget.totalMiB / expectedHeapMiB(standardSpec('lab', 1, workersMax)))).toBe(1)
})

test("growth stops the newest clusters, and never the user's last one", () => {
  const budget = new HeapBudget(1_000)
  const claims = [false, false, true].map((isOwn) => ({ expectedMiB: 100, usedMiB: 0, isOwn, stop: vi.fn() }))
  for (const claim of claims) budget.admit(claim)
  const stopsAt = (usedMiB: number) => {
    budget.update(claims[2]!, usedMiB)
    return claims.map(({ stop }) => stop.mock.calls.length)
  }
  expect(stopsAt(800)).toEqual([0, 0, 0])
  expect(stopsAt(801)).toEqual([0, 1, 0])
  expect(stopsAt(2_000)).toEqual([1, 1, 0])
})
