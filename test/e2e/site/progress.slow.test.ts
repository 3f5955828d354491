import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { FrameLocator, Page } from 'playwright-core'
import { describe, expect, onTestFinished, test } from 'vitest'
import { dropFiles } from '../desktop/drop-files.ts'
import { expectAccessible } from '../support/accessibility.ts'
import { chromiumPath } from '../support/browser.ts'
import { hasDesktop, launchApp } from '../support/desktop-app.ts'
import { settled } from '../support/settled.ts'
import { button, drop, sees, useVisitor } from './support/visitor.ts'

const fixture = join(import.meta.dirname, '../../../main/lab/lessons/backup/testing/format-1.orrery-progress')
const contentOf = (path: string): unknown => JSON.parse(readFileSync(path, 'utf8'))
const warning = (view: Page | FrameLocator) => view.locator('#notices [data-topic=persistence]')

describe.runIf(chromiumPath)('saved progress', { timeout: 600_000 }, () => {
  const visit = useVisitor()

  /** Restores the file on a first visit, in a browser that answers a request to keep its storage with `promises`. */
  async function restoreOnSite(path: string, promises: boolean): Promise<Page> {
    const { page, site } = await visit()
    await page.addInitScript(`window.asked = 0; navigator.storage.persist = async () => (asked++, ${promises})`)
    await page.goto(site.url)
    await button(page, 'Explore freely').waitFor()
    await drop(page, 'mine.orrery-progress', readFileSync(path))
    await button(page, 'Restore').waitFor()
    expect(await page.evaluate('asked')).toBe(0)
    await button(page, 'Restore').click()
    await expect.poll(() => page.evaluate('asked'), { timeout: 60_000 }).toBe(1)
    return page
  }

  test.runIf(hasDesktop)('goes from the desktop to the site and back, and the site warns once', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'orrery-progress-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const file = (name: string): string => join(folder, `${name}.orrery-progress`)
    const app = await launchApp(['--spec', 'single'])
    onTestFinished(async () => void (await app.stop()))
    const showProgress = () => app.page.evaluate(() => (location.hash = '#/lessons/progress'))
    const rating = app.page.getByText(/^1\/\d+ lessons/).first()
    async function look(name: string, selector: string) {
      await settled(app.page)
      await expectAccessible(app.page, selector)
      if (process.env.ORRERY_SCREENSHOTS) app.screenshot(join(process.env.ORRERY_SCREENSHOTS, `${name}.png`))
    }
    await button(app.page, 'Explore freely').click()
    await showProgress()
    await dropFiles(app.page, [fixture])
    await button(app.page, 'Restore').waitFor()
    await look('restore', '.file-dialog')
    await button(app.page, 'Restore').click()
    await rating.waitFor()
    await look('progress', 'main')
    await button(app.page, 'Reset progress…').click()
    await button(app.page, 'Save progress first…').waitFor()
    await app.press('Tab', 'Return')
    await app.answerFileDialog('Save progress', file('desktop'))
    await app.page.getByRole('alertdialog').getByText(file('desktop')).waitFor()
    await button(app.page, 'Reset').click()
    await rating.waitFor({ state: 'detached' })

    const page = await restoreOnSite(file('desktop'), false)
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      warning(page).getByRole('button', { name: 'Save progress' }).click(),
    ])
    await download.saveAs(file('site'))
    const later = await page.context().newPage()
    await later.addInitScript('navigator.storage.persist = async () => ((window.asked = 1), false)')
    await later.goto(page.url())
    await button(later, 'Continue here').click()
    await expect.poll(() => later.evaluate('window.asked').catch(() => 0), { timeout: 60_000 }).toBe(1)
    expect(await warning(later).count()).toBe(0)
    await later.close()

    await button(app.page, 'Restore progress…').click()
    await app.answerFileDialog('Open file', file('site'))
    await button(app.page, 'Restore').click()
    await rating.waitFor()
    await app.relaunch()
    await showProgress()
    await button(app.page, 'Save progress…').click()
    await app.answerFileDialog('Save progress', file('back'))
    await sees(app.page, file('back'))
    // The guide, which a first visit opens, has its own entry and path.
    expect(contentOf(file('back'))).toMatchObject({ ...(contentOf(fixture) as object), path: expect.any(String) })
    expect(contentOf(file('back'))).toEqual(contentOf(file('site')))
  })

  test('needs no warning in a browser that promises to keep it', async () => {
    expect(await warning(await restoreOnSite(fixture, true)).count()).toBe(0)
  })

  test('gets the warning in a frame, whatever the browser promises', async () => {
    const { page, site } = await visit({ 'post.html': '<iframe src="./" width="1200" height="700"></iframe>' })
    await page.addInitScript('navigator.storage.persist = async () => true')
    await page.goto(`${site.url}post.html`)
    const frame = page.frameLocator('iframe')
    await frame.getByRole('button', { name: /^Start/ }).click()
    await button(frame, 'Command palette').click()
    await frame.getByRole('combobox', { name: 'Search' }).fill('Restore progress')
    const command = frame.getByRole('option', { name: 'Restore progress' }).first()
    const [picker] = await Promise.all([page.waitForEvent('filechooser'), command.click()])
    await picker.setFiles(fixture)
    await button(frame, 'Restore').click()
    await expect.poll(() => warning(frame).count(), { timeout: 60_000 }).toBe(1)
  })
})
