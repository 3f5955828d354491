import { app, BrowserWindow, clipboard, dialog } from 'electron'
import { createTemporaryFolder } from '../lab/store/temporary-folder.ts'
import type { SelfTestOptions, SelfTestOutcome } from '../lab/self-test/self-test.ts'
import { relaunchArguments } from './arguments.ts'
import { useScratchProfile } from './profile.ts'

/** `--self-test`. It takes no single-instance lock, and so runs beside an open app. */
export async function printSelfTest(onReady: () => void): Promise<void> {
  useScratchProfile(createTemporaryFolder('orrery-'))
  const interruption = new AbortController()
  // Quitting would exit with 0.
  app.on('before-quit', (event) => {
    event.preventDefault()
    interruption.abort()
  })
  await app.whenReady()
  onReady()
  const { passed } = await run({ signal: interruption.signal, onProgress: (text) => process.stdout.write(text) })
  process.stdout.write('', () => app.exit(passed ? 0 : 1))
}

/** The checks run in a main process of their own, because Electron as Node is a different runtime. */
export async function runChecks(folder: string): Promise<void> {
  useScratchProfile(folder)
  const [{ runCheckProcess }] = await Promise.all([import('../lab/self-test/check-process.ts'), app.whenReady()])
  app.dock?.hide()
  await runCheckProcess(folder, 'desktop').finally(() => app.exit(0))
}

let isRunning = false

/** The Help menu's entry. */
export async function showSelfTest(): Promise<void> {
  const [window] = BrowserWindow.getAllWindows()
  if (!window) return
  if (isRunning) return void (await dialog.showMessageBox(window, { message: 'The self-test is still running' }))
  isRunning = true
  try {
    const { response } = await dialog.showMessageBox(window, {
      type: 'question',
      message: 'Run the self-test?',
      detail: 'It takes about a minute in a throwaway lab, and then shows a report. You can keep working.',
      buttons: ['Run', 'Cancel'],
      cancelId: 1,
    })
    if (response === 0) await runAndShow(window)
  } finally {
    isRunning = false
  }
}

async function runAndShow(window: BrowserWindow): Promise<void> {
  const closed = new AbortController()
  const abort = (): void => closed.abort()
  window.once('closed', abort)
  const { passed, verdict, report } = await run({
    signal: closed.signal,
    onProgress: (_, fraction) => window.isDestroyed() || window.setProgressBar(fraction),
  })
  if (window.isDestroyed()) return
  window.off('closed', abort).setProgressBar(-1)
  const { response } = await dialog.showMessageBox(window, {
    type: passed ? 'info' : 'error',
    message: verdict,
    detail: dialogText(report),
    buttons: ['Copy Report', 'Close'],
    cancelId: 1,
  })
  if (response === 0) await clipboard.writeText(report)
}

/** A message box does not scroll, so it gets only the first line of each failure. */
function dialogText(report: string): string {
  return report.replace(/^( .*\n)(?: .*\n)+/gm, '$1').replace(/ {2,}/g, '  ')
}

async function run(options: Pick<SelfTestOptions, 'signal' | 'onProgress'>): Promise<SelfTestOutcome> {
  const { selfTest } = await import('../lab/self-test/self-test.ts')
  const relaunch = [...process.execArgv, ...relaunchArguments(process.argv, app.isPackaged)]
  return selfTest({ ...options, host: 'desktop', relaunchArguments: relaunch })
}
