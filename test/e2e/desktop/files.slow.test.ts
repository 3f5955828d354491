import { mkdirSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { hasDesktop, launchApp, type DesktopApp } from '../support/desktop-app.ts'
import { root } from '../support/lab-process.ts'
import { dropFiles } from './drop-files.ts'

describe.runIf(hasDesktop)('more files in the desktop app', () => {
  let app: DesktopApp
  const click = (name: string) => app.page.getByRole('button', { name, exact: true }).click()

  beforeAll(async () => {
    app = await launchApp(['--ephemeral', '--spec', 'single'])
    await click('Explore freely')
  })
  afterAll(() => app?.stop())

  test('results are saved through a named dialog, and Cancel says nothing', async () => {
    const folder = join(app.home, 'results')
    mkdirSync(folder)
    await app.page.evaluate(() => (location.hash = '#/lessons/progress'))
    await click('Export results')
    await app.page.getByLabel('Your name').fill('Zoë')
    await click('Save as JSON')
    await app.cancelDialog('Export results')
    await click('Save as JSON')
    await app.waitForDialog('Export results')
    expect(await app.page.getByText('Exported the results').count()).toBe(0)
    await Promise.all([
      app.page.getByText('Exported the results').waitFor(),
      app.answerFileDialog('Export results', join(folder, 'mine.json')),
    ])
    expect(readdirSync(folder)).toEqual(['mine.json'])
    expect(JSON.stringify(JSON.parse(readFileSync(join(folder, 'mine.json'), 'utf8')))).toContain('"Zoë"')
  })

  test('the folder dialog opens a course, which is added when asked', async () => {
    await click('Practise')
    await click('Open a lesson folder')
    await click('Browse…')
    await app.answerFileDialog('Open folder', join(root, 'resources/lessons/tour'))
    await click('Add course')
    await expect.poll(() => decodeURIComponent(app.page.url()), { timeout: 60_000 }).toContain('resources/lessons/tour')
  })

  test('a dropped replay opens beside the lab', async () => {
    await dropFiles(app.page, [join(root, 'main/lab/rehearsal/testing/format-1.orrery-replay')])
    const bar = app.page.getByRole('region', { name: 'Rehearsal replay' })
    await bar.getByText('Lost 20 of 200 requests').waitFor({ timeout: 200_000 })
    expect(await app.page.getByRole('dialog').count()).toBe(0)
  })
})
