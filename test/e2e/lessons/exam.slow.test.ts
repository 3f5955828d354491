import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parse } from 'csv-parse/sync'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect } from 'vitest'
import { ExamStore } from '../../../main/lab/lessons/exam/store.ts'
import { fixturePlan } from '../../../main/lab/lessons/exam/testing/fixtures.ts'
import { runInSequence } from '../../support/sequence.ts'
import { testThatNeeds } from '../../support/test-that-needs.ts'
import { axeViolations, outsideTerminal } from '../support/accessibility.ts'
import { launchBrowser } from '../support/browser.ts'
import { examPage } from './exam-page.ts'
import { orrery, startLab, type LabProcess } from '../support/lab-process.ts'

const test = testThatNeeds('control-shortcuts')

const home = mkdtempSync(join(tmpdir(), 'orrery-exam-'))
const store = new ExamStore(home)
const errors: string[] = []
const notes = '<b>task 1</b>: naïve\n"file" left'
let id: string
let lab: LabProcess
let browser: Browser
let page: Page
let exam: ReturnType<typeof examPage>

const button = (name: string | RegExp) => exam.button(name)
const region = (name: string) => page.getByRole('region', { name, exact: true })
const focused = (): Promise<string | null> => page.locator(':focus').getAttribute('aria-label')
const expectAccessible = async () => expect(await axeViolations(page, outsideTerminal)).toEqual([])

async function serve(): Promise<void> {
  lab = await startLab(['--ephemeral', '--no-open'], { home })
  await page.goto(lab.facts.window!)
}

runInSequence()

beforeAll(async () => {
  id = store.create(fixturePlan([{}, {}, {}, {}]))
  browser = await launchBrowser()
  page = await browser.newPage({ viewport: { width: 1280, height: 800 }, reducedMotion: 'reduce', colorScheme: 'dark' })
  page.setDefaultTimeout(90_000)
  page.on('pageerror', (error) => errors.push(error.message))
  exam = examPage(page)
  await serve()
})
afterAll(async () => {
  await browser?.close()
  if (lab && !lab.child.signalCode) await lab.stop()
  rmSync(home, { recursive: true, force: true })
})

test('an exam shows only the task and a terminal', async () => {
  await button('Resume the exam').click()
  await exam.taskReady(1)
  // Records the ordinary window if it shows even for a moment, between two tasks.
  await page.evaluate(`new MutationObserver(() => (window.leaked ||= !!document.querySelector('.window')))
    .observe(document.body, { childList: true, subtree: true })`)
  await page.keyboard.press('Control+Shift+J')
  expect(await focused()).toBe('Question')
  for (const key of ['F1', '?', 'Control+.', 'Control+K']) await page.keyboard.press(key)
  expect(await focused()).toBe('Task 1, 25%')
  expect(await page.getByRole('dialog').count()).toBe(0)
  expect(await page.locator('body').innerHTML()).not.toMatch(
    /SECRET|Problems|(Look closer at|Play) the story|Story of|nodes ready|this computer/,
  )
  expect(await page.getByRole('timer').innerText()).toMatch(/^(30|2\d):\d\d left$/)
  await expectAccessible()
})

test('a flagged task keeps its work and its terminal while another is done', async () => {
  await button('Flag').click()
  await button('Task 1, 25%, flagged').click()
  await exam.taskReady(1)
  await exam.ssh()
  await exam.type('MINE=kept; kubectl create configmap answer')
  await exam.terminalShows('configmap/answer created')
  await button('Notepad').click()
  await page.getByRole('textbox', { name: 'Notes' }).fill(notes)

  await page.keyboard.press('Control+K')
  await page.keyboard.press('ArrowDown')
  await button('Task 2, 25%, not opened').and(page.locator(':focus')).waitFor()
  await page.keyboard.press('Enter')
  await exam.taskReady(2)
  await exam.ssh()
  await exam.type('mkdir -p /opt; touch /opt/answer; kubectl create configmap answer')
  await exam.terminalShows('configmap/answer created')

  await exam.open(1)
  await exam.type('echo "$MINE" $(kubectl get configmap answer -o name)')
  await exam.terminalShows('kept configmap/answer')
  expect(await page.getByRole('textbox', { name: 'Notes' }).inputValue()).toBe(notes)
  expect(await page.evaluate('window.leaked')).toBe(false)
})

test('after a crash, the exam resumes with its work, flags, notes and time', async () => {
  lab.child.kill('SIGKILL')
  await once(lab.child, 'exit')
  await page.getByText('The lab cannot be reached').waitFor()
  const { remainingMs } = store.read(id).state
  expect(remainingMs).toBeLessThan(30 * 60_000)

  await serve()
  await region('Unfinished exam').getByText('2 of 4 tasks opened').waitFor()
  await button('Resume the exam').click()
  await exam.taskReady(1)
  await button('Task 1, 25%, flagged').waitFor()
  await exam.ssh()
  await exam.type('kubectl get configmap answer -o name; mkdir -p /opt; touch /opt/answer; echo "done $?"')
  await exam.terminalShows(/configmap\/answer\s*done 0/)
  await exam.type('kubectl delete secret keep')
  await exam.terminalShows('"keep" deleted')
  await button('Notepad').click()
  expect(await page.getByRole('textbox', { name: 'Notes' }).inputValue()).toBe(notes)
  const [minutes, seconds] = (await page.getByRole('timer').innerText()).match(/\d+/g)!.map(Number)
  expect(minutes! * 60 + seconds!).toBeLessThanOrEqual(Math.ceil(remainingMs / 1_000))
})

test('ending the exam lists the unfinished tasks, and the review explains each point', async () => {
  await page.emulateMedia({ colorScheme: 'light' })
  await button('End exam').click()
  expect(await page.getByRole('alertdialog').innerText()).toMatch(/Flagged: task 1\.\s+Not opened: tasks 3 and 4\./)
  await button('End and grade').click()
  expect(await page.getByRole('heading', { name: /passed$/ }).innerText()).toBe('38%: not passed')
  expect(await page.getByRole('table', { name: 'Score by domain' }).innerText()).toMatch(/Storage\s+4\s+38%/)
  expect(await page.getByRole('table', { name: 'Score by task' }).innerText()).toMatch(/1 of 2.*2 of 2.*Not opened/s)
  expect(await region('Your notes').locator('pre').innerText()).toBe(notes)
  await expectAccessible()

  await button('1. SECRET title').click()
  expect(await region('Your commands').innerText()).toMatch(/base\$ ssh controlplane.*create configmap.*touch \/opt/s)
  await region('Question').getByText('Question 1').waitFor()
  expect(await region('Points').getByRole('img', { name: 'Earned' }).count()).toBe(2)
  await region('Points').getByText('Broken, costs a point: SECRET: the Secret is kept').waitFor()
  await region('Debrief').getByText('SECRET debrief').waitFor()
  await region('Solution script').getByText('# SECRET solution').waitFor()
  await expectAccessible()
  await button('Next').click()
  await page.locator('h1:focus', { hasText: 'Task 2' }).waitFor()
})

test('the result can be reopened and exported', async () => {
  await button('Return to your lab').click()
  await button('Learn').click()
  await button(/^Mock exams /).click()
  await button('Review Fixture exam').click()
  await button('2. SECRET title').waitFor()

  await button('Exam').click()
  await button(/^Progress /).click()
  await button('Export results').click()
  await page.getByLabel('Your name').fill('=Zoë')
  const [download] = await Promise.all([page.waitForEvent('download'), button('Save as CSV').click()])
  const csv = readFileSync(await download.path(), 'utf8')
  expect(parse(csv, { bom: true, columns: true })).toMatchObject([
    { learner: "'=Zoë", kind: 'exam', title: 'Fixture exam', passed: 'no' },
    { kind: 'exam-domain', title: 'Storage' },
    ...['1', '2', '0', '0'].map((points) => ({ kind: 'exam-task', points, weight: '25' })),
  ])
  const command = await orrery(['lesson', 'results', '--name', '=Zoë'], { ORRERY_HOME: home })
  expect(command).toEqual({ code: 0, stdout: csv, stderr: '' })
})

test('a task of a built-in exam is retried as a lesson with the same question', async () => {
  await exam.start('cka', 'short', 1)
  const question = await region('Question').locator('li').allInnerTexts()
  await button('End exam').click()
  await button('End and grade').click()
  await button(/^1\. /).click()
  await button('Retry this one').click()
  const lesson = page.getByRole('complementary', { name: 'Lesson' })
  await lesson.getByRole('button', { name: 'Show the solution' }).waitFor()
  expect(question.length).toBeGreaterThan(0)
  expect(await lesson.locator('.text li').allInnerTexts()).toEqual(question)
  expect(errors).toEqual([])
})
