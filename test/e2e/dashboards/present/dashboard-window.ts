import type { Page } from 'playwright-core'
import type { KubeObject } from '../../../../main/api/machinery/object.ts'
import type { Bridge } from '../../../../preload/contract/bridge.ts'
import { connectBridge } from '../../support/bridge-client.ts'
import { launchBrowser } from '../../support/browser.ts'
import { startLab } from '../../support/lab-process.ts'
import { showView } from '../../support/settled.ts'

/** Reads the lab's API, as the window's user. */
export interface ClusterReader {
  /** The items of a list, such as `/api/v1/pods`. */
  list(path: string): Promise<KubeObject[]>
}

export interface DashboardWindow {
  readonly page: Page
  readonly bridge: Bridge
  readonly cluster: ClusterReader
  /** Errors that the page has thrown or logged. */
  readonly errors: string[]
  /** Types a line, runs the lab until the line has ended and for `settleMs` more, and leaves the lab paused. */
  run(line: string, settleMs?: number): Promise<void>
  show(route: string): Promise<void>
  stop(): Promise<void>
}

/** Opens a window of a laptop's size on a new lab. */
export async function openDashboardWindow(
  flags: readonly string[] = ['--cloud'],
  colorScheme: 'dark' | 'light' = 'dark',
): Promise<DashboardWindow> {
  const [lab, browser] = await Promise.all([startLab(['--ephemeral', '--no-open', ...flags]), launchBrowser()])
  const bridge = await connectBridge(lab.facts.window!)
  await bridge.call('settings.set', { welcomed: true })
  const page = await browser.newPage({ viewport: { width: 1366, height: 716 }, reducedMotion: 'reduce', colorScheme })
  page.setDefaultTimeout(60_000)
  const errors: string[] = []
  page.on('pageerror', (error) => errors.push(error.message))
  page.on('console', (message) => message.type() === 'error' && errors.push(message.text()))
  await page.goto(lab.facts.window!)
  const rows = page.locator('.xterm-rows:visible')
  await rows.filter({ hasText: 'root@' }).waitFor()
  const isAtPrompt = async (): Promise<boolean> => /#\s*$/.test(await rows.innerText())

  return {
    page,
    bridge,
    errors,
    cluster: {
      list: async (path) => JSON.parse((await bridge.call('api.request', { method: 'GET', path })).body).items,
    },
    async run(line, settleMs = 40_000) {
      await bridge.call('time.resume', null)
      const before = await rows.innerText()
      await page.locator('.xterm-helper-textarea').focus()
      await page.keyboard.insertText(line)
      await page.waitForFunction(
        (text) => document.querySelector<HTMLElement>('.xterm-rows')?.innerText !== text,
        before,
      )
      await page.keyboard.press('Enter')
      await bridge.call('time.pause', null)
      do await bridge.call('time.step', { durationMs: 500 })
      while (!(await isAtPrompt()))
      if (settleMs > 0) await bridge.call('time.step', { durationMs: settleMs })
    },
    show: (route) => showView(page, route),
    stop: async () => void (await Promise.all([browser.close(), lab.stop()])),
  }
}
