import { expect, test } from 'vitest'
import { nodeUsage } from './node-usage.ts'

const running = (seconds) =>
  new Map(
    Object.entries(seconds).map(([id, each]) => [
      id,
      { id, cpuNanoSeconds: each * 1e9, cpuNanoCores: 0, memoryWorkingSetBytes: 0 },
    ]),
  )

test("a node's CPU time keeps the share of a container that has ended", () => {
  const kubelet = { startedAt: 0, clock: { now: () => 0 } }
  const readings = [{ a: 5, b: 1 }, { b: 2 }, { b: 3, c: 1 }].map((each) => nodeUsage(kubelet, running(each)))
  expect(readings.map(({ cpuNanoSeconds }) => cpuNanoSeconds / 1e9)).toEqual([6, 7, 9])
})
