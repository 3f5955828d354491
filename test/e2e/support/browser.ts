import { chromium, type Browser, type LaunchOptions } from 'playwright-core'
import { findBrowser } from '../../support/find-browser.mjs'

export const chromiumPath: string | undefined = findBrowser()
export const chromiumFlags: string[] = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
]

/** Chromium, or Electron if ORRERY_TEST_WINDOW=electron. */
export async function launchBrowser(options: LaunchOptions = {}): Promise<Browser> {
  if (process.env.ORRERY_TEST_WINDOW === 'electron')
    return (await import('./electron-browser.ts')).launchElectronBrowser()
  return chromium.launch({
    ...options,
    executablePath: chromiumPath!,
    args: chromiumFlags,
  })
}
