import { expect, test, vi } from 'vitest'
import { withLab } from '../../testing/mount.ts'
import { bridge } from '../bridge/bridge.ts'
import { useSettings } from './settings.ts'

test('only the entries that changed are sent, so that those of other windows stay', async () => {
  withLab()
  const settings = useSettings()
  await bridge().call('settings.set', { layout: { terminalHeight: 300 }, expectedDenials: ['a', 'b'] })
  await expect.poll(() => settings.terminalHeight).toBe(300)
  const call = vi.spyOn(bridge(), 'call')
  settings.railOpen = false
  settings.set({ expectedDenials: { a: null } })
  settings.lessonWidth = 400
  settings.set({ expectedDenials: { c: true } })
  const layout = { railOpen: false, lessonWidth: 400 }
  expect(settings.all).toMatchObject({ layout: { terminalHeight: 300, ...layout }, expectedDenials: ['b', 'c'] })
  await expect
    .poll(() => call.mock.calls)
    .toEqual([['settings.set', { layout, expectedDenials: { a: null, c: true } }]])
})
