import { expect, test } from 'vitest'
import { perlPattern } from '../linear-regexp.ts'
import { MatchLimit } from './bounded-regexp.ts'

test.each(['^/(?!admin)(.*)', '(?<=/)(\\w)\\1', '^((?!min).)*$'])('%s matches as the native engine does', (source) => {
  for (const text of ['/Admin', '/shop/aa', ''])
    expect(perlPattern(source, 'i').exec(text)).toEqual(new RegExp(source, 'i').exec(text))
})

const hard = `${'a'.repeat(80)}!`

test('a pattern without backreferences is decided on input that backtracks exponentially', () => {
  expect(perlPattern('^(?=a)(a+)+$').test(hard)).toBe(false)
})

test('a match past the budget is an error, and the pattern still matches afterwards', () => {
  const pattern = perlPattern('^(?:(a+)+\\1$|a+!)')
  expect(() => pattern.test(hard)).toThrow(MatchLimit)
  expect(pattern.test('aa')).toBe(true)
})
