import { expect, test } from 'vitest'
import type { CheckFinding } from '../../../../preload/contract/lessons.ts'
import { withNewProblem, withoutRawOutput } from './coaching.ts'

const problem = (id: string) => ({ id, sentence: `Cause \`${id}\`.` }) as CheckFinding
const checks = [
  { passed: true, text: 'a' },
  { passed: false, text: 'b', found: 'Seen.' },
  { passed: false, text: 'c' },
]
const result = { passed: false, checks, output: 'jq: error' }

test('the first failed line gets a problem that the step did not begin with', () => {
  const reasons = (earlier: string[]) =>
    withNewProblem(result, [problem('old'), problem('new')], new Set(earlier)).checks.map((line) => line.finding?.id)
  expect(reasons(['old'])).toEqual([undefined, 'new', undefined])
  expect(reasons(['old', 'new'])).toEqual([undefined, undefined, undefined])
})

test('only a lesson from a folder, without a purpose, shows what its script printed beside a failed line', () => {
  const lessons = [{ id: 'repairs/a' }, { id: '/a', purpose: 'teach' }, { id: '/a' }] as const
  expect(lessons.map((lesson) => withoutRawOutput(result, lesson).output)).toEqual(['', '', 'jq: error'])
  expect(withoutRawOutput({ ...result, output: 'Timed out.' }, lessons[0]).output).toBe('Timed out.')
})
