import { expect, test } from 'vitest'
import { code, firstSentence, literal, mapNames, markedParts, namesIn, unmarked } from './marked-text.ts'
import { sentencesOf } from './sentences.ts'

test.each(['', 'a', 'a`b', '`', '`date`', '``', 'a ``` b', ' ` ', 'a`\n. b'])('%j stays one marked value', (value) => {
  const sentence = `It has ${code(value)} and ${code(value)}, not ${code('c')}.`
  expect(markedParts(sentence).flatMap(({ isCode, text }) => (isCode ? text : []))).toEqual([value, value, 'c'])
  expect(firstSentence(`${sentence} It fails.`)).toBe(sentence)
})

test('a full stop in a name ends no sentence', () => {
  expect(firstSentence('It runs `a. b` on v1.2. It fails.')).toBe('It runs `a. b` on v1.2.')
})

test.each(['plain', 'a `quoted` word', '`'])('the plain text %j reads the same in a marked one', (text) => {
  expect(unmarked(`Pod ${code('web')} says ${literal(text)}, and ${code('db')} too`)).toBe(
    `Pod web says ${text}, and db too`,
  )
})

test('a sentence can begin with a name, and does not end inside one', () => {
  expect(sentencesOf('It runs `a. B`. `web` fails. So do others.')).toEqual([
    'It runs `a. B`.',
    '`web` fails.',
    'So do others.',
  ])
})

test('mapNames changes the marked names, and not the same word outside them', () => {
  const changed = mapNames(`web serves ${code('web')} and ${code('a`b')}.`, (name) => name.toUpperCase())
  expect([unmarked(changed), namesIn(changed)]).toEqual(['web serves WEB and A`B.', ['WEB', 'A`B']])
})
