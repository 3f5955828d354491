import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { expect, onTestFinished, test } from 'vitest'
import { server } from '../../support/application/manifests.ts'
import { button, region, skip } from '../branches/branch-story.ts'
import { expectAccessible } from '../support/accessibility.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { launchBrowser } from '../support/browser.ts'
import { orrery, startLab, type LabProcess } from '../support/lab-process.ts'
import { settled } from '../support/settled.ts'

const poll = <T>(read: () => Promise<T>) => expect.poll(read, { timeout: 60_000 })
const app = (name: string, ...calls: string[]) =>
  server(name, 80, {
    container: { image: `registry.example.com/shop/${name}:1` },
    env: Object.fromEntries(calls.map((each) => [`${each.toUpperCase()}_URL`, `http://${each}`])),
  })
const chain = ['web', 'cart', 'orders', 'billing', 'ledger', 'vault']
const go = (page: Page, route: string) => page.evaluate((hash) => (location.hash = hash), `#/${route}`)
/** Each card's place, size and colour. */
const look = (page: Page) =>
  page.locator('[data-card]').evaluateAll((all) => all.map((each) => each.getAttribute('style')))

test('placeholders, corrections and the look outlast reopening, export and import', { timeout: 400_000 }, async () => {
  const home = mkdtempSync(join(tmpdir(), 'orrery-picture-'))
  const browser = await launchBrowser()
  const page = await browser.newPage({ viewport: { width: 1366, height: 716 }, reducedMotion: 'reduce' })
  const errors: string[] = []
  page.on('pageerror', (error) => errors.push(error.message))
  page.setDefaultTimeout(60_000)
  let lab: LabProcess | undefined
  onTestFinished(async () => {
    await Promise.all([browser.close(), lab?.stop()])
    rmSync(home, { recursive: true })
  })
  async function run(...words: string[]) {
    const { code, stderr } = await orrery(words, { ORRERY_HOME: home, KUBECONFIG: lab!.facts.kubeconfig })
    expect(code, stderr).toBe(0)
  }
  async function apply(items: readonly object[]) {
    writeFileSync(join(home, 'objects.json'), JSON.stringify({ apiVersion: 'v1', kind: 'List', items }))
    await run('kubectl', 'apply', '-f', join(home, 'objects.json'))
  }
  async function open(name: string) {
    await page.goto('about:blank')
    await lab?.stop()
    lab = undefined
    lab = await startLab(['--lab', name, '--no-open'], { home })
    const bridge = await connectBridge(lab.facts.window!)
    await bridge.call('settings.set', { welcomed: true })
    await page.goto(lab.facts.window!)
    await go(page, 'map/application')
    return bridge
  }
  const ready = () => button(page, /: 1 of 1 placeholder ready/).count()
  const choose = (name: RegExp) => button(page, name).press('Enter')

  const bridge = await open('shop')
  await apply([...chain.flatMap((name, at) => app(name, 'flags', ...chain.slice(at + 1, at + 2))), ...app('flags')])
  await skip(bridge, 30_000)
  await go(page, 'problems')
  await button(page.locator('.missing-images'), 'Run all as placeholders').click()
  await go(page, 'map/application')
  await poll(ready).toBe(7)

  expect(await button(page, /^F: \w+ calls flags/).count()).toBe(6)
  await poll(() => page.locator('[data-call]').count()).toBe(5)
  await page.locator('[data-card$="/web"]').hover()
  await poll(() => page.locator('[data-card]:not(.dimmed) .body b').allInnerTexts()).toEqual(['cart', 'flags', 'web'])
  await expectAccessible(page)
  await page.mouse.move(0, 0)

  await choose(/^cart calls orders/)
  await choose(/^Leave out of policy drafts$/)
  await button(page, /^cart calls orders: .*left out/).waitFor()
  await choose(/^orders calls billing/)
  await button(page, 'Hide').click()
  const panel = region(page, 'Correct the picture')
  await panel.getByLabel('From').focus()
  for (const text of ['web', 'vault']) {
    await page.keyboard.type(text)
    await page.keyboard.press('Tab')
  }
  await page.keyboard.type('99999\n')
  expect(await panel.getByRole('alert').innerText()).toBe('A port is a number from 1 to 65535.')
  await panel.getByLabel('Port').fill('80')
  await page.keyboard.press('Enter')
  await button(page, 'web calls vault: added by you').waitFor()
  await expectAccessible(page)

  await button(panel, 'web → vault').click()
  const edge = (await region(page, 'web → vault').boundingBox())!.x
  const left = (await page.locator('main figure').boundingBox())!.x
  for (const part of ['[data-card$="/web"]', '[data-card$="/vault"]', '.call.chosen'])
    await poll(() =>
      page
        .locator(part)
        .boundingBox()
        .then((box) => box!.x >= left && box!.x + box!.width <= edge),
    ).toBe(true)
  await page.keyboard.press('Escape')
  // Sorts first and arrives last, so a new layout would give it another place and colour.
  await apply(app('audit'))
  await poll(ready).toBe(8)
  await settled(page)
  const before = await look(page)

  await run('lab', 'export', 'shop', join(home, 'shop.tgz'))
  await run('lab', 'import', 'copy', join(home, 'shop.tgz'))
  for (const name of ['copy', 'shop']) {
    await open(name)
    await poll(ready).toBe(8)
    await settled(page)
    expect(await look(page)).toEqual(before)
    await button(page, 'Allow only these calls').click()
    await page.getByText('Added by you: web to vault.').waitFor()
    await page.getByText('Left out or hidden by you: cart to orders, orders to billing.').waitFor()
  }
  await apply(app('later'))
  await poll(ready).toBe(9)

  await button(page, '1 call hidden').click()
  for (const call of ['web → vault', 'orders → billing', 'cart → orders'])
    await button(page, `Take back ${call}`).click()
  await button(page, 'orders calls billing: only configured').waitFor()
  await poll(() => page.locator('[data-correction]').count()).toBe(0)
  expect(errors).toEqual([])
})
