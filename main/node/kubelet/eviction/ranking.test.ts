import { expect, test } from 'vitest'
import { rankingView, type PodUsage } from './ranking.ts'

function usage(name: string, medium: string, volumeBytes: number, tmpfsBytes: number): PodUsage {
  const spec = { containers: [{ name: 'c' }], volumes: [{ name: 'v', emptyDir: { medium } }] }
  return {
    pod: { apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec },
    containers: new Map([['c', { memoryBytes: 10 + tmpfsBytes, tmpfsBytes, processes: 1, storageBytes: 0 }]]),
    volumes: new Map([['v', volumeBytes]]),
  }
}

test('a memory-backed volume counts once towards its pod, whichever container wrote it', () => {
  const pods = [usage('disk', '', 900, 0), usage('writing', 'Memory', 100, 100), usage('restarted', 'Memory', 200, 0)]
  expect(rankingView('memory.available', pods).map(({ name, used }) => [name, used])).toEqual([
    ['restarted', 210],
    ['writing', 110],
    ['disk', 10],
  ])
})
