import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { until } from '../support/until.ts'
import { axeViolations, outsideTerminal } from './accessibility.ts'
import { chromiumPath, launchBrowser } from './browser.ts'
import { orrery, startLab, type LabProcess } from './lab-process.ts'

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

  test('has no error on the console', () => {
    expect(problems).toEqual([])
  })

  test('has no axe violations', async () => {
    const violations = await axeViolations(page, outsideTerminal)
    expect(violations).toEqual([])
  })
})
