import { expect, test, vi } from 'vitest'
import { bridge } from '../../shared/bridge/bridge.ts'
import { click, eventually, show, withLab } from '../../testing/mount.ts'
import LabNotices from './LabNotices.vue'

test('a branch that the last quit did not save is reported until the user dismisses that', async () => {
  withLab()
  const { listen } = bridge()
  vi.spyOn(bridge(), 'listen').mockImplementation((name, argument, emit, end) => {
    const withLoss = (state) => (emit({ ...state, lostBecause: 'the disk is full' }), emit(state))
    return listen(name, argument, name === 'branch.state' ? withLoss : emit, end)
  })
  const notices = show(LabNotices)
  await eventually(() => expect(notices.text()).toContain('was not saved when Orrery last quit: the disk is full'))
  await click('[role=alert] button', 'Dismiss')
  expect(notices.text()).not.toContain('was not saved')
})
