import { expect, test } from 'vitest'
import { withHeadlessCluster } from '../../../main/cluster/console/headless-cluster.node.ts'
import { builtInIds, builtInLesson } from '../../../main/lab/lessons/format/catalogue.ts'
import { LessonRunner } from '../../../main/lab/lessons/runner/runner.ts'
import { guideId } from '../../../preload/contract/lessons.ts'

/** The terminal beside a lesson at 1366×768, once it has made all the room that it can. */
const [columns, rows] = [108, 14]
const prompt = 'root@controlplane:~# '
const runnable = /```bash\n([^`]*?)\n```\{\{exec\}\}|`([^`]+)`\{\{exec\}\}/g
const isTableHeader = (line: string): boolean => /^[A-Z][A-Z ()-]+ {3}[A-Z]/.test(line)
const lessons = [guideId, ...builtInIds().filter((id) => /^tour\/0[2-9]/.test(id))].map(builtInLesson)

test.each(lessons)('$id: each command and its output fit a laptop’s terminal', async (lesson) => {
  let ran = 0
  await withHeadlessCluster(lesson.spec, async (run, score) => {
    const runner = new LessonRunner(run, score)
    await runner.install(lesson)
    if (lesson.intro) await runner.setUp(lesson.intro)
    for (const step of lesson.steps) {
      await runner.setUp(step)
      const text = [step.text, step.prediction?.experiment, ...step.hints].join('\n')
      for (const [, block, inline] of text.matchAll(runnable)) {
        const command = block ?? inline ?? ''
        const { output } = await runner.script(`[ -f ~/.bashrc ] && . ~/.bashrc; ${command}`)
        const lines = [...command.split('\n').map((line) => prompt + line), ...output.split('\n'), prompt]
        const needed = lines.reduce((sum, line) => sum + Math.max(1, Math.ceil(line.length / columns)), 0)
        expect.soft(needed, `${command}\n${output}`).toBeLessThanOrEqual(rows)
        expect.soft(lines.filter((line) => line.length > columns && isTableHeader(line))).toEqual([])
        ran++
        await runner.skip(10)
      }
      await runner.skip(60)
    }
  })
  expect(ran).toBeGreaterThan(4)
})
