/** These steps go on after their experiment, and end in a cluster that no longer shows the answer. */
import { expect, test } from 'vitest'
import { withHeadlessCluster } from '../../../main/cluster/console/headless-cluster.node.ts'
import { builtInLesson } from '../../../main/lab/lessons/format/catalogue.ts'
import { LessonRunner } from '../../../main/lab/lessons/runner/runner.ts'

/** The experiment is the first lines of the step's solution, or a script of its own. */
test.each<[id: string, number: number, experiment: number | string]>([
  ['internals/02-watches', 3, 2],
  ['internals/05-rollout', 2, 'orrery-debug step deployment-controller'],
  ['internals/06-kubelet', 3, 1],
  ['internals/07-endpoints', 2, 1],
  ['internals/07-endpoints', 3, 2],
  ['internals/08-owners', 1, 1],
  ['internals/08-owners', 2, 1],
  ['tour/12-dns-ingress', 2, 2],
])('%s, step %i answers its prediction before it passes', { timeout: 240_000 }, async (id, number, experiment) => {
  const lesson = builtInLesson(id)
  const step = lesson.steps[number - 1]!
  const script = typeof experiment === 'string' ? experiment : step.solution!.split('\n', experiment).join('\n')
  await withHeadlessCluster(lesson.spec, async (run) => {
    const runner = new LessonRunner(run).follow(lesson)
    await runner.install(lesson)
    if (lesson.intro) await runner.setUp(lesson.intro)
    await runner.solve(lesson.steps.slice(0, number - 1))
    expect((await runner.setUp(step)).error).toBeUndefined()
    // The time that a learner takes to choose.
    await runner.skip(5)
    expect(await runner.verify(step.verify!)).not.toHaveProperty('isAnswered')
    await runner.script(script)
    await runner.skip(1)
    expect(await runner.verify(step.verify!)).toMatchObject({ passed: false, isAnswered: true })
  })
})
