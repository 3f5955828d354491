import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import { inspectorOf } from '../objects/inspector-page.ts'
import { expectAccessible } from '../support/accessibility.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { launchBrowser } from '../support/browser.ts'
import { startLab, type LabProcess } from '../support/lab-process.ts'
import { settled } from '../support/settled.ts'

vi.setConfig({ testTimeout: 300_000, hookTimeout: 300_000 })
let lab: LabProcess
let bridge: Bridge
let browser: Browser
let page: Page

const step = (seconds: number) => bridge.call('time.step', { durationMs: seconds * 1_000 })
const podOnMap = (name: string) => page.getByRole('button', { name: new RegExp(`^Pod default/${name}:`) })

/** Saves the window in both themes, if ORRERY_SCREENSHOTS names a folder. */
async function capture(name: string): Promise<void> {
  const folder = process.env.ORRERY_SCREENSHOTS
  for (const colorScheme of folder ? (['light', 'dark'] as const) : []) {
    await page.emulateMedia({ colorScheme })
    await page.locator(`html[data-theme=${colorScheme}]`).waitFor()
    await page.screenshot({ path: join(folder!, `${name}-${colorScheme}.png`) })
  }
}

beforeAll(async () => {
  ;[lab, browser] = await Promise.all([startLab(['--ephemeral', '--no-open']), launchBrowser()])
  bridge = await connectBridge(lab.facts.window!)
  const pods = {
    web: ['worker-2', { image: 'nginx' }],
    cache: ['worker-2', { image: 'nginx' }],
    crash: ['worker-1', { image: 'busybox', command: ['false'] }],
    typo: ['worker-3', { image: 'nginx:no-such-tag' }],
    slow: ['worker-3', { image: 'nginx', readinessProbe: { httpGet: { port: 80 }, initialDelaySeconds: 600 } }],
  } as const
  for (const [name, [nodeName, container]] of Object.entries(pods)) {
    const body = JSON.stringify({
      metadata: { name },
      spec: { nodeName, containers: [{ name: 'main', ...container }] },
    })
    await bridge.call('api.request', {
      method: 'POST',
      path: '/api/v1/namespaces/default/pods',
      headers: { 'content-type': 'application/json' },
      body,
    })
  }
  await bridge.call('time.pause', null)
  await step(50)
  page = await browser.newPage({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' })
  page.setDefaultTimeout(60_000)
  await page.goto(lab.facts.window!)
  await page.getByRole('button', { name: 'Explore freely' }).click()
  // The map takes the welcome's room, which moves its pods.
  await settled(page)
})
afterAll(async () => {
  await browser?.close()
  await lab?.stop()
})

test("a node's death counts down on the map, and the inspector skips to the eviction", async () => {
  await podOnMap('crash').getByRole('timer').waitFor()
  const place = await podOnMap('web').boundingBox()
  await bridge.call('faults.powerOff', { machine: 'worker-2' })
  await step(1)
  await page.getByText(/^NotReady in 0:\d\d$/).waitFor()
  await capture('silent')
  await step(60)
  await podOnMap('web')
    .getByText(/^evicted in 4:\d\d$/)
    .waitFor()
  expect(await podOnMap('web').boundingBox()).toEqual(place)
  await capture('tainted')

  await podOnMap('web').click()
  await page.getByRole('group', { name: 'Inside pod web' }).locator('[data-part=container]').click()
  const inspector = inspectorOf(page)
  await inspector.getByRole('tab', { name: 'Overview' }).waitFor()
  await capture('inspector')
  expect(await inspector.getByRole('timer').innerText()).toMatch(
    /^In 4:\d\d, Pod web is evicted, unless worker-2 comes back\./,
  )
  await expectAccessible(page, '.countdown-row')
  await inspector.getByRole('button', { name: 'Skip to the eviction' }).click()
  await inspector.locator('.countdown-row').waitFor({ state: 'detached', timeout: 180_000 })
  await inspector.getByRole('img', { name: 'terminating' }).first().waitFor()
  await page.getByRole('button', { name: 'Resume' }).waitFor()
})
