import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { axeViolations, outsideTerminal } from '../support/accessibility.ts'
import { hasDesktop, launchApp } from '../support/desktop-app.ts'
import { examPage } from './exam-page.ts'
import { storeSpoiledExam } from './spoiled-exam.ts'

test.runIf(hasDesktop)(
  'the review draws the request and the refusal that cost a point',
  { timeout: 600_000 },
  async () => {
    const home = mkdtempSync(join(tmpdir(), 'orrery-exam-'))
    storeSpoiledExam(home)
    const app = await launchApp(['--ephemeral', '--spec', 'single'], { home, screen: '1366x768' })
    onTestFinished(async () => {
      await app.stop()
      rmSync(home, { recursive: true, force: true })
    })
    const { page } = app
    page.setDefaultTimeout(120_000)
    const exam = examPage(page)
    await exam.button('Resume the exam').click()
    await exam.taskReady(1)
    await exam.ssh()
    await exam.open(2)
    await exam.ssh()
    await exam.button('End exam').click()
    await exam.button('End and grade').click()
    await exam.button(/^1\. /).click()

    const dialog = page.getByRole('dialog')
    const expectAccessible = async (name: string): Promise<void> => {
      for (const colorScheme of ['dark', 'light'] as const) {
        await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' })
        await page.screenshot({ path: `test-results/exam-pictures/${name}-${colorScheme}.png` })
        expect.soft(await axeViolations(page, outsideTerminal)).toEqual([])
      }
    }
    await exam.button('Show the request').first().focus()
    await expectAccessible('points')
    await page.keyboard.press('Enter')
    await dialog.locator('.decision.failed', { hasText: '8099' }).first().waitFor()
    expect(await dialog.getByRole('link').count()).toBe(0)
    await expectAccessible('request')
    await page.keyboard.press('Escape')
    await page.locator('button:focus', { hasText: 'Show the request' }).waitFor()

    await exam.button('Next').click()
    await exam.button('Show the container').first().click()
    await dialog.getByRole('figure').getByText('/tmp/receipts.pid').waitFor()
    await expectAccessible('container')
    await exam.button('Close').click()
    await dialog.waitFor({ state: 'detached' })
  },
)
