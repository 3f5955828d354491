import { expect, test } from 'vitest'
import { ContainerLog, criLogLine, jsonLogLine } from './container-log.ts'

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

test('log files keep the fraction of a millisecond, as kubectl logs --timestamps does', () => {
  const time = Date.parse('2026-01-02T03:04:05.006Z') + 0.5
  const line = { time, stream: 'stdout', partial: false, bytes: new TextEncoder().encode('hello') } as const
  expect(criLogLine(line)).toBe('2026-01-02T03:04:05.006500000Z stdout F hello\n')
  expect(JSON.parse(jsonLogLine(line))).toMatchObject({ time: '2026-01-02T03:04:05.006500000Z' })
})
