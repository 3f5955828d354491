import { existsSync } from 'node:fs'
import { chromium, type Browser, type LaunchOptions } from 'playwright-core'
import { findBrowser } from '../../support/find-browser.mjs'

const browserPath = findBrowser()
/** Debian's build of Chromium without tabs and toolbars, which take half of the time to open a page. */
const shellPath = `${browserPath}-headless-shell`

export const chromiumPath: string | undefined =
  !process.env.CHROMIUM_PATH && existsSync(shellPath) ? shellPath : browserPath
export const chromiumFlags: string[] = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  // The headless shell would round each letter's width, and so break lines elsewhere than the browser.
  '--font-render-hinting=none',
]

/** Chromium, or Electron if ORRERY_TEST_WINDOW=electron. */
export async function launchBrowser(options: LaunchOptions = {}): Promise<Browser> {
  if (process.env.ORRERY_TEST_WINDOW === 'electron')
    return (await import('./electron-browser.ts')).launchElectronBrowser()
  return chromium.launch({
    ...options,
    executablePath: options.headless === false ? browserPath! : chromiumPath!,
    args: chromiumFlags,
  })
}
