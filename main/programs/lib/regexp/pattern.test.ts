import { beforeEach, expect, test } from 'vitest'
import { LimitExceeded } from '../../../node/runtime/processes/budget/limits.ts'
import { collectSpent } from '../../../node/runtime/processes/budget/operation.ts'
import { basic, extended } from './dialects.ts'
import { UntranslatablePattern } from './nodes.ts'
import { perlPattern } from './perl.ts'
import { posixPattern } from './posix.ts'

/** `test/parity/differential/text-tools` compares generated patterns with the real tools. */

beforeEach(() => void collectSpent())

test.each([
  ['pod|pods', 'pods', ['pods']],
  ['a?(ab)?', 'ab', ['ab', 'ab']],
  ['<.*?>', '<a> <b>', ['<a> <b>']],
  ['\\d+', '12 dd', ['dd']],
  ['[\\w]+', 'a\\w', ['\\w']],
  ['(a|(b))+', 'ba', ['ba', 'a', 'b']],
  ['(x)?a\\1', 'a', []],
  ['.\\>', 'a b', ['a']],
])('POSIX %s in %j', (source, text, captures) => {
  expect([...(posixPattern(source, extended).exec(text) ?? [])]).toEqual(captures)
})

test.each([
  ['token: \\K.*', 'token: abc', 'abc'],
  ['\\Qa.b\\E', 'axb a.b', 'a.b'],
  ['a(?i)b', 'Ab aB', 'aB'],
  ['pod|pods', 'pods', 'pod'],
  ['a++a|b', 'aab', 'b'],
  ['(?<n>.)\\k<n>', 'abb', 'bb'],
])('Perl %s in %j', (source, text, match) => {
  expect(perlPattern(source).exec(text)?.[0]).toBe(match)
})

test('musl has \\d, which glibc lacks', () => {
  expect(posixPattern('\\d', { ...basic, library: 'musl' }).exec('d1')?.[0]).toBe('1')
})

test('each of several patterns numbers its own groups', () => {
  expect(posixPattern(['\\(a\\)\\1', '\\(b\\)\\1'], basic).exec('ba bb')?.[0]).toBe('bb')
})

test('no match starts inside a character', () => {
  expect(posixPattern('x*', extended, { utf8: true }).replace('😀', () => '-')).toBe('-😀-')
  expect(perlPattern('(?!^)(?!$)', { utf8: true }).test('😀')).toBe(false)
})

test.each(['(a(?1))', '(?|a)', '\\Ga', '(*SKIP)', '(?(1)a)', '\\X'])('Perl %s is not simulated', (source) => {
  expect(() => perlPattern(source)).toThrow(UntranslatablePattern)
})

test('the search for the longest match is linear, or else limited', () => {
  expect(posixPattern('(a|aa)*', extended).exec(`${'a'.repeat(5_000)}b`)?.[0]).toHaveLength(5_000)
  expect(collectSpent()).toBeLessThan(20)
  expect(() => posixPattern('((a{999}){999}){999}\\1', extended).test('a')).toThrow(LimitExceeded)
})
