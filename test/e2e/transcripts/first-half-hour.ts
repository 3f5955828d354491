import type { Browser, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest'
import type { Lesson } from '../../../main/lab/lessons/format/lesson.ts'
import { builtInQuestions, type Question } from '../../../main/lab/lessons/quiz/question.ts'
import { foundations, pagesOf } from '../../../main/lab/lessons/testing/foundations.ts'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import { guideId, type LessonState } from '../../../preload/contract/lessons.ts'
import { until } from '../../support/until.ts'
import { placeholderFiller, typedCommands } from '../lessons/typed-commands.ts'
import { launchBrowser } from '../support/browser.ts'
import { Reader, type ReaderOptions } from './reader.ts'

export interface Host extends ReaderOptions {
  /** Shows the window in `page`, with no lesson open. */
  open(page: Page): Promise<Bridge>
  stop(): Promise<unknown> | undefined
}

const nextLessons = foundations.slice(1, 4)
/** The guide's five questions. */
const questions = builtInQuestions().filter(({ inGuide }) => inGuide)

/**
 * The terminal's usual heights. An automatic one depends on the real time between two commands, and would decide which words
 * are in sight. test/e2e/terminal/room.slow.test.ts checks it.
 */
const heights = { guide: 168, lesson: 228 }
const holdHeight = (terminalHeight: number) => bridge.call('settings.set', { layout: { terminalHeight } })

let host: Host
let browser: Browser
let bridge: Bridge
let page: Page
let firstBootId: string | undefined
let lesson: LessonState | null = null

const panel = () => page.getByRole('complementary', { name: 'Lesson' })
const commands = () => panel().locator('button[data-action=exec]:visible').all()
const nameOf = (id: string): string => id.slice(id.indexOf('/') + 1)

async function openWindow(): Promise<void> {
  browser = await launchBrowser()
  page = await browser.newPage({ viewport: { width: 1366, height: 716 }, reducedMotion: 'reduce', timezoneId: 'UTC' })
  page.setDefaultTimeout(120_000)
  bridge = await host.open(page)
  bridge.listen('lesson.state', null, (state) => (lesson = state))
  // Painting without a GPU is slow.
  if (!host.sheet) await page.evaluate(() => (document.documentElement.style.opacity = '0'))
}

async function pageIsReady(id: string, pageIndex?: number): Promise<LessonState> {
  const isReady = (): boolean =>
    lesson?.id === id && lesson.phase === 'ready' && (pageIndex ?? lesson.pageIndex) === lesson.pageIndex
  await until(`${id} is ready`, 120_000, isReady)
  return lesson!
}

/** The next lessons have the same seed, so without the host's entropy their nodes draw the same boot ID. */
async function expectFixedSeed(): Promise<void> {
  const { body } = await bridge.call('api.request', { method: 'GET', path: '/api/v1/nodes/controlplane' })
  const { bootID } = JSON.parse(body).status.nodeInfo
  expect(bootID).toBe((firstBootId ??= bootID))
}

/** Opens a lesson, and calls `visit` on each of its pages. */
async function readLesson(id: string, visit: (reader: Reader, state: LessonState) => Promise<void>): Promise<void> {
  const reader = new Reader(id === guideId ? 'guide' : `lesson-${nameOf(id)}`, page, bridge, host)
  await holdHeight(id === guideId ? heights.guide : heights.lesson)
  await bridge.call('lesson.open', { id })
  const { pageIndex: first, pageCount } = await pageIsReady(id)
  if (id !== guideId) await expectFixedSeed()
  await reader.takeClock()
  await panel().waitFor()
  await page.locator('.xterm-rows').getByText('root@controlplane').waitFor()
  for (let index = first; index < pageCount; index++) {
    // That is Skip on a step that has not passed.
    if (index > first) await panel().locator('footer button:enabled').last().click()
    const state = await pageIsReady(id, index)
    await reader.advance()
    await visit(reader, state)
  }
  await reader.compare()
}

function readGuide(): Promise<void> {
  return readLesson(guideId, async (reader, { pageIndex }) => {
    // A story plays in real time, and returns to the map at its end.
    const endStory = (): Promise<void> =>
      page.evaluate(() => document.querySelector<HTMLElement>('.caption.open [role=option].outcome')?.click())
    await reader.read(`Page ${pageIndex + 1}`)
    for (const button of await commands())
      await reader.read(`Page ${pageIndex + 1}, after ${await reader.run(button)}`, endStory)
  })
}

async function readDemonstration({ id, answer }: Question): Promise<void> {
  const reader = new Reader(`show-me-${nameOf(id)}`, page, bridge, host)
  await holdHeight(heights.lesson)
  let seed = 0
  const firstAsked = async () => (await bridge.call('quiz.start', { only: 'guide', seed: ++seed })).round!.asked[0]!
  let asked = await firstAsked()
  while (asked.id !== id) asked = await firstAsked()
  await bridge.call('quiz.answer', { choice: answer })
  await bridge.call('quiz.show', { id })
  await page.getByText('The terminal shows the result').waitFor()
  await reader.takeClock()
  await reader.advance()
  await reader.read('At its end')
  await reader.compare()
}

function readSteps(source: Lesson): Promise<void> {
  const filled = placeholderFiller(page)
  return readLesson(source.id, async (reader, { page: { label, check, title } }) => {
    if (check !== 'none') await reader.check()
    await reader.read(label)
    const step = pagesOf(source).find((each) => title && each.title === title)
    if (!step) return
    for (const button of await commands()) await reader.run(button)
    for (const command of typedCommands(step)) await reader.type(await filled(command))
    // Events' ages and order differ between runs.
    if (step.text.includes('kubectl describe')) await reader.type('clear')
    if (check !== 'none') await reader.check()
    await reader.read(`${label}, after its commands`)
    if (check !== 'none') expect(lesson!.page.result?.passed).toBe(true)
  })
}

/** Declares a file's tests, one for each transcript in `test/transcripts/screens`. */
export function testFirstHalfHour(given: Host): void {
  host = given
  vi.setConfig({ testTimeout: 1_800_000 })
  beforeAll(openWindow)
  afterEach(async () => {
    await bridge.call('lesson.close', null)
    await page.locator('.guide').waitFor({ state: 'detached' })
  })
  afterAll(async () => {
    await browser?.close()
    await host.stop()
  })
  test('the guide', readGuide)
  test.each(questions)('Show me for $id', readDemonstration)
  test.each(nextLessons)('the lesson $id', readSteps)
}
