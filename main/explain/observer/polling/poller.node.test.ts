import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { Poller } from './poller.node.ts'

beforeEach(() => void vi.useFakeTimers({ now: 0 }))
afterEach(() => void vi.useRealTimers())

function follow(poller: Poller, value: () => unknown) {
  const seen = { reads: 0, sent: [] as unknown[] }
  const stop = poller.follow(
    () => (seen.reads++, value()),
    (each) => seen.sent.push(each),
  )
  const readsIn = (ms: number): number => {
    seen.reads = 0
    vi.advanceTimersByTime(ms)
    return seen.reads
  }
  return { sent: seen.sent, readsIn, stop }
}

test('sends only changes, and leaves no timer after the last poll', () => {
  const { sent, readsIn, stop } = follow(new Poller(), () => Math.floor(Date.now() / 2_000))
  expect(readsIn(5_000)).toBe(10)
  expect(sent).toEqual([0, 1, 2])
  stop()
  expect([readsIn(1_000), vi.getTimerCount()]).toEqual([0, 0])
})

test.each([
  ['it is active', (poller: Poller) => poller.setIdle(false)],
  ['a wake', (poller: Poller) => poller.wake()],
])('an idle lab is read every five seconds, until %s', (_, happen) => {
  const poller = new Poller()
  const { readsIn } = follow(poller, () => 'same')
  poller.setIdle(true)
  vi.advanceTimersByTime(10_000)
  expect(readsIn(20_000)).toBe(4)
  happen(poller)
  expect([readsIn(100), readsIn(2_000)]).toEqual([1, 4])
})

test('in an idle lab, a value that keeps changing keeps its rate, and the others rest', () => {
  const poller = new Poller()
  const [changing, still] = [follow(poller, Date.now), follow(poller, () => 'same')]
  poller.setIdle(true)
  vi.advanceTimersByTime(10_000)
  expect([changing.readsIn(20_000), still.readsIn(20_000)]).toEqual([40, 4])
})
