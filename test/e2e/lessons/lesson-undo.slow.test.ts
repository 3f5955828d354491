import { once } from 'node:events'
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { ExamStore } from '../../../main/lab/lessons/exam/store.ts'
import { fixturePlan } from '../../../main/lab/lessons/exam/testing/fixtures.ts'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import type { LessonState } from '../../../preload/contract/lessons.ts'
import { runInSequence } from '../../support/sequence.ts'
import { until } from '../../support/until.ts'
import { axeViolations } from '../support/accessibility.ts'
import { button, region, runInPalette, skip, typeCommand } from '../branches/branch-story.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { launchBrowser } from '../support/browser.ts'
import { ExamTerminal } from './exam-client.ts'
import { startLab, type LabProcess } from '../support/lab-process.ts'
import { writeLesson } from './undo-lesson.ts'
import { chooseForBranch } from '../support/frame.ts'

const home = mkdtempSync(join(tmpdir(), 'orrery-e2e-'))
const folder = writeLesson(join(home, 'lesson'))
let lab: LabProcess
let bridge: Bridge

async function launch(): Promise<void> {
  lab = await startLab(['--ephemeral', '--no-open', '--nodes', '0'], { home })
  bridge = await connectBridge(lab.facts.window!)
}

function lessonState(): Promise<LessonState> {
  return new Promise((resolve, reject) => {
    const stop = bridge.listen('lesson.state', null, (state) => {
      if (state?.phase === 'ready') resolve((stop(), state))
      if (state?.phase === 'failed') reject(new Error(state.error))
    })
  })
}

const run = async (command: string) => (await ExamTerminal.open(bridge)).run(command)
const passes = async () => (
  await bridge.call('lesson.check', { live: true }),
  (await lessonState()).page.result?.passed
)
const savedFolders = () => readdirSync(join(home, 'lesson-labs')).filter((name) => name.startsWith('attempt-'))
const progressOf = (id: string) => JSON.parse(readFileSync(join(home, 'lesson-progress.json'), 'utf8')).lessons[id]

async function before(text: string) {
  const command = (await bridge.call('branch.commands', null)).find((each) => each.text === text)!
  return { point: { type: 'exact', ...command.before } as const, label: `before ${text}` }
}

runInSequence()

beforeAll(launch)
afterAll(async () => {
  await lab?.stop()
  rmSync(home, { recursive: true, force: true })
})

test('a lesson goes back with its page and checks, also after a crash, and loses nothing on a refusal', async () => {
  await expect(bridge.call('lesson.goBack', { point: { type: 'now' } })).rejects.toThrow('no lesson is open')
  await bridge.call('lesson.open', { folder })
  await lessonState()
  await run('echo kept > note')
  await run('kubectl create configmap one')
  expect(await passes()).toBe(true)
  await bridge.call('lesson.goTo', { pageIndex: 1 })
  await bridge.call('lesson.reveal', { help: 'hint' })
  await run('rm note')
  const folders = savedFolders()

  const early = await bridge.call('lesson.goBack', { point: { type: 'time', time: 0 } })
  expect(early).toMatchObject({ reason: 'out-of-range', message: expect.stringContaining('not ready') })
  const cancelled = bridge.call('lesson.goBack', await before('rm note'))
  await bridge.call('branch.cancel', null)
  expect(await cancelled).toMatchObject({ reason: 'cancelled' })
  expect([savedFolders(), await run('cat note')]).toEqual([folders, expect.stringContaining('No such file')])

  expect(await bridge.call('lesson.goBack', await before('rm note'))).toBeNull()
  expect(await lessonState()).toMatchObject({ pageIndex: 1, saved: true, page: { hintsShown: 1 } })
  expect(await run('cat note setups')).toMatch(/^kept\nsecond\nroot/)

  expect(await bridge.call('lesson.goBack', await before('kubectl create configmap one'))).toBeNull()
  expect([(await lessonState()).pageIndex, await passes()]).toEqual([0, false])
  expect(progressOf(folder)).toMatchObject({ attemptCount: 1, attempts: [{ passedSteps: 1, hints: 1 }] })
  await bridge.call('lesson.skipTime', { seconds: 60 })
  await run('kubectl create configmap other')
  expect(savedFolders()).toHaveLength(1)

  lab.child.kill('SIGKILL')
  await once(lab.child, 'exit')
  await launch()
  await bridge.call('lesson.continue', { id: folder })
  expect((await lessonState()).pageIndex).toBe(0)
  const found = await run('cat note setups; kubectl get configmaps -o name')
  expect(found).toMatch(/^kept\ncat: setups: No such.*\nconfigmap\/kube-root-ca.crt\nconfigmap\/other\nroot/)

  await run('kubectl delete configmap other')
  expect(await bridge.call('lesson.goBack', await before('kubectl delete configmap other'))).toBeNull()
  await run('kubectl create configmap one')
  expect(await passes()).toBe(true)
  await bridge.call('lesson.goTo', { pageIndex: 1 })
  expect((await lessonState()).page.hintsShown).toBe(1)
  expect(await run('cat setups; kubectl get configmap other -o name')).toMatch(/^second\nconfigmap\/other\n/)

  // Continue opens the side that was shown.
  await run('rm note')
  expect(await bridge.call('branch.create', await before('rm note'))).toBeNull()
  await bridge.call('branch.show', { side: 'original' })
  await bridge.call('lesson.close', null)
  expect(savedFolders()).toHaveLength(1)
  await bridge.call('lesson.continue', { id: folder })
  await lessonState()
  expect(await run('cat note')).toContain('No such file')
}, 240_000)

test('a long lesson goes back through its trailing replay, which is then stored like any attempt', async () => {
  const long = writeLesson(join(home, 'long'))
  await bridge.call('lesson.open', { folder: long })
  await lessonState()
  await skip(bridge, 660_000)
  await run('kubectl create configmap kept')
  const seen = savedFolders()
  const nextTrail = async (): Promise<string> => {
    const find = () => savedFolders().find((name) => !seen.includes(name))
    await until('a trailing replay', 60_000, () => find() !== undefined)
    seen.push(find()!)
    return seen.at(-1)!
  }
  onTestFinished(bridge.listen('branch.state', null, () => {}))
  const trail = await nextTrail()
  await run('kubectl delete configmap kept')
  expect(await bridge.call('lesson.goBack', await before('kubectl delete configmap kept'))).toBeNull()
  expect(readdirSync(join(home, 'lesson-labs', trail))).toContain('attempt.json')

  const unused = await nextTrail()
  await bridge.call('lesson.close', null)
  await until('the unused replay to be removed', 25_000, () => !savedFolders().includes(unused))
  await bridge.call('lesson.continue', { id: long })
  await lessonState()
  expect(await run('kubectl get configmap kept -o name')).toContain('configmap/kept')
}, 240_000)

test('an incident goes back only if the learner gives up its score', async () => {
  const incident = writeLesson(join(home, 'incident'), 'incident')
  await bridge.call('lesson.open', { folder: incident })
  await lessonState()
  await run('kubectl delete service web')
  const request = await before('kubectl delete service web')
  await expect(bridge.call('lesson.goBack', request)).rejects.toThrow('unscored')
  await expect(bridge.call('branch.create', request)).rejects.toThrow('unscored')
  expect(await bridge.call('lesson.goBack', { ...request, unscored: true })).toBeNull()
  await run('kubectl create configmap one')
  await until('the repair holds', 60_000, async () => (await skip(bridge, 3_000), passes()))
  expect((await lessonState()).incident).toEqual({ rate: 1, hold: 2, unscored: true })
  const { completed, bestScore, attempts } = progressOf(incident)
  expect([completed, bestScore, attempts[0].score]).toEqual([true, undefined, undefined])
}, 120_000)

test('an incident that was left continues with its cluster and new traffic, and without a score', async () => {
  const incident = writeLesson(join(home, 'left-incident'), 'incident')
  await bridge.call('lesson.open', { folder: incident })
  await lessonState()
  await run('kubectl create configmap one')
  await bridge.call('lesson.close', null)
  await bridge.call('lesson.continue', { id: incident })
  await lessonState()
  await until('the repair holds', 60_000, async () => (await skip(bridge, 3_000), passes()))
  expect((await lessonState()).incident).toEqual({ rate: 1, hold: 2, unscored: true })
}, 240_000)

test('the lesson on branches can be followed in the window', async () => {
  const browser = await launchBrowser()
  onTestFinished(() => browser.close())
  await bridge.call('lesson.open', { id: 'tour/13-branches' })
  await lessonState()
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' })
  page.setDefaultTimeout(60_000)
  const errors: string[] = []
  page.on('pageerror', (error) => errors.push(error.message))
  await page.goto(lab.facts.window!)
  const panel = page.getByRole('complementary', { name: 'Lesson' })
  const shot = async (name: string) => {
    if (process.env.ORRERY_SCREENSHOTS)
      await page.screenshot({ path: join(process.env.ORRERY_SCREENSHOTS, `undo-${name}.png`) })
  }
  const finishStep = async () => {
    await until('the step passes', 90_000, async () => (await skip(bridge, 5_000), passes()))
    await button(panel, 'Continue').click()
  }

  await runInPalette(page, 'Send traffic to Service web')
  await button(page.getByRole('dialog'), 'Start').click()
  await finishStep()
  await typeCommand(page, 'kubectl delete pods -l app=web', 'deleted')
  await finishStep()
  await panel.getByText('Pods were deleted in this cluster').first().waitFor()
  expect(await button(page, /^Go back/).count()).toBe(1)
  // Neither changes anything, so the dialog preselects the deletion.
  await typeCommand(page, 'kubectl delete service nope', 'NotFound')
  await typeCommand(page, 'ls /etc/kubernetes', 'manifests')
  await shot('mistake')

  await button(panel, 'Go back…').press('Enter')
  await page.getByRole('radio', { name: /kubectl delete pods/, checked: true }).waitFor()
  expect(await axeViolations(page, '.confirm-dialog', {})).toEqual([])
  await shot('dialog')
  await button(page.getByRole('alertdialog'), 'Branch instead').click()
  await region(page, 'Branch').waitFor()
  await panel.getByText('Step 3 of 5').waitFor()
  await finishStep()
  await typeCommand(page, 'kubectl rollout restart deployment/web', 'restarted')
  await finishStep()
  await shot('branch')
  const { traffic } = await bridge.call('branch.compare', {})
  expect(traffic.runs.map(({ original, branch }) => [original!.summary.failed > 0, branch!.summary.failed])).toEqual([
    [true, 0],
  ])
  await chooseForBranch(page, 'Compare')
  await region(page, 'Objects').getByText('restartedAt').first().waitFor()
  await shot('compare')

  await chooseForBranch(page, 'Keep')
  await button(page.getByRole('alertdialog'), 'Keep').click()
  await region(page, 'Branch').waitFor({ state: 'detached' })
  await button(panel, 'Go back…').click()
  await page.getByRole('radio', { name: /kubectl rollout/, checked: true }).waitFor()
  await button(page.getByRole('alertdialog'), 'Go back').click()
  await panel.getByText('You went back to before kubectl rollout').waitFor()
  await panel.getByText('No restart of web has been requested').first().waitFor()
  await shot('back')
  expect(errors).toEqual([])
}, 300_000)

test('an exam can neither go back nor branch', async () => {
  await bridge.call('exam.resume', { id: new ExamStore(home).create(fixturePlan([{ weight: 100 }])) })
  const request = { point: { type: 'now' }, unscored: true } as const
  await expect(bridge.call('lesson.goBack', request)).rejects.toThrow('end the exam first')
  await expect(bridge.call('branch.create', request)).rejects.toThrow('an exam cannot go back or branch')
})
