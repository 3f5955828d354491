import { expect, test } from 'vitest'
import { CallLedger } from './call-ledger.ts'

function setUp() {
  const clock = { now: 0 }
  const ledger = new CallLedger(
    () => clock.now,
    () => {},
    () => {},
  )
  const caller = (workload) => ({ type: 'pod', pod: { namespace: 'a', name: workload }, workload, isSession: false })
  const fail = (target, owner = 'web', variant = '') =>
    ledger.failed({ owner, target, variant }, caller(owner), { type: 'name', name: target, status: 'NXDOMAIN' })
  const succeed = (target, owner = 'web', variant = '') => ledger.succeeded({ owner, target, variant }, () => true)
  return { clock, ledger, fail, succeed }
}

test('counts a call from its last success, and forgets it at the next', () => {
  const { clock, ledger, fail, succeed } = setUp()
  succeed('db')
  for (clock.now = 5_000; clock.now <= 15_000; clock.now += 5_000) fail('db')
  expect(ledger.list()).toMatchObject([{ count: 3, workedAt: 0, since: 5_000, lastAt: 15_000, expiresAt: 75_000 }])
  succeed('db')
  expect(ledger.list()).toEqual([])
})

test('a caller that tries rarely has not stopped between two tries', () => {
  const { clock, ledger, fail } = setUp()
  for (const time of [0, 300_000, 300_100]) {
    clock.now = time
    fail('db')
  }
  expect(ledger.list()[0].expiresAt).toBeGreaterThan(600_100)
})

test('a healthy backend does not hide a failing one behind the same address', () => {
  const { ledger, fail, succeed } = setUp()
  fail('service', 'web', 'canary')
  succeed('service', 'web', 'stable')
  expect(ledger.list()).toHaveLength(1)
})

test('a scan is bounded, and does not displace a call that keeps failing', () => {
  const { ledger, fail } = setUp()
  for (let count = 0; count < 3; count++) fail('db')
  for (let address = 0; address < 5_000; address++) fail(`address ${address}`)
  expect(ledger.list()).toHaveLength(16)
  for (let owner = 0; owner < 2_000; owner++) fail('db', `job ${owner}`)
  expect(ledger.list()).toHaveLength(200)
  expect(ledger.list().filter(({ count }) => count === 3)).toHaveLength(1)
})

/** Makes a call every three seconds, which fails where the pattern has an x. */
function play({ clock, fail, succeed }: ReturnType<typeof setUp>, pattern: string): void {
  for (const outcome of pattern) {
    clock.now += 3_000
    if (outcome === 'x') fail('db')
    else succeed('db')
  }
}

test('a call that fails a third of the time stays listed until it has worked for a while', () => {
  const state = setUp()
  play(state, '.x..'.concat('x..'.repeat(9)))
  expect(state.ledger.list()).toMatchObject([
    {
      count: 10,
      workedAt: 3_000,
      since: 6_000,
      lastAt: 87_000,
      share: { failed: 10, total: 28, isIntermittent: true },
    },
  ])
  play(state, '.'.repeat(18))
  expect(state.ledger.list()).toEqual([])
})

test.each([
  ['failures in a short burst', '.x.xx.x.x.x.'],
  ['rare failures', `x${'.'.repeat(19)}`.repeat(20)],
  ['a few outages', 'xxxx......'.repeat(3)],
])('%s are no pattern', (_, pattern) => {
  const state = setUp()
  play(state, pattern)
  expect(state.ledger.list()).toEqual([])
})

test('an outage after a blip starts with its own first failure', () => {
  const state = setUp()
  play(state, '.x...xxx')
  expect(state.ledger.list()).toMatchObject([{ count: 3, workedAt: 15_000, since: 18_000 }])
  expect(state.ledger.list()[0].share).toBeUndefined()
})
