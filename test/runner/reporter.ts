import { appendFileSync } from 'node:fs'
import type { Reporter, TestCase, TestModule } from 'vitest/node'
import { recordDuration } from './durations.mjs'
import { record } from './passed-record.mjs'

/** Prints each failure when it happens, and adds each file to the times and the record that `run.mjs` has started. */
export default class ProgressReporter implements Reporter {
  onTestCaseResult(test: TestCase): void {
    const { state, errors } = test.result()
    if (state === 'failed') printFailure(`${test.module.relativeModuleId} > ${test.fullName}`, errors)
  }

  onTestModuleEnd(file: TestModule): void {
    for (const suite of [file, ...file.children.allSuites()]) printFailure(file.relativeModuleId, suite.errors())
    const { duration, collectDuration } = file.diagnostic()
    const { cpuMs = 0 } = file.meta() as { cpuMs?: number }
    const seconds = [duration + collectDuration, cpuMs].map((ms) => (ms / 1000).toFixed(1))
    appendFileSync(process.env.ORRERY_TEST_TIMES!, `${[...seconds, file.state(), file.relativeModuleId].join('\t')}\n`)
    const tests = [...file.children.allTests()]
    if (file.state() !== 'passed' || tests.some((test) => test.result().state !== 'passed')) return
    recordFile(file, tests.length)
    if (process.env.ORRERY_TEST_RECORD) recordDuration(file.relativeModuleId, (duration + collectDuration) / 1000)
  }

  /** An error outside any test may come from any file of the run. */
  onTestRunEnd(files: readonly TestModule[], unhandledErrors: readonly unknown[]): void {
    if (unhandledErrors.length > 0) for (const file of files) recordFile(file, 0)
  }
}

function recordFile({ project, relativeModuleId }: TestModule, count: number): void {
  const path = process.env.ORRERY_TEST_PASSED
  if (path) record(path, { suite: project.name, name: relativeModuleId, count })
}

function printFailure(name: string, errors: readonly { message: string; stack?: string; diff?: unknown }[]): void {
  for (const { message, stack = '', diff = '' } of errors) {
    // The stack of a test that timed out lacks the message.
    const text = stack.includes(message) ? stack : `${message}\n${stack}`
    console.log(`FAILED ${name}\n${text.slice(0, 2_000)}\n${String(diff).slice(0, 2_000)}`)
  }
}
