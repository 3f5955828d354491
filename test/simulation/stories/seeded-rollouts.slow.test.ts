import { expect, test } from 'vitest'
import { judgeRollouts } from './generated-rollouts.ts'

// In 3, a rollout's rounds overlap, and a bad tag is undone. In 7, a node returns twice while requests are lost.
// In 71017, a second round of deletions joins the chapter of the first, and a connection arrives as a partition heals.
test.each([3, 7, 71017])('the stories of rollouts under traffic agree with the cluster (seed %i)', async (seed) => {
  const { faults, claims } = await judgeRollouts(seed, seed === 3 ? 2 : 5)
  expect(faults).toEqual([])
  for (const kind of ['number', 'count', 'wait', 'state'] as const) expect(claims[kind], kind).toBeGreaterThan(0)
})
