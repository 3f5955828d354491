import { randomUUID } from 'node:crypto'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Browser, BrowserContextOptions, Page } from 'playwright-core'
import { electronCommand, ElectronProcess } from './electron-process.ts'
import { root } from './lab-process.ts'
import { XDisplay } from './x-display.ts'

declare const openWindow: (url: string) => Promise<void>

/**
 * Electron in the place of Chromium. Its pages load from a file, and reach the test's lab through the app's preload and
 * IPC. The app's own main process, with its menus and dialogs, is tested through desktop-app.ts.
 */
export async function launchElectronBrowser(): Promise<Browser> {
  const command = electronCommand(join(root, 'test/e2e/support/electron-browser-main.cjs'))
  const display = await XDisplay.start('1920x1200')
  const home = mkdtempSync(join(tmpdir(), 'orrery-electron-'))
  const env = { ...process.env, ...display.environment, HOME: home, XDG_CONFIG_HOME: home }
  const electron = new ElectronProcess(command, home, env)
  const close = async (): Promise<void> => {
    await electron.stop()
    await display.stop()
    rmSync(home, { recursive: true, force: true, maxRetries: 10 })
  }
  const browser = await electron.attach({ noDefaults: false }).catch(async (error: unknown) => {
    await close()
    throw error
  })

  async function newPage(options: BrowserContextOptions = {}): Promise<Page> {
    const blank = `about:blank#${randomUUID()}`
    await electron.evaluate((_, url) => openWindow(url), blank)
    const context = browser.contexts()[0]!
    const page = await electron.waitFor('a window', () => context.pages().find((each) => each.url() === blank))
    await page.setViewportSize(options.viewport ?? { width: 1280, height: 720 })
    await page.emulateMedia({ colorScheme: options.colorScheme, reducedMotion: options.reducedMotion })
    const goto = page.goto.bind(page)
    page.goto = (url, gotoOptions) => goto(pageFile(url), gotoOptions)
    return page
  }
  return Object.assign(browser, { newPage, close })
}

/** The built page, with the address of the lab that serves `url`. */
function pageFile(url: string): string {
  const { protocol, host, search, hash } = new URL(url)
  if (protocol !== 'http:') return url
  const query = new URLSearchParams({ bridge: `ws://${host}/bridge${search}` })
  return `${pathToFileURL(join(root, 'out/renderer/index.html')).href}?${query.toString()}${hash}`
}
