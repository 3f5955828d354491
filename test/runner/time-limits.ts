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

  /** Each test of a slow file gets the limit, since the number of lessons in it differs between runs. */
  onTestCaseResult({ module: { relativeModuleId: file } }: TestCase): void {
    if (isSlow(file)) this.#timers.get(file)?.refresh()
  }

  onTestModuleEnd({ relativeModuleId: file }: TestModule): void {
    clearTimeout(this.#timers.get(file))
    this.#timers.delete(file)
  }
}
