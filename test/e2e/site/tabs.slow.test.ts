import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { chromium, type Page } from 'playwright-core'
import { describe, expect, onTestFinished, test } from 'vitest'
import { findBrowser } from '../../support/find-browser.mjs'
import { chromiumFlags, chromiumPath } from '../support/browser.ts'
import { lacks, launchDriver } from './support/browsers.ts'
import { limitMs } from './support/driver.ts'
import { serveSite } from './support/static-server.ts'
import { button, insecureHost, lessonFile, run, sees, useVisitor } from './support/visitor.ts'

describe.runIf(chromiumPath)('tabs and storage', { timeout: 240_000 }, () => {
  const visit = useVisitor()
  async function twoTabs(): Promise<[Page, Page, string]> {
    const { page, site } = await visit({ 'a.orrery-lesson': lessonFile('Week 1') })
    return [
      page,
      await page.context().newPage(),
      `${site.url.replace('127.0.0.1', insecureHost)}?lesson=a.orrery-lesson`,
    ]
  }
  async function continueIn(tab: Page, url: string): Promise<void> {
    await tab.goto(url)
    await button(tab, 'Continue here').click()
  }
  async function writeDraft(tab: Page): Promise<void> {
    await tab.evaluate(() => (location.hash = '#/editor'))
    await button(tab, 'New manifest').click()
    await tab.locator('.cm-content').fill('# my draft')
  }

  test('one of two tabs that open at once runs, and the work moves there and back', async () => {
    const [a, b, url] = await twoTabs()
    await Promise.all([a.goto(url), b.goto(url)])
    const second = await Promise.any([a, b].map((tab) => sees(tab, 'Orrery is open in another tab').then(() => tab)))
    const first = second === a ? b : a
    await run(first, 'echo one > notes; kubectl create cm one', 'configmap/one created')
    await writeDraft(first)
    expect(await first.evaluate(() => isSecureContext)).toBe(false)
    expect(second.workers()).toEqual([])

    await button(second, 'Continue here').click()
    await sees(first, 'Orrery moved to another tab')
    await run(second, 'echo two >> notes; kubectl get cm -o name', 'configmap/one')
    await second.evaluate((hash) => (location.hash = hash), new URL(first.url()).hash)
    await sees(second, '# my draft')

    await first.evaluate(() => (location.hash = '#/map'))
    await first.keyboard.press('Escape')
    await first.keyboard.press('Enter')
    await sees(second, 'Orrery moved to another tab')
    await run(first, 'echo $(cat notes)', 'one two')
  })

  test('a frozen tab can be left behind and stores nothing more, and a crashed one holds no lock', async () => {
    const [first, second, url] = await twoTabs()
    await first.goto(url)
    await run(first, 'kubectl create cm one', 'configmap/one created')
    const frozen = await first.context().newCDPSession(first)
    await frozen.send('Debugger.enable')
    await frozen.send('Debugger.pause')
    await continueIn(second, url)
    await sees(second, 'The other tab has not stopped yet')
    await button(second, 'Continue anyway').click()
    await run(second, 'kubectl create cm two', 'configmap/two created')
    await frozen.send('Debugger.disable')
    await sees(first, 'Orrery moved to another tab')
    await expect.poll(() => first.workers().length, { timeout: 60_000 }).toBe(0)

    await run(second, 'sleep 2; echo slept $?', 'slept 0')
    const crashing = await second.context().newCDPSession(second)
    await Promise.race([second.waitForEvent('crash'), crashing.send('Page.crash').catch(() => {})])
    await first.reload()
    await run(first, 'echo $(kubectl get cm one two -o name)', 'configmap/one configmap/two')
  })

  test('a tab keeps running if its draft could not be stored', async () => {
    const [first, second, url] = await twoTabs()
    await first.goto(url)
    await run(first, 'kubectl get nodes', 'Ready')
    await writeDraft(first)
    await first.keyboard.insertText(`\n# ${'x'.repeat(4_000_000)}`)
    await first.keyboard.press('Control+Home')
    await sees(first, 'This draft is not stored yet')
    await continueIn(second, url)
    await sees(second, 'The other tab has work that is not stored')
    expect(await first.getByText('# my draft').isVisible()).toBe(true)
    await button(second, 'Continue anyway').click()
    await sees(first, 'Orrery moved to another tab')
  })

  test('a browser that blocks site data says so, and the lesson works', async () => {
    const { site } = await visit({ 'a.orrery-lesson': lessonFile('Week 1') })
    const profile = mkdtempSync(join(tmpdir(), 'orrery-profile-'))
    onTestFinished(() => rmSync(profile, { recursive: true }))
    mkdirSync(join(profile, 'Default'))
    const blocked = { profile: { default_content_setting_values: { cookies: 2 } } }
    writeFileSync(join(profile, 'Default', 'Preferences'), JSON.stringify(blocked))
    const context = await chromium.launchPersistentContext(profile, {
      // The headless shell reads no preferences.
      executablePath: findBrowser()!,
      args: chromiumFlags,
    })
    onTestFinished(() => context.close())
    context.setDefaultTimeout(limitMs)
    const page = await context.newPage()
    await page.goto(`${site.url}?lesson=a.orrery-lesson`)
    await run(page, 'kubectl get nodes', 'Ready')
    expect(await page.locator('#notices').innerText()).toMatch(/not storing your progress\s+It refuses storage/)
  })
})

for (const name of ['firefox', 'webkit'] as const)
  test.skipIf(lacks(name))(
    `in ${name}, a teacher’s lesson moves between two frames`,
    { timeout: 400_000 },
    async () => {
      const frame = '<iframe src="./?lesson=a.orrery-lesson" width="1000" height="340"></iframe>'
      const site = await serveSite({ 'a.orrery-lesson': lessonFile('Week 1'), 'post.html': frame + frame })
      onTestFinished(() => site.stop())
      const driver = await launchDriver(name)
      onTestFinished(() => driver.close())
      const shows = (index: number, text: string): Promise<void> =>
        expect
          .poll(() => driver.evaluate((at) => frames[at]!.document.body.innerText, index), {
            timeout: limitMs,
            interval: 500,
          })
          .toContain(text)
      async function choose(index: number, label: string): Promise<void> {
        await shows(index, label)
        await driver.evaluate(
          (at) => frames[at]!.document.querySelector<HTMLElement>('#cover button:last-child')!.click(),
          index,
        )
      }
      await driver.goto(`${site.url}post.html`)
      await choose(0, 'Start here')
      await shows(0, 'Step 1 of 1')
      await choose(1, 'Start here')
      await choose(1, 'Continue here')
      await shows(0, 'Orrery moved to another tab')
      await shows(1, 'Continued where you stopped')
      await shows(1, 'root@controlplane')
    },
  )
