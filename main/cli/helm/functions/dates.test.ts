import { expect, test } from 'vitest'
import { dateFunctions } from './dates.ts'

test.each([
  ['95', '1m35s', 0],
  ['1.0', '0s', 0],
  [95, '0s', 0],
  [95n, '1m35s', 1],
])('duration of %o gives %s, with %i notes', (value, text, count) => {
  const notes: string[] = []
  expect(dateFunctions(0, (feature) => notes.push(feature)).duration.call(value)).toBe(text)
  expect(notes).toHaveLength(count)
})
