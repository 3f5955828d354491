import vue from '@vitejs/plugin-vue'
import { defineConfig } from 'vitest/config'
import { quickTests, slowUnitTests } from './test/quick.ts'

/** `quick` and `rest` divide the test files between them; without a tier, all run. */
const tier = process.env.ORRERY_TEST_TIER
// Transforming the sources takes longer than most tests.
const experimental = { fsModuleCache: true }
const setupFiles = ['test/seed.ts']

function clusterSuite(name: keyof typeof quickTests, folders: string = name) {
  const quick = quickTests[name].map((file) => `test/${name}/${file}.test.ts`)
  const include = tier === 'quick' ? quick : [`test/${folders}/**/*.test.ts`]
  return {
    name,
    include,
    exclude: tier === 'rest' ? quick : [],
    setupFiles: [...setupFiles, 'test/native-crypto.ts'],
    experimental,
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
          include: tier === 'rest' ? [...slowUnitTests] : ['{main,preload,test/architecture,test/runner}/**/*.test.ts'],
          exclude: tier === 'quick' ? [...slowUnitTests] : [],
          setupFiles,
          experimental,
          testTimeout: 60_000,
          isolate: false,
        },
      },
      {
        plugins: [vue()],
        test: {
          name: 'window',
          environment: 'happy-dom',
          include: ['renderer/**/*.test.ts'],
          setupFiles: [...setupFiles, 'renderer/testing/setup.ts'],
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
    maxWorkers: 2,
  },
})
