import type { Locator } from 'playwright-core'
import { expect } from 'vitest'
import type { DesktopApp } from '../support/desktop-app.ts'

async function centreOf(target: Locator): Promise<{ x: number; y: number }> {
  // A trial click waits until the target is in sight, still and not covered.
  await target.click({ trial: true })
  const { x, y, width, height } = (await target.boundingBox())!
  return { x: x + width / 2, y: y + height / 2 }
}

/** Double-clicks with the display's own pointer, at a person's pace, and waits until the page has had both clicks. */
export async function doubleClick(app: DesktopApp, target: Locator): Promise<void> {
  const { x, y } = await centreOf(target)
  const window = await app.window()
  const above = window.height - (await app.page.evaluate(() => innerHeight))
  await app.page.evaluate(
    `window.releases = 0; window.count ??= () => releases++; addEventListener('pointerup', count, true)`,
  )
  const place = [x, y + above].map((each) => each.toFixed())
  await app.display.run('xdotool', 'mousemove', '--window', window.id, ...place)
  await app.display.run('xdotool', 'click', '--repeat', '2', '--delay', '120', '1')
  await app.page.waitForFunction('releases === 2')
}

/** Sends only the second click of a double click, as if the target had appeared under the pointer. */
async function secondClick(app: DesktopApp, place: { x: number; y: number }): Promise<void> {
  await app.page.mouse.move(place.x, place.y)
  await app.page.mouse.down({ clickCount: 2 })
  await app.page.mouse.up({ clickCount: 2 })
}

/** Tries each accident on a button that asks first. The question must stay open through all of them. Then it cancels. */
export async function tryAccidents(app: DesktopApp, trigger: Locator, title: string | RegExp): Promise<void> {
  const { page } = app
  const question = page.getByRole('alertdialog', { name: title })
  await doubleClick(app, trigger)
  await question.waitFor()

  await expect.poll(() => question.evaluate((dialog) => dialog.contains(document.activeElement))).toBe(true)
  await page.keyboard.press('Enter')
  for (let count = 0; count < 3; count++) await page.keyboard.down('Enter')
  await page.keyboard.up('Enter')
  expect(await question.isVisible(), 'Enter answered the question').toBe(true)

  for (const button of await question.getByRole('button').all()) await secondClick(app, await centreOf(button))
  await secondClick(app, { x: 5, y: 5 })
  expect(await question.isVisible(), 'a second click answered the question').toBe(true)

  await question.getByRole('button', { name: 'Cancel' }).click()
  await question.waitFor({ state: 'detached' })
}
