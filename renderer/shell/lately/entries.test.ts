import { expect, test } from 'vitest'
import type { CommandSummary, Happening } from '../../../preload/contract/history.ts'
import { entriesOf, inShownOrder } from './entries.ts'

const story = (id: string, startedAt: number, fields: Partial<CommandSummary> = {}): CommandSummary =>
  ({ id, title: id, startedAt, origin: 'command', notable: true, machine: 'controlplane', ...fields }) as CommandSummary

const runs = (firstAt: number, time: number, count: number, namespace = 'shop'): Happening => ({
  type: 'ran',
  title: 'report ran',
  object: `Job/${namespace}/report-1`,
  workload: `CronJob/${namespace}/report`,
  firstAt,
  time,
  count,
})

test('counts a happening across stories, beside the command whose story it began in', () => {
  const own = story('own', 50, { origin: 'cluster', happenings: [runs(50, 70, 3), runs(60, 60, 1, 'other')] })
  expect(entriesOf([own, story('create', 10, { happenings: [runs(20, 30, 2)] })], [])).toMatchObject([
    { by: 'cluster', count: 5, firstAt: 20, time: 70, story: { id: 'own' } },
    { by: 'cluster', count: 1, time: 60 },
    { by: 'command', count: 1, story: { id: 'create' } },
  ])
})

test('counts repeated reads, and keeps each change', () => {
  const read = { argv: ['kubectl', 'get', 'pods'], notable: false }
  const change = { argv: ['kubectl', 'apply', '-f', 'web.yaml'] }
  const stories = [story('d', 4, read), story('c', 3, change), story('b', 2, read), story('a', 1, change)]
  expect(entriesOf(stories, []).map(({ text, count }) => [text, count])).toEqual([
    ['kubectl get pods', 2],
    ['kubectl apply -f web.yaml', 1],
    ['kubectl apply -f web.yaml', 1],
  ])
})

test('shows a command as typed, and the commands of a loop by their values', () => {
  const run = (name: string, time: number, lineId: string): CommandSummary =>
    story(name, time, { argv: ['kubectl', 'run', name], typed: 'kubectl run p$i', lineId })
  expect(entriesOf([run('p3', 3, 'p2'), run('p2', 2, 'p2'), run('p1', 1, 'p1')], []).map(({ text }) => text)).toEqual([
    'kubectl run p3',
    'kubectl run p2',
    'kubectl run p$i',
  ])
})

test('of the cluster’s stories without a happening, lists only a call’s', () => {
  const stories = [story('probe', 2, { origin: 'cluster' }), story('call', 1, { origin: 'cluster', hasCalls: true })]
  expect(entriesOf(stories, [])).toMatchObject([{ text: 'call' }])
})

test('takes from the timeline only the marks that have no story', () => {
  const marks = [
    { type: 'command', time: 1, text: 'kubectl apply' },
    { type: 'command', time: 2, text: 'Hold', hasNoStory: true },
  ] as const
  expect(entriesOf([], marks)).toMatchObject([{ text: 'Hold' }])
})

test('held rows keep their places and take new counts', () => {
  const at = (time: number, count: number): CommandSummary =>
    story('own', 1, { origin: 'cluster', happenings: [runs(1, time, count)] })
  const shown = entriesOf([story('a', 5), at(1, 1)], [])
  const later = entriesOf([story('b', 8), story('a', 5), at(9, 2)], [])
  expect(inShownOrder(later, shown)).toMatchObject([{ text: 'a' }, { text: 'report ran', count: 2 }])
})
