import type { Page } from 'playwright-core'
import { viewDeclarations } from '../../../preload/contract/views.ts'
import { showAllNamespaces } from '../objects/inspector-page.ts'
import { settled, shownParts } from '../support/settled.ts'

export interface Screen {
  readonly place: string
  /** With tooltips and accessible names. */
  readonly text: string
  /** The names of the enabled controls, and of the items in their menus. */
  readonly actions: readonly string[]
}

/** Reads the view, its captions, the inspector and an open menu, once they have stopped loading and changing. */
async function read(page: Page): Promise<Omit<Screen, 'place'>> {
  await settled(page)
  return page.evaluate((selector) => {
    const all = (inner: string): HTMLElement[] => [
      ...document.querySelectorAll<HTMLElement>(`:is(${selector})${inner}`),
    ]
    const names = all(' :is([title], [aria-label])').flatMap((each) => [each.title, each.ariaLabel])
    const controls = all(' :is(button, [role=menuitem]):not(:disabled, [aria-disabled=true], [inert] *)')
    return {
      text: [...all('').map((each) => each.textContent), ...names].filter(Boolean).join('\n'),
      actions: controls.map((each) => each.ariaLabel ?? each.textContent.trim()),
    }
  }, shownParts)
}

/** Opens every declared view with its tabs and menus, then the `routes`, then each of `objects` with what it folds. */
export async function visitEveryView(
  page: Page,
  routes: readonly string[],
  objects: readonly (readonly [resource: string, name: string])[],
): Promise<Screen[]> {
  const screens: Screen[] = []
  const main = page.getByRole('main')
  const go = (route: string): Promise<string> => page.evaluate((hash) => (location.hash = hash), `#/${route}`)
  const record = async (place: string): Promise<void> => void screens.push({ place, ...(await read(page)) })
  async function recordMenus(place: string, within: string): Promise<void> {
    for (const button of await page.locator(`${within} [aria-haspopup=menu]:enabled:visible`).all()) {
      await button.click()
      await record(`${place}, menu`)
      await page.keyboard.press('Escape')
      await page.getByRole('menu').waitFor({ state: 'detached' })
    }
  }

  for (const { name, destination } of viewDeclarations) {
    await go(name)
    await record(name)
    await recordMenus(name, 'main')
    const tabs = main.getByRole('tablist').first().getByRole('tab')
    // The first tab is the view itself.
    for (const [index, tab] of [...(await tabs.allInnerTexts()).entries()].slice(1)) {
      await tabs.nth(index).click()
      await record(`${name}, ${tab}`)
    }
    for (const tab of destination === 'components' ? ['Configuration', 'Identity'] : [])
      await go(`${name}?tab=${tab.toLowerCase()}`).then(() => record(`${name}, ${tab}`))
  }
  for (const route of routes) await go(route).then(() => record(route))
  for (const [resource, name] of objects) {
    await go(`objects/${resource}`)
    await showAllNamespaces(page)
    await record(resource)
    await main.locator('[role=rowgroup] [role=row]', { hasText: name }).first().click()
    await record(`${resource} ${name}`)
    await recordMenus(`${resource} ${name}`, '[aria-label=Inspector]')
    // The picture comes last, because it takes the place of the entries.
    for (const entry of ['facts', 'picture']) {
      const folded = page.locator(`[data-entry=${entry}]`)
      if (await folded.isVisible()) await folded.click().then(() => record(`${resource} ${name}, ${entry}`))
    }
    await page.getByRole('button', { name: 'Close the inspector' }).click()
  }
  return screens
}
