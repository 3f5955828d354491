import { expect, test } from 'vitest'
import type { Step } from '../../../main/lab/lessons/format/lesson.ts'
import { testLesson } from '../../../main/lab/lessons/tester/tester.ts'
import { lessonWith } from '../../../main/lab/lessons/testing/fixtures.ts'

const step = {
  text: '',
  background: 'kubectl create deployment web --image=nginx; kubectl rollout status deployment/web',
  verify: `. /opt/orrery/lesson.sh\ncheck 'web has a mode' kubectl exec deployment/web -- sh -c 'printenv MODE || cat /mode'`,
  solution: 'kubectl set env deployment/web MODE=a',
}
const byHand = 'kubectl exec deployment/web -- touch /mode'
const wrong = [{ file: 'by-hand.sh', script: byHand }]
const task = (fields: Partial<Step>) => lessonWith({ kind: 'exam', steps: [{ ...step, ...fields }] })

test("an exam task's answers are tested with new pods", async () => {
  expect(await testLesson(task({ wrong }), { only: 'wrong' })).toEqual({ accepted: 0, rejected: 1 })
  await expect(testLesson(task({ alternative: byHand }), { only: 'alternative' })).rejects.toThrow(
    'fails after the alternative once its pods are replaced\nnot ok - web has a mode',
  )
})

test('a loss does not count if the solution has one too', async () => {
  await expect(testLesson(task({ solution: byHand, wrong }), { only: 'wrong' })).rejects.toThrow(
    'passes after the wrong answer by-hand.sh',
  )
})
