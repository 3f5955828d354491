import { enableAutoUnmount } from '@vue/test-utils'
import { afterAll, afterEach, vi } from 'vitest'
import { disposeLab } from './mount.ts'

vi.mock('../objects/diagnosis/start-worker.ts', () => import('./fake-worker.ts'))
vi.mock('../map/application/start-model.ts', () => import('./fake-model.ts'))
vi.mock('../map/application/layout/start-layout.ts', () => import('./fake-layout.ts'))

/** Unmounts components after each test, which stops their timers and streams. */
enableAutoUnmount(afterEach)

/** Waits for lazy views to load. An import that is pending when the worker exits fails the run. */
afterAll(async () => {
  await vi.dynamicImportSettled()
  disposeLab()
})
