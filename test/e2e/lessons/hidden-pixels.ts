import type { Page } from 'playwright-core'

/** Counts the pixels of these parts of the lesson's panel that are scrolled out of sight, or under the More strip. */
export function hiddenPx(page: Page, selector: string): Promise<number> {
  return page.locator('aside.lesson').evaluate((panel, selector) => {
    const parts = [...panel.querySelectorAll(selector)].filter((part) => part.checkVisibility())
    if (parts.length === 0) throw new Error(`The panel has no ${selector}`)
    return parts.reduce((sum, part) => {
      const column = part.closest('.body, .checks')!
      const { top, bottom } = column.getBoundingClientRect()
      const end = Math.min(column.querySelector('.more')?.getBoundingClientRect().top ?? bottom, innerHeight)
      const box = part.getBoundingClientRect()
      return sum + Math.floor(Math.max(0, top - box.top) + Math.max(0, box.bottom - end))
    }, 0)
  }, selector)
}
