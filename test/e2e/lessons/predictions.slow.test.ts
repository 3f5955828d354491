import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import { runInSequence } from '../../support/sequence.ts'
import { axeViolations } from '../support/accessibility.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { launchBrowser } from '../support/browser.ts'
import { startLab, type LabProcess } from '../support/lab-process.ts'

let lab: LabProcess
let browser: Browser
let page: Page
let bridge: Bridge

const panel = () => page.getByRole('complementary', { name: 'Lesson' })
const button = (name: string) => panel().getByRole('button', { name, exact: true })
const shows = (text: string) => panel().getByText(text).first().waitFor()
const step = () => page.locator('main').getByRole('button', { name: 'Step', exact: true }).first().click()

async function review(name: string) {
  const folder = process.env.ORRERY_SCREENSHOTS
  if (folder) await page.screenshot({ path: join(folder, `prediction-${name}.png`) })
  expect(await axeViolations(page, '.lesson', {})).toEqual([])
}

runInSequence()

beforeAll(async () => {
  ;[lab, browser] = await Promise.all([startLab(['--ephemeral', '--no-open']), launchBrowser()])
  bridge = await connectBridge(lab.facts.window!)
  page = await browser.newPage({ viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' })
  await page.goto(lab.facts.window!)
})
afterAll(async () => {
  await browser?.close()
  await lab?.stop()
})

test('a wrong prediction by keyboard is explained after the experiment, and passes', async () => {
  await bridge.call('lesson.open', { id: 'internals/03-scheduler' })
  await shows('Step 1 of 4')
  const choices = panel().getByRole('group', { name: 'Predict. Which node does web get?' }).getByRole('button')
  expect(await choices.allInnerTexts()).toEqual(['node01', 'node02', 'Either, at random'])
  expect(await panel().innerText()).not.toMatch(/Let the scheduler decide|scores higher|hint|has placed/)
  await review('open')

  await choices.first().focus()
  await page.keyboard.press('Enter')
  await shows('Let the scheduler decide')
  await page.keyboard.press('Tab')
  await page.keyboard.press('Space')
  await review('chosen')
  expect((await page.locator('#app').boundingBox())?.y).toBe(0)
  expect(await panel().getByRole('button', { pressed: true }).allInnerTexts()).toEqual(['node01'])
  expect(await panel().innerText()).not.toContain('scores higher')

  await step()
  await shows('Step passed')
  const outcome = panel().getByRole('status').filter({ hasText: 'scores higher' })
  expect(await outcome.innerText()).toContain('You predicted “node01”, but the answer is “node02”.')
  await review('explained')
})

test('a spent experiment starts over, and keeps its prediction', async () => {
  await button('Continue').click()
  await button('It runs').click()
  await step()
  await shows('This experiment is used up.')
  await review('spent')
  await button('Start over').click()
  await page.getByRole('alertdialog').getByRole('button', { name: 'Start over' }).click()
  await shows('It has no node yet')
  expect(await panel().getByRole('alert').count()).toBe(0)
  expect(await panel().getByRole('button', { pressed: true }).allInnerTexts()).toEqual(['It runs'])
})
