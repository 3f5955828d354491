import { expect, test } from 'vitest'
import { Journal } from '../../../kernel/journal.ts'
import { formatLogLine, parseLogLine } from './format.ts'

function lineOf(write: (journal: Journal) => void) {
  const journal = new Journal(() => Date.UTC(2026, 0, 5, 9))
  write(journal)
  return journal.lines()[0]!
}

test("klog's header names the source, and text cannot start another line", () => {
  const line = lineOf((journal) => journal.infof('Serving securely on a\nb'))
  expect(formatLogLine('klog', line, 1)).toMatch(
    /^I0105 09:00:00\.000000 {7}1 secure_serving\.go:\d+\] Serving securely on a\\nb$/,
  )
})

test('zap lines are JSON, whatever their values contain', () => {
  const fields = { 'data-dir': 'a" b=c\\', urls: ['x y=z'], nested: { count: 1 } }
  const parsed = (write: (journal: Journal) => void): unknown => JSON.parse(formatLogLine('zap', lineOf(write), 1))
  expect(parsed((journal) => journal.fatal('a b=c', fields))).toMatchObject({ level: 'fatal', msg: 'a b=c', ...fields })
  expect(parsed((journal) => journal.warning('cut', { value: 'x'.repeat(20_000) }))).toMatchObject({ level: 'warn' })
})

test.each(['klog', 'zap', 'logrus'] as const)('a line in the format of %s reads back', (format) => {
  for (const level of ['info', 'warning', 'error'] as const) {
    const line = lineOf((journal) => journal[level]('command failed', { err: 'no "file"', count: 2 }))
    expect(parseLogLine(formatLogLine(format, line, 42))).toEqual({ level, text: line.text })
  }
})

test('a stored line without a source reads back', () => {
  expect(parseLogLine('E0105 09:00:00.000000       1 "failed"')).toEqual({ level: 'error', text: '"failed"' })
})
