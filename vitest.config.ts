import { availableParallelism } from 'node:os'
import vue from '@vitejs/plugin-vue'
import picomatch from 'picomatch'
import { defineConfig } from 'vitest/config'
import { readRecord } from './test/runner/passed-record.mjs'
import { testFiles } from './test/runner/test-files.mjs'
import { tierOf } from './test/runner/tier-of.ts'

/** Without a tier, every file runs. */
const tier = process.env.ORRERY_TEST_TIER
// Transforming the sources takes longer than most tests.
const experimental = { fsModuleCache: true }
// A simulation allocates so much that a worker with Node's small young generation spends much of its time collecting.
const execArgv = ['--max-semi-space-size=64']
const setupFiles = ['test/seed.ts', 'test/runner/cpu-time.ts']

const passed = readRecord(process.env.ORRERY_TEST_PASSED)
const isWanted = (file: string): boolean => (!tier || tierOf(file) === tier) && !passed.has(file)
const wanted = tier || passed.size > 0 ? testFiles(import.meta.dirname).filter(isWanted) : undefined

function testsIn(folders: string): string[] {
  const pattern = `${folders}/**/*.test.ts`
  return wanted?.filter((file) => picomatch.isMatch(file, pattern)) ?? [pattern]
}

function clusterSuite(name: string, folders: string = name) {
  return {
    name,
    include: testsIn(`test/${folders}`),
    setupFiles: [...setupFiles, 'test/native-crypto.ts'],
    experimental,
    execArgv,
    testTimeout: 120_000,
    hookTimeout: 120_000,
  }
}

// `isolate: false` shares loaded modules between files, which is safe because module state in `main` is caches and
// counters.
export default defineConfig({
  test: {
    projects: [
      {
        test: {
          name: 'unit',
          include: testsIn('{main,preload,test/architecture,test/runner,test/transcripts}'),
          setupFiles,
          experimental,
          execArgv,
          testTimeout: 60_000,
          isolate: false,
        },
      },
      {
        plugins: [vue()],
        test: {
          name: 'window',
          environment: 'happy-dom',
          include: testsIn('renderer'),
          setupFiles: [...setupFiles, 'renderer/testing/setup.ts'],
          execArgv,
          testTimeout: 60_000,
          // Each file gets a new context and DOM, without loading happy-dom in a new process.
          pool: 'vmForks',
        },
      },
      { test: { ...clusterSuite('simulation', '{simulation,conformance}'), isolate: false } },
      { test: { ...clusterSuite('lessons'), testTimeout: 600_000, isolate: false } },
      { test: { ...clusterSuite('parity'), isolate: false } },
      { test: clusterSuite('e2e') },
    ],
    maxWorkers: availableParallelism(),
  },
})
