import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { generatedApplication } from '../../support/application/generated-application.ts'
import { button, skip } from '../branches/branch-story.ts'
import { expectAccessible } from '../support/accessibility.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { launchBrowser } from '../support/browser.ts'
import { orrery, startLab } from '../support/lab-process.ts'
import { illegibleTexts } from '../support/legibility.ts'
import { settled } from '../support/settled.ts'

let browser: Browser
beforeAll(async () => void (browser = await launchBrowser()))
afterAll(() => browser?.close())

const laptop = { width: 1366, height: 716 }
const poll = <T>(read: () => Promise<T>) => expect.poll(read, { timeout: 60_000 })

async function open(nodes: number) {
  const lab = await startLab(['--ephemeral', '--no-open', '--seed', '91', '--nodes', String(nodes)])
  const bridge = await connectBridge(lab.facts.window!)
  const page = await browser.newPage({ viewport: laptop, reducedMotion: 'reduce', colorScheme: 'dark' })
  const errors: string[] = []
  page.on('pageerror', (error) => errors.push(error.message))
  page.setDefaultTimeout(60_000)
  onTestFinished(async () => {
    await Promise.all([page.close(), lab.stop()])
    expect(errors).toEqual([])
  })
  await bridge.call('settings.set', { welcomed: true })
  async function show(route: string) {
    await page.goto(lab.facts.window!)
    await page.evaluate((hash) => (location.hash = hash), `#/${route}`)
  }
  async function kubectl(...words: string[]) {
    const { code, stderr } = await orrery(['kubectl', ...words], { KUBECONFIG: lab.facts.kubeconfig })
    expect(code, stderr).toBe(0)
  }
  async function apply(items: readonly object[]) {
    const file = join(lab.home, 'objects.json')
    writeFileSync(file, JSON.stringify({ apiVersion: 'v1', kind: 'List', items }))
    await kubectl('apply', '-f', file)
  }
  return { page, bridge, show, kubectl, apply, skip: (ms: number) => skip(bridge, ms) }
}

const pictures = (page: Page) => page.getByRole('group', { name: 'Pictures' })
const shown = (page: Page) => pictures(page).locator('[aria-pressed=true]').innerText()
const card = (page: Page, id: string) => page.locator(`[data-card="${id}"] .body`)
/** The cards that are whole in the picture's frame, with their places. */
const cardsInView = (page: Page) =>
  page.locator('main figure').evaluate((figure) => {
    const frame = figure.getBoundingClientRect()
    const cards = [...figure.querySelectorAll<HTMLElement>('[data-card]')].filter((each) => {
      const { right, bottom } = each.getBoundingClientRect()
      return right <= frame.right && bottom <= frame.bottom
    })
    return Object.fromEntries(cards.map(({ dataset, style }) => [dataset.card!, `${style.left} ${style.top}`]))
  })

test.each([1, 15, 60, 300])('an application of %i workloads is legible', { timeout: 600_000 }, async (size) => {
  const { page, show, apply, skip } = await open(Math.max(3, Math.ceil(size / 25)))
  const { manifests, workloads } = generatedApplication(size)
  await apply(manifests)
  await skip(40_000)
  await show('map/application')
  await page.getByText(new RegExp(`^${size} workloads? ·`)).waitFor()
  for (const viewport of [laptop, { width: 1920, height: 1080 }]) {
    await page.setViewportSize(viewport)
    await settled(page)
    if (size <= 15)
      await poll(async () => Object.keys(await cardsInView(page))).toEqual(
        expect.arrayContaining(workloads.map(({ id }) => id)),
      )
    const folder = process.env.ORRERY_SCREENSHOTS
    if (folder) await page.screenshot({ path: join(folder, `application-${size}-${viewport.width}.png`) })
    await poll(() => illegibleTexts(page)).toEqual([])
  }
  await expectAccessible(page)
})

test('its cards return to their places after the terminal has squeezed it', { timeout: 300_000 }, async () => {
  const { page, show, apply, skip } = await open(3)
  await apply(generatedApplication(8).manifests)
  await skip(40_000)
  await show('map/application')
  await page.getByText(/^8 workloads ·/).waitFor()
  await page.locator('.xterm', { hasText: 'root@' }).waitFor()
  await settled(page)
  const usual = await cardsInView(page)
  const rows = () => page.locator('.xterm-rows > div').count()
  await page.locator('.xterm textarea').focus()
  for (const count of [11, 16, 21]) {
    await page.keyboard.type(`seq ${count}\n`)
    await poll(rows).toBe(count + 2)
    await settled(page)
    await poll(() => illegibleTexts(page)).toEqual([])
  }
  await page.getByRole('main').focus()
  await poll(rows).toBe(8)
  await poll(() => cardsInView(page)).toEqual(usual)
})

test('it opens only when the user chooses it, and that choice is kept', { timeout: 300_000 }, async () => {
  const { page, bridge, show, apply, skip } = await open(3)
  let saved: unknown
  bridge.listen('settings.state', null, ({ layout }) => (saved = layout?.mapPicture))
  await show('map')
  expect(await shown(page)).toBe('Cluster')
  await apply(generatedApplication(13).manifests)
  await skip(20_000)
  await page.locator('.service').first().waitFor()
  await settled(page)
  expect(await shown(page)).toBe('Cluster')
  await button(pictures(page), 'Application').click()
  await poll(async () => saved).toBe('application')
  await page.evaluate(() => (location.hash = '#/map'))
  await page.reload()
  await poll(() => shown(page)).toBe('Application')
})

test(
  'a call is configured, then seen, then dropped, and no card of a touched picture moves',
  { timeout: 300_000 },
  async () => {
    const { page, show, kubectl, apply, skip } = await open(2)
    await show('map')
    const [shop, api] = ['default/Deployment/shop', 'default/Deployment/api']
    const loop = 'until [ -f /tmp/go ]; do sleep 1; done; while true; do wget -qO- -T 1 $API_URL; sleep 1; done'
    await kubectl('create', 'deployment', 'api', '--image=nginx', '--port=80')
    await kubectl('expose', 'deployment', 'api')
    await kubectl('create', 'deployment', 'shop', '--image=busybox', '--', 'sh', '-c', loop)
    await kubectl('set', 'env', 'deployment/shop', 'API_URL=http://api')
    await skip(60_000)
    await button(pictures(page), 'Application').click()
    await button(page, 'shop calls api: only configured').waitFor()
    await settled(page)
    await card(page, shop).click()
    await page.getByLabel('Inspector', { exact: true }).waitFor()
    await page.keyboard.press('Escape')
    await page.mouse.move(0, 0)
    const places = await cardsInView(page)
    expect(Object.keys(places).sort()).toEqual([api, shop])

    await kubectl('exec', 'deployment/shop', '--', 'touch', '/tmp/go')
    await skip(30_000)
    await button(page, /^shop calls api: [\d.]+\/s$/).waitFor()
    await kubectl('scale', 'deployment/api', '--replicas=3')
    await kubectl('create', 'deployment', 'cache', '--image=redis')
    await card(page, 'default/Deployment/cache').waitFor()
    const spec = { podSelector: { matchLabels: { app: 'api' } }, policyTypes: ['Ingress'] }
    await apply([{ apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: 'closed' }, spec }])
    await skip(90_000)
    const line = button(page, /^shop calls api: .*all fail, dropped by closed$/)
    await line.waitFor()
    expect(await cardsInView(page)).toMatchObject(places)
    await expectAccessible(page)

    await card(page, shop).focus()
    await page.keyboard.press('ArrowRight')
    await poll(() => line.evaluate((element) => element === document.activeElement)).toBe(true)
    await page.keyboard.press('Enter')
    await page.locator('.panel-part:visible').getByText('closed').first().waitFor()
    expect(await cardsInView(page)).toMatchObject({ [shop]: places[shop] })
    await page.keyboard.press('Escape')
    expect(await shown(page)).toBe('Application')

    // A selection carries over, and choosing a card again opens it.
    await card(page, api).click()
    await page.getByLabel('Inspector', { exact: true }).waitFor()
    await button(pictures(page), 'Cluster').click()
    await button(pictures(page), 'Application').click()
    await page.locator(`.lit[data-card="${api}"]`).waitFor()
    await card(page, api).click()
    await page.getByRole('navigation', { name: 'Breadcrumb' }).getByText('Deployment api').waitFor()
    await page.getByRole('main').getByText('ReplicaSet').first().waitFor()
    await page.keyboard.press('Escape')
    await page.keyboard.press('Escape')
    await card(page, shop).waitFor()
  },
)
