import { expect, test } from 'vitest'
import { foundLengthMax, parseCheckOutput } from './check-lines.ts'

test('only a failed line has a finding, and lines without one are read as before', () => {
  const output = 'ok - a # found: x\nnot ok - b # 1\nnoise\nnot ok - c # guard\nnot ok - d # found: <b>\ty # guard'
  expect(parseCheckOutput(0, output)).toEqual({
    passed: false,
    output: 'noise',
    checks: [
      { text: 'a', passed: true },
      { text: 'b # 1', passed: false },
      { text: 'c', passed: false, guard: true },
      { text: 'd', passed: false, guard: true, found: '<b> y' },
    ],
  })
})

test('a long finding is cut between characters', () => {
  const { checks } = parseCheckOutput(0, `not ok - a # found: ${'🙂'.repeat(1_000)}`)
  expect(checks[0].found).toBe(`${'🙂'.repeat(foundLengthMax - 1)}…`)
})

test('the window gets a long sentence whole', () => {
  const sentence = `${'Pod web waits. '.repeat(40)}Add a node.`
  expect(parseCheckOutput(0, `not ok - a # found: ${sentence}`).checks[0].marked).toBe(sentence)
})

test('what a check found is also kept without the cause', () => {
  const findings = { 'default/pod/web': { id: 'a', sentence: 'Cause.' } } as never
  const { checks } = parseCheckOutput(0, 'not ok - a # found: Seen. # about: default/pod/web', findings)
  expect(checks).toMatchObject([{ found: 'Seen. Cause.', observed: 'Seen.', finding: { id: 'a' } }])
})

test.each([
  ['It has `a`. # file: unapplied', { isUnapplied: true }],
  [' # error: E12', { isToolError: true }],
  ['It has `a` # expected: `b` # style: review', { mismatch: { feedback: 'It has a.', expected: 'b' } }],
  ['It is gone # expectation: behaviour # expected: it to stay', {}],
  ['It is not valid YAML; expected b.', {}],
])('only the fields of "%s" say what kind of finding it is', (printed, fields) => {
  const [{ isUnapplied, isToolError, mismatch }] = parseCheckOutput(0, `not ok - a # found: ${printed} # guard`).checks
  expect({ isUnapplied, isToolError, mismatch }).toEqual(fields)
})

test('a remark does not fail the check', () => {
  expect(parseCheckOutput(0, 'ok - a\nremark - It has a label. # undo: kubectl label ns a b-\nmore')).toEqual({
    passed: true,
    checks: [{ passed: true, text: 'a' }],
    remarks: [{ text: 'It has a label.', undo: 'kubectl label ns a b-' }],
    output: 'more',
  })
})

test.each([
  ['Pod `web` has image "a:1".', 'Pod web has image "a:1".', 'Pod `web` has image `a:1`.'],
  ['It holds "{"a":1}".', 'It holds "{"a":1}".', undefined],
  ['It fails. # error: E12', 'It fails. The check got this error: E12.', 'It fails.'],
])('the window gets %s with its names marked, and without a tool’s error', (sentence, found, marked) => {
  const [line] = parseCheckOutput(0, `not ok - a # found: ${sentence}`).checks
  expect([line.found, line.marked]).toEqual([found, marked])
})
