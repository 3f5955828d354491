import { join } from 'node:path'
import { expect, test } from 'vitest'
import { RandomSource } from '../../../../main/kernel/random.ts'
import { readApplications } from '../../diagnosis/mutants/application.ts'
import { judgeMutant } from './judge.ts'

test('a mutant becomes an exercise that takes another repair, and no deletion', async () => {
  const applications = readApplications(join(import.meta.dirname, '../../diagnosis/mutants/applications'))
  const application = applications.find(({ name }) => name === 'newsroom')!
  const [random, tried] = [new RandomSource(1).stream('newsroom/0'), new Set<string>()]
  let verdict
  for (let draws = 0; !verdict && draws < 5; draws++) verdict = await judgeMutant(application, random, tried)
  expect(verdict).toMatchObject({
    failure: undefined,
    details: expect.arrayContaining([expect.stringMatching(/^check/)]),
  })
})
