import { expect, test } from 'vitest'
import { Clock } from './clock.ts'
import { nodeHost } from './host.node.ts'
import { Kernel } from './kernel.ts'
import { Scope } from './scope.ts'

function start() {
  const kernel = new Kernel({ host: nodeHost, seed: 1, epoch: 0 })
  return { kernel, clock: new Clock(kernel, new Scope()) }
}

test('work that ends within its limit leaves no timer', async () => {
  const { kernel, clock } = start()
  const work = clock.sleep(5).then(() => 'done')
  expect(await kernel.settle(clock.within(100, work, 'late'))).toBe('done')
  await expect(kernel.settle(clock.within(100, Promise.reject(new Error('refused')), 'late'))).rejects.toThrow(
    'refused',
  )
  expect([kernel.now(), kernel.pending]).toEqual([5, 0])
})

test('work that takes longer gives the fallback at the limit', async () => {
  const { kernel, clock } = start()
  const work = clock.sleep(500).then(() => 'done')
  expect(await kernel.settle(clock.within(100, work, 'late'))).toBe('late')
  expect(kernel.now()).toBe(100)
})
