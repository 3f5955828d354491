import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { viewDeclarations } from '../../../preload/contract/views.ts'
import { until } from '../../support/until.ts'
import { axeViolations, outsideTerminal } from '../support/accessibility.ts'
import { chromiumPath, launchBrowser } from '../support/browser.ts'
import { orrery, startLab, type LabProcess } from '../support/lab-process.ts'
import { openView } from '../support/frame.ts'

/** The built window against a real lab, in a real browser, served by the Node shell. */
describe.skipIf(!chromiumPath)('the window', () => {
  let lab: LabProcess
  let browser: Browser
  let page: Page
  const problems: string[] = []
  beforeAll(async () => {
    ;[lab, browser] = await Promise.all([startLab(['--ephemeral', '--no-open']), launchBrowser()])
    page = await browser.newPage({ viewport: { width: 1280, height: 800 }, colorScheme: 'dark' })
    page.on('pageerror', (error) => problems.push(error.message))
    page.on('console', (message) => message.type() === 'error' && problems.push(message.text()))
    await page.goto(lab.facts.window!)
  })
  afterAll(async () => {
    await browser?.close()
    await lab?.stop()
  })

  test('shows every node Ready, and the control plane', async () => {
    await page.getByText('4/4').first().waitFor()
    for (const name of ['controlplane', 'worker-1', 'worker-2', 'worker-3'])
      await page.getByText(name, { exact: true }).first().waitFor()
  })

  test('runs commands typed in its terminal', async () => {
    await page.locator('.xterm').first().click()
    await page.keyboard.type('kubectl apply -f nginx-deployment.yaml\n')
    const kubectl = (...args: string[]) => orrery(['kubectl', ...args], { KUBECONFIG: lab.facts.kubeconfig })
    await until(
      'three nginx pods are ready',
      30_000,
      async () =>
        (await kubectl('get', 'deployment', 'nginx-deployment', '-o', 'jsonpath={.status.readyReplicas}')).stdout ===
        '3',
    )
    await until('the terminal shows the answer', 10_000, async () =>
      (await page.locator('.xterm').first().innerText()).includes('deployment.apps/nginx-deployment created'),
    )
  })

  test('its sidebar leads to every view, and fits 720 pixels', async () => {
    await page.setViewportSize({ width: 1280, height: 720 })
    const sidebar = page.getByRole('navigation', { name: 'Views' })
    expect(await sidebar.getByRole('button', { name: 'Helm' }).count()).toBe(0)
    for (const { name, title } of viewDeclarations.filter((view) => view.name !== 'compare').toReversed()) {
      await openView(page, name)
      await page.getByRole('main', { name: title, exact: true }).waitFor()
      expect(await sidebar.evaluate((each) => each.scrollHeight - each.clientHeight)).toBe(0)
    }
  })

  test('the terminal grows while an editor is open', async () => {
    const rows = () => expect.poll(() => page.locator('.xterm-rows > div').count(), { timeout: 30_000 })
    await page.locator('.xterm').click()
    await page.keyboard.type('nano notes\n')
    await rows().toBeGreaterThan(18)
    await page.keyboard.press('Control+x')
    await rows().toBeLessThan(13)
  })

  test.each([
    // An expert's tab has a heading, and no place among the main tabs.
    ['kube-scheduler flags', 'heading', { name: 'Configuration', level: 2 }],
    ['trace a packet', 'tab', { name: 'One connection', selected: true }],
    ['storage volumes', 'tab', { name: 'Volumes', selected: true }],
  ] as const)('the palette finds the tab for "%s"', async (query, role, options) => {
    await page.getByRole('button', { name: 'Command palette' }).click()
    await page.getByRole('combobox', { name: 'Search' }).fill(query)
    await page.keyboard.press('Enter')
    await page.getByRole(role, options).waitFor()
    await page.getByRole('button', { name: 'Map', exact: true }).click()
  })

  test('has no error on the console', () => {
    expect(problems).toEqual([])
  })

  test('has no axe violations', async () => {
    const violations = await axeViolations(page, outsideTerminal)
    expect(violations).toEqual([])
  })
})
