import { powerSaveBlocker } from 'electron'
import { expect, test, vi } from 'vitest'
import { preventAppNap } from './system-integration.ts'

vi.mock('electron', () => ({ powerSaveBlocker: { start: vi.fn() } }))

test('only macOS opts out of app suspension, and the display may still sleep', () => {
  for (const platform of ['linux', 'win32', 'darwin'] as const) preventAppNap(platform)
  expect(vi.mocked(powerSaveBlocker).start.mock.calls).toEqual([['prevent-app-suspension']])
})
