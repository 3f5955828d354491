import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { builtInIds, builtInLesson } from '../../../main/lab/lessons/format/catalogue.ts'
import type { Step } from '../../../main/lab/lessons/format/lesson.ts'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import type { LessonState } from '../../../preload/contract/lessons.ts'
import { sampleLessons } from '../../lessons/sample.ts'
import { until } from '../../support/until.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { launchBrowser } from '../support/browser.ts'
import { startLab, type LabProcess } from '../support/lab-process.ts'
import { settled } from '../support/settled.ts'
import { hiddenPx } from './hidden-pixels.ts'
import { solveStep } from './solve-step.ts'

// Takes each task lesson on a laptop's screen. CI takes a few. ORRERY_SCREENSHOTS names a folder for the pictures.
const all = builtInIds().filter((id) => id.startsWith('tasks/'))
const ids = sampleLessons(all, 3)
const limitMs = 240_000

let lab: LabProcess
let browser: Browser
let page: Page
let bridge: Bridge
let state: LessonState | null = null

beforeAll(async () => {
  ;[lab, browser] = await Promise.all([startLab(['--ephemeral', '--no-open']), launchBrowser()])
  bridge = await connectBridge(lab.facts.window!)
  bridge.listen('lesson.state', null, (next) => (state = next))
  await bridge.call('settings.set', { welcomed: true })
  page = await browser.newPage({ viewport: { width: 1366, height: 716 }, reducedMotion: 'reduce' })
  page.setDefaultTimeout(60_000)
  await page.goto(lab.facts.window!)
}, limitMs)
afterAll(async () => void (await Promise.all([browser?.close(), lab?.stop()])))

const panel = () => page.getByRole('complementary', { name: 'Lesson' })

async function whenReady(id: string, pageIndex?: number): Promise<LessonState> {
  await until(`page ${pageIndex} of ${id}`, limitMs, () => {
    if (state?.id === id && state.phase === 'failed') throw new Error(state.error)
    return state?.id === id && state.phase === 'ready' && state.pageIndex === (pageIndex ?? state.pageIndex)
  })
  return state!
}

/** Ages, countdowns, times of day and rates. */
const incidental = /\b\d+(\.\d+)? ?(ms|s|min|h|seconds?|minutes?)\b|\b\d+m\d+s\b|\d+:\d\d(:\d\d)?|[\d.]+\/s/g
const randomEnds = /-\w{8,10}-\w{5}\b/g
/** These steps teach that a new pod takes an old pod's place, so a new name is the change to see. */
const aboutReplacedPods = ['Delete a pod', 'Take a pod out of service']

/** Reads the words of the step's picture, without those that change by themselves. */
async function pictureText(step: Step): Promise<string> {
  const filled = page.locator('.inspector.filled, .object-picture.full')
  const texts = await ((await filled.count()) > 0 ? filled : page.locator('main')).allInnerTexts()
  const text = texts.join('\n').replace(incidental, '')
  return aboutReplacedPods.includes(step.title) ? text : text.replace(randomEnds, '')
}

/** Waits until the picture has loaded and has stood still for a moment. */
async function settledPictureText(step: Step): Promise<string> {
  await settled(page)
  return pictureText(step)
}

async function photograph(name: string): Promise<void> {
  const folder = process.env.ORRERY_SCREENSHOTS
  if (folder) await page.screenshot({ path: join(folder, `${name}.png`) })
}

async function takeStep(step: Step, name: string): Promise<void> {
  const where = `${name}, "${step.title}"`
  await panel().locator('header').getByText(state!.page.label).waitFor()
  if (step.prediction) {
    const choice = panel().getByRole('button', { name: step.prediction.answer, exact: true })
    await choice.waitFor()
    expect.soft(await hiddenPx(page, '.body .text, .choices'), `${where}: hidden pixels of the question`).toBe(0)
    await choice.click()
    await panel().locator('.choices [aria-pressed=true]').waitFor()
  }
  await bridge.call('lesson.check', { live: false })
  const firstFailing = '.checks li:nth-child(1 of :has([aria-label="Not yet"]))'
  await panel().locator(firstFailing).waitFor()
  const before = await settledPictureText(step)
  await photograph(`${name}-before`)
  // Once the learner has chosen, a prediction's introduction may scroll away.
  const text = step.prediction ? '.prediction .text' : '.body .text'
  expect.soft(await hiddenPx(page, text), `${where}: hidden pixels of the text`).toBe(0)
  expect.soft(await hiddenPx(page, firstFailing), `${where}: hidden pixels of the first failing check`).toBe(0)

  await solveStep(bridge, step, () => state)
  const hasPicture = step.inspect !== undefined || !['map', 'map/story', 'map/explain'].includes(step.view ?? 'map')
  // A picture that stays the same is reported below, so that the later steps are still taken.
  if (hasPicture) await until('a change', 10_000, async () => (await pictureText(step)) !== before).catch(() => {})
  const after = await settledPictureText(step)
  if (hasPicture) expect.soft(after, `${where}: its picture changes`).not.toBe(before)
  await photograph(`${name}-after`)
}

test.for(ids)('each step is in sight and changes its picture in %s', { timeout: 900_000 }, async (id) => {
  const { intro, steps } = builtInLesson(id)
  await bridge.call('lesson.open', { id })
  await whenReady(id)
  for (const [index, step] of steps.entries()) {
    const pageIndex = index + (intro ? 1 : 0)
    if (state!.pageIndex !== pageIndex) await bridge.call('lesson.goTo', { pageIndex })
    await whenReady(id, pageIndex)
    await takeStep(step, `${id.replace('tasks/', '')}-${index + 1}`)
  }
})
