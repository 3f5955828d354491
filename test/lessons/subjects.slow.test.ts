import { expect, test } from 'vitest'
import { withHeadlessCluster } from '../../main/cluster/console/headless-cluster.node.ts'
import { allSubjects, explanationsOf, lessonFrom } from '../../main/lab/lessons/format/subjects.ts'
import { LessonRunner } from '../../main/lab/lessons/runner/runner.ts'
import { checkNotes } from '../../main/lab/lessons/tester/expected-notes.ts'
import { readsCalls } from '../../main/lab/lessons/tester/tester.ts'
import { sampleLessons } from './sample.ts'

const byStep = new Map(allSubjects().map((subject) => [`${subject.lessonId}/${subject.file}`, subject]))
const steps = sampleLessons([...byStep.keys()], 6)
/** Between two clicks. */
const readingSeconds = 10

function examplesIn(markdown: string) {
  const code = /(?:^```\w*\n([^]*?)^```|`([^`]+)`)(\{\{exec\}\})?(?:\s*<!-- prints: (.*?) -->)?/gm
  return [...markdown.matchAll(code)].flatMap(([, block, inline, runs, prints]) =>
    runs ? [{ command: block ?? inline, prints }] : [],
  )
}

test.each(steps)('%s opens by itself, its examples work, and the lesson can be finished after them', (path) => {
  const lesson = lessonFrom(byStep.get(path)!)
  const [step, ...later] = lesson.steps
  return withHeadlessCluster(
    lesson.spec,
    async (run, score, notes) => {
      const runner = new LessonRunner(run, score)
      await runner.install(lesson)
      expect((await runner.setUp(lesson.intro)).error).toBeUndefined()
      await runner.solve(lesson.solvedSteps ?? [])
      expect((await runner.setUp(step)).error).toBeUndefined()
      for (const { subject, text } of explanationsOf(lesson.id, step.file)) {
        for (const { command, prints } of examplesIn(text)) {
          await runner.skip(readingSeconds)
          const { exitCode, output } = await runner.script(`set -e; ${command}`, 120)
          const transcript = `${subject}: ${command}\n${output}`
          if (process.env.SHOW_EXAMPLES) console.log(transcript)
          if (prints) expect.soft(output, transcript).toContain(prints)
          else expect.soft(exitCode, transcript).toBe(0)
        }
      }
      await runner.solve([{ ...step, background: undefined, foreground: undefined, load: undefined }, ...later])
      checkNotes(lesson, notes.list().entries)
    },
    undefined,
    readsCalls(lesson) ? 'calls' : undefined,
  )
})
