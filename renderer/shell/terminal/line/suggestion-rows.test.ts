import { expect, test } from 'vitest'
import { suggestionRows } from './suggestion-rows.ts'

test('a suggestion wraps as the line would', () => {
  expect(suggestionRows('abc', 2, 5, 1)).toEqual(['abc'])
  expect(suggestionRows('abcdefghij', 2, 5, 3)).toEqual(['abc', 'defgh', 'ij'])
  expect(suggestionRows('ab', 5, 5, 2)).toEqual(['', 'ab'])
})

test("a suggestion is cut at the terminal's last row", () => {
  expect(suggestionRows('abcdefghij', 2, 5, 2)).toEqual(['abc', 'defg…'])
  expect(suggestionRows('ab', 5, 5, 1)).toEqual([''])
})
