import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { ExamStore } from '../../../main/lab/lessons/exam/store.ts'
import { fixturePlan } from '../../../main/lab/lessons/exam/testing/fixtures.ts'
import type { BranchState } from '../../../preload/contract/branch.ts'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import type { LabState } from '../../../preload/contract/lab.ts'
import type { LessonState } from '../../../preload/contract/lessons.ts'
import type { EventOf, Streams } from '../../../preload/contract/services.ts'
import { runInSequence } from '../../support/sequence.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { orrery, startLab, type LabProcess } from '../support/lab-process.ts'
import { examPhase, ExamTerminal } from './exam-client.ts'
import { writeLesson } from './undo-lesson.ts'

const home = mkdtempSync(join(tmpdir(), 'orrery-e2e-'))
const folder = writeLesson(join(home, 'lesson'))
const now = { point: { type: 'now' } } as const
let lab: LabProcess
let bridge: Bridge

async function launch(): Promise<void> {
  lab = await startLab(['--lab', 'own', '--no-open', '--nodes', '0'], { home })
  bridge = await connectBridge(lab.facts.window!)
}

function stateOf<N extends 'lab.state' | 'lesson.state' | 'branch.state'>(
  name: N,
  isWanted: (state: EventOf<Streams[N]>) => boolean = () => true,
): Promise<EventOf<Streams[N]>> {
  return new Promise((resolve) => {
    const stop = bridge.listen(name, null as never, (state) => isWanted(state) && resolve((stop(), state)))
  })
}
const readyLesson = async (): Promise<LessonState> =>
  (await stateOf('lesson.state', (state) => state?.phase === 'ready'))!
const readyLab = (): Promise<LabState> => stateOf('lab.state', ({ phase }) => phase === 'ready')
const branchState = (): Promise<BranchState> => stateOf('branch.state')
const run = async (command: string): Promise<string> => (await ExamTerminal.open(bridge)).run(command)
const newest = async () => (await bridge.call('trash.list', null)).entries[0]!
const undo = async () => bridge.call('trash.bringBack', { id: (await newest()).id })
const bringBackByCommand = (id: string) => orrery(['lab', 'bring-back', id], { ORRERY_HOME: home })

runInSequence()

beforeAll(launch)
afterAll(async () => {
  await lab?.stop()
  rmSync(home, { recursive: true, force: true })
})

test("a lesson's restart is undone at once, and by the command after a quit", async () => {
  await bridge.call('lesson.open', { folder })
  await readyLesson()
  expect(await readyLab()).toMatchObject({ ephemeral: true })
  expect(await readyLab()).not.toHaveProperty('ownIsEphemeral')
  await run('echo mine > note; kubectl create configmap one')
  await bridge.call('lesson.check', { live: true })
  await bridge.call('lesson.goTo', { pageIndex: 1 })

  await bridge.call('lesson.restart', null)
  expect((await newest()).title).toBe('Lesson "Undo" at Step 2 of 2, before its restart')
  // The new attempt is still being set up.
  await undo()
  expect((await readyLesson()).pageIndex).toBe(1)
  expect(await run('cat note; kubectl get cm one -o name')).toContain('mine\nconfigmap/one')

  await bridge.call('lesson.restart', null)
  const { id } = await newest()
  expect((await readyLesson()).pageIndex).toBe(0)
  expect((await bringBackByCommand(id)).stderr).toContain('lesson "Undo" is open in Orrery')
  await lab.stop()
  expect((await bringBackByCommand(id)).stdout).toContain('lesson "Undo" is back at Step 2 of 2')
  await launch()
  expect((await newest()).title).toBe('Lesson "Undo" at Step 1 of 2')
  await bridge.call('lesson.continue', { id: folder })
  expect((await readyLesson()).pageIndex).toBe(1)
  expect(await run('cat note')).toContain('mine')
})

test('going back is undone, and a quit keeps both sides of a lesson', async () => {
  await run('echo later > note')
  const [command] = await bridge.call('branch.commands', null)
  expect(await bridge.call('lesson.goBack', { point: { type: 'exact', ...command!.before } })).toBeNull()
  expect(await run('cat note')).toContain('mine')
  expect((await newest()).title).toContain('before you went back')
  await undo()
  await readyLesson()
  expect(await run('cat note')).toContain('later')

  expect(await bridge.call('branch.create', now)).toBeNull()
  await run('echo branched > note')
  await bridge.call('branch.show', { side: 'original' })
  await lab.stop()
  await launch()
  expect((await newest()).title).toContain('on the other side of its branch')
  await bridge.call('lesson.continue', { id: folder })
  await readyLesson()
  expect(await run('cat note')).toContain('later')
  await undo()
  await readyLesson()
  expect(await run('cat note')).toContain('branched')
  await bridge.call('lesson.close', null)
})

test("a task's reset and an exam's deletion are undone", async () => {
  const id = new ExamStore(home).create(fixturePlan([{}]))
  await bridge.call('exam.resume', { id })
  await examPhase(bridge)
  await run('echo answer > /root/note')
  await bridge.call('exam.setNotes', { text: 'my notes' })
  await bridge.call('exam.resetTask', null)
  const task = await newest()
  await examPhase(bridge)
  expect(await run('cat /root/note')).toContain('No such file')
  await run('echo second > /root/note')

  const { undo: second } = await bridge.call('trash.bringBack', { id: task.id })
  await examPhase(bridge)
  expect(await run('cat /root/note')).toContain('answer')

  await bridge.call('exam.close', null)
  await bridge.call('exam.discard', { id })
  await expect(bridge.call('trash.bringBack', { id: second! })).rejects.toThrow('bring that exam back first')
  await undo()
  await bridge.call('trash.bringBack', { id: second! })
  await bridge.call('exam.resume', { id })
  expect((await examPhase(bridge)).notes).toBe('my notes')
  expect(await run('cat /root/note')).toContain('second')
  await bridge.call('exam.close', null)
})

test('a replaced or discarded branch comes back as a lab, and a quit saves the open one', async () => {
  const mark = (name: string) => run(`kubectl create cm ${name}; echo ${name} > ~/workspace/mark`)
  await bridge.call('branch.create', now)
  await mark('replaced')
  await bridge.call('branch.show', { side: 'original' })
  await bridge.call('branch.create', { ...now, replace: true })
  const replaced = await newest()
  await mark('discarded')
  await bridge.call('branch.discard', null)
  const discarded = await newest()
  await bridge.call('branch.create', now)
  await mark('open')
  expect(await lab.stop()).toBe(0)

  await launch()
  expect([(await branchState()).keptAs, (await branchState()).keptAs]).toEqual(['own-branch', undefined])
  const labs = {
    open: 'own-branch',
    replaced: (await bridge.call('trash.bringBack', { id: replaced.id })).lab!,
    discarded: (await bridge.call('trash.bringBack', { id: discarded.id })).lab!,
  }
  expect(await run('kubectl get cm -o name')).not.toMatch(/open|replaced|discarded/)
  for (const [mark, name] of Object.entries(labs)) {
    await bridge.call('lab.switch', { name })
    await readyLab()
    expect(await run(`cat ~/workspace/mark; kubectl get cm ${mark} -o name`)).toContain(`${mark}\nconfigmap/${mark}`)
  }
})
