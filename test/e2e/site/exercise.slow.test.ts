import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parse } from 'csv-parse/sync'
import { describe, expect, onTestFinished, test } from 'vitest'
import { chromiumPath } from '../support/browser.ts'
import { hasDesktop, launchApp } from '../support/desktop-app.ts'
import { button, run, sees, useVisitor } from './support/visitor.ts'

describe.runIf(hasDesktop && chromiumPath)('an exercise', { timeout: 900_000 }, () => {
  const visit = useVisitor()

  test('is made on the desktop and solved in the page, and its results open in the class table', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'orrery-class-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const file = join(folder, 'web.orrery-lesson')
    const app = await launchApp(['--ephemeral', '--spec', 'single'])
    onTestFinished(async () => void (await app.stop()))
    const teacher = app.page
    teacher.setDefaultTimeout(400_000)
    await button(teacher, 'Explore freely').click()
    await run(
      teacher,
      'kubectl create deploy web --image=nginx:1.27; kubectl expose deploy web --port=80 --target-port=81',
      'service/web exposed',
    )
    await teacher.getByRole('banner').getByRole('button', { name: /^Lab/ }).click()
    await button(teacher, 'Make an exercise from this lab').click()
    const panel = teacher.getByRole('region', { name: 'Make an exercise' })
    await panel.waitFor()
    await run(teacher, `kubectl patch svc web -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'`, 'web patched')
    await panel.getByRole('region', { name: 'Your commands' }).waitFor()
    await button(teacher, 'It is repaired').click()
    await panel.getByLabel('Task').fill('Nobody can reach web.')
    await button(teacher, 'Save as a file…').click()
    await app.answerFileDialog('Save the exercise', file)
    await sees(teacher, file)

    const { page, site } = await visit({ 'web.orrery-lesson': readFileSync(file) })
    async function exportResults(name: string, format: string): Promise<void> {
      await button(page, 'Export results').click()
      await page.getByLabel('Your name').fill(name)
      const [download] = await Promise.all([page.waitForEvent('download'), button(page, `Save as ${format}`).click()])
      await download.saveAs(join(folder, 'results', download.suggestedFilename()))
    }
    await page.goto(`${site.url}?lesson=web.orrery-lesson`)
    await page.getByRole('region', { name: 'Checks' }).getByRole('img', { name: 'Not yet' }).first().waitFor()
    await page.evaluate(() => (location.hash = '#/lessons/progress'))
    await exportResults('Before', 'JSON')
    await page.evaluate(() => (location.hash = '#/map'))
    await run(page, 'kubectl delete svc web; kubectl expose deploy web --port=80', 'service/web exposed')
    await sees(page, 'Step passed')
    await page.getByRole('complementary', { name: 'Lesson' }).locator('footer .primary').click()
    await exportResults('After', 'CSV')

    await app.runAgain([join(folder, 'results')])
    await button(teacher, 'Export as CSV…').click()
    await app.answerFileDialog('Export the table', join(folder, 'class.csv'))
    await sees(teacher, 'class.csv')
    const lesson_id = expect.stringMatching(/^exercise-/)
    expect(parse(readFileSync(join(folder, 'class.csv')), { bom: true, columns: true })).toMatchObject([
      { learner: 'After', status: 'passed', stuck_on: '', lesson_id },
      { learner: 'Before', status: 'stuck', stuck_on: expect.stringContaining('Service web'), lesson_id },
    ])
  })
})
