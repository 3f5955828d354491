/** Checks that share a cluster must still find each of their faults. */
import { expect, test } from 'vitest'
import type { Lesson, Step } from '../../main/lab/lessons/format/lesson.ts'
import { lessonWith } from '../../main/lab/lessons/testing/fixtures.ts'
import { testAnswers, testDisturbed } from './lesson-runs.ts'

const verify = 'test -f /root/done'
const solution = 'touch /root/done'
const lesson = (step: Partial<Step>, fields: Partial<Lesson> = {}): Lesson =>
  lessonWith({ steps: [{ text: '', verify, solution, ...step }], ...fields })
/** A reboot empties /run. */
const background = 'touch /run/first-boot'

test.each<[name: string, planted: Lesson, message: string]>([
  ['a check that passes from the start', lesson({ verify: 'true' }), 'passes before the solution'],
  [
    'a wrong answer that passes',
    lesson({ wrong: [{ file: 'a.sh', script: solution }] }),
    'passes after the wrong answer a.sh',
  ],
  ['an alternative that is refused', lesson({ alternative: 'touch /root/Done' }), 'fails after the alternative'],
  [
    'a solution that works only after a reboot',
    lesson({ background, solution: `test -f /run/first-boot || ${solution}` }),
    'fails after the solution',
  ],
  [
    'a solution that fails in one variant',
    lesson({ solution: 'touch /root/{{param.file}}' }, { parameters: { file: ['done', 'other'] } }),
    'variant 1: details.steps[0].verify: fails after the solution',
  ],
])('the runs of the answers find %s', async (_, planted, message) => {
  await expect(testAnswers(planted)).rejects.toThrow(message)
})

test('the runs of the answers find an error that the solution leaves in Problems', async () => {
  const { errors } = await testAnswers(lesson({ solution: `kubectl run typo --image=nginx:nope; ${solution}` }))
  expect(errors).toMatchObject([{ origin: { metadata: { name: 'typo' } } }])
})

test.each<[name: string, planted: Lesson, message: string]>([
  [
    'a step that needs what a reboot drops',
    lesson({ background, solution: 'cp /run/first-boot /root/done' }),
    'details.steps[0].verify: fails after the solution',
  ],
  [
    'a step that a reboot solves',
    lesson({ background, verify: 'test ! -f /run/first-boot', solution: 'rm /run/first-boot' }),
    'details.steps[0].verify: passes before the solution',
  ],
  [
    'a check that a harmless addition breaks',
    lesson({ verify: `${verify} && ! kubectl get namespace scratch-1` }),
    'details.steps[0].verify: fails after harmless additions',
  ],
  [
    'a check that bears a reboot and an addition, but not both',
    lesson({ background, verify: `${verify} && { test -f /run/first-boot || ! kubectl get namespace scratch-1; }` }),
    'details.steps[0].verify: fails after harmless additions',
  ],
])('the disturbed run finds %s', async (_, planted, message) => {
  await expect(testDisturbed(planted)).rejects.toThrow(message)
})

test('one run of a solution serves its check, Problems, hints, stories and the twin', async () => {
  const script = `kubectl run typo --image=nginx:nope\nkubectl get nodes -o jsonpath={.item}\n${solution}`
  const { accepted, errors, falseHints, stories, twins } = await testAnswers(lesson({ solution: script }), 'twin')
  expect([accepted, errors.length]).toEqual([1, 1])
  expect(falseHints).toContainEqual(expect.stringContaining('jsonpath={.item}'))
  expect(stories.lengths.map(([command]) => command)).toContain('kubectl run typo --image=nginx:nope')
  expect(twins.map(({ differences }) => differences > 0)).toEqual([true])
})
