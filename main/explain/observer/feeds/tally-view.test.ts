import fc from 'fast-check'
import { expect, test } from 'vitest'
import { nodeHost } from '../../../kernel/host.node.ts'
import { Kernel } from '../../../kernel/kernel.ts'
import { Scope } from '../../../kernel/scope.ts'
import { seriesMax } from '../../../kernel/tally-history.ts'
import { foldedValue } from '../../../kernel/tally-kind.ts'
import { rowsMax, tallyView } from './tally-view.ts'

const kind = { id: 'requests', labels: ['verb'], names: ['client'], bounds: [10, 100] }
const sum = (items, field = 'count') => items.reduce((total, item) => total + (item?.[field] ?? 0), 0)

function start(keepsHistory = true) {
  const kernel = new Kernel({ host: nodeHost, seed: 1, epoch: 900_000, keepsHistory })
  const open = (place = 'a', scope = new Scope()) => kernel.tallies.open(kind, place, scope)
  return { kernel, open, view: (query = {}) => tallyView(kernel, { kind: kind.id, ...query }) }
}

test('the minute, the trend and the totals agree with a list of what was counted', async () => {
  const event = fc.record({
    waitMs: fc.oneof(fc.nat(900), fc.nat(90_000)),
    verb: fc.constantFrom('get', 'put'),
    client: fc.constantFrom('x', 'y'),
    amount: fc.nat(200),
  })
  const property = fc.asyncProperty(fc.array(event, { size: 'medium' }), fc.nat(120_000), async (events, backMs) => {
    const { kernel, open, view } = start()
    const tally = open()
    const counted = []
    for (const { waitMs, amount, ...labels } of events) {
      await kernel.runFor(waitMs)
      tally.add(labels, amount)
      counted.push({ at: kernel.now(), count: 1, sum: amount, ...labels })
    }
    const between = (from, to) => counted.filter(({ at }) => at >= from && at < to)
    const { from, to, rows, trend, trendCount, trendTo } = view({
      at: kernel.now() - backMs,
      trendOf: { client: ['x'] },
    })
    expect([sum(rows), sum(rows, 'sum')]).toEqual([sum(between(from, to)), sum(between(from, to), 'sum')])
    expect(trendCount).toBe(sum(between(from, to).filter(({ client }) => client === 'x')))
    trend.forEach((step, index) => {
      const end = trendTo - (trend.length - 1 - index) * 15_000
      if (step) expect(step.count).toBe(sum(between(end - 15_000, end).filter(({ client }) => client === 'x')))
      else expect(end <= 900_000 || end - 15_000 < kernel.now() - 660_000).toBe(true)
    })
    const totals = [...tally.totals()]
    expect(sum(totals)).toBe(events.length)
    expect(sum(totals.map(({ buckets }) => ({ count: buckets[0] })))).toBe(events.filter((e) => e.amount <= 10).length)
  })
  await fc.assert(property, { seed: 1, numRuns: 60 })
})

test('the time between two processes is a gap, and the second one’s totals begin at zero', async () => {
  const { kernel, open, view } = start()
  const scope = new Scope()
  open('a', scope).add({ verb: 'get', client: 'x' })
  await kernel.runFor(30_000)
  scope.close()
  await kernel.runFor(15_000)
  expect(view()).toMatchObject({ countedMs: { a: 30_000 }, rows: [{ count: 1 }] })
  await kernel.runFor(45_000)
  expect(view().countedMs).toEqual({})
  expect([...open().totals()]).toEqual([])
  await kernel.runFor(15_000)
  const counts = view().trend.map((step) => step && step.count)
  expect(counts.slice(-8)).toEqual([null, 1, 0, null, null, null, null, 0])
})

test('too many names are counted together, and give way to those of the present', async () => {
  const { kernel, open, view } = start()
  const tally = open()
  for (let index = 0; index < 5 * seriesMax; index++) tally.add({ verb: `v${index % 2_000}`, client: `c${index}` })
  await kernel.runFor(1_000)
  expect(kernel.tallies.histories(kind.id)[0].series()).toHaveLength(2 * seriesMax + 1)
  expect(sum(view().rows)).toBe(5 * seriesMax)

  await kernel.runFor(74_000)
  tally.add({ verb: 'get', client: 'new' })
  await kernel.runFor(15_000)
  expect(view().rows).toMatchObject([{ labels: { client: 'new' }, count: 1 }])
  expect(sum(view().trend)).toBe(5 * seriesMax + 1)
  const ofOne = view({ trendOf: { client: ['c1'] } }).trend.map((step) => step && step.count)
  expect(ofOne.slice(-6)).toEqual([null, 0, 0, 0, 0, 0])
})

test('a view of many places folds its smallest rows, and keeps each place’s sum', async () => {
  const { kernel, open, view } = start()
  for (const place of ['a', 'b', 'c']) {
    const tally = open(place)
    for (let index = 0; index < 900; index++) tally.add({ verb: 'get', client: `c${index}` })
  }
  await kernel.runFor(1_000)
  const { rows } = view()
  expect(rows.filter(({ labels }) => labels.client !== foldedValue)).toHaveLength(rowsMax)
  expect(['a', 'b', 'c'].map((place) => sum(rows.filter((row) => row.place === place)))).toEqual([900, 900, 900])
  expect(view({ place: 'c' }).rows).toHaveLength(900)
})

test('a run without a history keeps only totals', () => {
  const { kernel, open } = start(false)
  const tally = open()
  tally.add({ verb: 'get', client: 'x' }, 50)
  expect([...tally.totals()]).toEqual([{ labels: { verb: 'get' }, count: 1, sum: 50, buckets: [0, 1] }])
  expect(kernel.tallies.histories(kind.id)).toEqual([])
})
