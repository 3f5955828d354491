import { expect, test } from 'vitest'
import { naming } from '../support/facts.ts'

test('naming needs each name whole and in order', () => {
  const lines = ['Pod web has 3 restarts', 'Pod web-1 has 3 restarts', '3 restarts of web', 'web has 30']
  expect(lines.filter((line) => naming('web', 3).test(line))).toEqual(lines.slice(0, 1))
})

test('naming refuses to match every line', () => {
  expect(() => naming()).toThrow('needs names')
  expect(() => naming('')).toThrow('needs names')
})
