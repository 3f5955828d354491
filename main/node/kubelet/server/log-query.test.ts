import { expect, test } from 'vitest'
import { LogPrinter, logQuery } from './log-query.ts'

test('a line that is stored in parts has one timestamp', () => {
  const printer = new LogPrinter(logQuery(new URLSearchParams('timestamps=true'), 0))
  const print = (text: string, partial: boolean) =>
    new TextDecoder().decode(printer.print({ time: 0, stream: 'stdout', bytes: Buffer.from(text), partial }))
  expect(print('a', true) + print('b', false) + print('c', false)).toMatch(/^\S+Z ab\n\S+Z c\n$/)
})
