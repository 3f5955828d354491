import { join } from 'node:path'
import type { Browser, Locator, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { runInSequence } from '../../support/sequence.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { launchBrowser } from '../support/browser.ts'
import { controlsOn } from '../support/controls.ts'
import { orrery, startLab, type LabProcess } from '../support/lab-process.ts'
import { openTimeline, openView } from '../support/frame.ts'
import { showView } from '../support/settled.ts'

let lab: LabProcess
let browser: Browser
let page: Page
const errors: string[] = []
const patiently = { timeout: 30_000 }

const go = (view: string) => page.evaluate((hash) => (location.hash = hash), `#/${view}`)
const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true })
async function run(script: string): Promise<void> {
  const outcome = await orrery(['ssh', 'controlplane', `set -e; ${script}`], {
    ORRERY_HOME: lab.home,
    ORRERY_LAB: 'size',
  })
  expect(outcome.code, outcome.stderr).toBe(0)
}
async function screenshot(name: string): Promise<void> {
  const folder = process.env.ORRERY_SCREENSHOTS
  if (folder) await page.screenshot({ path: join(folder, `size-${name.replace(/\W+/g, '-')}.png`) })
}
/** Counts those whose middle is on screen and not covered. */
const countSeen = (elements: Locator): Promise<number> =>
  elements.evaluateAll(
    (all) =>
      all.filter((each) => {
        const { x, y, width, height } = each.getBoundingClientRect()
        return each.contains(document.elementFromPoint(x + width / 2, y + height / 2))
      }).length,
  )

runInSequence()

beforeAll(async () => {
  ;[lab, browser] = await Promise.all([startLab(['--no-open', '--lab', 'size']), launchBrowser()])
  page = await browser.newPage({ viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' })
  page.on('pageerror', (error) => errors.push(error.message))
  page.on('console', (message) => message.type() === 'error' && errors.push(message.text()))
  await page.goto(lab.facts.window!)
  await page.getByText('4/4').first().waitFor()
  await page.locator('.xterm', { hasText: 'root@' }).waitFor()
})
afterAll(async () => {
  await browser?.close()
  await lab?.stop()
})

test('the first screen has few controls, and explains its terms on hover and focus', async () => {
  expect((await controlsOn(page)).length).toBeLessThanOrEqual(80)
  await button('Explore freely').click()

  await openView(page, 'scheduler')
  const tip = page.getByRole('tooltip')
  const word = page.getByRole('navigation', { name: 'Views' }).getByText('kubelet', { exact: true })
  await expect
    .poll(async () => {
      await word.hover({ position: { x: 12, y: 8 } })
      return tip.textContent({ timeout: 3_000 }).catch(() => page.mouse.move(0, 0))
    }, patiently)
    .toContain('The agent on each node')
  await screenshot('glossary')
  await page.keyboard.press('Escape')
  await tip.waitFor({ state: 'detached' })

  await button('API server').focus()
  await page.keyboard.press('Tab')
  await tip.getByText('key-value database').waitFor()
  expect(await button('etcd').getAttribute('aria-describedby')).toBe(await tip.getAttribute('id'))
  await openView(page, 'map')
})

test('the map shows namespaces, and opens the rest of its Services', async () => {
  await page.getByRole('group', { name: 'Pictures' }).getByRole('button', { name: 'Cluster' }).click()
  await run(`kubectl create ns shop; kubectl -n shop create deployment web --image=nginx
    kubectl create deployment payments-gateway-eu-west-internal --image=nginx --replicas=5
    for n in $(seq 24); do kubectl create service clusterip payments-gateway-eu-west-$n-internal --tcp=80; done
    echo '{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"data"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}}}}' | kubectl apply -f -
    helm create chart; helm install shop ./chart`)
  const workloads = page.getByRole('group', { name: 'Your workloads' })
  await workloads.getByRole('button', { name: /Deployment shop\/web/ }).waitFor()
  await screenshot('map')
  await page
    .locator('main figure')
    .getByRole('button', { name: /^\d+ more/ })
    .click()
  const rest = page.getByRole('group', { name: 'Other Services' })
  await rest.getByRole('button', { name: 'payments-gateway-eu-west-24-internal' }).click()
  await page.getByRole('heading', { name: 'payments-gateway-eu-west-24-internal' }).waitFor()
  await screenshot('more')
  await page.keyboard.press('Escape')
  await rest.waitFor({ state: 'hidden' })
  expect(await page.getByRole('complementary', { name: 'Inspector' }).count()).toBe(1)
})

test('at 150 % zoom, tables and lanes have rows beside the inspector and above the timeline', async () => {
  await page.setViewportSize({ width: 853, height: 480 })
  await button('Pause').click()
  await openTimeline(page)
  for (const view of ['objects/services', 'objects/pods', 'network', 'storage', 'helm']) {
    await showView(page, view)
    await expect
      .poll(() => countSeen(page.locator('main :is([role=gridcell], .lane button.tile)')), {
        ...patiently,
        message: view,
      })
      .toBeGreaterThan(0)
    await screenshot(view)
  }
  await button('Resume').click()
  await button('Close the inspector').click()
  await page.setViewportSize({ width: 1280, height: 720 })
})

test('a health panel shows the diagnosis that held, and no view moves the time', async () => {
  const bridge = await connectBridge(lab.facts.window!)
  const failure = page.getByRole('region', { name: 'Failure', exact: true })
  await go('nodes?on=worker-2')
  await bridge.call('faults.powerOff', { machine: 'worker-2' })
  const cause = await failure.locator('.cause').textContent()
  await bridge.call('faults.powerOn', { machine: 'worker-2' })
  await bridge.call('time.setSpeed', { speed: 10 })
  await failure.waitFor({ state: 'detached' })

  // The next mark covers it.
  await page.getByTitle(/Power off worker-2/).dispatchEvent('click')
  await expect.poll(() => failure.locator('.cause').textContent(), patiently).toBe(cause)
  await screenshot('past')
  const clock = page.locator('.clock .digits')
  const instant = await clock.textContent()
  for (const view of [
    'editor',
    'traces',
    'lessons',
    'settings',
    'rehearse',
    'network/trace',
    'problems',
    'etcd?tab=log',
  ]) {
    await showView(page, view)
    await page
      .locator('main')
      .getByText(/\bthe present\b/)
      .first()
      .waitFor()
    expect(await clock.textContent(), view).toBe(instant)
    await screenshot(`past ${view}`)
  }
  await button('Back to now').click()
  expect(errors).toEqual([])
})
