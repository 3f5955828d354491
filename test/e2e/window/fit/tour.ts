import type { Locator, Page } from 'playwright-core'
import { appCommands, type CommandId } from '../../../../preload/contract/app-commands.ts'
import type { Bridge } from '../../../../preload/contract/bridge.ts'
import { runInPalette } from '../../branches/branch-story.ts'
import { ExamTerminal } from '../../lessons/exam-client.ts'
import { inspect } from '../../objects/inspector-page.ts'
import type { LabProcess } from '../../support/lab-process.ts'
import type { FitLab } from './labs.ts'

export interface Tour {
  readonly page: Page
  readonly bridge: Bridge
  readonly lab: FitLab
  readonly served: LabProcess
  /** Takes one of the names that `FIT_VIEWS` may hold. */
  readonly wants: (view: string) => boolean
  /** Measures what the window shows now. */
  readonly judge: (place: string) => Promise<void>
}

/** Types the lines, lets the cluster work for a while, and pauses it, so that every size shows the same moment. */
export async function play(bridge: Bridge, lines: readonly string[], durationMs: number): Promise<void> {
  await bridge.call('time.resume', null)
  const terminal = await ExamTerminal.open(bridge)
  for (const line of lines) await terminal.run(line)
  await bridge.call('time.pause', null)
  await bridge.call('time.step', { durationMs })
}

export async function closePanel(page: Page): Promise<void> {
  const close = page
    .locator('.window-panel')
    .getByRole('button', { name: /^Close/ })
    .first()
  while (await close.isVisible()) await close.click()
}

export async function withAndWithoutPanel(
  tour: Tour,
  visit: (tour: Tour, note: string) => Promise<void>,
): Promise<void> {
  await closePanel(tour.page)
  await visit(tour, '')
  await inspect(tour.page, ...tour.lab.objects[0]!)
  await visit(tour, ', with the panel')
}

export const runCommand = (page: Page, id: CommandId): Promise<void> => runInPalette(page, appCommands[id].title)

export const dialogsOf = (page: Page): Locator =>
  page.locator(':is([role=dialog], [role=alertdialog]):not(.palette-sheet)')

/** Waits for a dialog that has this text, judges it, and closes it. */
export async function judgeDialog({ page, judge }: Tour, name: string, hasText: string | RegExp = ''): Promise<void> {
  const dialog = dialogsOf(page).filter({ hasText })
  await dialog.waitFor()
  await judge(`dialog ${name}`)
  await page.keyboard.press('Escape')
  await dialog.waitFor({ state: 'detached' })
}
