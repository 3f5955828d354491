import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { has } from '../../support/host.ts'
import { expectAccessible } from '../support/accessibility.ts'
import { launchBrowser } from '../support/browser.ts'
import { startLab, type LabProcess } from '../support/lab-process.ts'

describe.runIf(has('control-shortcuts'))('each command as one thing', { timeout: 120_000 }, () => {
  let lab: LabProcess
  let browser: Browser
  let page: Page
  const problems: string[] = []
  beforeAll(async () => {
    ;[lab, browser] = await Promise.all([startLab(['--no-open', '--nodes', '1']), launchBrowser()])
    const permissions = ['clipboard-read', 'clipboard-write']
    page = await browser.newPage({ viewport: { width: 1366, height: 716 }, reducedMotion: 'reduce', permissions })
    page.setDefaultTimeout(20_000)
    page.on('pageerror', (error) => problems.push(error.message))
    await page.goto(lab.facts.window!)
    await page.locator('.xterm-rows', { hasText: 'root@controlplane' }).waitFor({ timeout: 90_000 })
  }, 180_000)
  afterAll(async () => {
    await browser?.close()
    await lab?.stop()
  })

  const poll = <T>(read: () => Promise<T>) => expect.poll(read, { timeout: 20_000 })
  const press = async (...keys: string[]) => {
    for (const key of keys) await page.keyboard.press(key)
  }
  const reader = () => page.getByRole('dialog', { name: /^Output/ })
  const rows = async () =>
    (await reader().locator('.xterm-rows').innerText()).replaceAll('\u00a0', ' ').trim().split('\n')
  const dot = (name: string) => page.getByRole('button', { name }).last()
  const clipboard = () => page.evaluate<string>('navigator.clipboard.readText()')
  const isAtPrompt = () => page.evaluate('document.activeElement.matches("[data-session] .xterm textarea")')
  const enter = async (command: string) => {
    await page.locator('[data-session] textarea').focus()
    await page.keyboard.insertText(command)
    await press('Enter')
  }
  const screenshot = async (name: string) => {
    const folder = process.env.ORRERY_SCREENSHOTS
    if (folder) await page.screenshot({ path: join(folder, `blocks-${name}.png`) })
  }

  test('a dot tells the status, and its menu copies and opens the story, by keyboard too', async () => {
    await enter('kubectl create configmap first')
    await dot('kubectl create configmap first: Succeeded, exit status 0').waitFor()
    await enter('kubectl get pod none')
    await dot('kubectl get pod none: Failed, exit status 1').waitFor()
    await enter('kubectl get nodes -w')
    await dot('kubectl get nodes -w: Still running').waitFor()
    await page.locator('.xterm-rows', { hasText: 'control-plane' }).waitFor()
    await press('Control+c')
    await dot('kubectl get nodes -w: Interrupted').waitFor()

    await press('Control+ArrowUp', 'ArrowUp', 'Enter')
    await page.getByRole('menu').getByText('Failed, exit status 1').waitFor()
    await screenshot('menu')
    await page.getByRole('menuitem', { name: 'Copy output' }).press('Enter')
    await poll(clipboard).toBe('Error from server (NotFound): pods "none" not found')
    expect(await isAtPrompt()).toBe(true)
    await expectAccessible(page, '.command-blocks')

    await press('Control+ArrowUp', 'Control+ArrowUp', 'Control+ArrowUp', 'Enter')
    await page.getByRole('menuitem', { name: 'Open its story' }).click()
    await page.locator('main').getByTitle('kubectl create configmap first').waitFor()
  })

  test('Ctrl+click on a command opens its story', async () => {
    await enter('clear')
    await enter('kubectl create configmap second')
    await dot('kubectl create configmap second: Succeeded').waitFor()
    await page.evaluate('location.hash = "#/objects/pods"')
    await page.getByText('No pods in default').waitFor()
    const { x, y } = (await page.locator('.xterm-rows > div', { hasText: 'configmap second' }).boundingBox())!
    await page.mouse.move(x + 350, y + 25)
    await page.mouse.move(x + 330, y + 6, { steps: 3 })
    await page.locator('.xterm[title^="Ctrl+click"]').waitFor()
    await page.keyboard.down('Control')
    await page.mouse.click(x + 330, y + 6)
    await page.keyboard.up('Control')
    await page.locator('main').getByTitle('kubectl create configmap second').waitFor()
    await page.evaluate('location.hash = "#/map"')
  })

  test('a header is pinned over one table, and over nothing else', async () => {
    const header = page.locator('.pinned-header')
    await enter('kubectl get clusterroles')
    await poll(() => header.innerText()).toMatch(/^NAME +CREATED AT/)
    await page.getByRole('button', { name: /\d+ more lines/ }).waitFor()
    await screenshot('header')
    const { x, y } = (await header.boundingBox())!
    await page.mouse.move(x + 40, y + 6)
    await header.waitFor({ state: 'hidden' })
    await page.mouse.move(600, 100)

    await enter('kubectl get namespaces,clusterroles; echo both')
    await page.locator('.xterm-rows > div', { hasText: /^both/ }).waitFor()
    expect(await header.count()).toBe(0)
  })

  test('the whole output opens at its first line, with search and links', async () => {
    await enter('kubectl describe node controlplane; echo described')
    await page.locator('.xterm-rows > div', { hasText: /^described/ }).waitFor()
    await page.getByRole('button', { name: /\d+ more lines/ }).click()
    await poll(async () => (await rows())[0]).toMatch(/^Name: +controlplane/)
    await page.keyboard.type('pressure')
    await poll(() => reader().getByRole('status').innerText()).toMatch(/^1 of \d+$/)
    await press('Enter')
    await poll(() => reader().getByRole('status').innerText()).toMatch(/^2 of \d+$/)
    await expectAccessible(page, '.output-reader .bar')
    await screenshot('reader')
    await press('Escape')
    await reader().waitFor({ state: 'detached' })
    expect(await isAtPrompt()).toBe(true)

    await page.setViewportSize({ width: 1024, height: 640 })
    await page.emulateMedia({ colorScheme: 'light' })
    await enter('kubectl get pods -A; echo listed')
    await page.locator('.xterm-rows > div', { hasText: /^listed/ }).waitFor()
    await press('Control+Shift+ArrowDown')
    await poll(async () => (await rows())[0]).toMatch(/^NAMESPACE .* AGE$/)
    await page.keyboard.type('restarts')
    await poll(() =>
      reader()
        .locator('.output')
        .evaluate((element) => element.scrollLeft),
    ).toBeGreaterThan(0)
    await screenshot('reader-light')
    await reader().getByRole('button', { name: 'Wrap long lines' }).click()
    await poll(async () => (await rows())[0]).not.toContain('AGE')
    await press('Control+Shift+ArrowUp')
    await page.locator('.link-box.focused').waitFor()
    await press('Escape', 'Escape')
    await reader().waitFor({ state: 'detached' })
    await page.setViewportSize({ width: 1366, height: 716 })
  })

  test('an opened output follows its command, and a selection in it is copied', async () => {
    await enter('echo before; sleep 3; echo after')
    await page.locator('.xterm-rows > div', { hasText: /^before/ }).waitFor()
    await press('Control+Shift+ArrowDown')
    await poll(rows).toEqual(['before', 'after'])
    await reader()
      .locator('.xterm-screen')
      .dblclick({ position: { x: 12, y: 8 } })
    await press('Control+c')
    await poll(clipboard).toBe('before')
    await press('Escape')
    await reader().waitFor({ state: 'detached' })
  })

  test('an output that is longer than the scrollback is whole, and after a reload it says that it is not', async () => {
    await enter(`seq -f 'row %g of a long output' 12000; printf '10%%\\r%0300d\\n' 7`)
    await page.locator('.xterm-rows', { hasText: '0007' }).waitFor({ timeout: 60_000 })
    await page.getByRole('button', { name: /Over [\d\s]+ more lines/ }).click()
    await reader()
      .getByText(/^12\s001 lines/)
      .waitFor()
    expect((await rows())[0]).toBe('row 1 of a long output')
    await page.keyboard.type('long')
    await press('Shift+Enter')
    await poll(() => reader().getByRole('status').innerText()).toMatch(/^12\s000 of 12\s000$/)
    await poll(rows).toContain('row 12000 of a long output')
    await reader().getByRole('button', { name: 'Copy output' }).click()
    await poll(async () => (await clipboard()).split('\n').length).toBe(12_001)
    expect((await clipboard()).split('\n').at(-1)).toBe('7'.padStart(300, '0'))

    await page.reload()
    await page.getByRole('button', { name: /more lines/ }).click({ timeout: 60_000 })
    await reader().getByText('The start of this output is no longer kept.').waitFor()
    await reader()
      .getByText(/The last [\d\s]+ lines/)
      .waitFor()
    await screenshot('cut')
    expect(problems).toEqual([])
  })
})
