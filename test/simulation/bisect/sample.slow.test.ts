import { expect, test } from 'vitest'
import { judgeSeed } from './judge.ts'

test.each([15, 3])('the fault of seed %i is found, and no rule blames something else', async (seed) => {
  expect(await judgeSeed(seed)).toMatchObject({ rules: expect.stringMatching(/named|symptom/), search: 'found' })
})
