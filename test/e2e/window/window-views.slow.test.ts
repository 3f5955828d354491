import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect } from 'vitest'
import { viewDeclarations } from '../../../preload/contract/views.ts'
import { runInSequence } from '../../support/sequence.ts'
import { testThatNeeds } from '../../support/test-that-needs.ts'
import { until } from '../../support/until.ts'
import { axeViolations, expectAccessible, outsideTerminal } from '../support/accessibility.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { launchBrowser } from '../support/browser.ts'
import { orrery, startLab, type LabProcess } from '../support/lab-process.ts'
import { layoutFaults } from '../support/layout-faults.ts'
import { settled, showView } from '../support/settled.ts'

const test = testThatNeeds('control-shortcuts')

const views = [
  ...viewDeclarations.map(({ name }) => name),
  'network/trace/web.default/80/tcp',
  'objects/pods',
  'lessons/practise',
  'lessons/plan',
  'lessons/exam',
]

const visitTimeout = { timeout: 300_000 }

async function faultsOf(page: Page, place: string): Promise<string[]> {
  await settled(page)
  const violations = await axeViolations(page, outsideTerminal)
  const folder = process.env.ORRERY_SCREENSHOTS
  if (folder) await page.screenshot({ path: join(folder, `views-${place.replace(/\W+/g, '-')}.png`) })
  return [...violations, ...(await layoutFaults(page))].map((fault) => `${place}: ${fault}`)
}

async function visitViews(page: Page, name: string): Promise<string[]> {
  const found: string[] = []
  for (const view of views) {
    await page.evaluate((hash) => (location.hash = hash), `#/${view}`)
    found.push(...(await faultsOf(page, `${name} ${view}`)))
  }
  return found
}

runInSequence()

/** Every view of the built window at 1280×720, with a populated cluster: by mouse, by keyboard, in both themes. */
describe('the views of the window', () => {
  let lab: LabProcess
  let browser: Browser
  let page: Page
  const problems: string[] = []
  const kubectl = (...args: string[]) => orrery(['kubectl', ...args], { KUBECONFIG: lab.facts.kubeconfig })
  const go = (view: string): Promise<void> => showView(page, view)
  const openPage = async (options: { readonly dark: boolean; readonly still?: boolean }): Promise<Page> => {
    const opened = await browser.newPage({
      viewport: { width: 1280, height: 720 },
      colorScheme: options.dark ? 'dark' : 'light',
      reducedMotion: options.still ? 'reduce' : 'no-preference',
    })
    opened.on('pageerror', (error) => problems.push(error.message))
    opened.on('console', (message) => message.type() === 'error' && problems.push(message.text()))
    await opened.goto(lab.facts.window!)
    await opened.getByText('4/4').first().waitFor()
    return opened
  }

  beforeAll(async () => {
    ;[lab, browser] = await Promise.all([startLab(['--ephemeral', '--no-open']), launchBrowser()])
    expect((await kubectl('create', 'deployment', 'web', '--image=nginx', '--replicas=2')).code).toBe(0)
    expect((await kubectl('run', 'nope', '--image=no-such-image:1')).code).toBe(0)
    await until(
      'two pods are ready',
      30_000,
      async () => (await kubectl('get', 'deployment', 'web', '-o', 'jsonpath={.status.readyReplicas}')).stdout === '2',
    )
    expect((await kubectl('scale', 'deployment', 'web', '--replicas=3')).code).toBe(0)
    page = await openPage({ dark: true })
  })
  afterAll(async () => {
    await browser?.close()
    await lab?.stop()
  })

  test("lists an object's history: time, user, request and diff", async () => {
    await go('objects/deployments.apps')
    await page.getByRole('row', { name: /\bweb\b/ }).click()
    await page.getByRole('tab', { name: 'History' }).click()
    const history = page.getByRole('list', { name: 'Versions, newest first' })
    await history.getByText('created', { exact: true }).waitFor()
    const text = (await history.innerText()).replace(/\s+/g, ' ')
    expect(text).toContain('kubernetes-admin')
    expect(text).toContain('deployment-controller')
    expect(text).toContain('spec.replicas 2 3')
    await history.getByRole('button', { name: 'Trace' }).last().click()
    await until('the trace of its creation is shown', 5_000, async () =>
      (await page.locator('main').innerText()).includes('KV/Txn /registry/deployments/default/web'),
    )
  })

  test("groups one command's requests under one heading", async () => {
    await go('traces')
    const list = page.getByRole('list', { name: 'Traces' })
    await list
      .getByText(/POST deployments in default/)
      .first()
      .waitFor()
    expect(await list.getByText(/^GET \/openapi/).count()).toBe(0)
  })

  test('shows priority levels and admission beside the requests', async () => {
    await page.locator('main').focus()
    await page.keyboard.press('Escape')
    await go('api-server?tab=requests')
    await page.getByRole('tab', { name: 'Priority' }).click()
    await page.getByText('workload-low').waitFor()
    await page.getByRole('tab', { name: 'Admission' }).click()
    await page.getByText('NamespaceLifecycle').first().waitFor()
  })

  test('works with the keyboard alone', async () => {
    await page.locator('.xterm').click()
    await page.keyboard.press('Control+Shift+J')
    await page.locator('main:focus').waitFor()
    await page.keyboard.press('g')
    await page.keyboard.press('o')
    await until('the objects are shown', 3_000, () => page.url().includes('#/objects'))
    await go('objects/pods')
    await page.getByRole('grid').focus()
    await page.keyboard.press('ArrowDown')
    await page.keyboard.press('Enter')
    await page.getByRole('complementary', { name: 'Inspector' }).waitFor()
    await page.getByRole('tab', { name: 'Overview' }).focus()
    await page.keyboard.press('ArrowRight')
    expect(await page.getByRole('tab', { name: 'YAML' }).getAttribute('aria-selected')).toBe('true')
    await page.keyboard.press('Control+k')
    await page.getByRole('dialog').waitFor()
    await page.keyboard.type('etcd')
    await page.keyboard.press('Enter')
    await until('the palette went to etcd', 3_000, () => page.url().includes('#/etcd'))
    await page.locator('main').focus()
    await page.keyboard.press('?')
    await page.getByRole('dialog').waitFor()
    await page.keyboard.press('Escape')
    await page.getByRole('dialog').waitFor({ state: 'detached' })
  })

  test('has no axe violations and no broken panel in any view or inspector tab', visitTimeout, async () => {
    const found = await visitViews(page, 'lab')
    await go('objects/pods')
    await page.getByRole('row', { name: /\bnope\b/ }).click()
    for (const tab of ['Overview', 'YAML', 'Events', 'Logs', 'History']) {
      await page.getByRole('tab', { name: tab }).click()
      found.push(...(await faultsOf(page, `lab inspector ${tab}`)))
    }
    expect(found).toEqual([])
  })

  test('does not animate when paused or with reduced motion', async () => {
    const still = await openPage({ dark: true, still: true })
    await settled(still)
    expect(await still.evaluate(() => document.getAnimations().length)).toBe(0)
    await still
      .getByRole('button', { name: /^Pause/ })
      .first()
      .click()
    const countFrames = () =>
      still.evaluate(() => {
        let frameRequests = 0
        const original = requestAnimationFrame
        window.requestAnimationFrame = (callback) => (frameRequests++, original(callback))
        return new Promise<number>((resolve) => setTimeout(() => resolve(frameRequests), 1_500))
      })
    // The glows of the last messages fade first.
    await expect.poll(countFrames, { timeout: 10_000 }).toBe(0)
    await still
      .getByRole('button', { name: /^(Resume|Run|Play)/ })
      .first()
      .click()
    await still.close()
  })

  test('lists what was not simulated, and links to the manual', async () => {
    expect((await kubectl('run', 'op', '--image=quay.io/strimzi/operator:0.49')).code).toBe(0)
    const button = page.getByRole('button', { name: '1 not simulated' })
    await button.press('Enter')
    const dialog = page.getByRole('dialog', { name: 'Not simulated' })
    await dialog.getByText('pod default/op, container op').waitFor()
    await expectAccessible(page, '[role=dialog]')
    await page.keyboard.press('Escape')
    await button.and(page.locator(':focus')).waitFor()
    await page.keyboard.press('Enter')
    await dialog.getByRole('link', { name: /^Manual/ }).press('Enter')
    await page.getByRole('heading', { name: 'Placeholders' }).waitFor()
    expect(page.url()).toContain('#/manual/images/placeholders')
  })

  describe('beside a lesson, with traffic, in the light theme', () => {
    const button = (name: string) => page.getByRole('button', { name, exact: true })
    const terminalShows = (hasText: string | RegExp) => page.locator('.xterm-rows').filter({ hasText }).waitFor()
    const mapScale = () => page.locator('.ground').evaluate((ground) => Number(getComputedStyle(ground).zoom))

    test('the palette opens a lesson, and the map stays readable', async () => {
      await page.emulateMedia({ colorScheme: 'light', reducedMotion: 'reduce' })
      await page.keyboard.press('Control+k')
      await page.getByRole('combobox', { name: 'Search' }).fill('shop refuses connections')
      await page
        .getByRole('option', { name: /lesson · repair/ })
        .first()
        .click()
      await page.getByRole('alertdialog').getByRole('button', { name: 'Continue' }).click()
      await terminalShows('root@controlplane')
      await page.getByRole('img', { name: 'Not yet' }).first().waitFor()
      const bridge = await connectBridge(lab.facts.window!)
      await bridge.call('traffic.start', {
        target: { kind: 'Service', namespace: 'shop', name: 'storefront' },
        rate: 1,
      })
      await page.getByRole('region', { name: 'Traffic', exact: true }).waitFor()
      await page.getByTitle('shop/storefront: No ready endpoints').locator('.mark.failed').waitFor()
      await expect.poll(mapScale).toBeGreaterThan(0.85)
    })

    test('text typed after a click goes to the terminal, and fires no shortcut', async () => {
      const speed = page.getByRole('combobox', { name: 'Speed' })
      const state = async () => [page.url(), await speed.inputValue(), await page.getByText(/^Hint \d of/).count()]
      await button('Show a hint').click()
      await page.getByText('Hint 1 of').waitFor()
      const before = await state()
      await page.keyboard.type('grep -c . /etc/hostname')
      await page.getByText('Hint 1 of').click()
      await page.keyboard.type(' | sed')
      await page.locator('.ground').click({ position: { x: 3, y: 3 } })
      await page.keyboard.type(' s/^/lines=/\n')
      await terminalShows('lines=1')
      expect(await state()).toEqual(before)
    })

    test('a clicked command is not typed into an editor, whose key hints are readable', async () => {
      await page.keyboard.type('nano notes\n')
      const hint = page.locator('.xterm-bg-257', { hasText: '^X' })
      // The terminal grows for an editor, which replaces its rows.
      await expect
        .poll(() => hint.evaluate((key) => getComputedStyle(key).color), { timeout: 10_000 })
        .toBe('rgb(248, 249, 250)')
      await page.getByTitle('shop/storefront: No ready endpoints').click()
      await button('Type the command into the terminal').first().click()
      await page.locator('.xterm-rows:visible', { hasText: /# kubectl/ }).waitFor()
      await page.getByRole('tablist', { name: 'Terminals' }).getByRole('tab', { selected: true }).press('Delete')
      await page.getByRole('tablist', { name: 'Terminals' }).getByRole('tab').click()
      await hint.waitFor()
      expect(await faultsOf(page, 'lesson editor')).toEqual([])
      expect(await page.locator('.xterm-rows').innerText()).not.toContain('kubectl')
      await page.keyboard.press('Control+x')
      await terminalShows('lines=1')
      await page.keyboard.press('Control+Shift+J')
      await page.keyboard.press('Escape')
      await page.getByRole('complementary', { name: 'Inspector' }).waitFor({ state: 'detached' })
    })

    test("a message does not cover the lesson's checks or buttons", async () => {
      await page.getByRole('complementary', { name: 'Lesson' }).locator('code[data-action]').first().click()
      const messages = page.getByRole('list', { name: 'Messages' })
      await messages.getByRole('listitem').first().waitFor()
      const { x, width } = (await messages.boundingBox())!
      expect(x + width).toBeLessThan((await page.getByRole('complementary', { name: 'Lesson' }).boundingBox())!.x)
    })

    test('has no axe violations and no broken panel in any view', visitTimeout, async () => {
      await go('problems')
      await page.locator('main').getByRole('button', { name: /^Show/ }).click()
      expect(await visitViews(page, 'lesson')).toEqual([])
    })

    test('with a branch too, the map and the traffic stay readable', visitTimeout, async () => {
      await go('map')
      const bridge = await connectBridge(lab.facts.window!)
      await bridge.call('branch.create', { point: { type: 'now' }, label: '', paused: false })
      await page.getByRole('region', { name: 'Branch', exact: true }).waitFor()
      const lanes = page.getByRole('group', { name: 'Requests over time' })
      await lanes.waitFor()
      await terminalShows('root@controlplane')
      await expect.poll(mapScale).toBeGreaterThan(0.85)
      // Room for the success rate, the latency and two versions.
      expect(await lanes.evaluate(({ parentElement }) => parentElement!.clientHeight)).toBeGreaterThan(80)
      expect(await faultsOf(page, 'lesson branch')).toEqual([])
    })
  })

  test('has no error on the console', () => {
    expect(problems).toEqual([])
  })
})
