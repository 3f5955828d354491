import { afterEach, expect, test, vi } from 'vitest'
import type { ConsoleBridge, LoginEvent } from '../../cluster/console/console-services.ts'
import { jumpHostLogin } from '../../cluster/console/jump-host-login.ts'
import { SimulatedLogin } from './simulated-login.ts'

afterEach(() => vi.useRealTimers())

test.each([
  ['', ['The lab stopped. Waiting to connect…', 'The lab is not running. Waiting to connect…', 'Reconnected']],
  [jumpHostLogin, [expect.stringMatching(/^Welcome back/)]],
])('a login on %j whose cluster stops and starts again prints %j', async (machine, notices) => {
  vi.useFakeTimers()
  let [output, isRunning, stop] = ['', true, () => {}]
  const listen = (_: string, __: unknown, emit: (event: LoginEvent) => void, end: () => void) => {
    queueMicrotask(() => emit({ type: 'stdout', bytes: Buffer.from('# ') } as LoginEvent))
    stop = end
    return () => {}
  }
  const thread = () => (isRunning ? ({ listen } as unknown as ConsoleBridge) : undefined)
  const listener = { onData: (data: string) => (output += data), onExit: () => {} }
  const login = new SimulatedLogin({ kind: 'node', machine }, thread, { columns: 80, rows: 24 }, listener)
  await vi.advanceTimersByTimeAsync(0)
  isRunning = false
  stop()
  await vi.advanceTimersByTimeAsync(1_000)
  isRunning = true
  await vi.advanceTimersByTimeAsync(1_000)
  await login.close()
  expect([...output.matchAll(/33m\[(.*)\]/g)].map(([, text]) => text)).toEqual(notices)
})
