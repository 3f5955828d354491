import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Locator } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect } from 'vitest'
import { Trash } from '../../../main/lab/store/trash.ts'
import { until } from '../../support/until.ts'
import { runInPalette } from '../branches/branch-story.ts'
import { expectAccessible } from '../support/accessibility.ts'
import { launchApp, type DesktopApp } from '../support/desktop-app.ts'
import { settled } from '../support/settled.ts'
import { doubleClick, tryAccidents } from './double-clicks.ts'

export interface Destroyer {
  /** Goes to the button, from anywhere. */
  readonly reach: () => Promise<Locator>
  readonly title: string | RegExp
  /** The dialog's button. */
  readonly action: string
  /** Whether the work that the action destroys is there. */
  readonly hasWork: () => Promise<boolean> | boolean
}

export const patient = { timeout: 120_000, interval: 250 }

/** The running suite's home, and its app. Every helper here acts on them. */
export let home: string
export let app: DesktopApp

/** Gives the suite a home of its own, and restarts the app after a test that fails. */
export function useHome(): void {
  beforeAll(() => void (home = mkdtempSync(join(tmpdir(), 'orrery-destroying-'))))
  afterEach(async ({ task }) => {
    if (task.result?.state !== 'fail') return
    await look(`failed ${task.name}`)
    await relaunch()
  }, 240_000)
  afterAll(async () => {
    await app?.stop()
    rmSync(home, { recursive: true, force: true, maxRetries: 10 })
  })
}

export async function launch(args: string[]): Promise<void> {
  app = await launchApp(args, { home, screen: '1180x760' })
}

export const trashed = (): number => new Trash(home).list().entries.length
export const button = (name: string | RegExp, scope: Pick<Locator, 'getByRole'> = app.page): Locator =>
  scope.getByRole('button', { name, exact: true })
export const question = (): Locator => app.page.getByRole('alertdialog')
export const labs = (): Locator => app.page.getByRole('dialog', { name: 'Labs' })
export const deleted = (): Locator => app.page.getByRole('region', { name: 'Recently deleted' })
export const toast = (text: string | RegExp): Locator => app.page.locator('.toast').filter({ hasText: text })

export async function closeLabs(): Promise<void> {
  if (await labs().isVisible()) await button('Close', labs()).click()
}
export async function go(route: string): Promise<void> {
  await closeLabs()
  await app.page.evaluate((hash) => (location.hash = hash), `#/${route}`)
}
export async function inLabs(
  name: string,
  row: Parameters<Locator['getByRole']>[0],
  rowName: string,
): Promise<Locator> {
  if (!(await labs().isVisible())) await app.page.getByTitle('Switch or manage labs').click()
  return button(name, labs().getByRole(row, { name: rowName, exact: true }))
}

let lineCount = 0
/** Runs a line in the shown cluster's terminal, and tells whether it succeeded. */
export async function succeeds(line: string): Promise<boolean> {
  // Some views hide the terminal.
  await go('map')
  const terminal = app.page.locator('[data-session]:visible').last()
  const mark = `status${++lineCount}=`
  await terminal
    .locator('.xterm-rows')
    .filter({ hasText: /root@\w+.*[#$]\s*$/ })
    .waitFor()
  await terminal.locator('textarea').focus()
  await app.page.keyboard.press('Shift')
  await app.page.keyboard.insertText(`clear; ${line}; echo ${mark}$?`)
  await app.page.keyboard.press('Enter')
  const status = new RegExp(`${mark}(\\d+)`)
  const rows = terminal.locator('.xterm-rows').filter({ hasText: status })
  return status.exec(await rows.innerText())![1] === '0'
}
export const run = (line: string): Promise<void> => until(line, patient.timeout, () => succeeds(line), patient.interval)
export const hasObject = (name: string) => async (): Promise<boolean> => {
  await run('kubectl get service kubernetes')
  return succeeds(`kubectl get ${name}`)
}
export const expectWork = ({ hasWork }: Destroyer, isThere: boolean): Promise<void> =>
  expect.poll(hasWork, patient).toBe(isThere)

async function look(name: string): Promise<void> {
  const folder = process.env.ORRERY_SCREENSHOTS
  if (!folder) return
  for (const theme of ['light', 'dark'] as const) {
    await app.page.emulateMedia({ colorScheme: theme })
    await settled(app.page)
    await app.page.screenshot({ path: join(folder, `${name.replace(/\W+/g, '-')}-${theme}.png`) })
  }
}

export async function survivesAccidents(destroyer: Destroyer): Promise<void> {
  const before = trashed()
  await tryAccidents(app, await destroyer.reach(), destroyer.title)
  expect(await destroyer.hasWork()).toBe(true)
  expect(trashed()).toBe(before)
}

/** Confirms with a double click, whose second click must not reach what lies under the dialog. */
export async function confirm({ reach, action, title }: Destroyer): Promise<void> {
  await (await reach()).click()
  await expectAccessible(app.page, '[role=alertdialog]')
  await look(String(title))
  await doubleClick(app, button(action, question()))
  await question().waitFor({ state: 'detached' })
}

/** Returns the toast's Undo. */
export async function destroy(destroyer: Destroyer): Promise<Locator> {
  const before = trashed()
  await confirm(destroyer)
  const moved = toast('Moved to Recently deleted')
  await moved.waitFor()
  await look('toast')
  expect(trashed()).toBeGreaterThan(before)
  return button('Undo', moved)
}

export async function relaunch(): Promise<void> {
  await app.relaunch(['--resume'])
  await app.page.getByRole('banner').waitFor()
}

/** Brings back the newest entry of Recently deleted whose title matches. */
export async function bringBackNewest(title = /./): Promise<void> {
  await closeLabs()
  await runInPalette(app.page, 'Recently deleted')
  const entry = deleted().getByRole('group').filter({ hasText: title }).first()
  await entry.getByText(/expires/).waitFor()
  await look('list')
  const asks = new Trash(home).list().entries.find((each) => title.test(each.title))!.kind === 'lab-state'
  await button('Bring back', entry).dblclick()
  if (asks) await button('Bring back', question()).click()
  await button('Dismiss', toast(/(is|are) back/)).click()
}

export async function undoFromToast(destroyer: Destroyer): Promise<void> {
  await (await destroy(destroyer)).click()
  await button('Dismiss', toast(/(is|are) back/)).click()
}

/** Tries the accidents. Then it confirms and undoes twice: from the toast, and from the list after a restart. */
export async function tryWholly(destroyer: Destroyer): Promise<void> {
  await survivesAccidents(destroyer)
  await undoFromToast(destroyer)
  await expectWork(destroyer, true)
  await destroy(destroyer)
  await expectWork(destroyer, false)
  await relaunch()
  await bringBackNewest()
  await expectWork(destroyer, true)
}

export const inPalette = (title: string) => async (): Promise<Locator> => {
  await button('Command palette').click()
  await app.page.getByRole('combobox', { name: 'Search' }).fill(title)
  return app.page.getByRole('option', { name: title }).first()
}
