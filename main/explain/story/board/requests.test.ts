import { expect, test } from 'vitest'
import type { BoardRow } from '../../../../preload/contract/storyboard.ts'
import type { Loss } from '../outcome/requests.ts'
import { requestRows } from './requests.ts'

/** The tones of the requests' row, under a Service that has no endpoints from 10 s until `until`. */
function requestsUnderOutage(until: number, losses: Loss[]) {
  const target = 'Service/default/web'
  const service: BoardRow = {
    key: target,
    labels: ['Service web'],
    isChild: false,
    states: [{ from: 10_000, until, tone: 'failed', texts: ['no ready endpoints'] }],
  }
  const [{ row }] = requestRows([{ id: 1, target, since: undefined, losses }], [service])
  return row.states.map(({ from, until, tone }) => [tone, from, until])
}

test('failures that are counted late begin with the outage', () => {
  expect(requestsUnderOutage(10_500, [{ from: 11_000, until: 15_000, failed: 3, ok: 6 }])).toEqual([
    ['good', undefined, 10_000],
    ['failed', 10_000, 15_000],
    ['good', 15_000, undefined],
  ])
})

test.each([10_200, 60_000])('no success is claimed for an outage until %i ms that the counts do not show', (until) => {
  expect(requestsUnderOutage(until, [])).toEqual([
    ['good', undefined, 10_000],
    ['plain', 10_000, until],
    ['good', until, undefined],
  ])
})
