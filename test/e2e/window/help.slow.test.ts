import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Browser, Locator, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { runInSequence } from '../../support/sequence.ts'
import { expectAccessible } from '../support/accessibility.ts'
import { launchBrowser } from '../support/browser.ts'
import { root, startLab, type LabProcess } from '../support/lab-process.ts'

runInSequence()

describe('Help in the browser', () => {
  let lab: LabProcess
  let browser: Browser
  let page: Page
  const requested: string[] = []
  const problems: string[] = []
  const heading = (name: string) => page.getByRole('heading', { name, exact: true })
  const panel = () => page.getByRole('region', { name: 'Manual', exact: true })
  async function fromPalette(title: string): Promise<void> {
    await page.getByRole('button', { name: 'Command palette' }).click()
    await page.getByRole('combobox', { name: 'Search' }).fill(title)
    await page.getByRole('option', { name: title }).first().click()
  }

  beforeAll(async () => {
    ;[lab, browser] = await Promise.all([startLab(['--ephemeral', '--no-open', '--nodes', '1']), launchBrowser()])
    page = await browser.newPage({
      viewport: { width: 1280, height: 800 },
      permissions: ['clipboard-read', 'clipboard-write'],
    })
    page.on('request', (request) => requested.push(request.url()))
    page.on('pageerror', (error) => problems.push(error.message))
    page.on('console', (message) => message.type() === 'error' && problems.push(message.text()))
    await page.goto(lab.facts.window!)
  })
  afterAll(async () => {
    await browser?.close()
    await lab?.stop()
  })

  test('the manual is loaded when the Help menu first opens it', async () => {
    const isLoaded = (): boolean => requested.some((url) => /\/pages-[\w-]+\.js$/.test(url))
    const openHelpMenu = async () => {
      await page.getByRole('button', { name: 'Menu', exact: true }).click()
      await page.getByRole('menuitem', { name: 'Help' }).click()
    }
    await openHelpMenu()
    expect(isLoaded()).toBe(false)
    await page.getByRole('menuitem', { name: 'Manual' }).press('Escape')
    await page.getByRole('menu').first().waitFor({ state: 'detached' })
    await openHelpMenu()
    await page.getByRole('menuitem', { name: 'Manual' }).click()
    await heading('Tutorial').waitFor()
    expect(isLoaded()).toBe(true)
  })

  test('no picture is loaded before a page shows it', () => {
    expect(requested.filter((url) => /\.(png|gif)$/.test(url))).toEqual([])
  })

  test('the palette opens a page, whose pictures load and whose links and back navigation work', async () => {
    await fromPalette('Manual: Run your first application')
    await expect
      .poll(() => page.evaluate('document.querySelector("article img")?.naturalWidth > 0'), { timeout: 30_000 })
      .toBe(true)
    await expectAccessible(page)
    await page.getByRole('article').getByRole('link', { name: 'Inspect and edit' }).click()
    await heading('Inspect and edit').waitFor()
    await page.getByRole('button', { name: 'Back', exact: true }).click()
    await heading('Run your first application').waitFor()
  })

  test('a search result opens its section', async () => {
    await page.getByRole('searchbox', { name: 'Search the manual' }).fill('read-only mode')
    await page.getByRole('link', { name: 'Real clusters › Read-only mode' }).click()
    const top = async (): Promise<number> =>
      (await heading('Read-only mode').boundingBox())!.y - (await page.locator('main').boundingBox())!.y
    await expect.poll(async () => Math.abs(await top())).toBeLessThan(40)
  })

  test("an earlier release's route opens the section on the page that it was merged into", async () => {
    await page.evaluate('location.hash = "#/manual/etcd/back-up-and-restore"')
    await heading('kubeadm and etcd').waitFor()
    const top = async (): Promise<number> =>
      (await heading('Back up and restore').boundingBox())!.y - (await page.locator('main').boundingBox())!.y
    await expect.poll(async () => Math.abs(await top())).toBeLessThan(40)
  })

  test('the pictures of every page load', async () => {
    let count = 0
    for (const link of await page.getByRole('navigation', { name: 'Manual pages' }).getByRole('link').all()) {
      await link.click()
      await page.getByRole('heading', { level: 1, name: await link.innerText(), exact: true }).waitFor()
      await page.locator('article img').evaluateAll(async (images: HTMLImageElement[]) => {
        for (const image of images) await Object.assign(image, { loading: 'eager' }).decode()
      })
      count += await page.locator('article img').count()
    }
    const files = readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' })
    const texts = files.filter((file) => file.endsWith('.md')).map((file) => readFileSync(join(root, 'docs', file)))
    expect(count).toBe(texts.join('\n').match(/^!\[/gm)!.length)
  })

  test('the panel shows a picture, which a click or a key enlarges', async () => {
    await page.evaluate('location.hash = "#/manual/first-application"')
    await heading('Run your first application').waitFor()
    await page.getByRole('button', { name: 'Open beside the map' }).click()
    const picture = panel().getByRole('button', { name: /^A new lab/ })
    const enlarged = page.getByRole('dialog').getByRole('img', { name: /^A new lab/ })
    const widthOf = async (part: Locator): Promise<number> => (await part.boundingBox())!.width
    for (const open of [() => picture.press('Enter'), () => picture.click()]) {
      await open()
      await expect.poll(() => widthOf(enlarged)).toBeGreaterThan(2 * (await widthOf(page.locator('article'))))
      await expectAccessible(page, '[role=dialog]')
      await page.keyboard.press('Escape')
      await enlarged.waitFor({ state: 'detached' })
      await picture.and(page.locator(':focus')).waitFor()
    }
    expect(await widthOf(picture)).toBeLessThan(await widthOf(panel()))
    await panel().getByRole('button', { name: 'Open at full size' }).click()
  })

  test('with reduced motion, an animation stands still until it is opened', async () => {
    await page.evaluate('location.hash = "#/manual/faults"')
    const animation = page.locator('article .animation')
    await animation.locator('img').waitFor({ state: 'attached' })
    await animation.evaluate((button) => button.scrollIntoView())
    await animation.locator('img').waitFor()
    await page.emulateMedia({ reducedMotion: 'reduce' })
    const still = animation.locator('canvas')
    await still.waitFor()
    expect(await animation.locator('img').isVisible()).toBe(false)
    const alpha = await still.evaluate(
      (canvas: HTMLCanvasElement) => canvas.getContext('2d')!.getImageData(0, 0, 1, 1).data[3],
    )
    expect(alpha).toBe(255)
    await animation.click()
    await page.getByRole('dialog').locator('img[src$=".gif"]').click()
    await page.getByRole('dialog').waitFor({ state: 'detached' })
  })

  test('diagnostics contain versions and the log, and no credentials', async () => {
    // The warning and the failed save log the file's name, and the damaged file contains a secret.
    const settings = join(lab.home, 'settings.json')
    writeFileSync(settings, '{"token": "PLANTED')
    await page.getByText('cannot be read as a JSON object').waitFor()
    rmSync(settings)
    mkdirSync(settings)
    await fromPalette('Collapse or expand the sidebar')
    await page.getByText('Settings were not saved').waitFor()
    await fromPalette('Copy diagnostics')
    await page.getByText('Diagnostics copied').waitFor()
    const text = await page.evaluate<string>('navigator.clipboard.readText()')
    for (const fact of [`Node: ${process.versions.node}`, 'Chrome/', ': ready https://', 'settings.set failed'])
      expect(text).toContain(fact)
    for (const secret of ['PLANTED', new URL(lab.facts.window!).searchParams.get('token')!])
      expect(text).not.toContain(secret)
  })

  test('nothing was loaded from the network, and nothing failed', () => {
    expect(requested.filter((url) => !url.startsWith(new URL(lab.facts.window!).origin))).toEqual([])
    expect(problems).toEqual([])
  })
})
