import { expect, test } from 'vitest'
import { cutShort, firstWords, lastWords } from './cut.ts'

test('a text is cut between words, and never grows past the limit', () => {
  const text = 'one two three four'
  expect([7, 10, 13, 18].map((max) => firstWords(text, max))).toEqual(['one two', 'one two', 'one two three', text])
  expect([10, 12, 18].map((max) => lastWords(text, max))).toEqual(['three four', 'three four', text])
  expect([cutShort(text, 10), cutShort(text, 18)]).toEqual(['one two …', text])
})

test('a very long word is cut, so that something is left', () => {
  expect(firstWords('a bcdefghijkl', 6)).toBe('a bcde')
  expect(lastWords('abcdefghijk l', 6)).toBe('hijk l')
})
