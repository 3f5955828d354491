import type { Locator, Page } from 'playwright-core'

export const inspectorOf = (page: Page): Locator => page.getByRole('complementary', { name: 'Inspector' })

/** Widens the open table, which follows the terminal's namespace until a choice is made. */
export async function showAllNamespaces(page: Page): Promise<void> {
  const filter = page.getByRole('button', { name: /^Namespace filter/ })
  if (!(await filter.isVisible())) return
  await filter.click()
  await page.getByRole('button', { name: 'All namespaces', exact: true }).click()
  await page.getByLabel('Find a namespace').press('Escape')
}

/** Opens an object from its list, by the resource's full name such as `deployments.apps`. */
export async function inspect(page: Page, resource: string, name: string): Promise<Locator> {
  const close = page.getByRole('button', { name: 'Close the inspector' })
  if (await close.isVisible()) await close.click()
  await page.evaluate(`location.hash = ${JSON.stringify(`#/objects/${resource}`)}`)
  await page.locator('main').getByText(` get ${resource}`).waitFor()
  await showAllNamespaces(page)
  await page.getByLabel('Search in this table').fill(name)
  await page.locator('main [role=rowgroup] [role=row]').getByText(name).first().click()
  await inspectorOf(page).getByRole('tab', { name: 'Overview' }).waitFor()
  return inspectorOf(page)
}

/** Shows the facts that fold below a finding. */
export const unfoldFacts = (page: Page): Promise<void> =>
  inspectorOf(page).getByRole('button', { name: 'Its settings, status and related objects' }).click()

/** Opens an answer from the Overview, in at most two clicks. It fills the view. */
export async function ask(page: Page, question: string | RegExp): Promise<Locator> {
  const entry = inspectorOf(page).getByRole('button', { name: 'Ask a question about this' })
  if ((await entry.getAttribute('aria-expanded')) === 'false') await entry.click()
  await inspectorOf(page).getByRole('navigation', { name: 'Questions' }).getByText(question).click()
  return inspectorOf(page).getByRole('region', { name: question })
}

/** Each row of the inspector's picture of a life, as a screen reader says it. */
export const lifeRows = (page: Page): Promise<string[]> =>
  inspectorOf(page)
    .getByRole('group', { name: 'Recent life' })
    .getByRole('img')
    .evaluateAll((rows) => rows.map((row) => row.getAttribute('aria-label') ?? ''))
