import { expect, test } from 'vitest'
import { frameText, parseFrame } from './json-frames.ts'

const body = '{"items":["a\\nb"]}\n'

test('a compact response carries its body unescaped', () => {
  const frame = { type: 'result', id: 1, value: { status: 200, headers: { a: '\n' }, body, compact: true } } as const
  expect(frameText(frame).endsWith(`\n${body}`)).toBe(true)
  expect(parseFrame(frameText(frame))).toEqual(frame)
})

test.each([{ status: 200, headers: {}, body }, null, 'a\nb'])('any other frame is plain JSON: %j', (value) => {
  const frame = { type: 'result', id: 1, value } as const
  expect(JSON.parse(frameText(frame))).toEqual(frame)
  expect(parseFrame(frameText(frame))).toEqual(frame)
})
