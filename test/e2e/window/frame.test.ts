import type { Browser, Locator, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { button, region, typeCommand } from '../branches/branch-story.ts'
import { expectAccessible } from '../support/accessibility.ts'
import { launchBrowser } from '../support/browser.ts'
import { chooseFromMenu, openTimeline, openView } from '../support/frame.ts'
import { startLab, type LabProcess } from '../support/lab-process.ts'
import { layoutFaults } from '../support/layout-faults.ts'
import { storyLine } from './walk-story.ts'

let lab: LabProcess
let browser: Browser
let page: Page
const size = { width: 1366, height: 716 }
const soon = { timeout: 30_000 }

const boxOf = async (part: Locator) => (await part.boundingBox())!
const picture = () => page.getByRole('main')
const terminal = () => region(page, 'Terminal')
const shareOf = ({ width, height }: typeof size) => (width * height) / (size.width * size.height)
const inspect = async () => {
  await openView(page, 'map')
  await page.getByRole('button', { name: /^Pod default\/web-/ }).click()
  return boxOf(page.getByRole('complementary', { name: 'Inspector' }))
}

beforeAll(async () => {
  ;[lab, browser] = await Promise.all([startLab(['--ephemeral', '--no-open']), launchBrowser()])
  page = await browser.newPage({ viewport: size, reducedMotion: 'reduce' })
  page.setDefaultTimeout(60_000)
  await page.goto(lab.facts.window!)
  await button(page, 'Explore freely').click()
  await region(page, 'Welcome').waitFor({ state: 'detached' })
})
afterAll(async () => {
  await browser?.close()
  await lab?.stop()
})

test('a command and a pause move nothing, and the picture has most of the window', async () => {
  const boxes = () => Promise.all([picture(), terminal(), button(page, 'Command palette')].map(boxOf))
  await terminal().getByText('root@').waitFor()
  const before = await boxes()
  await typeCommand(page, 'kubectl create deployment web --image=nginx', 'created')
  await storyLine(page).getByRole('button', { name: 'Look closer at the story' }).waitFor()
  await button(page, 'Pause').click()
  await page.getByText('Paused', { exact: true }).waitFor()
  expect(await boxes()).toEqual(before)
  await button(page, 'Resume').click()
  expect(shareOf(before[0]!)).toBeGreaterThan(0.55)
})

test('the panel has the full height, and the picture keeps 45 % beside it', async () => {
  const { y, height } = await inspect()
  expect(y + height).toBe(size.height)
  expect(height).toBeGreaterThan(size.height - 50)
  const [main, caption] = await Promise.all([picture(), page.locator('.captions')].map(boxOf))
  expect(shareOf(main!) + shareOf(caption!)).toBeGreaterThan(0.45)
  await button(page, 'Close the inspector').click()
})

test('beside the picture the terminal has 80 columns, and it moves below while the panel needs the room', async () => {
  const isBeside = async () => (await boxOf(terminal())).x > (await boxOf(picture())).x
  await chooseFromMenu(page, 'Terminal menu', 'Dock the terminal beside the picture')
  await expect.poll(() => page.locator('.xterm-rows > div').count(), soon).toBeGreaterThan(30)
  await typeCommand(page, "clear; printf '%080d\\n' 42", '042')
  expect(await page.locator('.xterm-rows > div').first().innerText()).toContain('42'.padStart(80, '0'))
  expect(await layoutFaults(page)).toEqual([])
  await inspect()
  await expect.poll(isBeside, soon).toBe(false)
  await button(page, 'Close the inspector').click()
  await expect.poll(isBeside, soon).toBe(true)
  await page.reload()
  await expect.poll(isBeside, soon).toBe(true)
  await chooseFromMenu(page, 'Terminal menu', 'Dock the terminal below the picture')
})

test('the terminal yields to a reading view, and comes back for typed text and for the map', async () => {
  await openView(page, 'manual')
  await terminal().waitFor({ state: 'hidden' })
  await page.keyboard.type('echo "back $((6*7))"\n')
  await terminal().getByText('back 42').waitFor()
  await openView(page, 'map')
  await openView(page, 'lessons')
  await terminal().waitFor({ state: 'hidden' })
  await openView(page, 'map')
  await terminal().waitFor()
})

test('the timeline waits until it is asked for, and hiding it returns to the present', async () => {
  expect(await page.getByRole('slider').count()).toBe(0)
  const slider = await openTimeline(page)
  const before = await boxOf(slider)
  await slider.press('ArrowLeft')
  await region(page, 'Past state').waitFor()
  expect(await boxOf(slider)).toEqual(before)
  await expectAccessible(page, 'header, nav, .captions')
  await button(page, 'Show or hide the timeline').click()
  await slider.waitFor({ state: 'detached' })
  expect(await page.getByText('read-only').count()).toBe(0)
})
