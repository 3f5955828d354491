/** The window that the views' transcripts read, and the ways to move in it. */
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { until } from '../../../support/until.ts'
import { launchBrowser } from '../../support/browser.ts'
import type { LabProcess } from '../../support/lab-process.ts'
import { showAllNamespaces } from '../../objects/inspector-page.ts'
import { quietFor, watchPage } from './quiet-page.ts'
import { ViewReader } from './view-reader.ts'

export const inspector = '[aria-label=Inspector]'
export const dialog = '[role=dialog]'
const limitMs = 60_000

export let page: Page
export let lab: LabProcess
let browser: Browser
const errors: string[] = []

export function useBrowser(): void {
  beforeAll(async () => {
    browser = await launchBrowser()
    page = await browser.newPage({ reducedMotion: 'reduce', timezoneId: 'UTC', locale: 'en-US' })
    page.setDefaultTimeout(limitMs)
    page.on('pageerror', ({ message }) => errors.push(message))
    await watchPage(page)
  })
  afterAll(() => browser?.close())
}

/** Opens a lab's window for the tests of this `describe`. */
export function useWindow(start: () => Promise<LabProcess>, height: number): void {
  beforeAll(async () => {
    lab = await start()
    return () => lab.stop()
  })
  beforeAll(async () => {
    await page.setViewportSize({ width: 1366, height })
    await page.goto(lab.facts.window!)
    // Nobody looks, and painting without a GPU is slow.
    await page.evaluate(() => (document.documentElement.style.opacity = '0'))
    await click('button', 'Explore freely')
    // Most views show the findings, which load when Problems opens.
    await go('problems')
    await quietFor(page, 500)
  })
  afterAll(() => page.goto('about:blank'))
}

export const go = (route: string): Promise<string> => page.evaluate((hash) => (location.hash = hash), `#/${route}`)
export const textsOf = (selector: string): Promise<string[]> =>
  page.evaluate((all) => [...document.querySelectorAll(all)].map(({ textContent }) => textContent.trim()), selector)

/** Clicks the first match whose text matches, without Playwright's slower checks. */
export async function click(selector: string, text: string | RegExp = /(?:)/): Promise<void> {
  await until(`${selector} has ${String(text)}`, limitMs, () =>
    page.evaluate(
      ({ selector, text }) => {
        const found = [...document.querySelectorAll(selector)].find(({ textContent }) =>
          typeof text === 'string' ? textContent.trim() === text : text.test(textContent),
        )
        found?.dispatchEvent(new MouseEvent('click', { bubbles: true, cancelable: true }))
        return found !== undefined
      },
      { selector, text },
    ),
  )
}

export const has = async (selector: string): Promise<boolean> => (await textsOf(selector)).length > 0

export async function runCommand(title: string): Promise<void> {
  await click('[aria-label="Command palette"]')
  await page.locator(`${dialog} [role=combobox]`).fill(title)
  await click('[role=option] > .clip', title)
}

export async function inspect(resource: string, name: string): Promise<void> {
  await go(`objects/${resource}`)
  await page.locator('main').getByText(` get ${resource}`).waitFor()
  await showAllNamespaces(page)
  await click('main [role=rowgroup] [role=row]', new RegExp(name))
}

export async function dismiss(selector: string): Promise<void> {
  await page.keyboard.press('Escape')
  await until(`${selector} closes`, limitMs, async () => !(await has(selector)))
}

export async function readMenu(reader: ViewReader, title: string, within: string): Promise<void> {
  const button = `${within} [aria-haspopup=menu]:enabled`
  if (!(await has(button))) return
  await click(button)
  await reader.read(`${title}, menu`, '[role=menu]')
  await dismiss('[role=menu]')
}

export function transcript(name: string, read: (reader: ViewReader) => Promise<void>): void {
  test(name, async () => {
    const reader = new ViewReader(name, page)
    await read(reader)
    expect(errors.splice(0)).toEqual([])
    await reader.compare()
  })
}
