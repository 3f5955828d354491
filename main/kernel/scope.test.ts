import { expect, test } from 'vitest'
import { Clock } from './clock.ts'
import { nodeHost } from './host.node.ts'
import { Kernel } from './kernel.ts'
import { Scope } from './scope.ts'

test.each([0, 1, 2])('closing cancels the other timers after timer %i fired and was cancelled', async (early) => {
  const kernel = new Kernel({ host: nodeHost, seed: 1, epoch: 0 })
  const scope = new Scope()
  const clock = new Clock(kernel, scope)
  const fired: number[] = []
  const timers = [0, 1, 2].map((index) => clock.after(index === early ? 1 : 100, () => fired.push(index)))
  await kernel.runFor(10)
  timers[early]!.cancel()
  expect(kernel.pending).toBe(2)
  scope.close()
  await kernel.runFor(1_000)
  expect(fired).toEqual([early])
})
