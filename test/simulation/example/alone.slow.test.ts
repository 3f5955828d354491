import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { expect, test } from 'vitest'
import { useShop } from './shop-lab.ts'

setFlagsFromString('--expose-gc')
const collect = runInNewContext('gc') as () => void
const shop = useShop()

/** The host's memory, with that of the services' engines. */
function usedMiB(): number {
  collect()
  const { heapUsed, external } = process.memoryUsage()
  return Math.round((heapUsed + external) / 2 ** 20)
}

test('alone for six hours, the shop has no finding, fails no request, and its memory levels off', async () => {
  const memory: number[] = []
  // The lab starts on the hour, so its first hour would end in the middle of a rush.
  await shop.ok('sleep 180')
  expect(await shop.failedVisits('4m')).toEqual([])
  for (let hour = 1; hour <= 6; hour++) {
    const replicas = new Set<number>()
    const before = await shop.orders()
    let least = Infinity
    for (let minute = 2; minute <= 60; minute += 2) {
      await shop.ok('sleep 120')
      expect(shop.flaws(), `hour ${hour}, minute ${minute}`).toEqual([])
      expect(await shop.failedVisits('3m')).toEqual([])
      const count = await shop.replicas('storefront')
      replicas.add(count)
      // A rush's extra pods have engines of their own.
      if (minute > 44 && count === 2) least = Math.min(least, usedMiB())
    }
    memory.push(least)
    console.log(`Hour ${hour}: ${least} MiB, ${await shop.orders()} orders, replicas ${[...replicas].join()}`)
    expect(Math.min(...replicas)).toBe(2)
    expect(Math.max(...replicas)).toBeGreaterThan(2)
    expect((await shop.orders()) - before).toBeGreaterThan(150)
    expect(await shop.ok('kubectl -n shop logs -l app=backup --tail=1')).toMatch(/jsonl: [1-9]\d+$/)
  }
  expect(await shop.ok('kubectl -n shop get pods -o jsonpath={..restartCount}')).toMatch(/^0( 0)+$/)
  // The stories' records reach their limit in the fifth hour. etcd's log grows to 8 MiB and is emptied about hourly.
  expect(memory[5]! / memory[3]!, memory.join(', ')).toBeLessThan(1.05)
}, 1_800_000)
