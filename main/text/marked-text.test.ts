import { expect, test } from 'vitest'
import { code, firstSentence, markedParts } from './marked-text.ts'

test.each(['', 'a', 'a`b', '`', '`date`', '``', 'a ``` b', ' ` ', 'a`\n. b'])('%j stays one marked value', (value) => {
  const sentence = `It has ${code(value)} and ${code(value)}, not ${code('c')}.`
  expect(markedParts(sentence).flatMap(({ isCode, text }) => (isCode ? text : []))).toEqual([value, value, 'c'])
  expect(firstSentence(`${sentence} It fails.`)).toBe(sentence)
})

test('a full stop in a name ends no sentence', () => {
  expect(firstSentence('It runs `a. b` on v1.2. It fails.')).toBe('It runs `a. b` on v1.2.')
})
