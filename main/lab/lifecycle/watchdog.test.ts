import { expect, onTestFinished, test, vi } from 'vitest'
import { Watchdog } from './watchdog.ts'

test('reports silence, recovery and a hang, but not a sleeping computer', () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const heard: unknown[] = []
  const watchdog = new Watchdog({ onUnresponsive: (is) => heard.push(is), onHung: () => heard.push('hung') })
  vi.setSystemTime(Date.now() + 8 * 3_600_000)
  vi.advanceTimersByTime(9_000)
  expect(heard).toEqual([])
  vi.advanceTimersByTime(50_000)
  watchdog.heartbeat()
  expect(heard).toEqual([true, false])
  vi.advanceTimersByTime(600_000)
  expect(heard).toEqual([true, false, true, 'hung'])
})
