import type { Page } from 'playwright-core'
import { beforeAll, describe, expect, test } from 'vitest'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import { has } from '../../support/host.ts'
import { launchBrowser } from '../support/browser.ts'
import { lacks } from './support/browsers.ts'
import { newProfile } from './support/chromium.ts'
import { openWithBridge } from './support/site-bridge.ts'
import { serveSite } from './support/static-server.ts'

describe.skipIf(lacks('chromium'))('what the site lacks', { timeout: 120_000 }, () => {
  let page: Page
  let lab: Bridge
  const shows = (selector: string, text: string): Promise<void> =>
    expect.poll(() => page.locator(selector).first().textContent(), { timeout: 60_000, interval: 300 }).toContain(text)
  const press = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click()
  async function type(command: string): Promise<void> {
    await page.locator('.xterm').click()
    await page.keyboard.type(`clear; ${command}\n`)
  }

  beforeAll(async () => {
    const [site, browser] = await Promise.all([serveSite({ 'other.html': 'Another page' }), launchBrowser()])
    page = await newProfile(browser)
    // As on plain http.
    await page.addInitScript(() => Reflect.deleteProperty(Navigator.prototype, 'clipboard'))
    lab = await openWithBridge(page, site.url)
    return () => browser.close().then(() => site.stop())
  }, 120_000)

  test.runIf(has('control-shortcuts'))('code is copied without the Clipboard API', async () => {
    await page.locator('.lesson code[data-action=copy]').first().click()
    await shows('.floating', 'Copied')
    await page.locator('.xterm').click()
    await page.keyboard.press('Control+Shift+V')
    await shows('.xterm-rows', 'scale')
  })

  test('the lab refuses with the line of the missing feature', async () => {
    const shell = { target: { kind: 'shell' }, columns: 80, rows: 24 } as const
    await expect(lab.call('terminal.open', shell)).rejects.toThrow('Your own shell needs the desktop app.')
    await expect(lab.call('checkpoint.save', { name: 'a' })).rejects.toThrow('checkpoints need the desktop app.')
    await expect(lab.call('remote.contexts', {})).rejects.toThrow('Real clusters need the desktop app.')
    await expect(lab.call('lesson.open', { id: 'tasks/rehearse' })).rejects.toThrow('Rehearsals need the desktop app.')
    await expect(lab.call('lab.create', { name: 'a', template: 'ha', workers: 21 })).rejects.toThrow('more than 20')
  })

  test('a new lab replaces the only one', async () => {
    await page.getByTitle('Switch or manage labs').click()
    await press('New lab')
    await shows('.labs-dialog', 'This erases your lab’s cluster.')
    await page.getByRole('radio', { name: 'Single node' }).check()
    await press('Replace the lab…')
    await press('Replace')
    await page.locator('.labs-dialog').waitFor({ state: 'detached' })
    await shows('.terminal .kind', 'Simulated node')
    expect(await lab.call('lab.list', null)).toMatchObject([{ name: 'standard', cluster: { workers: [] } }])
  })

  test('the terminal advises nothing that a browser cannot do', async () => {
    await type('istioctl')
    await shows('.xterm-rows', 'it needs the desktop app')
    await type('nano')
    await shows('.xterm-rows', 'F6 Where Is')
    await page.keyboard.press('F6')
    await shows('.xterm-rows', 'Search:')
  })

  test('a link opens in a new tab', async () => {
    await page.evaluate(() => (location.hash = '#/manual/window'))
    await shows('main', 'The manual describes the desktop app.')
    const link = page.locator('main a[rel=external]').first()
    const url = new URL('other.html', page.url()).href
    await link.evaluate((element, href) => element.setAttribute('href', href), url)
    const [tab] = await Promise.all([page.context().waitForEvent('page'), link.click()])
    await tab.waitForURL(url)
    expect(await tab.evaluate(() => window.opener === null)).toBe(true)
  })
})
