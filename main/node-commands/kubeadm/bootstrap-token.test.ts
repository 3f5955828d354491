import { expect, test } from 'vitest'
import { tokenFingerprint } from '../../api/machinery/secret-fingerprint.ts'
import { entropyOf } from '../../kernel/entropy.node.ts'
import { Random } from '../../kernel/random.ts'
import { randomToken, tokenPattern, tokenText } from './bootstrap-token.ts'

test('generates a different token from the same seed at each start, and reports it', () => {
  const reported: string[] = []
  const kernel = { onGeneratedSecret: (fingerprint) => void reported.push(fingerprint) }
  const tokens = [...'abcde'].map((start) => randomToken(kernel, new Random(1, entropyOf(start)('a')).secure))
  expect(new Set(tokens.map(({ id }) => id)).size).toBe(tokens.length)
  for (const token of tokens) expect(tokenText(token)).toMatch(tokenPattern)
  expect(reported).toEqual(tokens.map((token) => tokenFingerprint(tokenText(token))))
})
