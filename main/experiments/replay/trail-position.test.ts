import { expect, test } from 'vitest'
import { trailPosition } from './trail-position.ts'

const epoch = Date.UTC(2026, 0)
const at = (minutes: number): number => epoch + minutes * 60_000

test.each<[string, number, number[], number[], number | undefined]>([
  ['nowhere in a short run', 9, [8], [8], undefined],
  ['near the present without commands', 300.7, [], [], 298.5],
  ['before the last five lines', 300, [293, 294, 295, 296, 297, 298], [], 293.5],
  ['before a change that many reads followed', 300, [292, 293, 294, 295, 296, 297, 298], [292], 291.5],
  ['before the last three changes', 300, [], [295, 296, 297, 298], 295.5],
  ['at most ten minutes before the last command', 300, [200, 290, 299], [200], 289.5],
  ['before the last command during a break', 300, [200], [], 199.5],
  ['near the present once the break is half of the run', 300, [100], [100], 298.5],
])('a trailing replay waits %s', (_, now, lines, changes, expected) => {
  const position = trailPosition({ epoch, now: at(now), lines: lines.map(at), changes: changes.map(at) })
  expect(position).toBe(expected && at(expected))
})

test('after an experiment, it leaves a command of long ago, and stays before a recent one', () => {
  const run = { epoch, now: at(300), changes: [], branchedAt: at(299) }
  expect(trailPosition({ ...run, lines: [at(200)] })).toBe(at(298.5))
  expect(trailPosition({ ...run, lines: [at(295)] })).toBe(at(294.5))
})
