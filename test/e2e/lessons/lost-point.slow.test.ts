import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { listedPoints } from '../../../main/lab/lessons/exam/grade.ts'
import { withChoice } from '../../../main/lab/lessons/exam/plan.ts'
import { scoreExam } from '../../../main/lab/lessons/exam/score.ts'
import { ExamStore, newTaskState } from '../../../main/lab/lessons/exam/store.ts'
import { fixturePlan } from '../../../main/lab/lessons/exam/testing/fixtures.ts'
import { builtInLesson } from '../../../main/lab/lessons/format/catalogue.ts'
import { findSubject } from '../../../main/lab/lessons/format/subjects.ts'
import { ProgressFile } from '../../../main/lab/lessons/progress/progress-file.ts'
import { terminalOf } from '../desktop/window-controls.ts'
import { expectAccessible } from '../support/accessibility.ts'
import { hasDesktop, launchApp } from '../support/desktop-app.ts'
import { settled } from '../support/settled.ts'

const examId = '20260528-202640-0a1b2c'

/** Every point is lost and, as in a result of 0.9.0, has no subjects. */
function oldResult(id: string) {
  const { title, steps, finish } = withChoice(builtInLesson(id), {})
  const plan = fixturePlan([{ id, title, question: steps[0].text, solution: steps[0].solution, debrief: finish.text }])
  const tasks = [{ ...newTaskState(), opened: true }]
  const state = { startedAt: 0, remainingMs: 0, taskNumber: 1, notes: '', ended: true, tasks }
  return scoreExam(plan, state, [{ checks: listedPoints(steps[0].verify) }])
}

test.runIf(hasDesktop)(
  'a lost point opens the step that teaches it, which leads back',
  { timeout: 400_000 },
  async () => {
    const app = await launchApp(['--spec', 'single'], { screen: '1366x768' })
    onTestFinished(() => app.stop())
    const { page, home } = app
    page.setDefaultTimeout(90_000)
    const button = (name: string) => page.getByRole('button', { name, exact: true })
    const panel = page.getByRole('complementary', { name: 'Lesson' })
    async function look(name: string) {
      await settled(page)
      await expectAccessible(page, name === 'review' ? 'main' : 'aside.lesson')
      if (process.env.ORRERY_SCREENSHOTS) app.screenshot(join(process.env.ORRERY_SCREENSHOTS, `${name}.png`))
    }
    async function openFromReview(subject: string, label: string, answerQuestion?: (title: string) => Promise<void>) {
      const { title } = findSubject(subject)
      await page.evaluate((id) => (location.hash = `#/lessons/exam/${id}`), examId)
      await page.locator('[data-task="1"]').click()
      await page.getByRole('region', { name: 'Points' }).locator('summary', { hasText: title }).first().waitFor()
      expect(await page.locator('.review .explanation[open]').count()).toBe(1)
      expect(await page.locator('.review .explanation [data-action=exec]').count()).toBe(0)
      await look('review')
      await button(title).first().focus()
      await page.keyboard.press('Enter')
      await answerQuestion?.(title)
      await panel.getByText(label).waitFor()
      expect(await panel.locator('.explanation[open] summary').allInnerTexts()).toEqual([title])
    }
    async function goBack() {
      await button('Back to the exam’s review').click()
      await page.getByRole('heading', { name: /^Task 1:/ }).waitFor()
    }
    await button('Explore freely').click()
    new ExamStore(home).addResult(examId, oldResult('exam/release-recovery'))
    const progress = new ProgressFile(join(home, 'lesson-progress.json'))

    await openFromReview('helm-rollback', 'Step 4 of 5')
    await look('later-step')
    await panel.locator('.explanation [data-action=exec]').first().click()
    await terminalOf(app).shows('color: red')
    await panel.getByRole('button', { name: 'Previous' }).click()
    await panel.getByRole('heading', { name: /^Step 3/ }).waitFor()
    await look('solved-steps')
    expect(progress.read().lessons).not.toHaveProperty(['tasks/helm-release'])
    // This attempt cannot be saved, so it stays open.
    await goBack()
    await panel.waitFor()
    await look('beside-review')

    await openFromReview('helm-failed-release', 'Step 1 of 1', async (title) => {
      const question = page.getByRole('alertdialog', { name: 'Leave the lesson?' })
      await question.getByRole('button', { name: 'Cancel' }).click()
      await question.waitFor({ state: 'detached' })
      expect(await panel.getByRole('heading', { name: /^Step 3/ }).count()).toBe(1)
      await button(title).first().click()
      await question.getByRole('button', { name: 'Leave', exact: true }).click()
    })
    await button('Explain').click()
    expect(await panel.locator('.explanation').count()).toBeGreaterThan(1)
    await look('explain')
    expect(progress.read().lessons['repairs/helm-upgrade'].attempts).toMatchObject([{ hints: 0, solutions: 0 }])
    await goBack()
    await panel.waitFor({ state: 'detached' })

    await button('Retry this one').click()
    await panel.getByRole('button', { name: 'Show the solution' }).waitFor()
    await goBack()
  },
)
