import { expect, test } from 'vitest'
import { entropyOf } from '../../kernel/entropy.node.ts'
import { Random } from '../../kernel/random.ts'
import { randomToken, tokenPattern, tokenText } from './bootstrap-token.ts'

test('generates a different token from the same seed at each start', () => {
  const tokens = [...'abcde'].map((start) => randomToken(new Random(1, entropyOf(start)('a')).secure))
  expect(new Set(tokens.map(({ id }) => id)).size).toBe(tokens.length)
  for (const token of tokens) expect(tokenText(token)).toMatch(tokenPattern)
})
