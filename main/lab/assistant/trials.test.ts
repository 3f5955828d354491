import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { OpenTrials } from './trials.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

function trialsTaking(seconds: number) {
  const trials = new OpenTrials()
  const started: AbortSignal[] = []
  const start = (stopped: AbortSignal) =>
    new Promise<string>((resolve) => setTimeout(resolve, seconds * 1_000, `result ${started.push(stopped)}`))
  /** The client cancels when its patience ends. */
  async function call(key: string, patienceSeconds = 50) {
    const client = new AbortController()
    const answer = trials.answer(key, client.signal, start).catch(String)
    await vi.advanceTimersByTimeAsync(patienceSeconds * 1_000)
    client.abort()
    return answer
  }
  return { call, started }
}

test('a slow trial answers within 50 s, and the same call gets its result once', async () => {
  const { call, started } = trialsTaking(70)
  expect(await call('a')).toContain('No verdict yet')
  expect(await call('b')).toContain('No verdict yet')
  expect([await call('a'), await call('b')]).toEqual(['result 1', 'result 2'])
  await call('a')
  expect(started).toHaveLength(3)
})

test('a retry after the client’s own timeout does not start over', async () => {
  const { call, started } = trialsTaking(55)
  expect(await call('a', 30)).toContain('cancelled')
  expect(await call('a', 30)).toBe('result 1')
  expect(started.map(({ aborted }) => aborted)).toEqual([false])
})

test.each([
  [1, 15],
  [50, 300],
])('a trial whose client left after %i s stops %i s later', async (patience, seconds) => {
  const { call, started } = trialsTaking(999)
  await call('a', patience)
  await vi.advanceTimersByTimeAsync(seconds * 1_000)
  expect(started.map(({ aborted }) => aborted)).toEqual([true])
})
