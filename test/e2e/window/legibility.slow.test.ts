import { join } from 'node:path'
import type { Browser } from 'playwright-core'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { button, typeCommand } from '../branches/branch-story.ts'
import { launchBrowser } from '../support/browser.ts'
import { startLab } from '../support/lab-process.ts'
import { illegibleTexts } from '../support/legibility.ts'

let browser: Browser
beforeAll(async () => void (browser = await launchBrowser()))
afterAll(() => browser?.close())

const deploy = (name: string, replicas: number, image = 'nginx') =>
  `kubectl create deploy ${name} --image=${image} --replicas=${replicas}; kubectl expose deploy ${name} --port 80`
const clusters = {
  empty: ['--nodes 0', 'true'],
  'busy, broken and with long names': [
    '--nodes 3',
    `${deploy('payments-gateway-eu-west-internal', 5)}; ${deploy('web', 30)}; ${deploy('job', 2, 'busybox')}`,
  ],
  'with three control planes and a cloud': ['--spec ha --cloud', deploy('web', 3)],
  'of 50 nodes': ['--nodes 50', deploy('web', 20)],
}

test.each(Object.entries(clusters))('the map is legible for a cluster that is %s', async (name, [flags, script]) => {
  const lab = await startLab(['--ephemeral', '--no-open', '--seed', '76', ...flags!.split(' ')])
  const page = await browser.newPage({ reducedMotion: 'reduce', colorScheme: 'dark' })
  onTestFinished(async () => void (await Promise.all([page.close(), lab.stop()])))
  await page.goto(lab.facts.window!)
  await button(page, 'Explore freely').click()
  await typeCommand(page, `${script}; sleep 5; echo ended $((6*7))`, 'ended 42')

  for (const hasPanel of [false, true]) {
    if (hasPanel)
      await button(page, /^etcd on controlplane/)
        .first()
        .click()
    for (const size of [
      { width: 1920, height: 1080 },
      { width: 1366, height: 716 },
    ]) {
      await page.setViewportSize(size)
      await page.waitForTimeout(500)
      const folder = process.env.ORRERY_SCREENSHOTS
      const file = `map-${name.replace(/\W+/g, '-')}-${size.width}${hasPanel ? '-panel' : ''}.png`
      if (folder) await page.screenshot({ path: join(folder, file) })
      await expect.poll(() => illegibleTexts(page), { timeout: 10_000, message: file }).toEqual([])
      const { width, height } = (await page.locator('main figure').boundingBox())!
      expect((width * height) / (size.width * size.height), file).toBeGreaterThan(hasPanel ? 0.4 : 0.55)
    }
  }
})
