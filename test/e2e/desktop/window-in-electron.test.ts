import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { launchBrowser } from '../support/browser.ts'
import { hasDesktop } from '../support/desktop-app.ts'

vi.stubEnv('ORRERY_TEST_WINDOW', 'electron')

describe.runIf(hasDesktop)('in Electron', async () => {
  test("a test's page has the app's preload", async () => {
    const browser = await launchBrowser()
    onTestFinished(() => browser.close())
    const page = await browser.newPage()
    expect(await page.evaluate('[navigator.userAgent, typeof orrery.send]')).toEqual([
      expect.stringContaining(' Electron/'),
      'function',
    ])
  })

  await import('../window/window.test.ts')
})
