import { expect, test } from 'vitest'
import { nodeKind } from '../../../api/kinds/core/cluster/node.ts'
import { KubeletBench } from '../testing/bench.ts'

/** A node whose last checks of its status have found nothing to report. */
async function quietNode() {
  const bench = new KubeletBench()
  await bench.run(60_000)
  const node = () => bench.api.peek(nodeKind, undefined, 'worker-1')
  const ready = () => node().status.conditions.find(({ type }) => type === 'Ready')
  return { bench, node, ready }
}

test('an unchanged status is written only every five minutes', async () => {
  const { bench, node, ready } = await quietNode()
  const [before, { lastHeartbeatTime, lastTransitionTime }] = [node(), ready()]
  await bench.run(230_000)
  expect(node()).toEqual(before)
  await bench.run(25_000)
  expect(Date.parse(ready().lastHeartbeatTime) - Date.parse(lastHeartbeatTime)).toBeGreaterThanOrEqual(300_000)
  expect(ready().lastTransitionTime).toBe(lastTransitionTime)
})

test('a status that another client overwrote is restored at the next check', async () => {
  const { bench, node, ready } = await quietNode()
  bench.api.mutate(nodeKind, undefined, 'worker-1', ({ status }) => {
    status.allocatable.pods = '1'
    status.conditions.find(({ type }) => type === 'Ready').status = 'Unknown'
  })
  await bench.run(11_000)
  expect([node().status.allocatable.pods, ready().status]).toEqual(['110', 'True'])
})

test('a pulled image is reported without waiting for the five minutes', async () => {
  const { bench, node } = await quietNode()
  const images = () => (node().status.images ?? []).flatMap(({ names }) => names)
  expect(images()).not.toContainEqual(expect.stringContaining('app:1'))
  bench.runtime.programs.set('app', { pullMs: 10 })
  bench.pod('web', { containers: [{ name: 'main', image: 'app:1' }] })
  await bench.run(45_000)
  expect(images()).toContainEqual(expect.stringContaining('app:1'))
})
