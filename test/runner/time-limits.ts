import type { Reporter, TestCase, TestModule } from 'vitest/node'
import { limitSecondsOf, readDurations } from './durations.mjs'
import { isSlow } from './test-files.mjs'

/**
 * Ends the run when a file exceeds its time limit. Vitest's own timeouts run in the test's worker, so they miss an
 * endless loop, and they do not cover a file's imports.
 */
export default class TimeLimits implements Reporter {
  readonly #durations = readDurations()
  readonly #timers = new Map<string, NodeJS.Timeout>()

  onTestModuleQueued({ relativeModuleId: file }: TestModule): void {
    const seconds = limitSecondsOf(this.#durations, file)
    const fail = (): void =>
      void process.stdout.write(`FAILED ${file}\nIt exceeded its time limit of ${seconds} s.\n`, () => process.exit(1))
    this.#timers.set(file, setTimeout(fail, seconds * 1_000).unref())
  }

  /** Each test gets the limit where a slow file's length is not known: it is new, or goes through every lesson. */
  onTestCaseResult({ module: { relativeModuleId: file } }: TestCase): void {
    const isKnown = this.#durations.has(file) && process.env.ORRERY_TEST_SAMPLE
    if (isSlow(file) && !isKnown) this.#timers.get(file)?.refresh()
  }

  onTestModuleEnd({ relativeModuleId: file }: TestModule): void {
    clearTimeout(this.#timers.get(file))
    this.#timers.delete(file)
  }
}
