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

const dropped = (name: string, namespace?: string) => ({
  code: 'dropped',
  culprit: { field: 'spec.ingress' },
  caller: { name, namespace },
})
const refused = (name: string) => ({ code: 'write-refused', origin: { kind: 'Namespace', name } })

test.each([
  ['Gateway edge names the Secret wiki. The certificate is in wiki-tls.', {}, false],
  ['Gateway edge names the Secret wiki. The certificate is in wiki-tls.', { code: 'write-refused' }, true],
  ['Namespace shop has no label.', refused('shop'), true],
  ['Namespace shop has no label.', refused('logs'), false],
  ['The Gateway does not serve the wiki yet. Describe it.', {}, true],
  ['A request from frontend in shop times out.', dropped('frontend', 'shop'), true],
  ['A request from frontend in shop times out.', dropped('frontend', 'default'), false],
  ['A request from frontend in shop times out.', dropped('batch'), false],
])('after "%s", the problem %j is added: %s', (found, fields, isAdded) => {
  const failed = { ...result, checks: [{ passed: false, text: 'a', found }] }
  const { checks } = withNewProblem(failed, [{ ...problem('new'), ...fields } as CheckFinding], new Set())
  expect(checks[0].finding !== undefined).toBe(isAdded)
})

test.each([true, undefined] as const)('a refused write explains no line about an unapplied file: %s', (isUnapplied) => {
  const failed = { ...result, checks: [{ passed: false, text: 'a', found: 'Seen.', isUnapplied }] }
  const { checks } = withNewProblem(failed, [{ ...problem('new'), code: 'write-refused' } as CheckFinding], new Set())
  expect(checks[0].finding?.id).toBe(isUnapplied ? undefined : 'new')
})

test('only a lesson from a folder, without a purpose, shows what its script printed beside a failed line', () => {
  const lessons = [{ id: 'repairs/a' }, { id: '/a', purpose: 'teach' }, { id: '/a' }] as const
  expect(lessons.map((lesson) => withoutRawOutput(result, lesson).output)).toEqual(['', '', 'jq: error'])
  expect(withoutRawOutput({ ...result, output: 'Timed out.' }, lessons[0]).output).toBe('Timed out.')
})
