import { expect, test } from 'vitest'
import { inCluster } from './exam-hosts.ts'
import { atLevel } from './exam-levels.ts'
import { lessonSpec } from './lesson.ts'

const task = (text, kind = 'exam') => ({ kind, spec: lessonSpec(1), assets: [], steps: [{ text }] })
const textAt = (text, level) => atLevel(task(text), level).steps[0].text

test('a section stays only at its level, and a tag on a line of its own leaves no blank line', () => {
  const text = '1. a{{#hard}} and b{{/hard}}\n{{#hard}}\n2. c\n{{/hard}}\n{{#standard}}\n2. d\n{{/standard}}\n3. e'
  expect(textAt(text, 'hard')).toBe('1. a and b\n2. c\n3. e')
  expect(textAt(text, 'standard')).toBe('1. a\n2. d\n3. e')
})

test.each([
  ['{{#hard}} a', '{{#hard}} has no matching tag'],
  ['a {{/standard}}', '{{/standard}} has no matching tag'],
  ['{{#hard}}{{#standard}}a{{/standard}}{{/hard}}', 'holds another section'],
])('%s is refused', (text, message) => expect(() => textAt(text, 'hard')).toThrow(message))

test('other kinds of lesson keep such text', () => {
  expect(atLevel(task('{{#hard}}', 'task'), 'hard').steps[0].text).toBe('{{#hard}}')
})

test("a task's machines, host and scripts are renamed together", () => {
  const { spec, host, steps } = inCluster({ ...task('ssh node01; get etcd-controlplane'), host: 'node01' }, 'elm')
  expect(spec.machines.map(({ name }) => name)).toEqual(['elm-cp', 'elm-node01'])
  expect([host, steps[0].text]).toEqual(['elm-node01', 'ssh elm-node01; get etcd-elm-cp'])
})
