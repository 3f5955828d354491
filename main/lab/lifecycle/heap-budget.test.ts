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

function budgetWithSpare() {
  const budget = new HeapBudget(1_000)
  const admit = (expectedMiB: number, isSpare = false) => {
    const claim = { expectedMiB, usedMiB: 0, isOwn: false, isSpare, stop: vi.fn() }
    budget.admit(claim)
    return claim
  }
  return { budget, admit, spare: admit(400, true), lab: admit(400) }
}

test('a spare cluster gives way to a new one, and never displaces one', () => {
  const { budget, admit, spare } = budgetWithSpare()
  expect(budget.freeMiB).toBe(600)
  expect(() => admit(601)).toThrow('not enough memory')
  admit(200)
  expect(spare.stop).not.toHaveBeenCalled()
  admit(1)
  expect(spare.stop).toHaveBeenCalledOnce()
  expect(() => admit(400, true)).toThrow('not enough memory')
})

test.each(['lab', 'spare'] as const)('growth of the %s cluster stops only the spare one', (grown) => {
  const { budget, ...claims } = budgetWithSpare()
  budget.update(claims[grown], 601)
  expect(claims.spare.stop).toHaveBeenCalledOnce()
  expect(claims.lab.stop).not.toHaveBeenCalled()
})

test('a promoted cluster keeps its memory', () => {
  const { budget, admit, spare } = budgetWithSpare()
  budget.promote(spare)
  expect(() => admit(201)).toThrow('not enough memory')
})
