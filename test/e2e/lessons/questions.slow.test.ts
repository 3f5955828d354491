import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import { runInSequence } from '../../support/sequence.ts'
import { axeViolations } from '../support/accessibility.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { launchBrowser } from '../support/browser.ts'
import { startLab, type LabProcess } from '../support/lab-process.ts'
import { storyPanel } from '../window/walk-story.ts'

let lab: LabProcess
let browser: Browser
let page: Page
let bridge: Bridge
const errors: string[] = []

const panel = () => page.getByRole('complementary', { name: 'Lesson' })
const button = (name: string | RegExp) => panel().getByRole('button', { name, exact: true })
const shows = (text: string) => panel().getByText(text).first().waitFor()
const picture = () => page.locator('.object-picture.full')
const verdict = (hasText: string | RegExp) => picture().locator('figcaption').filter({ hasText })

async function review(name: string) {
  const folder = process.env.ORRERY_SCREENSHOTS
  if (folder) await page.screenshot({ path: join(folder, `questions-${name}.png`) })
  expect(await axeViolations(page, '.lesson', {})).toEqual([])
}

function setUp(id: string): Promise<void> {
  return new Promise((resolve) => {
    const stop = bridge.listen('lesson.state', null, (state) => {
      if (state?.id !== id || state.phase === 'starting') return
      stop()
      resolve()
    })
  })
}

async function open(id: string) {
  await bridge.call('lesson.open', { id, path: 'questions' })
  await setUp(id)
  await page.locator('.xterm-rows:visible').filter({ hasText: 'root@controlplane' }).waitFor()
}

runInSequence()

beforeAll(async () => {
  ;[lab, browser] = await Promise.all([startLab(['--ephemeral', '--no-open']), launchBrowser()])
  bridge = await connectBridge(lab.facts.window!)
  page = await browser.newPage({ viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' })
  page.on('pageerror', (error) => errors.push(error.message))
  await page.goto(lab.facts.window!)
  // The window mounts after the page has loaded, and takes no keys before that.
  await page.getByRole('button', { name: 'Command palette' }).waitFor()
})
afterAll(async () => {
  await browser?.close()
  await lab?.stop()
})

const fault = /8000/
const withheld = 'The explanation follows your prediction.'

test("the palette takes a question in the user's own words", async () => {
  const best = /What are port, targetPort/
  await page.keyboard.press('ControlOrMeta+k')
  await page.getByRole('combobox', { name: 'Search' }).fill('what does target port mean')
  await page.getByRole('option', { name: best, selected: true }).waitFor()
  expect(await axeViolations(page, '.palette-sheet', {})).toEqual([])
  await page.keyboard.press('Enter')
  await page.getByRole('alertdialog').getByRole('button', { name: 'Continue' }).click()
  await panel().getByText(best).waitFor()
  await verdict(withheld).waitFor()
})

test('the picture has only the parts that the page explains, until the learner asks for all', async () => {
  const unexplained = picture().locator('[data-part=port-forward]')
  await picture().locator('[data-part=target-port]').waitFor()
  expect(await unexplained.isVisible()).toBe(false)
  await picture().getByRole('button', { name: 'Whole picture' }).click()
  await unexplained.waitFor()
  expect(await picture().innerText()).not.toContain('only names a port')
  await picture().getByRole('button', { name: 'Whole picture', pressed: true }).click()
  await unexplained.waitFor({ state: 'hidden' })
})

test('a part of the picture lights its YAML, and the reverse', async () => {
  await picture().getByRole('button', { name: 'YAML' }).click()
  const yaml = picture().getByRole('region', { name: 'YAML' })
  await picture().getByText('nodePort: 30080').first().hover()
  await expect.poll(() => yaml.locator('.lit').allInnerTexts()).toEqual(['  - nodePort: 30080'])
  await yaml.getByText('targetPort: 8000').hover()
  await picture().locator('[data-pointed]', { hasText: 'targetPort: 8000' }).first().waitFor()
  await picture().getByRole('button', { name: 'YAML' }).click()
})

test("a question's command changes its picture, which the learner can leave and come back to", async () => {
  await review('open')
  await button('No, the two must match').click()
  await verdict(fault).waitFor()
  await page.getByRole('button', { name: 'Close the inspector' }).click()
  await picture().waitFor({ state: 'detached' })
  await button('Show the picture').click()
  await verdict(fault).waitFor()

  await button(/^kubectl patch service/).click()
  await shows('but the answer is “Yes”')
  await verdict(fault).waitFor({ state: 'detached' })
  expect(await picture().count()).toBe(1)
  await review('answered')
})

test('its summary shows the picture as it was, and offers a lesson that goes deeper', async () => {
  await button('Continue').click()
  await button('At the start').click()
  await page.getByRole('region', { name: 'Past state' }).waitFor()
  const oldPort = picture().locator('[data-part=target-port]').filter({ hasText: fault })
  await oldPort.waitFor()
  await review('summary')
  await button('Now').click()
  await oldPort.waitFor({ state: 'detached' })

  await button(/^Go deeper: /).click()
  await setUp('repairs/target-port')
  await panel().getByRole('heading', { name: 'Endpoints, but no answer' }).waitFor()
  await panel().getByRole('img', { name: 'Not yet' }).first().waitFor()
  expect(await picture().count()).toBe(0)
  expect((await bridge.call('lesson.plan', null)).currentPath).toBeUndefined()
})

test('a question about commands explains each one', async () => {
  await open('questions/apply-or-create')
  await button('apply').click()
  await button('kubectl create -f web.yaml').click()
  await storyPanel(page)
    .getByText(/^POST \/apis\/apps/)
    .waitFor()
  await button('kubectl apply -f web.yaml').click()
  await storyPanel(page)
    .getByText(/^PATCH \/apis\/apps/)
    .waitFor()
  await shows('As you predicted')
  expect(errors).toEqual([])
})
