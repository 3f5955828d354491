import { afterEach, expect, test, vi } from 'vitest'
import { show, withLab } from '../../testing/mount.ts'
import Window from './Window.vue'

vi.mock('../../map/cluster-map/ClusterMap.vue', () => ({ default: { render: () => null } }))
vi.mock('../terminal/TerminalPanel.vue', () => ({ __esModule: true, default: { render: () => null } }))
vi.mock('./CommandPalette.vue', () => ({}))
vi.mock('../menu/AppMenu.vue', () => ({}))
afterEach(() => vi.useRealTimers())

test('a new window lists only nodes and pods, and counts problems later', async () => {
  vi.useFakeTimers()
  const { requestLog } = withLab('broken')
  const window = show(Window)
  const pass = async (ms: number) => {
    await vi.advanceTimersByTimeAsync(ms)
    await vi.dynamicImportSettled()
  }
  const lists = (plural: string) => requestLog.some((line) => line.includes(`/${plural}`))
  await pass(500)
  await pass(500)
  expect(['nodes', 'pods', 'secrets', 'deployments'].filter(lists)).toEqual(['nodes', 'pods'])
  await pass(500)
  await pass(2_500)
  expect(lists('secrets')).toBe(true)
  expect(window.get('[aria-label=Problems] [role=img]').text()).toMatch(/^\d+$/)
  window.unmount()
})
