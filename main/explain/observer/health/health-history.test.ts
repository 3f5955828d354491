import { expect, test } from 'vitest'
import type { ComponentFault, ComponentsView } from '../../../../preload/contract/component-health.ts'
import { HealthHistory } from './health-history.ts'

type Fault = Pick<ComponentFault, 'since' | 'summary' | 'cause'>

function setUp(bytes = 1_000_000) {
  const history = new HealthHistory({ ageMs: 1_800_000, bytes })
  const survey = (now: number, fault?: Fault): void =>
    history.record(
      {
        now,
        failing: () => (fault ? [{ component: 'etcd', name: 'a', fault }] : []),
        report: () => ({ fault: fault as ComponentFault, log: [] }),
      },
      { problems: fault ? [{ fault }] : [] } as unknown as ComponentsView,
    )
  const causeAt = (time: number): string => {
    const past = history.at(time)
    return past ? (past.reports['etcd/a']?.fault?.cause ?? 'healthy') : 'not recorded'
  }
  return { survey, causeAt }
}
const down = (since: number, cause: string): Fault => ({ since, summary: 'not running', cause })

test('gives the diagnosis that held at each instant, from when the fault began', () => {
  const { survey, causeAt } = setUp()
  survey(1_000)
  survey(2_000, down(1_400, 'bad flag'))
  survey(3_000, down(1_400, 'missing file'))
  survey(4_000)
  expect([999, 1_399, 1_400, 2_999, 3_000, 4_000].map(causeAt)).toEqual([
    'not recorded',
    'healthy',
    'bad flag',
    'bad flag',
    'missing file',
    'healthy',
  ])
})

test('a fault does not reach back over a survey that found none', () => {
  const { survey, causeAt } = setUp()
  survey(1_000)
  survey(2_000, down(0, 'bad flag'))
  expect([1_000, 1_001].map(causeAt)).toEqual(['healthy', 'bad flag'])
})

test('claims nothing about a time when no window listened', () => {
  const { survey, causeAt } = setUp()
  survey(1_000)
  expect(causeAt(100_000)).toBe('not recorded')
  survey(200_000)
  expect([1_000, 30_000, 200_000].map(causeAt)).toEqual(['healthy', 'not recorded', 'healthy'])
})

test('drops the oldest surveys when its memory is full', () => {
  const { survey, causeAt } = setUp(5_000)
  for (let second = 1; second <= 100; second++) survey(second * 1_000, down(0, `cause ${second}`))
  expect([1_000, 99_000].map(causeAt)).toEqual(['not recorded', 'cause 99'])
})
