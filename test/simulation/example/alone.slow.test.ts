import { setTimeout as sleep } from 'node:timers/promises'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { expect, test } from 'vitest'
import { useShop } from './shop-lab.ts'

setFlagsFromString('--expose-gc')
const collect = runInNewContext('gc') as () => void
const shop = useShop()
/** A longer run shows the slowest of the lab's records fill up. */
const hours = Number(process.env.HOURS ?? 6)
if (!Number.isInteger(hours) || hours < 6)
  throw new Error('HOURS must be a whole number of 6 or more, because growth is measured from the fifth hour on.')

/** The host's memory, with that of the services' engines, less etcd's log, which grows to 8 MiB and is then emptied. */
async function usedMiB(): Promise<number> {
  const { disk } = shop.stored.lab.cluster.nodes.get('controlplane')!.machine
  const logFiles = disk.list('').filter((path) => path.endsWith('.wal'))
  const logBytes = logFiles.reduce((sum, path) => sum + disk.read(path)!.length, 0)
  expect(logBytes).toBeGreaterThan(0)
  expect(logBytes).toBeLessThan(10 * 2 ** 20)
  // Buffers are freed after the collection that finds them.
  collect()
  await sleep(50)
  collect()
  const { heapUsed, external } = process.memoryUsage()
  return (heapUsed + external - logBytes) / 2 ** 20
}

test(
  'alone for six hours, the shop has no finding, fails no request, and its memory levels off',
  async () => {
    const memory: number[] = []
    // The lab starts on the hour, so its first hour would end in the middle of a rush.
    await shop.ok('sleep 180')
    expect(await shop.failedVisits('4m')).toEqual([])
    for (let hour = 1; hour <= hours; hour++) {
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
        if (minute > 52 && count === 2) least = Math.min(least, await usedMiB())
      }
      memory.push(least)
      console.log(
        `Hour ${hour}: ${least.toFixed(1)} MiB, ${await shop.orders()} orders, replicas ${[...replicas].join()}`,
      )
      expect(Math.min(...replicas)).toBe(2)
      expect(Math.max(...replicas)).toBeGreaterThan(2)
      expect((await shop.orders()) - before).toBeGreaterThan(150)
      expect(await shop.ok('kubectl -n shop logs -l app=backup --tail=1')).toMatch(/jsonl: [1-9]\d+$/)
    }
    expect(await shop.ok('kubectl -n shop get pods -o jsonpath={..restartCount}')).toMatch(/^0( 0)+$/)
    // The stories' records reach their limit in the fifth hour. Until then, memory grows by 3 % an hour.
    const growthPerHour = (memory.at(-1)! / memory[4]! - 1) / (hours - 5)
    expect(growthPerHour, memory.join(', ')).toBeLessThan(0.01)
  },
  hours * 300_000,
)
