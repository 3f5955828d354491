import { expect, test } from 'vitest'
import { launchBrowser } from '../support/browser.ts'
import { lacks } from './support/browsers.ts'
import { newProfile } from './support/chromium.ts'
import { openWithBridge } from './support/site-bridge.ts'
import { serveSite } from './support/static-server.ts'

const patient = { timeout: 60_000, interval: 300 }

test.skipIf(lacks('chromium'))(
  'the site brings back a removed worker and a replaced lab, after a reload',
  { timeout: 240_000 },
  async ({ onTestFinished }) => {
    const [site, browser] = await Promise.all([serveSite(), launchBrowser()])
    onTestFinished(() => browser.close().then(() => site.stop()))
    const page = await newProfile(browser)
    const lab = await openWithBridge(page, site.url)
    const names = async (kind: string) => {
      const { body } = await lab.call('api.request', { method: 'GET', path: `/api/v1/${kind}` })
      return (JSON.parse(body) as { items: { metadata: { name: string } }[] }).items.map(
        ({ metadata }) => metadata.name,
      )
    }
    async function showOwnLab(): Promise<void> {
      await page.locator('.xterm').waitFor(patient)
      await lab.call('lesson.close', null)
      await expect.poll(() => names('nodes'), patient).toContain('controlplane')
    }
    await showOwnLab()
    await expect.poll(() => names('nodes'), patient).toContain('worker-1')
    const body = JSON.stringify({ metadata: { name: 'mine' } })
    const headers = { 'content-type': 'application/json' }
    await lab.call('api.request', { method: 'POST', path: '/api/v1/namespaces', headers, body })

    await lab.call('lab.removeWorker', { node: 'worker-1' })
    await expect.poll(() => names('nodes'), patient).not.toContain('worker-1')
    await lab.call('lab.create', { name: 'other', template: 'single' })
    await expect.poll(() => names('nodes'), patient).toEqual(['controlplane'])
    await page.reload()
    await page.waitForFunction(() => 'toLab' in globalThis)
    await showOwnLab()
    expect(await names('namespaces')).not.toContain('mine')

    const { entries, bytesMax } = await lab.call('trash.list', null)
    expect([entries.length, bytesMax]).toEqual([2, 128 * 1024 ** 2])
    await lab.call('trash.bringBack', { id: entries[0]!.id })
    expect(await names('namespaces')).toContain('mine')
    expect(await names('nodes')).not.toContain('worker-1')
    await lab.call('trash.bringBack', { id: entries[1]!.id })
    expect(await names('nodes')).toContain('worker-1')
  },
)
