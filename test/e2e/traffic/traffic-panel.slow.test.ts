import type { Browser } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { expectAccessible } from '../support/accessibility.ts'
import { launchBrowser } from '../support/browser.ts'
import { layoutFaults } from '../support/layout-faults.ts'
import { orrery, startLab, type LabProcess } from '../support/lab-process.ts'
import { chooseFromMenu } from '../support/frame.ts'

let lab: LabProcess
let browser: Browser

async function kubectl(command: string): Promise<void> {
  const result = await orrery(['kubectl', ...command.split(' ')], { KUBECONFIG: lab.facts.kubeconfig })
  expect(result).toMatchObject({ code: 0 })
}

beforeAll(async () => {
  ;[lab, browser] = await Promise.all([startLab(['--ephemeral', '--no-open']), launchBrowser()])
})
afterAll(async () => {
  await browser?.close()
  await lab?.stop()
})

test('send traffic from a close-up, read why requests fail, stop, and maximise the terminal', async () => {
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, reducedMotion: 'reduce' })
  const errors: string[] = []
  page.on('pageerror', (error) => errors.push(error.message))
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  const panel = page.getByRole('region', { name: 'Traffic', exact: true })
  await kubectl('create service clusterip web --tcp=80')
  await page.goto(lab.facts.window!)
  await page.evaluate(() => (location.hash = '#/map/application/of/default/web/Service'))

  await page.getByRole('button', { name: /^Service web/ }).click()
  await chooseFromMenu(page, 'Actions', 'Send traffic with options…')
  await page.getByRole('spinbutton', { name: 'Requests per second' }).fill('10')
  await page.getByRole('option', { name: '80' }).waitFor({ state: 'attached' })
  await expectAccessible(page, '[role=dialog]')
  await button('Start').click()
  await panel
    .getByRole('list', { name: 'Causes of failures' })
    .getByText(/endpoint/)
    .first()
    .waitFor()
  await button('Problems').getByRole('img').waitFor()
  const toProblem = panel.getByRole('link', { name: 'Open in Problems' })
  await toProblem.waitFor()
  expect(await panel.innerText()).toContain('matches no pod')

  await kubectl('create deployment web --image=nginx')
  await panel
    .getByText(/web rev 1/)
    .first()
    .waitFor()
  await page.locator('main .pod').getByTitle('Successful requests').waitFor()
  await toProblem.waitFor({ state: 'detached' })

  // One thing at a time: each covers the last, and Back uncovers it.
  const inspector = page.getByRole('complementary', { name: 'Inspector' })
  const faults = page.getByRole('region', { name: 'Faults' })
  await page.evaluate(() => (location.hash = '#/map/cluster'))
  await button('Faults on worker-2').click()
  await faults.waitFor()
  await page
    .getByRole('button', { name: /web-\w+-\w+/ })
    .first()
    .click()
  const shell = (await inspector.getByRole('button', { name: 'Shell', exact: true }).boundingBox())!
  expect(shell.y + shell.height).toBeLessThanOrEqual(800)
  expect(await page.locator('.window-panel .panel-part:visible').count()).toBe(1)
  expect(await layoutFaults(page)).toEqual([])
  await button('Traffic running').or(button('Traffic failing')).waitFor()
  await button('Back to Faults').click()
  await faults.waitFor()
  await page.keyboard.press('Alt+ArrowLeft')
  await panel.waitFor()
  expect(await page.locator('.window-panel .panel-part:visible').count()).toBe(1)
  expect(await page.locator('.window-panel :focus').count()).toBe(1)

  await button('Hide the traffic results').click()
  await panel.waitFor({ state: 'detached' })
  await page
    .getByRole('banner')
    .getByRole('button', { name: /^Traffic/ })
    .click()
  await button('Stop traffic').click()
  await button('Send again').waitFor()
  await expectAccessible(page, 'nav, main, [aria-label=Traffic]')
  await button('Remove traffic results').click()
  await panel.waitFor({ state: 'detached' })

  await chooseFromMenu(page, 'Terminal menu', 'Maximise the terminal')
  await page.locator('main').waitFor({ state: 'hidden' })
  await page.locator('.xterm').click()
  await page.keyboard.press('ControlOrMeta+Shift+Enter')
  await page.locator('main').waitFor()
  expect(errors).toEqual([])
})
