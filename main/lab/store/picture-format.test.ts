import { expect, test } from 'vitest'
import { correctionSchema, parsed, pictureFrom } from './picture-format.ts'

const valid = { type: 'added', from: 'a', to: 'b' }

test.each([undefined, null, 'text', { corrections: 3, look: {} }])('%j is an empty picture', (stored) => {
  expect(pictureFrom(stored)).toEqual({ corrections: [] })
})

test.each([
  [{ port: 70_000 }, /^port: /],
  [{ type: 'other' }, /^type: /],
  [{ to: 'a' }, /two different ends/],
])('a correction with %j is refused, and skipped in a file', (change, message) => {
  expect(() => parsed(correctionSchema, { ...valid, ...change })).toThrow(message)
  expect(pictureFrom({ corrections: [{ ...valid, ...change }, valid] })).toEqual({ corrections: [valid] })
})
