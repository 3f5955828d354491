import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Browser, Locator, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { runInSequence } from '../../support/sequence.ts'
import { expectAccessible } from '../support/accessibility.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { launchBrowser } from '../support/browser.ts'
import { startLab, type LabProcess } from '../support/lab-process.ts'

const home = mkdtempSync(join(tmpdir(), 'orrery-line-'))
let lab: LabProcess
let bridge: Awaited<ReturnType<typeof connectBridge>>
let browser: Browser
let page: Page

const screen = () => page.locator('.xterm:visible').last()
const field = () => screen().locator('textarea')
const shows = (hasText: RegExp) => screen().locator('.xterm-rows').filter({ hasText }).waitFor()
const list = () => page.getByRole('listbox', { name: 'Choices' })
const option = (name: string | RegExp) => list().getByRole('option', { name })
const card = () => page.locator('.cell-card', { has: list() })
const suggestion = () => page.locator('.grey-suggestion > div')
const suggested = () => suggestion().evaluateAll((rows) => rows.map((row) => row.getAttribute('data-text')).join(''))
const boxOf = async (element: Locator) => (await element.boundingBox())!
const cursorBox = () => boxOf(screen().locator('.xterm-cursor'))
const poll = <T>(read: () => Promise<T>) => expect.poll(read, { timeout: 20_000 })

async function press(...keys: string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key)
}

async function startLine(text: string): Promise<void> {
  await field().focus()
  await press('Control+c')
  await shows(/#\s*$/)
  await page.keyboard.insertText(text)
  await shows(/[^#\s]\s*$/)
}

async function run(text: string): Promise<void> {
  await startLine(text)
  await press('Enter')
  await shows(/#\s*$/)
}

/** Waits until the list is whole inside the window, and clear of the cursor's row. */
async function expectPlaced(): Promise<void> {
  await poll(async () => {
    const [box, row, { width, height }] = [await boxOf(card()), await cursorBox(), page.viewportSize()!]
    return {
      isInside: box.x > 0 && box.y > 0 && box.x + box.width < width && box.y + box.height < height,
      isBesideRow: Math.min(Math.abs(box.y - row.y - row.height - 5), Math.abs(row.y - box.y - box.height - 5)) < 5,
      isWhole: await card().evaluate((element) => element.scrollHeight <= element.clientHeight),
    }
  }).toEqual({ isInside: true, isBesideRow: true, isWhole: true })
}

async function picture(name: string): Promise<void> {
  const folder = process.env.ORRERY_SCREENSHOTS ?? ''
  for (const colorScheme of folder ? (['light', 'dark'] as const) : []) {
    await page.emulateMedia({ colorScheme })
    await page.locator(`html[data-theme=${colorScheme}]`).waitFor()
    await page.screenshot({ path: join(folder, `line-${name}-${colorScheme}.png`) })
  }
}

runInSequence()

beforeAll(async () => {
  writeFileSync(join(home, 'settings.json'), '{"welcomed":true}')
  ;[lab, browser] = await Promise.all([startLab(['--no-open'], { home }), launchBrowser()])
  bridge = await connectBridge(lab.facts.window ?? '')
  page = await browser.newPage({ viewport: { width: 1366, height: 716 }, reducedMotion: 'reduce' })
  page.setDefaultTimeout(20_000)
  await page.goto(lab.facts.window ?? '')
  await shows(/#\s*$/)
  await run('mkdir box; touch box/in box/out note-a note-b')
})
afterAll(async () => {
  await browser?.close()
  await lab?.stop()
  rmSync(home, { recursive: true, force: true })
})

test("Tab's list stands by the word, narrows, and gives its choice to Enter", async () => {
  await startLine('kubectl create deployment web --image=nginx --')
  await press('Tab')
  await card()
    .getByText(/^\s*\d+ more\b/)
    .waitFor()
  await expectPlaced()
  expect(await list().getByRole('option', { selected: true }).count()).toBe(0)
  await press('ArrowDown')
  const selected = await list().getByRole('option', { selected: true }).getAttribute('id')
  expect(await field().getAttribute('aria-activedescendant')).toBe(selected)
  await expectAccessible(page, '.cell-card')
  await picture('flags')

  await page.keyboard.type('dry')
  await poll(() => list().getByRole('option').count()).toBe(1)
  await press('Tab')
  await option(/^server/).waitFor()
  await picture('values')
  await page.keyboard.type('c')
  await press('ArrowDown', 'Enter')
  await shows(/--dry-run=client\s*$/)
  await list().waitFor({ state: 'detached' })
  expect(await field().getAttribute('aria-controls')).toBeNull()
})

test('a click takes a choice, and Escape closes the list', async () => {
  await startLine('ls ')
  await press('Tab')
  await option('box/').click()
  await option('out').click()
  await shows(/# ls box\/out\s*$/)
  await press('n', 'o', 'Tab')
  await option('note-b').waitFor()
  await press('Escape')
  await list().waitFor({ state: 'detached' })
  await press('q', 'Tab')
  await card().getByRole('status').filter({ hasText: 'Nothing matches note-q' }).waitFor()
  await expectPlaced()
  await picture('guess')
  await shows(/# ls box\/out note-q\s*$/)
  await option('note-b').click()
  await shows(/# ls box\/out note-b\s*$/)
  await press('q', '/', 'Tab')
  await page.locator('.cell-card').getByRole('status').filter({ hasText: 'no choices' }).waitFor()
  await picture('nothing')
})

test('a guessed flag leads on to the revisions of a stuck rollout', async () => {
  await run('kubectl create deployment hr-app --image=nginx:1.18 --replicas=2')
  await run('kubectl set image deploy/hr-app nginx=nginx:1.91')
  await run('kubectl rollout status deploy hr-app --timeout=3s')
  await startLine('k rollout undo deploy hr-app --version')
  await press('Tab')
  await option(/^--to-revision=/).waitFor()
  await picture('guessed-flag')
  await press('ArrowDown', 'Enter')
  await option(/^2\s*nginx:1\.91/).waitFor()
  await option(/^1\s*nginx:1\.18/).waitFor()
  await expectPlaced()
  await picture('revisions')
})

test('the list is still open after a reload', async () => {
  await startLine('ls note')
  await press('Tab')
  await list().waitFor()
  await press('ArrowUp')
  await list().getByRole('option', { selected: true }).waitFor()
  await page.reload()
  await shows(/# ls note-\s*$/)
  await field().focus()
  await list().getByRole('option', { name: 'note-b', selected: true }).waitFor()
  await expectPlaced()
  await press('Enter')
  await shows(/# ls note-b\s*$/)
})

test("a suggestion starts in the cursor's cell, is not in the terminal's text, and Right takes it", async () => {
  await run('echo one two three four five six seven eight nine ten >/dev/null; clear')
  await startLine('echo o')
  await poll(suggested).toBe('ne two three four five six seven eight nine ten >/dev/null; clear')
  const [drawn, cursor] = [await boxOf(suggestion().first()), await cursorBox()]
  expect(Math.hypot(drawn.x - cursor.x, drawn.y - cursor.y)).toBeLessThan(1.5)
  expect(await screen().innerText()).not.toContain('three')
  await picture('suggestion')
  await press('ArrowRight')
  await shows(/null; clear\s*$/)
  await startLine('echo o')
  await suggestion().waitFor()
  await press('Enter')
  await shows(/echo o\s*o\s*root@/)
  expect(await suggestion().count()).toBe(0)
})

test('the list fits a split terminal beside the picture, and shows a cut name or description whole', async () => {
  await page.setViewportSize({ width: 1500, height: 620 })
  await bridge.call('settings.set', { terminalFontSize: 16, layout: { terminalBeside: true } })
  await press('ControlOrMeta+Shift+5')
  await poll(() => page.locator('.xterm:visible').count()).toBe(2)
  await shows(/#\s*$/)
  await run('clear')
  await startLine('echo one')
  await poll(() => suggestion().count()).toBeGreaterThan(1)
  await picture('wrapped')
  const name = `note-${'long-'.repeat(30)}end`
  await run(`touch ${name}; clear`)
  await startLine('ls note-')
  await press('Tab')
  await list().waitFor()
  await press('ArrowUp')
  await card().locator('.whole', { hasText: name }).waitFor()
  await expectPlaced()
  await picture('cut')
  await startLine('kubectl explain pod.spec.')
  await press('Tab', 'a', 'u', 't', 'o', 'ArrowDown')
  await card().locator('.whole', { hasText: 'should be automatically mounted' }).waitFor()
  await expectPlaced()
  await picture('beside')
})

test('the run, with ssh too, branches with the same digests', async () => {
  await run('ssh worker-1')
  await shows(/root@worker-1:\S*#\s*$/)
  await startLine('ls /et')
  await press('Tab')
  await list().waitFor()
  await press('ArrowDown', 'Enter')
  await shows(/# ls \/etc\/\S+\s*$/)
  expect(await bridge.call('branch.create', { point: { type: 'now' } })).toBeNull()
})
