import { beforeAll, type RunnerTask, type RunnerTestSuite } from 'vitest'

/**
 * Declares that the tests of this file or `describe` are the steps of one scenario. They are never shuffled, and a test
 * that is chosen by its name runs after the steps before it. A step must therefore not use `skip` or `skipIf`.
 */
export function runInSequence(): void {
  beforeAll(({}, suite) => keepSequence(suite))
}

function keepSequence(suite: RunnerTestSuite): void {
  suite.shuffle = false
  const last = suite.tasks.findLastIndex(({ mode }) => mode === 'run')
  suite.tasks.slice(0, Math.max(last, 0)).forEach(include)
  for (const task of suite.tasks) if (task.type === 'suite') keepSequence(task)
}

function include(task: RunnerTask): void {
  task.mode = 'run'
  if (task.type === 'suite') task.tasks.forEach(include)
}
