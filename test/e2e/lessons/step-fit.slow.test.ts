import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import type { PageState } from '../../../main/lab/lessons/attempts/place.ts'
import { LessonSession } from '../../../main/lab/lessons/attempts/session.ts'
import { builtInLesson } from '../../../main/lab/lessons/format/catalogue.ts'
import type { Lesson, Step } from '../../../main/lab/lessons/format/lesson.ts'
import { readPathsFile } from '../../../main/lab/lessons/progress/study-paths.ts'
import type { LessonRunner } from '../../../main/lab/lessons/runner/runner.ts'
import type { WindowFrame } from '../../../preload/contract/frames.ts'
import type { CheckResult, LessonState } from '../../../preload/contract/lessons.ts'
import { foundationsPath } from '../../../preload/contract/study.ts'
import { runInSequence } from '../../support/sequence.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { launchBrowser } from '../support/browser.ts'
import { startLab, type LabProcess } from '../support/lab-process.ts'
import { hiddenPx } from './hidden-pixels.ts'

vi.setConfig({ testTimeout: 120_000, hookTimeout: 180_000 })

// The guide has a panel of its own, which guide.slow.test.ts measures.
const lessons = readPathsFile()
  .find(({ id }) => id === foundationsPath)!
  .sections.flatMap((section) => section.lessons.map(builtInLesson))
  .filter(({ presentation }) => presentation !== 'guide')
/** Two lines, as long as a check's usual advice. */
const found = '/tmp/visited is on the node, not in the container. Put kubectl exec web first.'

let lab: LabProcess
let browser: Browser
let page: Page
let send: (state: LessonState | null) => void

runInSequence()
// The window gets each step's state from the test, so that no lesson's cluster has to start.
beforeAll(async () => {
  ;[lab, browser] = await Promise.all([startLab(['--ephemeral', '--no-open']), launchBrowser()])
  const bridge = await connectBridge(lab.facts.window!)
  await bridge.call('settings.set', { welcomed: true })
  await bridge.call('time.pause', null)
  page = await browser.newPage({ viewport: { width: 1366, height: 716 }, reducedMotion: 'reduce' })
  await page.routeWebSocket(/./, (window) => {
    const server = window.connectToServer()
    window.onMessage((message) => {
      const frame = JSON.parse(String(message)) as WindowFrame
      if (frame.type === 'unlisten' || !frame.name.startsWith('lesson.')) return server.send(message)
      if (frame.name !== 'lesson.state') return
      send = (event) => window.send(JSON.stringify({ type: 'event', id: frame.id, event }))
      send(null)
    })
  })
  await page.goto(lab.facts.window!)
  await page.locator('.xterm').waitFor({ timeout: 120_000 })
  await page.addStyleTag({ content: 'main { display: none }' })
})
afterAll(async () => void (await Promise.all([browser?.close(), lab?.stop()])))

/** Every line of the step's check fails, and says why. */
function failedResult({ verify = '' }: Step): CheckResult {
  const texts = [...verify.matchAll(/^\s*check (['"])(.+?)\1/gm)].map(([, , text]) => text!)
  const checks = (texts.length > 0 ? texts : ['The step is done']).map((text, index) => ({
    passed: false,
    text,
    found: `${found} ${index}`,
  }))
  return { passed: false, checks, output: '' }
}

function stateOf(lesson: Lesson, step: Step, progress: PageState): LessonState {
  const pageIndex = lesson.steps.indexOf(step) + (lesson.intro ? 1 : 0)
  const pages = Array.from({ length: pageIndex + 1 }, () => progress)
  const runner = { follow: () => runner } as unknown as LessonRunner
  const saved = { startedAt: 0, seconds: 0, failedChecks: 0, pageIndex, pages }
  const { state } = new LessonSession(lesson, runner, { onChange() {}, onProgress() {} }, saved)
  // The pictures are slow to draw, and take no room from the panel.
  return { ...state, phase: 'ready', page: { ...state.page, view: undefined, inspect: undefined } }
}

async function show(state: LessonState): Promise<void> {
  send(state)
  const panel = page.getByRole('complementary', { name: 'Lesson' })
  const label = state.phase === 'ready' ? state.page.label : 'Setting up the cluster…'
  await panel.locator('header', { hasText: state.title }).getByText(label).waitFor()
  if (state.page.prediction?.choice) await panel.locator('.choices [aria-pressed=true]').waitFor()
  await page.evaluate(async () => {
    for (let frame = 0; frame < 4; frame++) await new Promise(requestAnimationFrame)
  })
}

const panelWidth = (): Promise<number> => page.locator('aside.lesson').evaluate((panel) => panel.clientWidth)

test.each(lessons)('$id: each task is in sight with its explanation and its first check', async (lesson) => {
  for (const step of lesson.steps) {
    const progress = { setup: { output: '' }, result: step.verify ? failedResult(step) : undefined }
    const name = `${lesson.id}, "${step.title}"`
    // As in a real lesson, the step opens before its setup has ended and its checks have reported.
    const unchecked = stateOf(lesson, step, {})
    await show({ ...unchecked, phase: 'starting' })
    const width = await panelWidth()
    await show(stateOf(lesson, step, progress))
    expect.soft(await panelWidth(), `${name}, its width`).toBe(width)
    expect.soft(await hiddenPx(page, '.body .text, .choices, .checks li:first-child'), name).toBe(0)
    if (!step.prediction) continue
    // The introduction may scroll away once the learner has chosen.
    await show(stateOf(lesson, step, { ...progress, choice: step.prediction.answer }))
    expect.soft(await hiddenPx(page, '.prediction .text, .checks li:first-child'), `${name}, its experiment`).toBe(0)
    expect.soft(await panelWidth(), `${name}, its experiment's width`).toBe(width)
  }
})

test('Continue keeps its place when a step passes, and Skip is elsewhere', async () => {
  const lesson = builtInLesson('tasks/first-deployment')
  const step = lesson.steps[0]!
  const button = (name: string) => page.locator('aside.lesson').getByRole('button', { name, exact: true })
  await show(stateOf(lesson, step, { result: failedResult(step) }))
  const [waiting, skip] = await Promise.all(['Continue', 'Skip this step'].map((name) => button(name).boundingBox()))
  expect(await button('Continue').isDisabled()).toBe(true)
  expect(skip!.x + skip!.width).toBeLessThan(waiting!.x)
  await show(stateOf(lesson, step, { result: { passed: true, checks: [], output: '' } }))
  await button('Skip this step').waitFor({ state: 'detached' })
  expect(await button('Continue').isEnabled()).toBe(true)
  const passed = (await button('Continue').boundingBox())!
  expect([passed.x + passed.width, passed.y]).toEqual([waiting!.x + waiting!.width, waiting!.y])
})

test('the terminal takes the room that an object’s picture leaves', async () => {
  const lesson = builtInLesson('tasks/first-deployment')
  const state = stateOf(lesson, lesson.steps[1]!, { result: failedResult(lesson.steps[1]!) })
  const heightOf = async (selector: string): Promise<number> => (await page.locator(selector).boundingBox())!.height
  await show(state)
  const [usual, panel] = [await heightOf('section.terminal'), await heightOf('aside.lesson')]
  await show({ ...state, page: { ...state.page, inspect: 'Service/default/kubernetes', parts: 'cluster-ip' } })
  const room = page.locator('.object-picture.full[aria-busy=false] .room')
  await room.waitFor()
  expect(await room.evaluate((each) => each.scrollHeight - each.clientHeight)).toBe(0)
  expect(await heightOf('section.terminal')).toBeGreaterThan(usual)
  expect(await heightOf('aside.lesson')).toBe(panel)
})
