import axe from 'axe-core'
import type { Page } from 'playwright-core'
import { expect } from 'vitest'

export const outsideTerminal = { exclude: ['.xterm'] }

/** One line for each element that breaks a rule: WCAG 2 A and AA by default. */
export async function axeViolations(
  page: Page,
  scope: string | typeof outsideTerminal,
  rules: axe.RunOptions = { runOnly: ['wcag2a', 'wcag2aa'] },
): Promise<string[]> {
  if (!(await page.evaluate("'axe' in window"))) await page.evaluate(axe.source)
  const args = JSON.stringify([scope, { ...rules, resultTypes: ['violations'] }])
  const { violations } = await page.evaluate<axe.AxeResults>(`axe.run(...${args})`)
  return violations.flatMap(({ id, nodes }) => nodes.map((node) => `${id} ${node.html}: ${node.failureSummary}`))
}

/** Checks both themes, and leaves the page dark. */
export async function expectAccessible(page: Page, selector = 'main'): Promise<void> {
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme })
    await page.locator(`html[data-theme=${colorScheme}]`).waitFor()
    expect.soft(await axeViolations(page, selector)).toEqual([])
  }
}
