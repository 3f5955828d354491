import { expect, it } from 'vitest'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import type { TimeRange } from '../../../preload/contract/time.ts'
import type { TrafficResults } from '../../../preload/contract/traffic.ts'
import { compareLabs, pairRuns } from './compare.ts'

function lab(range: TimeRange, asked: unknown[] = []): Bridge {
  const call = (name: string, argument: unknown): Promise<unknown> => {
    asked.push([name, argument])
    return Promise.resolve(name === 'time.range' ? range : [])
  }
  return { call } as Bridge
}

it('reads both labs at the latest time that both have reached, and traffic for the same whole seconds', async () => {
  const [left, right]: [unknown[], unknown[]] = [[], []]
  const labs = { original: lab({ from: 0, now: 90_000 }, left), branch: lab({ from: 0, now: 30_400 }, right) }
  expect(await compareLabs(labs, 10_500)).toMatchObject({ at: 30_400, objects: { differences: [] } })
  expect(left).toEqual(right)
  expect(left).toContainEqual(['traffic.results', { from: 10_000, to: 30_000 }])
  expect(left).toContainEqual(['time.inventory', { since: 10_500, at: 30_400 }])
})

it.each([
  [{ from: 50_000, now: 90_000 }, undefined, { side: 'original', reason: 'no-longer', nearest: 50_000 }],
  [{ from: 0, now: 20_000 }, 25_000, { side: 'original', reason: 'not-yet', nearest: 20_000 }],
  [{ from: 0, now: 90_000 }, 40_000, { side: 'branch', reason: 'not-yet', nearest: 30_000 }],
])('shows no objects of another time when a side does not hold the moment: %j, %j', async (range, at, missing) => {
  const comparison = await compareLabs({ original: lab(range), branch: lab({ from: 0, now: 30_000 }) }, 10_000, at)
  expect(comparison.missing).toEqual(missing)
  expect(comparison.objects).toBeUndefined()
})

it.each([9_999, NaN, '20000', null])('refuses to compare at %j', async (at) => {
  const labs = { original: lab({ from: 0, now: 30_000 }), branch: lab({ from: 0, now: 30_000 }) }
  await expect(compareLabs(labs, 10_000, at as number)).rejects.toThrow('not be before the split')
})

it('pairs traffic by address, since IDs after the split name different runs', () => {
  const results = (id: number, name: string, ok = 1): TrafficResults => ({
    run: { id, target: { kind: 'Service', namespace: 'default', name }, rate: 1, url: `http://${name}/`, startedAt: 0 },
    summary: { from: 0, to: 1_000, ok, failed: 0, pods: [], versions: [], nodes: [], paths: [], failures: [] },
    seconds: [],
  })
  const pairs = pairRuns({
    original: [results(1, 'stopped', 0), results(2, 'web'), results(3, 'api'), results(4, 'web')],
    branch: [results(1, 'stopped', 0), results(2, 'web'), results(3, 'db'), results(4, 'api')],
  })
  expect(pairs.map(({ original, branch }) => [original?.run.id, branch?.run.id])).toEqual([
    [2, 2],
    [4, undefined],
    [3, 4],
    [undefined, 3],
  ])
})
