import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { builtInQuestions } from '../../../main/lab/lessons/quiz/question.ts'
import { runInSequence } from '../../support/sequence.ts'
import { axeViolations } from '../support/accessibility.ts'
import { launchBrowser } from '../support/browser.ts'
import { orrery, startLab, type LabProcess } from '../support/lab-process.ts'

const errors: string[] = []
const home = mkdtempSync(join(tmpdir(), 'orrery-quiz-'))
let lab: LabProcess
let browser: Browser
let page: Page

const button = (name: string | RegExp) => page.getByRole('button', { name })
const question = () => page.getByRole('region', { name: 'Question' })
const choices = () => page.getByRole('group', { name: 'Choices' }).getByRole('button')
const focused = () => page.evaluate(() => document.activeElement?.textContent)

async function openQuestion() {
  const text = await question().getByRole('heading').innerText()
  return builtInQuestions().find((each) => each.question.replaceAll('`', '') === text)!
}

runInSequence()
beforeAll(async () => {
  browser = await launchBrowser()
  lab = await startLab(['--no-open'], { home })
  page = await browser.newPage({ viewport: { width: 1366, height: 716 }, reducedMotion: 'reduce' })
  page.setDefaultTimeout(90_000)
  page.on('pageerror', (error) => errors.push(error.message))
  await page.goto(lab.facts.window!)
})
afterAll(async () => {
  await browser?.close()
  await lab?.stop()
  rmSync(home, { recursive: true, force: true })
})

test('the guide ends with five questions, which the keyboard can answer', async () => {
  for (let number = 1; number <= 11; number++) {
    await page.getByText(`${number} of 11`).waitFor()
    await page.locator('.lesson .primary[aria-disabled=false]').click()
  }
  await button(/^Check yourself/).click()
  await button(/^Lab /).waitFor()
  for (let number = 1; number <= 5; number++) {
    await question().getByText(`${number} of 5`).waitFor()
    const { inGuide, answer } = await openQuestion()
    expect(inGuide).toBe(true)
    const right = (await choices().allInnerTexts()).indexOf(answer.replaceAll('`', ''))
    // One step further is a wrong choice.
    for (let step = number === 2 ? -1 : 0; step <= right; step++) await page.keyboard.press('ArrowDown')
    await page.keyboard.press('Enter')
    await expect.poll(focused, { timeout: 30_000 }).toContain('Show me')
    if (number === 2) expect(await axeViolations(page, '.question', {})).toEqual([])
    await page.keyboard.press('Tab')
    await page.keyboard.press('Enter')
  }
  const summary = page.getByRole('region', { name: 'This round' })
  await summary.waitFor()
  expect(await summary.getByRole('img', { name: 'Missed' }).count()).toBe(1)
  await button('All subjects').click()
  await page.getByRole('region', { name: 'KCNA coverage' }).waitFor()
  expect(await axeViolations(page, '.quiz', {})).toEqual([])
}, 300_000)

test('Show me runs the answer in a cluster of its own, opens its picture, and returns to the round', async () => {
  expect(await button(/^etcd/).count()).toBe(0)
  await button('Five questions').click()
  await choices().first().click()
  const { run, picture } = await openQuestion()
  await button('Show me').click()
  await expect.poll(() => page.url(), { timeout: 90_000 }).toContain('follow=')
  expect(page.url().includes('#/map/story')).toBe(picture === 'story')
  // The story is about one command of the line, and a dashboard names it by its subcommand alone.
  const words = picture === 'api-server' ? 2 : 4
  const commands = run.split(/; | && |\n/).map((command) => command.split(' ').slice(0, words).join(' '))
  const namesOne = async () => {
    const shown = (await page.locator('main, [data-part=following]').allInnerTexts()).join(' ')
    return commands.some((command) => command !== '' && shown.includes(command))
  }
  await expect.poll(namesOne, { timeout: 90_000 }).toBe(true)
  expect(await axeViolations(page, '.demonstration', {})).toEqual([])
  await button('Next question').click()
  await question().getByText('2 of 5').waitFor()
  const own = await orrery(['kubectl', 'get', 'deployments,secrets', '-o', 'name'], {
    KUBECONFIG: lab.facts.kubeconfig,
  })
  expect([own.code, own.stdout, errors]).toEqual([0, '', []])
}, 300_000)
