/** What `npm test` runs. These must pass on any computer: no host tool, host file or fixed host path. */
export const quickTests: readonly string[] = [
  '{preload,test/architecture,test/runner}/**/*.test.ts',
  'main/{kernel,observer,replay}/**/*.test.ts',
  'renderer/shared/**/*.test.ts',
  'test/simulation/{run,explain}.test.ts',
  'test/e2e/{serve,window}.test.ts',
]

/** What only `npm run test:all` runs. Name a new file `*.slow.test.ts`. CI runs every file that is not listed here. */
export const slowTests: readonly string[] = ['**/*.slow.test.ts', 'test/e2e/windows/*', 'test/e2e/deb.test.ts']
