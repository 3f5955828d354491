import { expect, test } from 'vitest'
import { Results } from './results.ts'
import type { Outcome } from './summary.ts'

const pod = (name: string) => ({
  namespace: 'default',
  name,
  uid: name,
  node: 'worker-1',
  version: 'v1',
  hasPreStop: false,
  hasReadinessProbe: false,
})
const served: Outcome = { from: 'worker-1', pod: pod('web') }
const lost = (chosenOn: string, verb: string): Outcome => ({
  ...served,
  failure: { cause: 'exited', reason: 'kube-proxy on ', chosenOn, after: ' was late', verb, fix: '', trace: [] },
})

test('percentiles are within 5 %', () => {
  const results = new Results(0)
  for (let ms = 1; ms <= 1_000; ms++) results.add(ms, served, ms)
  const { p50, p90, p99 } = results.summary(0, 2_000).latency!
  for (const ratio of [p50 / 500, p90 / 900, p99 / 990]) expect(Math.abs(ratio - 1)).toBeLessThan(0.05)
})

test("a failure's description uses only the requests in the interval", () => {
  const results = new Results(0)
  results.add(100, lost('worker-2', 'refused'), 1)
  results.add(1_100, lost('worker-1', 'unreachable'), 1)
  const texts = (from: number, to: number) => results.summary(from, to).failures.map(({ text }) => text)
  expect(texts(0, 1_000)).toEqual(['1 refused: kube-proxy on worker-2 was late.'])
  expect(results.summary(0, 1_000)).toMatchObject({ ok: 0, failed: 1, to: 1_000 })
  expect(texts(0, 2_000)).toEqual([
    '2 failed (1 refused, 1 unreachable): kube-proxy on worker-1 and worker-2 was late.',
  ])
})

test('old buckets and excess pod details are dropped, but every request stays counted', () => {
  const results = new Results(0)
  for (let second = 0; second < 6_000; second++) results.add(second * 1000, { from: '', pod: pod(`web-${second}`) }, 1)
  const total = results.summary(0, 6_000_000)
  expect([total.ok, total.pods.length]).toEqual([6_000, 5_000])
  expect(results.seconds(0, 6_000_000)).toHaveLength(3_600)
  expect(results.summary(1_000, 6_000_000)).toMatchObject({ from: 2_400_000, ok: 3_600 })
})
