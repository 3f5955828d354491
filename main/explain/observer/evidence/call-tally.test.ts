import { expect, test } from 'vitest'
import { CallLedger } from './call-ledger.ts'

const failure = { place: 'server' } as const

function setUp() {
  const clock = { now: 1_000_000 }
  const ledger = new CallLedger(
    () => clock.now,
    () => {},
    () => {},
  )
  const tally = (key = 'db', workload = 'a/Deployment/web') => {
    const from = { type: 'pod', pod: { namespace: 'a', name: 'web-1' }, workload } as const
    return ledger.tally(workload, key, { from, to: { type: 'address' }, protocol: 'tcp' })
  }
  const repeat = (times: number, gapMs: number, act: (index: number) => void) => {
    for (let index = 0; index < times; index++) {
      clock.now += gapMs
      act(index)
    }
  }
  return { clock, ledger, tally, repeat }
}

test('gives the rate and the failures of the last half minute, and then expires', () => {
  const { clock, ledger, tally, repeat } = setUp()
  repeat(600, 100, () => tally().count(failure))
  repeat(900, 100, (index) => tally().count(index % 3 === 0 ? failure : undefined))
  const [call] = ledger.seen()
  expect(call.perSecond).toBe(10)
  expect(call.failed / call.count).toBeCloseTo(1 / 3, 1)
  // A success between the failures does not end them.
  expect(call.workedAt).toBeGreaterThan(call.failure.at)
  expect(call.workedAt).toBeLessThan(call.failure.until)
  clock.now += 31_000
  expect(ledger.seen()).toMatchObject([{ perSecond: 0, failure: { until: call.failure.at } }])
  clock.now += 90_000
  expect(ledger.seen()).toEqual([])
})

test('a connection and its first request count once, and the answer decides', () => {
  const { ledger, tally, repeat } = setUp()
  tally().connected()
  tally().answered(failure)
  expect(ledger.seen()).toMatchObject([{ count: 1, failed: 1, perSecond: 0, workedAt: undefined }])
  repeat(3, 1_000, () => tally().answered(undefined))
  expect(ledger.seen()).toMatchObject([{ count: 4, failed: 1, perSecond: 1 }])
})

test('a slow caller stays between its calls, and a Job from its first run', () => {
  const { clock, ledger, tally, repeat } = setUp()
  tally('db', 'a/Job/nightly').count(undefined)
  repeat(3, 600_000, () => tally().count(undefined))
  clock.now += 900_000
  expect(ledger.seen().map(({ perSecond }) => perSecond)).toEqual([0, 0.0017])
  clock.now += 20 * 3_600_000
  expect(ledger.seen()).toMatchObject([{ from: { workload: 'a/Job/nightly' } }])
})

test('a route stays while a connection is open', () => {
  const { clock, ledger, tally, repeat } = setUp()
  const pooled = { closed: false }
  repeat(100, 10, (index) => {
    tally().connected()
    tally().hold(index === 50 ? pooled : { closed: true })
  })
  clock.now += 3_600_000
  expect(ledger.seen()).toMatchObject([{ isOpen: true, perSecond: 0 }])
  pooled.closed = true
  expect(ledger.seen()).toEqual([])
})

test('a scan is bounded, and displaces no route that is used again and again', () => {
  const { ledger, tally, repeat } = setUp()
  repeat(3, 1, () => tally().count(undefined))
  repeat(500, 1, (index) => tally(`address ${index}`).count(failure))
  expect(ledger.seen()).toHaveLength(64)
  repeat(2_400, 1, (index) => tally(`route ${index}`, `a/Pod/${index % 100}`).count(undefined))
  expect(ledger.seen()).toHaveLength(2_000)
  expect(ledger.seen().filter(({ count }) => count === 3)).toHaveLength(1)
})

test('the routes of callers that have gone let go of their closed connections', () => {
  const { ledger, tally, repeat } = setUp()
  const pooled = tally()
  pooled.hold({ closed: false })
  const workloads = Array.from({ length: 20 }, (_, index) => `a/Pod/client-${index}`)
  repeat(workloads.length, 300_000, (index) => {
    for (let call = 0; call < 5; call++) tally('db', workloads[index]).hold({ closed: true })
  })
  const held = workloads.map((workload) => ledger.routesOf(workload).get('db').connectionsHeld)
  expect(held.slice(0, -1)).toEqual(new Array(19).fill(0))
  expect(pooled.connectionsHeld).toBe(1)
})
