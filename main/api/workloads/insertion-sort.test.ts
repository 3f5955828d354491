import fc from 'fast-check'
import { expect, it } from 'vitest'
import { insertionSorted } from './insertion-sort.ts'

it('agrees with the built-in stable sort on a consistent order', () => {
  const byTens = (a: number, b: number): number => Math.floor(a / 10) - Math.floor(b / 10)
  fc.assert(
    fc.property(
      fc.array(fc.nat(99)),
      (items) => void expect(insertionSorted(items, byTens)).toEqual(items.toSorted(byTens)),
    ),
  )
})
