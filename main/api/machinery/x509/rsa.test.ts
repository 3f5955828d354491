import { checkPrimeSync } from 'node:crypto'
import { afterEach, expect, test } from 'vitest'
import { Random } from '../../../kernel/random.ts'
import { generateRsa, usePrimalityTest } from './rsa.ts'

afterEach(() => usePrimalityTest(undefined))

test("Node's primality test gives the same keys", () => {
  const keys = () => [1, 2, 3].map((seed) => generateRsa(new Random(seed), 1024))
  const expected = keys()
  usePrimalityTest(checkPrimeSync)
  expect(keys()).toEqual(expected)
})
