/** Unit tests that `npm test` leaves to `npm run test:all`. */
export const slowUnitTests: readonly string[] = [
  'main/control-plane/apiserver/integration/{fuzz-*,kubectl-*,malformed-requests}.test.ts',
  'main/control-plane/controllers/testing/faults/every-controller.test.ts',
  'main/programs/runaway-programs.test.ts',
]

/** What `npm test` runs of the suites that start whole clusters. */
export const quickTests: Readonly<Record<'simulation' | 'lessons' | 'parity' | 'e2e', readonly string[]>> = {
  simulation: ['run', 'tutorials', 'node-login', 'drills', 'explain'],
  lessons: [],
  parity: ['shell'],
  e2e: ['serve', 'window', 'desktop'],
}
