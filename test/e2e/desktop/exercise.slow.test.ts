import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parse } from 'csv-parse/sync'
import { strFromU8, unzipSync } from 'fflate'
import { afterAll, describe, expect, test } from 'vitest'
import { hasDesktop, launchApp, type DesktopApp } from '../support/desktop-app.ts'

describe.runIf(hasDesktop)('an exercise goes from a teacher to a student and back', () => {
  const shared = mkdtempSync(join(tmpdir(), 'orrery-class-'))
  const [file, results] = [join(shared, 'web.orrery-lesson'), join(shared, 'results')]
  let app: DesktopApp | undefined
  afterAll(async () => {
    await app?.stop()
    rmSync(shared, { recursive: true })
  })

  const click = (name: string) => app!.page.getByRole('button', { name, exact: true }).click({ timeout: 400_000 })
  async function run(line: string, printed: string): Promise<void> {
    const terminal = app!.page.locator('.xterm-rows')
    await terminal.getByText('controlplane').first().waitFor({ timeout: 200_000 })
    await app!.page.locator('.xterm').click()
    await app!.page.keyboard.insertText(line)
    await app!.page.keyboard.press('Enter')
    await terminal.getByText(printed).first().waitFor({ timeout: 200_000 })
  }
  async function exportResults(name: string): Promise<void> {
    await click('Export results')
    await app!.page.getByLabel('Your name').fill(name)
    await click('Save as CSV')
    await app!.answerFileDialog('Export results', join(results, `${name}.csv`))
    await app!.page.getByText(`${name}.csv`).waitFor()
  }

  test('the teacher marks the start, repairs the lab and saves one file without its keys', async () => {
    app = await launchApp(['--ephemeral', '--spec', 'single'])
    await click('Explore freely')
    await run(
      'kubectl create secret generic admin --from-file=/etc/kubernetes/admin.conf; ' +
        'kubectl create deploy web --image=nginx:1.27; kubectl expose deploy web --port=80 --target-port=81',
      'service/web exposed',
    )
    await app.page.getByRole('banner').getByRole('button', { name: /^Lab/ }).click()
    await click('Make an exercise from this lab')
    const panel = app.page.getByRole('region', { name: 'Make an exercise' })
    await panel.waitFor()
    await run(`kubectl patch svc web -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'`, 'service/web patched')
    await panel.getByRole('region', { name: 'Your commands' }).waitFor()
    await click('It is repaired')
    await panel.getByLabel('Task').fill('Nobody can reach web.', { timeout: 400_000 })
    expect(await panel.getByRole('region', { name: 'Not captured' }).innerText()).toContain('Secret admin')
    await click('Save as a file…')
    await app.answerFileDialog('Save the exercise', file)
    await panel.getByText(file).waitFor()
    const files = unzipSync(readFileSync(file))
    expect(strFromU8(files['solution.sh']!)).toContain('kubectl patch svc web -p')
    expect(
      Object.values(files)
        .map((bytes) => strFromU8(bytes))
        .join(),
    ).not.toContain('admin.conf')
  })

  test('a student with another home folder opens it, is stuck, and repairs it in another way', async () => {
    await app?.stop()
    mkdirSync(results)
    app = await launchApp([file])
    await click('Start lesson')
    const checks = app.page.getByRole('region', { name: 'Checks' })
    await checks.getByRole('img', { name: 'Not yet' }).first().waitFor({ timeout: 400_000 })
    await app.page.evaluate(() => (location.hash = '#/lessons/progress'))
    await exportResults('Bo')
    await app.page.evaluate(() => (location.hash = '#/map'))
    await run('kubectl delete svc web; kubectl expose deploy web --port=80', 'service/web exposed')
    await checks.getByText('Step passed').waitFor({ timeout: 200_000 })
    await app.page.getByRole('complementary', { name: 'Lesson' }).locator('footer .primary').click()
    await exportResults('Ada')
  })

  test('the results open as one table, which exports as CSV', async () => {
    writeFileSync(join(results, 'notes.txt'), 'Not a result')
    await app!.runAgain([results])
    await click('Export as CSV…')
    await app!.answerFileDialog('Export the table', join(shared, 'class.csv'))
    await app!.page.getByRole('dialog').getByText('class.csv').waitFor()
    expect(await app!.page.getByRole('dialog').innerText()).toContain('notes.txt')
    const lesson_id = expect.stringMatching(/^exercise-/)
    expect(parse(readFileSync(join(shared, 'class.csv')), { bom: true, columns: true })).toMatchObject([
      { learner: 'Ada', status: 'passed', stuck_on: '', lesson_id },
      { learner: 'Bo', status: 'stuck', stuck_on: expect.stringContaining('Service web'), lesson_id },
    ])
  })
})
