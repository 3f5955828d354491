import type { Locator, Page } from 'playwright-core'
import { destinationTitles, viewDeclarations, type ViewName } from '../../../preload/contract/views.ts'

/** Opens a view by the sidebar: first its destination, then its own entry if it has one. */
export async function openView(page: Page, name: ViewName): Promise<void> {
  const { title, destination } = viewDeclarations.find((view) => view.name === name)!
  if (!destination) return void (await page.evaluate((view) => (location.hash = `#/${view}`), name))
  const sidebar = page.getByRole('navigation', { name: 'Views' })
  const click = (label: string): Promise<void> => sidebar.getByRole('button', { name: label, exact: true }).click()
  const first = viewDeclarations.find((view) => view.destination === destination)!
  const isListed = (await sidebar.getByRole('button', { name: title, exact: true }).count()) > 0
  if (!isListed) await click(destinationTitles[destination])
  if (isListed || destination === 'components' || first.name !== name) await click(title)
}

/** Chooses an item from the menu of the button with this name. */
export async function chooseFromMenu(page: Page, menu: string, item: string): Promise<void> {
  await page.getByRole('button', { name: menu, exact: true }).last().click()
  await page.getByRole('menuitem', { name: item }).first().click()
  await page.getByRole('menu').waitFor({ state: 'detached' })
}

/** Opens one of the tabs in a dashboard's title line. */
export const openTab = (page: Page, name: string): Promise<void> =>
  page.locator('main .dashboard > header').getByRole('tab', { name, exact: true }).click()

/** One side of the switch beside a dashboard's sentence. */
export const switchSide = (page: Page, name: 'Now' | 'Your command' | 'Earlier work'): Locator =>
  page.getByRole('group', { name: 'What the picture shows' }).getByRole('button', { name, exact: true })

/** The button that lists every item of the work that a dashboard draws. */
export const workList = (page: Page): Locator => page.getByRole('main').getByRole('button', { name: /list all work$/ })

/** Shows the timeline, and returns its slider. */
export async function openTimeline(page: Page): Promise<Locator> {
  const clock = page.getByRole('button', { name: 'Show or hide the timeline' })
  if ((await clock.getAttribute('aria-expanded')) !== 'true') await clock.click()
  const slider = page.getByRole('slider', { name: 'Timeline' })
  await slider.waitFor()
  return slider
}

/** Chooses from the menu of the newest entry of Lately that has this text, and closes the list. */
export async function chooseInLately(page: Page, text: string | RegExp, item: string): Promise<void> {
  const list = page.getByRole('region', { name: 'Lately' })
  const opener = page.getByRole('button', { name: 'Lately', exact: true })
  if ((await opener.getAttribute('aria-expanded')) !== 'true') await opener.click()
  await list.locator('[data-entry]', { hasText: text }).first().getByTitle('Actions').click()
  await page.getByRole('menuitem', { name: item }).click()
  await page.getByRole('menu').waitFor({ state: 'detached' })
  await list.getByRole('button', { name: 'Close Lately' }).click()
}

/** The side of a branch that the window shows. */
export const shownSide = (page: Page, name: 'Branch' | 'Original'): Locator =>
  page.getByRole('region', { name: 'Branch', exact: true }).getByRole('button', { name, exact: true, pressed: true })

export const chooseForBranch = (page: Page, item: string): Promise<void> =>
  chooseFromMenu(page, 'Compare, keep or discard', item)

/** Returns the Editor's list of files, which a narrow view folds away while a document is open. */
export async function fileList(page: Page): Promise<Locator> {
  const folded = page.getByRole('main').getByRole('button', { name: 'Files', exact: true, expanded: false })
  const list = page.getByRole('navigation', { name: 'Files and drafts' })
  await folded.or(list).first().waitFor()
  if (await folded.isVisible()) await folded.click()
  return list
}
