/** In Orrery 0.3, the upgrade lesson and exam task went from v1.36.2 to v1.36.3. That release wrote `release-0.3`. */
import { cpSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { withHeadlessCluster } from '../../../main/cluster/console/headless-cluster.node.ts'
import { builtInLesson } from '../../../main/lab/lessons/format/catalogue.ts'
import { checkTask, gradeTask } from '../../../main/lab/lessons/exam/grade.ts'
import { withChoice } from '../../../main/lab/lessons/exam/plan.ts'
import { testExamTask } from '../../../main/lab/lessons/exam/seed-test.ts'
import { ExamStore } from '../../../main/lab/lessons/exam/store.ts'
import { LessonRunner } from '../../../main/lab/lessons/runner/runner.ts'

function storeOfRelease() {
  const home = mkdtempSync(join(tmpdir(), 'orrery-exams-'))
  onTestFinished(() => rmSync(home, { recursive: true }))
  cpSync(join(import.meta.dirname, 'release-0.3'), home, { recursive: true })
  return new ExamStore(home)
}

test('a past result keeps its question, and its task can be retried', () => {
  const store = storeOfRelease()
  const { results, warnings } = store.list()
  expect(warnings).toEqual([])
  const [task] = store.result(results[0]!.id).tasks
  expect(task).toMatchObject({ percent: 100, question: expect.stringContaining('v1.36.3') })
  expect(withChoice(builtInLesson(task!.id), task!.parameters).steps[0]!.text).toContain('v1.37.0')
})

test('an unfinished exam keeps its patch upgrade, which still earns every point', async () => {
  const store = storeOfRelease()
  const [task] = store.read(store.list().unfinished[0]!.id).plan.tasks
  expect(task!.solution).toContain('kubeadm=1.36.3')
  await testExamTask(task!)
}, 120_000)

test('an unfinished lesson keeps its cluster, and can be finished at v1.36.3', async () => {
  const lesson = builtInLesson('tasks/kubeadm-upgrade')
  await withHeadlessCluster(lesson.spec, async (run) => {
    const runner = new LessonRunner(run)
    await runner.install(lesson)
    await runner.setUp(lesson.steps[0]!)
    await runner.script(`apt-get update; apt-get install -y --allow-change-held-packages kubeadm=1.36.3-1.1
      kubeadm upgrade apply -y v1.36.3`)
    // The attempt keeps its position, so it comes to the step that applies the upgrade, which it has done.
    expect((await gradeTask(runner, lesson.steps[1]!.verify!)).checks.filter(({ passed }) => !passed)).toEqual([])
    for (const { solution, verify } of lesson.steps.slice(2)) {
      expect((await checkTask(runner, verify!)).checks.some(({ passed }) => !passed)).toBe(true)
      await runner.script(solution!)
      const { checks } = await gradeTask(runner, verify!)
      expect(checks.filter(({ passed }) => !passed)).toEqual([])
    }
    const { output } = await runner.script("kubectl get nodes -o 'jsonpath={..kubeletVersion}'")
    expect(output.trim()).toBe('v1.36.3 v1.36.3')
  })
}, 120_000)
