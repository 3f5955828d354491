import type { Locator, Page } from 'playwright-core'

/** The line under the map. */
export const storyLine = (page: Page): Locator => page.locator('[data-part=following]')
export const storyPanel = (page: Page): Locator => page.getByRole('region', { name: 'Story', exact: true })
/** The controls beside a dashboard's sentence, while a story is open in it. */
export const storyControls = (page: Page): Locator =>
  page.locator('main figcaption').getByRole('group', { name: 'Player' })
export const currentChapter = (page: Page): Locator => page.getByRole('status', { name: 'Current chapter' })

/** Waits until the line offers the story of a fault, or of a typed line that has this command. */
export const expectOffered = (page: Page, text: string): Promise<void> =>
  storyLine(page)
    .getByRole('button', { name: /^Story of / })
    .and(page.getByRole('button', { name: `Story of ${text}` }).or(page.getByRole('button', { name: `; ${text}` })))
    .waitFor()

/** Opens the offered story, at its first chapter. */
export async function openStory(page: Page, text: string): Promise<void> {
  await expectOffered(page, text)
  await storyLine(page).getByRole('button', { name: 'Look closer at the story' }).click()
  await goToChapter(page, /^1/)
}

export const showPicture = (page: Page, name: 'Cluster' | 'Story'): Promise<void> =>
  page.getByRole('group', { name: 'Pictures' }).getByRole('button', { name }).click()

/** A string is part of the chapter's title. A pattern matches its number and sentence. */
export function goToChapter(page: Page, which: string | RegExp): Promise<void> {
  const list = storyPanel(page).getByRole('list', { name: 'Chapters' })
  const found = typeof which === 'string' ? list.getByTitle(which) : list.locator('[data-chapter]', { hasText: which })
  return found.first().click()
}

/** By key, because an outcome without a sentence has nothing to click. */
export async function goToOutcome(page: Page): Promise<void> {
  await storyPanel(page).getByRole('group', { name: 'Player' }).waitFor()
  await storyPanel(page).press('End')
}

export const closeStory = (page: Page): Promise<void> =>
  storyPanel(page).getByRole('button', { name: 'Close the story' }).click()

/** Goes to the first step inside the current chapter. */
export const openSteps = (page: Page): Promise<void> =>
  storyPanel(page)
    .getByRole('button', { name: /^(\d+ steps|Detail)$/ })
    .click()

export const goToStep = (page: Page, hasText: string | RegExp): Promise<void> =>
  storyPanel(page).getByRole('list', { name: 'Steps' }).locator('[data-chapter]', { hasText }).first().click()

/** Walks the story through the components' pictures with the right-arrow key, and calls `at` in each chapter. */
export async function walkStory(page: Page, at: () => Promise<void>): Promise<void> {
  await storyControls(page).or(storyPanel(page)).press('Home')
  await storyPanel(page)
    .or(page.getByRole('button', { name: 'Back to the story' }))
    .waitFor()
  const inside = storyPanel(page).getByRole('button', { name: 'Look closer', disabled: false })
  const stepOf = (url: URL): string | undefined => /step=([^&]*)/.exec(url.hash)?.[1]
  for (let step; (step = stepOf(new URL(await page.evaluate(() => location.href)))) !== 'outcome';) {
    if (await inside.isVisible()) await storyPanel(page).press('ArrowDown')
    await at()
    await page.keyboard.press('ArrowRight')
    await page.waitForURL((url) => stepOf(url) !== step)
  }
}
