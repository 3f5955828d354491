import { expect, test } from 'vitest'
import { Journal } from './journal.ts'

test('keeps the newest 2,000 to 2,500 lines', () => {
  const journal = new Journal(() => 0)
  const lengths = Array.from({ length: 6_000 }, (_, n) => (journal.info(`line ${n}`), journal.lines().length))
  expect([Math.min(...lengths.slice(2_000)), Math.max(...lengths)]).toEqual([2_000, 2_500])
  expect(journal.lines().at(-1).text).toBe('"line 5999"')
})
