import { expect, test } from 'vitest'
import { ContainerLog } from './container-log.ts'

test.each([
  { limit: '20,000 lines', lineBytes: 1, generation: 20_001 },
  { limit: '1 MiB', lineBytes: 1_024, generation: 1_025 },
])('keeps one full generation of $limit, and the lines after it', ({ lineBytes, generation }) => {
  let now = 0
  const log = new ContainerLog('0.log', () => now++)
  const line = new Uint8Array(lineBytes)
  for (let n = 0; n < 3 * generation + 5; n++) log.append('stdout', line, false)
  const lines = log.lines()
  expect([lines.length, lines[0].time]).toEqual([generation + 5, 2 * generation])
})
