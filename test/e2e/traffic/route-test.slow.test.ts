import type { Browser } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { expectAccessible } from '../support/accessibility.ts'
import { launchBrowser } from '../support/browser.ts'
import { orrery, root, startLab, type LabProcess } from '../support/lab-process.ts'
import { chooseFromMenu } from '../support/frame.ts'

let lab: LabProcess
let browser: Browser

async function kubectl(...args: string[]): Promise<void> {
  expect(await orrery(['kubectl', ...args], { KUBECONFIG: lab.facts.kubeconfig })).toMatchObject({ code: 0 })
}

beforeAll(async () => {
  const flags = ['--ephemeral', '--spec', 'single', '--speed', '5', '--no-open']
  ;[lab, browser] = await Promise.all([startLab(flags), launchBrowser()])
  await kubectl(...'run web --image=nginx --port=80 --expose'.split(' '))
  await kubectl(...'create ingress web --class=nginx --rule=shop.test/api*=web:80'.split(' '))
  await kubectl('apply', '-f', `${root}/resources/manifests/ingress-nginx.yaml`)
})
afterAll(async () => {
  await browser?.close()
  await lab?.stop()
})

test('test a route from an Ingress, see why a path misses it, and send traffic', async () => {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' })
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  await page.goto(lab.facts.window!)
  await page.evaluate(() => (location.hash = '#/map/application/of/default/web/Ingress.networking.k8s.io'))
  await page.getByRole('button', { name: /^Ingress web/ }).click()
  await chooseFromMenu(page, 'Actions', 'Test reachability')
  await page.getByText('The request goes to Service web.').waitFor()
  await expectAccessible(page, 'main')

  await page.getByRole('textbox', { name: 'Path' }).fill('/apis')
  await page.getByText(/The proxy answers 404/).waitFor()
  expect(await page.getByRole('list', { name: 'Rules that do not match' }).innerText()).toContain('whole segments')

  await page.getByRole('textbox', { name: 'Path' }).fill('/api/x')
  await page.getByRole('region', { name: 'Result' }).getByRole('button', { name: 'Send traffic' }).click()
  await button('Start').click()
  await page.getByText('web answered shop.test/api/x with status 404').waitFor()
  await button('Trace of the first request').first().click()
  await button('Look closer at the call').click()
  await page.getByRole('heading', { name: '404 Not Found from web' }).waitFor()
})
