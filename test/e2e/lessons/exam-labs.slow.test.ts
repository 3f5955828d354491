import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { CurrentLab } from '../../../main/lab/lifecycle/current-lab.ts'
import { Lab } from '../../../main/lab/lifecycle/lab.ts'
import { ExamAttempt } from '../../../main/lab/lessons/exam/attempt.ts'
import type { PlannedTask } from '../../../main/lab/lessons/exam/plan.ts'
import { ExamStore } from '../../../main/lab/lessons/exam/store.ts'
import { fixturePlan } from '../../../main/lab/lessons/exam/testing/fixtures.ts'
import { runnerOf } from '../../../main/lab/lessons/attempts/lesson-lab.ts'
import { lessonSpec } from '../../../main/lab/lessons/format/lesson.ts'
import { until } from '../../support/until.ts'
import { root } from '../support/lab-process.ts'

/** A restart empties /run, and keeps /opt. */
const verify = `. /opt/orrery/lesson.sh
check 'in memory' test -f /run/answer
check 'on disk' test -f /opt/answer
check 'later' test -f /opt/later
`

/** An exam that may run two clusters at a time. */
function setUp(tasks: readonly Partial<PlannedTask>[]) {
  const home = mkdtempSync(join(tmpdir(), 'orrery-e2e-'))
  const options = { name: 'own', home, product: root, host: 'server', port: 0, speed: 1, launchedAt: 0 } as const
  const current = new CurrentLab(new Lab({ ...options, spec: lessonSpec(0), ephemeral: true }), () => {})
  onTestFinished(async () => {
    await current.close()
    rmSync(home, { recursive: true, force: true })
  })
  const store = new ExamStore(home)
  const id = store.create(fixturePlan(tasks))
  const labs = new Set<Lab>()
  const threads = { max: 0 }
  current.onChange(() => {
    labs.add(current.lab)
    threads.max = Math.max(threads.max, [...labs].filter(({ bridge }) => bridge).length)
  })
  const resume = () => new ExamAttempt(id, { current, store, loadedMax: 2, onChange() {} })
  const open = async (exam: ExamAttempt, number: number) => {
    await exam.open(number)
    await until('the task is set up', 100_000, () => exam.session?.phase !== 'preparing')
    return exam.session!
  }
  const work = async (exam: ExamAttempt, number: number, script: string) => {
    await open(exam, number)
    exam.noteInput()
    return (await runnerOf(current.lab).script(script)).output
  }
  const passed = () => store.result(id).tasks.map(({ checks }) => checks.filter((c) => c.passed).map((c) => c.text))
  const lost = () => store.result(id).tasks.map(({ checks }) => checks.filter((c) => !c.passed))
  return { current, threads, resume, open, work, passed, lost }
}

test('stopping the least recently used cluster, or leaving the exam, costs no points', async () => {
  const { current, threads, resume, work, passed } = setUp([{ verify }, { verify }, { verify }])
  const first = resume()
  for (const number of [1, 2, 3]) await work(first, number, 'touch /run/answer /opt/answer')
  const left = await work(first, 1, 'ls /run/answer /opt/answer; rm /opt/answer; touch /opt/later')
  expect(left).toMatch(/run\/answer.*No such file.*^\/opt\/answer$/ms)
  await current.closeTemporary()
  expect(first.session).toBeUndefined()
  await resume().finish()
  expect(passed()).toEqual([
    ['in memory', 'later'],
    ['in memory', 'on disk'],
    ['in memory', 'on disk'],
  ])
  expect(threads.max).toBe(2)
})

test('a task that is started from disk keeps its stopped kubelet, and runs its resume script', async () => {
  const { current, resume, work } = setUp([{ verify, resume: 'echo restored > /run/clue' }])
  const first = resume()
  await work(first, 1, 'systemctl stop kubelet; sleep 5')
  const state = join(dirname(current.lab.folder), 'state.json')
  await until('the outage is saved', 60_000, () => readFileSync(state, 'utf8').includes('"kubelet"'))
  await current.closeTemporary()
  expect(await work(resume(), 1, 'systemctl is-active kubelet; cat /run/clue')).toBe('inactive\nrestored')
})

test('a failed setup stops the clock and reveals nothing, and a reset discards the work', async () => {
  const { resume, open, work, passed } = setUp([{ background: 'echo SECRET; exit 3' }, { verify }])
  const exam = resume()
  expect(await open(exam, 1)).toMatchObject({
    phase: 'failed',
    error: 'the background script exited with 3',
    remainingMs: 1_800_000,
    endsAt: undefined,
  })
  await work(exam, 2, 'touch /opt/answer')
  await exam.resetTask()
  await work(exam, 2, 'touch /opt/later')
  await exam.finish()
  expect(passed()).toEqual([[], ['later']])
})

const site = {
  background: `kubectl create deployment web --image=nginx
    kubectl expose deployment web --port=80
    kubectl rollout status deployment/web`,
  verify: `. /opt/orrery/lesson.sh
check 'web serves a page' prints . responds web 80
check 'the answer is given' test -f /opt/answer
`,
  solution: 'touch /opt/answer',
  replacePods: true,
}
/** The running pod keeps serving, and its replacement is refused. */
const blocksNewPods = 'touch /opt/answer; kubectl create quota none --hard=pods=0'

test('once the exam has ended, a full score loses a point if it does not outlast its pods', async () => {
  const { threads, resume, work, lost } = setUp([site, site, { ...site, replacePods: undefined }])
  const exam = resume()
  // The first cluster is stopped to make room, and the last task stands for an exam of an earlier release.
  await work(exam, 1, blocksNewPods)
  await work(exam, 2, site.solution)
  await work(exam, 3, blocksNewPods)
  await exam.finish()
  const found = 'With new pods, “web serves a page” fails. Service web has no endpoints, so no pod gets its requests.'
  const marked = found.replace('Service web', 'Service `web`')
  expect(lost()).toEqual([
    [{ text: 'The answer holds once its pods are replaced', passed: false, guard: true, found, marked }],
    [],
    [],
  ])
  expect(threads.max).toBe(2)
})

test('what the restart of a stopped cluster takes is not blamed on its new pods', async () => {
  const inMemory = { ...site, verify: site.verify.replace('/opt/answer', '/run/answer'), solution: 'touch /run/answer' }
  const { current, resume, work, lost } = setUp([inMemory])
  await work(resume(), 1, inMemory.solution)
  await current.closeTemporary()
  await resume().finish()
  expect(lost()).toEqual([[]])
})

test('new pods cost nothing if the solution does not outlast them either', async () => {
  const solution = 'kubectl get pods -o name > /opt/answer'
  const verify = `. /opt/orrery/lesson.sh\ncheck 'the pod is named' kubectl get "$(cat /opt/answer)"`
  const { resume, work, lost } = setUp([{ ...site, solution, verify }])
  const exam = resume()
  await work(exam, 1, solution)
  await exam.finish()
  expect(lost()).toEqual([[]])
})
