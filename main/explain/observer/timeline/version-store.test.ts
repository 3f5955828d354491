import { expect, test } from 'vitest'
import { RandomSource } from '../../../kernel/random.ts'
import { VersionStore } from '../../objects/version-store.ts'

test.each([
  { ageMs: 50, bytes: Infinity },
  { ageMs: Infinity, bytes: 30_000 },
])('matches a full snapshot at every retained instant, with limits %o', (retention) => {
  const random = new RandomSource(1).stream('versions')
  const store = new VersionStore<number>(retention)
  const copies: Map<string, number>[] = []
  for (let time = 0; time < 300; time++) {
    const key = `key-${random.below(8)}`
    const copy = new Map(copies.at(-1))
    if (random.chance(0.3)) copy.delete(key)
    else copy.set(key, time)
    copies.push(copy)
    store.set('table', key, time, copy.get(key), random.below(1_000))
    expect(store.bytes).toBeLessThanOrEqual(retention.bytes)
    for (const at of [store.from, (store.from + time) >> 1, time]) expect(store.at('table', at)).toEqual(copies[at])
  }
  expect(store.from).toBeGreaterThan(200)
  expect(store.from).toBeLessThan(280)
})
