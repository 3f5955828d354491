import { availableParallelism } from 'node:os'
import vue from '@vitejs/plugin-vue'
import picomatch from 'picomatch'
import { defineConfig } from 'vitest/config'
import { clusterFlags } from './test/runner/cluster-flags.mjs'
import { LongestFirst } from './test/runner/longest-first.ts'
import { readPlan } from './test/runner/plan.mjs'
import { mocksModules, testFiles } from './test/runner/test-files.mjs'

const root = import.meta.dirname
// A simulation allocates so much that a worker with Node's small young generation spends much of its time collecting.
const execArgv = ['--max-semi-space-size=64']
const setupFiles = ['test/seed.ts', 'test/runner/cpu-time.ts']

const wanted = readPlan()?.files

function testsIn(folders: string): string[] {
  const pattern = `${folders}/**/*.test.ts`
  return wanted?.filter((file) => picomatch.isMatch(file, pattern)) ?? [pattern]
}

const mocking = (wanted ?? testFiles(root)).filter((file) => !file.startsWith('renderer/') && mocksModules(root, file))
const escapedRoot = root.replaceAll('\\', '/').replace(/[^\w/]/g, '\\$&')
const sourcePath = new RegExp(`^${escapedRoot}/(main|preload)/.*(?<!\\.test)\\.(ts|mjs)$`)

/**
 * Node imports the sources itself, and Vite only the tests. Vite's transform takes longer than most tests, and makes
 * each use of an import call a getter.
 */
function nodeSuite(name: string, folders: string, moreSetup: readonly string[] = []) {
  return {
    name,
    include: testsIn(folders),
    exclude: mocking,
    server: { deps: { external: [sourcePath] } },
    setupFiles: ['test/runner/native-sources.ts', ...setupFiles, ...moreSetup],
    sequence: { setupFiles: 'list' as const },
    execArgv,
  }
}

function clusterSuite(name: string, folders: string = name) {
  return {
    ...nodeSuite(name, `test/${folders}`, ['test/native-crypto.ts']),
    // A busy machine can leave a test a fifth of a core.
    testTimeout: 600_000,
    hookTimeout: 600_000,
  }
}

// `isolate: false` shares loaded modules between files, which is safe because module state in `main` is caches and
// counters.
export default defineConfig({
  test: {
    projects: [
      {
        test: {
          ...nodeSuite('unit', '{main,preload,test/architecture,test/runner,test/transcripts}'),
          testTimeout: 60_000,
          isolate: false,
        },
      },
      // Only Vite can replace a module that a source imports.
      { test: { name: 'mocked', include: mocking, setupFiles, execArgv, testTimeout: 120_000, hookTimeout: 120_000 } },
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
      { test: { ...clusterSuite('simulation', '{simulation,conformance}'), execArgv: clusterFlags, isolate: false } },
      { test: { ...clusterSuite('lessons'), execArgv: clusterFlags, isolate: false } },
      { test: { ...clusterSuite('parity'), isolate: false } },
      { test: { ...clusterSuite('e2e'), exclude: [...mocking, 'test/e2e/site/**'] } },
      { test: clusterSuite('site', 'e2e/site') },
    ],
    ...(wanted && { sequence: { sequencer: LongestFirst } }),
    maxWorkers: availableParallelism(),
  },
})
