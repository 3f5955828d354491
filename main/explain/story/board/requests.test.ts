import { expect, test } from 'vitest'
import type { SentStretch } from '../../../../preload/contract/traffic.ts'
import { requestCourses } from '../outcome/requests.ts'
import { requestRows } from './requests.ts'

const results = { '.': 'ok', x: 'failed', '?': 'open' } as const

/** Draws a waiting story that begins at 5 s. Each character is a request, and one is sent every second from 0. */
function drawn(requests: string): string[] {
  const all = [...requests].map((sign, at): SentStretch => ({
    from: at * 1_000,
    stepMs: 1_000,
    count: 1,
    result: results[sign],
  }))
  const traffic = {
    run: { id: 1, startedAt: 0, target: { kind: 'Service', namespace: 'default', name: 'web' } },
    summary: { paths: [], failures: [] },
    sentIn: (from: number, until: number) => all.filter((each) => each.from >= from && each.from < until),
  }
  const outcome = { verdict: { type: 'waiting' }, events: [{ about: ['Service/default/web'] }] }
  const courses = requestCourses(
    outcome as never,
    [],
    { from: 5_000, until: requests.length * 1_000 },
    { traffic: () => [traffic as never] },
  )
  return requestRows(courses, [])[0].row.states.map(({ tone, from = 0 }) => `${tone} ${from / 1_000}`)
}

const recovery = '.'.repeat(15)

test.each([
  ['failures close together are one loss', `......x..x${recovery}`, ['good 0', 'failed 6', 'good 10']],
  [
    'the closest of many losses are joined',
    `......x${recovery}x${recovery.repeat(3)}x${recovery}x${recovery}`,
    ['good 0', 'failed 6', 'good 23', 'failed 68', 'good 85'],
  ],
  ['a few successes do not end a loss', '......x...', ['good 0', 'failed 6']],
  ['a total loss begins after the last success', `......x.${'x'.repeat(15)}`, ['good 0', 'failed 6', 'failed 8']],
  ['a loss may be older than the story', `...x..x${recovery}`, ['failed 0', 'good 7']],
  ['no success is claimed while an answer is overdue', '......?..', ['good 0', 'pending 6']],
  ['an overdue answer does not end a loss', '......x?..', ['good 0', 'failed 6']],
])('%s', (_, requests, states) => expect(drawn(requests)).toEqual(states))
