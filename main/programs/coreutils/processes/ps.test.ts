import { expect, test } from 'vitest'
import { NodeUnderTest } from '../../../node/runtime/testing/node-under-test.ts'

test.each([
  ['ps -e -o pid,vsz', 1],
  ['ps -e -o pid --sort=-vsz', 1],
  ['ps aux', 1],
  ['top -b -n 2 -d 1', 1],
  ['ps -e -o pid,rss', 0],
])('%s records the note on virtual memory %i times, whatever the number of rows', async (command, count) => {
  const node = new NodeUnderTest()
  const { containerId } = await node.run('ubuntu', { command: ['sh', '-c', 'sleep 98 & sleep 99 & wait'] })
  await node.kernel.runFor(1_000)
  const { out } = await node.exec(containerId, ...command.split(' '))
  expect(out.trim().split('\n').length).toBeGreaterThan(4)
  expect(node.kernel.notes.list().entries.find(({ feature }) => feature === 'virtual memory')?.count ?? 0).toBe(count)
})
