import { expect, it } from 'vitest'
import { linesMax, LogBuffer } from './log-buffer.ts'

const at = (second: number) => `2027-01-01T00:00:0${second}.000000000Z`

it('merges lines by timestamp, joins chunks and skips duplicates after a reconnect', () => {
  const buffer = new LogBuffer()
  const a = buffer.writer('a', 'main')
  for (const character of `${at(1)} same\n${at(1)} same\n${at(4)} unfinished`) a.write(character)
  a.end()
  buffer.writer('b', 'main').write(`${at(2)} two\n`)
  buffer.writer('b', 'main').write(`${at(2)} two\n${at(3)} \x1b[31mthree\x1b[0m\n`)
  expect(buffer.lines().map(({ text }) => text)).toEqual(['same', 'same', 'two', 'three', 'unfinished'])
})

it('bounds the number and length of lines', () => {
  const buffer = new LogBuffer()
  buffer.writer('a', 'main').write(`${`${at(1)} old\n`.repeat(12_000)}${at(2)} ${'x'.repeat(1e6)}\n`)
  expect(buffer.lines()).toHaveLength(linesMax)
  expect(buffer.lines().at(-1)!.text).toBe(`${'x'.repeat(4_000)}… (line truncated)`)
})

it('keeps the lines that a reconnect adds to the newest instant', () => {
  const buffer = new LogBuffer()
  buffer.writer('a', 'main').write(`${at(1)} one\n${at(2)} two\n`)
  buffer.writer('a', 'main').write(`${at(2)} two\n${at(2)} three\n`)
  expect(buffer.lines().map(({ text }) => text)).toEqual(['one', 'two', 'three'])
})
