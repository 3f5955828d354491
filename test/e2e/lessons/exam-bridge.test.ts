import { once } from 'node:events'
import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { examPool, planExam } from '../../../main/lab/lessons/exam/plan.ts'
import { scoreExam } from '../../../main/lab/lessons/exam/score.ts'
import { ExamStore } from '../../../main/lab/lessons/exam/store.ts'
import { fixturePlan } from '../../../main/lab/lessons/exam/testing/fixtures.ts'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import type { LessonState } from '../../../preload/contract/lessons.ts'
import { until } from '../../support/until.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { examPhase, ExamTerminal, openTask } from './exam-client.ts'
import { startLab, type LabProcess } from '../support/lab-process.ts'

const home = mkdtempSync(join(tmpdir(), 'orrery-e2e-'))
const store = new ExamStore(home)
const id = store.create(fixturePlan([{ weight: 50 }, { weight: 30 }, { weight: 20 }]))
const sent: unknown[] = []
let lab: LabProcess
let bridge: Bridge

async function launch(): Promise<void> {
  lab = await startLab(['--lab', 'own', '--no-open', '--nodes', '0'], { home })
  bridge = await connectBridge(lab.facts.window!)
  for (const name of ['exam.state', 'lesson.state', 'lab.state'] as const) {
    bridge.listen(name, null, (state) => sent.push(state))
  }
}

function lessonState(): Promise<LessonState | null> {
  return new Promise((resolve) => {
    const stop = bridge.listen('lesson.state', null, (state) => (stop(), resolve(state)))
  })
}

beforeAll(launch)
afterAll(async () => {
  await lab?.stop()
  rmSync(home, { recursive: true, force: true })
})

test("terminals start on a jump host without kubectl, and ssh reaches the task's cluster", async () => {
  await bridge.call('exam.resume', { id })
  expect(await examPhase(bridge)).toMatchObject({ taskNumber: 1, question: 'Question 1' })
  const terminal = await ExamTerminal.open(bridge)
  expect(await terminal.run('kubectl get nodes')).toMatch(/kubectl: command not found\nroot@base:~# $/)
  expect(await terminal.run('ssh controlplane')).toMatch(/root@controlplane:~# $/)
  expect(await terminal.run('ls workspace; kubectl create configmap answer')).toMatch(/^configmap\/answer created/)
  expect(await terminal.run('exit')).toMatch(/Connection to controlplane closed.\nroot@base:~# $/)
  const size = { columns: 80, rows: 24 }
  await expect(bridge.call('terminal.open', { target: { kind: 'shell' }, ...size })).rejects.toThrow('use ssh')
})

test('each task has its own cluster, and keeps its work and its shell', async () => {
  await bridge.call('exam.postpone', null)
  expect((await examPhase(bridge)).tasks).toMatchObject([{ flagged: true }, { opened: true }, { opened: false }])
  const second = await ExamTerminal.open(bridge)
  await second.run('ssh controlplane')
  expect(await second.run('kubectl get configmap answer')).toContain('NotFound')
  await second.run('WHERE=here; kubectl create configmap answer; touch /opt/answer')
  await openTask(bridge, 1)
  expect((await ExamTerminal.open(bridge)).text).toContain('configmap/answer created')
  await openTask(bridge, 2)
  expect(await (await ExamTerminal.open(bridge)).run('echo "($WHERE)"')).toContain('(here)')
})

test("a note shows in the terminal, but the lab's list stays empty, since it could reveal the task's set-up", async () => {
  expect(await (await ExamTerminal.open(bridge)).run('tar --multi-volume')).toContain('is not simulated')
  const list = await new Promise((resolve) => {
    const stop = bridge.listen('observe.notes', null, (notes) => (stop(), resolve(notes)))
  })
  expect(list).toEqual({ entries: [], dropped: 0 })
})

test('an exam has no hints', async () => {
  const states: unknown[] = []
  const stop = bridge.listen('hints.state', null, (state) => states.push(state))
  const terminal = await ExamTerminal.open(bridge)
  expect(await terminal.run('ecoh hello')).toContain('command not found')
  await terminal.run('true')
  stop()
  expect(states).toEqual([{ recent: [] }])
})

test('invalid requests, and anything that would leave or reveal the exam, are refused', async () => {
  await expect(bridge.call('exam.open', { number: 4 })).rejects.toThrow('from 1 to 3')
  await expect(bridge.call('exam.setNotes', { text: 'x'.repeat(100_001) })).rejects.toThrow('at most 100000')
  await expect(bridge.call('exam.discard', { id })).rejects.toThrow('this exam is open')
  await expect(bridge.call('exam.discard', { id: '../labs' })).rejects.toThrow('not the ID of an exam')
  await expect(bridge.call('exam.review', { id })).rejects.toThrow('end the exam first')
  await expect(bridge.call('lesson.openDrill', { seed: 1 })).rejects.toThrow('end the exam first')
  const labs = await bridge.call('lab.list', null)
  expect(labs.map(({ name, usedBy }) => [name, usedBy])).toEqual([['own', undefined]])
})

test('an exam survives kill -9 with its work, flags, notes and time', async () => {
  await bridge.call('exam.setNotes', { text: 'task 1: the file' })
  const before = await examPhase(bridge)
  await bridge.call('exam.flag', { number: 3, flagged: true })
  lab.child.kill('SIGKILL')
  await once(lab.child, 'exit')
  await launch()
  const { unfinished } = await bridge.call('exam.list', null)
  expect(unfinished).toMatchObject([{ id, taskCount: 3, openedCount: 2 }])
  expect(unfinished[0]!.remainingMs).toBeLessThanOrEqual(before.remainingMs)
  await bridge.call('exam.resume', { id })
  const after = await examPhase(bridge)
  expect(sent).toContainEqual(expect.objectContaining({ phase: 'preparing', remainingMs: unfinished[0]!.remainingMs }))
  expect(after).toMatchObject({ taskNumber: 2, notes: 'task 1: the file' })
  expect(after.tasks.map(({ flagged }) => flagged)).toEqual([true, false, true])
  const terminal = await ExamTerminal.open(bridge)
  await terminal.run('ssh controlplane')
  expect(await terminal.run('ls /opt; kubectl get configmap -o name; history')).toMatch(
    /^answer.*configmap\/answer.*WHERE=here/s,
  )
  await terminal.run('kubectl delete secret keep')
})

test('the end gives partial credit, and only then titles, checks and solutions', async () => {
  await bridge.call('exam.submit', null)
  await examPhase(bridge)
  expect((await lessonState())?.exam).toMatchObject({ taskNumber: 3, taskCount: 3, tasksLeft: 2, busy: false })
  expect(JSON.stringify([sent, await bridge.call('exam.list', null)])).not.toContain('SECRET')
  await bridge.call('exam.finish', null)
  await examPhase(bridge, 'finished')
  const { tasks, ...review } = await bridge.call('exam.review', { id })
  expect(tasks.map(({ points, pointsMax }) => `${points}/${pointsMax}`)).toEqual(['1/2', '1/2', '0/2'])
  expect(tasks[0]).toMatchObject({ question: 'Question 1', solution: '# SECRET solution', debrief: 'SECRET debrief' })
  expect(tasks[0]!.commands.map(({ host, command }) => `${host}: ${command}`)).toEqual([
    'base: kubectl get nodes',
    'base: ssh controlplane',
    'controlplane: ls workspace; kubectl create configmap answer',
    'controlplane: exit',
  ])
  expect(tasks[1]!.checks.at(-1)).toEqual({
    text: 'SECRET: the Secret is kept',
    passed: false,
    guard: true,
    found: 'There is no Secret keep.',
    marked: 'There is no Secret `keep`.',
  })
  expect(review).toMatchObject({ percent: 40, passed: false, notes: 'task 1: the file' })
  expect((await lessonState())?.exam?.result?.percent).toBe(40)
  expect(readdirSync(join(home, 'exams')).sort()).toEqual([`${id}.json`, 'locks'])
  await expect(bridge.call('exam.submit', null)).rejects.toThrow('the exam has ended')
  await bridge.call('lesson.close', null)
  expect(await lessonState()).toBeNull()
  expect((await bridge.call('lesson.list', null)).lastExam?.percent).toBe(40)
})

test('the exam ends when its time is up, and lists the points of a task that was never opened', async () => {
  const computed = '. /opt/orrery/lesson.sh; for n in 1 2; do check "file $n exists" test -f /opt/$n; done'
  const timed = store.create(fixturePlan([{}, { verify: computed }], 0.01))
  await bridge.call('exam.resume', { id: timed })
  await examPhase(bridge, 'finished')
  expect((await bridge.call('exam.review', { id: timed })).tasks[1]).toMatchObject({
    opened: false,
    points: 0,
    checks: [1, 2].map((n) => ({ text: `file ${n} exists`, passed: false })),
  })
})

test('a task of a finished exam opens as a lesson with the same parameters', async () => {
  const plan = planExam({ curriculum: 'cka', length: 'short', seed: 7 }, examPool())
  const finished = store.create(plan)
  const grades = plan.tasks.map(() => ({ checks: [] }))
  store.saveResult(finished, scoreExam(plan, store.read(finished).state, grades))
  await bridge.call('exam.retry', { id: finished, number: 2 })
  const state = await lessonState()
  expect(state).toMatchObject({ id: plan.tasks[1]!.id, kind: 'task', page: { solution: plan.tasks[1]!.solution } })
  expect(state?.page.text).toContain(plan.tasks[1]!.question)
  expect(state?.exam).toBeUndefined()
  await until('the task is set up', 60_000, async () => (await lessonState())?.phase === 'ready')
  expect(await bridge.call('lesson.goBack', { point: { type: 'now' } })).toBeNull()
  expect(await lessonState()).toMatchObject({ id: state!.id, phase: 'ready', page: { text: state!.page.text } })
})
