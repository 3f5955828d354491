import { describe, expect, test } from 'vitest'
import { decidingEvent, decidingEventRules, longestWait, longWaits } from './explanation.ts'
import {
  barePod,
  byUser,
  decision,
  event,
  outcome,
  testRules,
  web,
  webPod,
  write,
  written,
} from './testing/outcomes.ts'

const input = (events, fields = {}) => ({ events, outcome: outcome(fields) })

testRules(decidingEventRules, {
  failedConnection: input([
    decision('reuses', web),
    event({ type: 'blocked', connection: {} }, barePod, { failed: true }),
  ]),
  componentsDecision: input([decision('reuses', web)]),
  effectOfPodDeletion: input([
    written(webPod, { type: 'terminating' }, byUser),
    written(webPod, { type: 'created' }, { stage: 'pods' }),
  ]),
  joinOfExistingService: input([event({ type: 'endpoints' }, webPod)], {
    edits: [write(web, { type: 'created' })],
    services: [{ before: 2 }],
  }),
  scaleDownBeforeOutage: input([written(web, { type: 'scaled', from: 2, to: 0 })], {
    edits: [write(web, { type: 'updated' })],
    services: [{ emptyMs: 900 }],
  }),
})

describe('a wait', () => {
  const wait = decision('waits', web)
  const endingAt = (time) => [wait, written(web, { type: 'updated' }, { time })]

  test('is long if its actor goes on much later', () => {
    expect(longestWait(endingAt(30_000))).toEqual({ event: wait, ms: 30_000 })
    expect([...longWaits(endingAt(30_000))]).toEqual([wait])
  })

  test('is not long if its actor goes on soon', () => {
    expect(longestWait(endingAt(3_000))).toBeUndefined()
    expect(longWaits(endingAt(3_000)).size).toBe(0)
  })
})

test.each([
  ['the same address', '10.96.0.7:80', false],
  ['another address', '10.96.0.8:80', true],
])('a failed connection decides unless a later one reached it: %s', (_, dialed, decides) => {
  const failure = event({ type: 'blocked', connection: { dialed: '10.96.0.7:80' } }, barePod, { failed: true })
  const later = event({ type: 'connected', connection: { dialed } }, barePod)
  expect(decidingEvent([failure, later], outcome({})) === failure).toBe(decides)
})
