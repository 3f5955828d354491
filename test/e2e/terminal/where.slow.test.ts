import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { runInSequence } from '../../support/sequence.ts'
import { showAllNamespaces } from '../objects/inspector-page.ts'
import { expectAccessible } from '../support/accessibility.ts'
import { launchBrowser } from '../support/browser.ts'
import { startLab, type LabProcess } from '../support/lab-process.ts'

const home = mkdtempSync(join(tmpdir(), 'orrery-where-'))
const patiently = { timeout: 120_000 }
const errors: string[] = []
let lab: LabProcess
let browser: Browser
let page: Page

const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true })
const tabs = () => page.getByRole('tablist', { name: 'Terminals' }).getByRole('tab')
const rows = () => page.locator('.xterm-rows:visible')
const terminalShows = (hasText: string | RegExp) => rows().filter({ hasText }).waitFor()
const prompt = /root@[\w-]+:\S*#\s*$/

async function enter(command: string, shown: string | RegExp = prompt): Promise<void> {
  await terminalShows(prompt)
  await page.locator('.xterm:visible textarea').focus()
  await page.keyboard.insertText(command)
  await terminalShows(/[^#\s]\s*$/)
  await page.keyboard.press('Enter')
  await terminalShows(shown)
}

async function picture(name: string, colorScheme: 'light' | 'dark'): Promise<void> {
  const folder = process.env.ORRERY_SCREENSHOTS
  if (!folder) return
  await page.emulateMedia({ colorScheme })
  await page.locator(`html[data-theme=${colorScheme}]`).waitFor()
  await page.screenshot({ path: join(folder, `where-${name}.png`) })
}

runInSequence()

beforeAll(async () => {
  writeFileSync(join(home, 'settings.json'), '{"welcomed":true}')
  ;[lab, browser] = await Promise.all([startLab(['--no-open'], { home }), launchBrowser()])
  page = await browser.newPage({ viewport: { width: 1366, height: 716 }, reducedMotion: 'reduce' })
  page.setDefaultTimeout(45_000)
  page.on('pageerror', (error) => errors.push(error.message))
  await page.goto(lab.facts.window ?? '')
}, patiently.timeout)
afterAll(async () => {
  await browser?.close()
  await lab?.stop()
  rmSync(home, { recursive: true, force: true })
  expect(errors).toEqual([])
})

test('a button passes a watch and another node, and the keyboard follows it', patiently, async () => {
  await enter('kubectl get nodes -w', 'control-plane')
  await button('Type the command into the terminal').click()
  await terminalShows(/# kubectl create deployment web.*=3\s*$/)
  await page.keyboard.press('Control+u')
  await enter('ssh worker-1', /root@worker-1:~#\s*$/)
  await button('namespace default').waitFor({ state: 'detached' })
  await button('Type the command into the terminal').click()
  await terminalShows(/root@controlplane:\S*# kubectl create deployment web/)
  expect(await tabs().count()).toBe(3)
  await page.keyboard.press('Control+u')
  await enter('kubectl run web --image=nginx', 'pod/web created')
  await page.getByText('Start a workload').waitFor({ state: 'detached' })
})

test('the bar switches the namespace in sight, and Objects follows', patiently, async () => {
  await page.evaluate(() => (location.hash = '#/objects/pods'))
  await page.getByText('1 object in default').waitFor()
  await button('namespace default').press('Enter')
  await page.getByRole('menuitem', { name: 'kube-public' }).waitFor()
  await picture('menu', 'dark')
  await expectAccessible(page, '.kubeconfig button, [role=menu]')
  await page.getByRole('menuitem', { name: 'kube-public' }).press('Enter')
  await terminalShows(/set-context --current --namespace=kube-public\s*Context .* modified/)
  await button('Show all namespaces').waitFor()
  await picture('objects', 'light')
  await tabs().first().click()
  await button('namespace kube-public').waitFor()
  await tabs().last().click()
})

test('a second context is offered, also after a reload', patiently, async () => {
  await enter('kubectl config set-context dev --cluster=kubernetes --user=kubernetes-admin --namespace=kube-system')
  await button('context kubernetes-admin@kubernetes').waitFor()
  await page.setViewportSize({ width: 860, height: 600 })
  await picture('narrow', 'dark')
  const [namespace, menu] = await Promise.all(
    [button(/^namespace/), button('Terminal menu')].map((each) => each.boundingBox()),
  )
  expect(namespace!.x + namespace!.width).toBeLessThanOrEqual(menu!.x)
  await page.setViewportSize({ width: 1366, height: 716 })
  await button('context kubernetes-admin@kubernetes').click()
  await page.getByRole('menuitem', { name: 'dev' }).click()
  await terminalShows('Switched to context "dev"')
  await page.reload()
  await button('context dev').waitFor()
  await button('namespace kube-system').waitFor()
  await page.getByText(/objects in kube-system/).waitFor()
  await showAllNamespaces(page)
  await enter('kubectl config set-context --current --namespace=default')
  await button('namespace default').waitFor()
  expect(await page.getByText(/objects in all namespaces/).count()).toBe(1)
  await picture('contexts', 'light')
})

test('after F1, typing goes to the manual’s search', patiently, async () => {
  await page.keyboard.press('F1')
  await page.locator('[aria-label="Search the manual"]:focus').waitFor()
  await page.keyboard.type('taint')
  expect(await page.getByLabel('Search the manual').inputValue()).toBe('taint')
})
