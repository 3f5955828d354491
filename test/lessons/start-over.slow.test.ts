import { expect, test } from 'vitest'
import { withHeadlessCluster } from '../../main/cluster/console/headless-cluster.node.ts'
import { builtInIds, builtInLesson } from '../../main/lab/lessons/format/catalogue.ts'
import { LessonRunner } from '../../main/lab/lessons/runner/runner.ts'
import { sampleLessons } from './sample.ts'

const ids = builtInIds().filter((id) => builtInLesson(id).steps.some(({ reset }) => reset))
const lessons = sampleLessons(ids, 1).map(builtInLesson)

test.each(lessons)('$id: each step starts over after a later one, and after its own solution', (lesson) =>
  withHeadlessCluster(lesson.spec, async (run) => {
    const runner = new LessonRunner(run)
    await runner.install(lesson)
    for (const page of [lesson.intro, ...lesson.steps]) expect((await runner.setUp(page)).error).toBeUndefined()
    for (const { title, reset, verify = '', solution = '' } of lesson.steps.toReversed()) {
      if (!reset) continue
      const startOver = async () => {
        expect((await runner.startOver(reset)).error, title).toBeUndefined()
        const { passed, checks } = await runner.verify(verify)
        expect([passed, checks.filter(({ guard }) => guard)], title).toEqual([false, []])
      }
      await startOver()
      await runner.script(solution)
      await runner.skip(30)
      const solved = await runner.verify(verify)
      expect(solved.passed, `${title}: ${JSON.stringify(solved)}`).toBe(true)
      await startOver()
    }
  }),
)
