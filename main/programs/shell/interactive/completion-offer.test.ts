import { expect, test } from 'vitest'
import { candidate } from '../../../api/machinery/flags/candidate.ts'
import { extend, narrow, take, type Candidate, type LineEdit } from './completion-offer.ts'

const edited = (line: string, { remove, insert }: LineEdit): string =>
  [...line].slice(0, [...line].length - remove).join('') + insert

const flags: Candidate[] = [
  { ...candidate('--output=', 'How to print the result'), aliases: ['-o'], partial: true },
  candidate('--overwrite', 'Allow existing values to be replaced'),
  candidate('--show-labels', 'Add a column'),
]
const narrowed = (line: string): unknown => {
  const matches = narrow({ line: 'get -', candidates: flags }, line)
  return typeof matches === 'string' ? matches : matches.map(({ text }) => text)
}

test.each([
  ['get --o', ['--output=', '--overwrite']],
  ['get -o', ['--output=']],
  ['get --labels', ['--show-labels', '--output=', '--overwrite']],
  ['get --replace', ['--overwrite', '--output=', '--show-labels']],
  ['get --colum', ['--show-labels', '--output=', '--overwrite']],
  ['get --zzz', ['--output=', '--overwrite', '--show-labels']],
  ['get --output=', 'stale'],
  ['get --overwrite ', 'ended'],
])('narrows to %s', (line, expected) => expect(narrowed(line)).toEqual(expected))

test('a guess is listed, and never taken unasked', () => {
  expect(extend('get --replace', [flags[1]!])).toBeUndefined()
  expect(edited('get --replace', take('get --replace', flags[1]!))).toBe('get --overwrite ')
})

test.each([
  ['cat my', 'my file', 'cat my\\ file '],
  ['cat my\\', 'my file', 'cat my\\ file '],
  ["cat 'my", 'my file', "cat 'my file' "],
  ['cat "fi', 'my file', 'cat "my file" '],
  ['cat 😀x', '$(a)', 'cat \\$\\(a\\) '],
])('%s takes %s', (line, text, expected) => expect(edited(line, take(line, candidate(text)))).toBe(expected))

test.each([
  ['patch ', `patch '{"spec":{`],
  ["patch '{", `patch '{"spec":{`],
  ['patch "{', 'patch "{\\"spec\\":{'],
])('%s takes JSON in readable quotes', (line, expected) => {
  expect(edited(line, take(line, { ...candidate('{"spec":{'), isFieldPath: true, partial: true }))).toBe(expected)
})

test('a field path keeps its brackets bare, and uses the brace and quote after the cursor', () => {
  const path = { ...candidate('{.items[*].kind}'), isFieldPath: true }
  expect(take('get {.it', path).insert).toBe('ems[*].kind} ')
  expect(take("get '{.it", path, "}'").insert).toBe('ems[*].kind')
})
