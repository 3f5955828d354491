import fc from 'fast-check'
import { expect, test } from 'vitest'
import type { MarkedOutput } from '../../preload/contract/terminal-marks.ts'
import { joinOutput, outputTail, splitOutput, withCarriageReturns } from './marked-output.ts'

const key = { type: 'tone', tone: 'key' } as const
const pieces = fc.array(
  fc.oneof(
    fc.constantFrom('\n', ' ', '\r\n', '😀').map((data): MarkedOutput => ({ data })),
    fc.constantFrom('a', 'näme').map((data): MarkedOutput => ({ data, marks: [[0, data.length, key]] })),
    fc.constant<MarkedOutput>({ data: '', marks: [[0, 0, { type: 'lost' }]] }),
  ),
  { maxLength: 40 },
)
const marked = ({ data, marks = [] }: MarkedOutput) => marks.map(([at, length]) => data.slice(at, at + length))
const options = { seed: 153 }

test('splitting and joining keep the text and every mark', () => {
  fc.assert(
    fc.property(pieces, fc.nat(12), (each, length) => {
      const whole = joinOutput(each)
      const split = splitOutput(whole, length)
      expect(joinOutput(split)).toEqual(whole)
      expect(split.flatMap(marked)).toEqual(each.flatMap(marked))
    }),
    options,
  )
})

test('marks keep their text when a terminal adds carriage returns', () => {
  fc.assert(
    fc.property(pieces, (each) => {
      const { data, marks = [] } = joinOutput(each)
      const shown = joinOutput(each.map((piece) => ({ ...piece, data: piece.data.replaceAll('\n', '\r\n') })))
      expect(withCarriageReturns(marks, data.replaceAll('\n', '\r\n'))).toEqual(shown.marks ?? [])
    }),
    options,
  )
})

test('a tail drops the span that it cuts', () => {
  const tail = outputTail({ data: 'one two', marks: [[0, 3, key], [4, 3, key]] }, 6) // prettier-ignore
  expect([tail.data, marked(tail)]).toEqual(['ne two', ['two']])
})
