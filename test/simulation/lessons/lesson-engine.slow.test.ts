import { join } from 'node:path'
import { expect, test } from 'vitest'
import { withHeadlessCluster } from '../../../main/cluster/console/headless-cluster.node.ts'
import { builtInFolder } from '../../../main/lab/lessons/format/catalogue.ts'
import { checkNotes } from '../../../main/lab/lessons/tester/expected-notes.ts'
import { lessonSpec, type Lesson } from '../../../main/lab/lessons/format/lesson.ts'
import { LessonRunner } from '../../../main/lab/lessons/runner/runner.ts'
import { LessonSession } from '../../../main/lab/lessons/attempts/session.ts'
import { testLesson } from '../../../main/lab/lessons/tester/tester.ts'

const step = { text: '', verify: 'test -f done', solution: 'touch done' }
const lesson: Lesson = { id: 'a', title: 'A', description: '', topics: [], spec: lessonSpec(0), assets: [], steps: [] }

test.each([
  [{ verify: 'true' }, '.verify: passes before the solution'],
  [{ verify: 'echo "not ok - x"' }, '.verify: fails after the solution'],
  [{ verify: 'sleep infinity', solution: undefined }, '.solution: is required to test the check\nTimed out'],
  [{ wrong: [{ file: 'a.sh', script: 'touch done' }] }, '.verify: passes after the wrong answer a.sh'],
  [{ wrong: [{ file: 'a.sh', script: 'tuoch done' }] }, '.wrong: a.sh exited with 127'],
  [{ alternative: 'touch other' }, '.verify: fails after the alternative'],
  [{ background: '#!/bin/bash -e\nfalse\ntrue' }, ': the background script exited with 1'],
])('the tester rejects %j', async (change, message) => {
  await expect(testLesson({ ...lesson, steps: [{ ...step, ...change }] })).rejects.toThrow(`details.steps[0]${message}`)
})

const examStep = {
  text: '',
  background: 'touch kept',
  verify: `. /opt/orrery/lesson.sh; check a test -f {{param.file}}; check b test -f b; guard kept test -f kept`,
  solution: 'touch {{param.file}} b',
}
const examTask: Lesson = { ...lesson, kind: 'exam', parameters: { file: ['x', 'y'] } }

test.each([
  [{ background: 'touch kept b' }, 'gives a point before any work: b'],
  [{ background: 'true', solution: 'touch x y b kept' }, 'has a guard that is broken before any work: kept'],
  [{ solution: 'touch x b' }, 'fails after the solution'],
  [{ verify: `${examStep.verify}; if [ -f b ]; then echo 'ok - c'; fi` }, 'has 2 points before the solution and 3'],
])('the tester rejects the exam task %j', async (change, message) => {
  await expect(testLesson({ ...examTask, steps: [{ ...examStep, ...change }] })).rejects.toThrow(message)
})

test('the tester counts answers, and tries the solution in every variant', async () => {
  const wrong = [{ file: 'a.sh', script: `${examStep.solution}; rm kept` }]
  const steps = [{ ...examStep, alternative: ': > {{param.file}}; : > b', wrong }]
  expect(await testLesson({ ...examTask, steps })).toEqual({ accepted: 3, rejected: 1 })
})

test('only a built-in lesson fails for a note that it does not declare', async () => {
  const own = { ...lesson, steps: [{ ...step, solution: 'ssh -L 1:a:1 a &>/dev/null; touch done' }] }
  const notes = []
  await testLesson(own, { onNote: (note) => notes.push(note) })
  expect(notes).toMatchObject([{ feature: 'ssh forwarding', places: ['node controlplane'] }])
  const builtIn = { ...own, folder: join(builtInFolder(), 'tasks', 'a') }
  await expect(testLesson(builtIn)).rejects.toThrow('must avoid or declare "ssh forwarding"')
  expect(() => checkNotes({ ...builtIn, notSimulated: ['ssh'] }, notes)).toThrow()
  for (const declared of ['ssh forwarding', 'ssh *'])
    expect(() => checkNotes({ ...builtIn, notSimulated: [declared] }, notes)).not.toThrow()
})

test('only a built-in lesson fails for a line that does not say what it found', async () => {
  const verify = `. /opt/orrery/lesson.sh; check first test -f done; check second test "$(cat done)" = 1`
  const own = { ...lesson, kind: 'repair', steps: [{ ...step, verify, wrong: [{ file: 'a.sh', script: 'true' }] }] }
  const transcript = []
  await testLesson(own, { only: 'wrong', log: (text) => transcript.push(text) })
  expect(transcript.join()).toContain('not ok - first\n    The file done does not exist yet.\nnot ok - second')
  await expect(
    testLesson({ ...own, folder: join(builtInFolder(), 'repairs', 'a') }, { only: 'wrong' }),
  ).rejects.toThrow('does not say what it found after the wrong answer a.sh: second')
})

test('a built-in exam task fails for a line without a sentence, before any work and after a wrong answer', async () => {
  const verify = `. /opt/orrery/lesson.sh; show_expected; check first test -f done`
  const steps = [{ ...step, verify, wrong: [{ file: 'a.sh', script: 'true' }] }]
  const task = { ...lesson, kind: 'exam', folder: join(builtInFolder(), 'exam', 'a'), steps }
  await expect(testLesson(task, { only: 'solution' })).rejects.toThrow('what it found before any work: first')
  await expect(testLesson(task, { only: 'wrong' })).rejects.toThrow('after the wrong answer a.sh: first')
})

test("a built-in repair fails for a tool's raw error, also before any work", async () => {
  const verify = `. /opt/orrery/lesson.sh; check first kubectl get pv/`
  const builtIn = { ...lesson, kind: 'repair', folder: join(builtInFolder(), 'a'), steps: [{ ...step, verify }] }
  await expect(testLesson(builtIn)).rejects.toThrow('before any work: first (The check got this error: ')
})

test('a session sets each page up once, in order, and a skipped step leaves it incomplete', () =>
  withHeadlessCluster(lesson.spec, async (run) => {
    const content = Buffer.alloc(2 ** 20, 0xfe)
    const assets = [{ machine: '', path: "/root/it's $HOME", content }]
    const intro = {
      text: 'Hi',
      foreground: 'until [ -f set ]; do sleep 1; done; cat it*HOME | wc -c',
      background: 'sleep 5; touch set',
    }
    const steps = [{ ...step, background: 'echo once >> runs' }]
    const saved: unknown[] = []
    const runner = new LessonRunner(run)
    const session = new LessonSession({ ...lesson, assets, intro, steps }, runner, {
      onChange: () => {},
      onProgress: (progress) => saved.push(progress),
    })
    await session.start(Promise.resolve())
    expect(session.state).toMatchObject({ error: undefined, page: { setup: { output: `${content.length}` } } })
    await expect(session.goTo(2)).rejects.toThrow('in order')
    await session.goTo(1)
    await session.goTo(2)
    expect(session.state.completed).toBe(false)
    await session.goTo(1)
    expect(session.state.page.check).toBe('manual')
    expect((await runner.script('etcdctl get none && touch done; cat runs')).output).toBe('once')
    await session.check(true)
    expect(saved.at(-1)).toMatchObject({ passedSteps: 1, completed: true })
  }))

test('only a script that reaches its limit is said to have timed out', () =>
  withHeadlessCluster(lesson.spec, async (run) => {
    const runner = new LessonRunner(run)
    const timedOut = "a\nTimed out. The script's limit is 3 seconds."
    expect(await runner.script('echo a; sleep 9', 3)).toEqual({ exitCode: 124, output: timedOut })
    expect(await runner.script('trap "" TERM; echo a; sleep 60', 3)).toEqual({ exitCode: 137, output: timedOut })
    expect(await runner.script('echo a; timeout 1 sleep 9', 3)).toEqual({ exitCode: 124, output: 'a' })
    expect(await runner.script('echo a; kill -9 $$', 3)).toEqual({
      exitCode: 137,
      output: 'a\nThe script or its last command was killed.',
    })
  }))
