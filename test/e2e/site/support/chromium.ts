import type { Browser, Page } from 'playwright-core'
import { launchBrowser } from '../../support/browser.ts'
import { limitMs, viewport, type Driver } from './driver.ts'

/** An empty tab in a new profile. `page.context()` opens further tabs, and closes the profile. */
export async function newProfile(browser: Browser): Promise<Page> {
  const context = await browser.newContext({ viewport, reducedMotion: 'reduce', timezoneId: 'UTC' })
  context.setDefaultTimeout(limitMs)
  return context.newPage()
}

export async function launchChromium(): Promise<Driver> {
  const browser = await launchBrowser()
  const page = await newProfile(browser)
  return {
    goto: async (url) => void (await page.goto(url)),
    evaluate: (run, argument) => page.evaluate(`(${run.toString()})(${JSON.stringify(argument)})`),
    click: (selector, text = '') => page.locator(selector).filter({ hasText: text, visible: true }).first().click(),
    type: (text) => page.keyboard.type(text),
    screenshot: async (path) => void (await page.screenshot({ path })),
    close: () => browser.close(),
  }
}
