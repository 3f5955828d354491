import { join } from 'node:path'
import { expect } from 'vitest'
import type { Lesson, Step } from '../../../../main/lab/lessons/format/lesson.ts'
import type { Bridge } from '../../../../preload/contract/bridge.ts'
import type { CheckResult } from '../../../../preload/contract/lessons.ts'
import { until } from '../../../support/until.ts'
import { root } from '../../support/lab-process.ts'
import { limitMs, type Driver } from './driver.ts'
import { collectErrors, readLessonScreen, type LessonScreen } from './lesson-screen.ts'
import { openWithCalls } from './site-bridge.ts'

/** The lab's seconds that are skipped before each check of a solved step. */
const skips = [3, 7, 20, 30, 60, 60, 60, 60, 120]
/** A command that takes longer waits for the lab's clock. */
const commandMs = 10_000
const prompt = /(root@\S+#|\n>)$/
/** A step may pass although one of its commands broke. */
const brokenCommand = /desktop app|bug in Orrery|is not defined|TypeError|ReferenceError|is not a function/i

/** The clicks for which a solution has a stand-in from `branches.sh`. The first match counts. */
const clicksFor: Readonly<Record<string, readonly (readonly [selector: string, text?: string])[]>> = {
  forget_history: [
    ['aside.lesson button', 'Go back…'],
    ['[role=dialog] label', 'kubectl delete pods'],
    ['[role=dialog] button', 'Branch instead'],
  ],
  send_requests: [['[aria-label^="Send traffic to"]']],
}

/** Works in a lesson with the mouse and the keyboard. It calls the lab directly only to skip time and to run a check. */
class Learner {
  readonly #driver: Driver
  readonly #lab: Bridge

  constructor(driver: Driver, lab: Bridge) {
    this.#driver = driver
    this.#lab = lab
  }

  async take({ title, intro, steps, presentation }: Lesson): Promise<void> {
    await this.#see(title, ({ heading, isReady }) => isReady && heading.includes(title))
    if (intro?.text) await this.#turnPage()
    for (const step of steps) {
      await this.#see(
        `the step "${step.title}" and a prompt`,
        ({ heading, terminal }) => heading.includes(step.title ?? '') && prompt.test(terminal),
      )
      await (presentation === 'guide' ? this.#follow(step) : this.#solve(step))
      await this.#turnPage()
    }
    await this.#see('the lesson complete', ({ text }) => text.includes('Lesson complete'))
  }

  /** The guide has checks, but does not show them. */
  async #follow({ title, verify }: Step): Promise<void> {
    if (verify) expect(await this.#check(), `"${title}" before its commands`).toMatchObject({ passed: false })
    const { commands } = await this.#see('a Run button', (screen) => screen.commands.length > 0)
    for (const command of commands)
      await this.#run(command, () => this.#driver.click('aside.lesson button[data-action=exec]', command))
    if (verify) await this.#skipUntilPassed()
  }

  async #solve({ prediction, verify, solution = '' }: Step): Promise<void> {
    if (prediction)
      await this.#driver.click(
        `.prediction .choices > :nth-child(${prediction.choices.indexOf(prediction.answer) + 1})`,
      )
    if (verify)
      expect(await this.#see('a check', ({ verdict }) => verdict !== 'none')).toMatchObject({ verdict: 'not yet' })
    const [, clicks] = Object.entries(clicksFor).find(([standIn]) => solution.includes(standIn)) ?? []
    if (clicks) for (const click of clicks) await this.#driver.click(...click)
    else {
      await this.#type(solution)
      if (verify) await this.#skipUntilPassed()
    }
    if (verify) await this.#see('the step passed', ({ verdict }) => verdict === 'passed')
  }

  async #type(script: string): Promise<void> {
    // A click could hit an earlier command, which opens its story.
    await this.#driver.evaluate(() => document.querySelector<HTMLElement>('.xterm-helper-textarea')!.focus())
    for (const line of script.split('\n').filter((each) => /^[^#]/.test(each))) {
      await this.#driver.type(line)
      await this.#see(`the echo of ${line}`, ({ terminal }) => !prompt.test(terminal))
      await this.#run(line, () => this.#driver.type('\n'))
    }
  }

  async #run(command: string, send: () => Promise<void>): Promise<void> {
    const before = await this.#driver.evaluate(readLessonScreen)
    await send()
    let since = performance.now()
    const after = await this.#see(`the end of ${command}`, async ({ terminal }) => {
      if (terminal !== before.terminal && prompt.test(terminal)) return true
      if (command.startsWith('sleep ') || performance.now() - since > commandMs) {
        await this.#lab.call('lesson.skipTime', { seconds: 30 })
        since = performance.now()
      }
      return false
    })
    expect(after.terminal).not.toMatch(brokenCommand)
  }

  async #check(): Promise<CheckResult> {
    await this.#lab.call('lesson.check', { live: true })
    return new Promise((resolve) => this.#lab.listen('lesson.state', null, (state) => resolve(state!.page.result!)))
  }

  async #skipUntilPassed(): Promise<void> {
    let result: CheckResult | undefined
    for (const seconds of skips) {
      await this.#lab.call('lesson.skipTime', { seconds })
      result = await this.#check()
      if (result.passed) return
    }
    throw new Error(`The check fails after the step's commands: ${JSON.stringify(result)}`)
  }

  async #turnPage(): Promise<void> {
    const before = await this.#driver.evaluate(readLessonScreen)
    await this.#driver.click('aside.lesson footer button.primary')
    await this.#see('the next page', ({ heading, isReady }) => isReady && heading !== before.heading)
  }

  async #see(what: string, isShown: (screen: LessonScreen) => boolean | Promise<boolean>): Promise<LessonScreen> {
    let screen!: LessonScreen
    const look = async (): Promise<boolean> => {
      screen = await this.#driver.evaluate(readLessonScreen)
      expect(screen.errors).toEqual([])
      return isShown(screen)
    }
    await until(() => `${screen.text}\n${screen.terminal}\nThe page shows ${what}`, limitMs, look, 200)
    return screen
  }
}

/** Opens a lesson by `url`, and completes it. Each check must fail before its step's commands, and pass after them. */
export async function takeLesson(driver: Driver, url: string, lesson: Lesson): Promise<void> {
  try {
    const lab = await openWithCalls(driver, url)
    await driver.evaluate(collectErrors)
    await new Learner(driver, lab).take(lesson)
  } catch (error) {
    const picture = join(root, 'test-results/site', `${lesson.id}.png`)
    await driver.screenshot(picture).then(() => console.log(`The screen is in ${picture}`), console.error)
    throw error
  }
}
