import { chromium, type Browser } from 'playwright-core'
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
export async function launchBrowser(): Promise<Browser> {
  if (process.env.ORRERY_TEST_WINDOW === 'electron')
    return (await import('./electron-browser.ts')).launchElectronBrowser()
  return chromium.launch({
    executablePath: chromiumPath!,
    args: chromiumFlags,
  })
}
