import { expect, test } from 'vitest'
import { Random } from '../../../main/kernel/random.ts'
import { orrery, startLab } from '../support/lab-process.ts'
import { endings, liveThrough } from './long-life.ts'

test('20 starts repeat no ID, and every workload and Service works after each', { timeout: 1_800_000 }, async () => {
  const random = new Random(1)
  const deck = Array.from({ length: 19 }, (_, index) => endings[index % endings.length])
  await liveThrough([...deck].flatMap(() => deck.splice(random.below(deck.length), 1)))
})

test('first starts repeat /dev/urandom only with an explicit seed', async () => {
  const draw = async (...flags: string[]): Promise<string> => {
    const lab = await startLab(['--headless', '--lab', 'a', '--spec', 'single', ...flags])
    const command = ['ssh', 'controlplane', 'head -c 18 /dev/urandom | base64']
    const { stdout } = await orrery(command, { ORRERY_HOME: lab.home, ORRERY_LAB: 'a' }).finally(() => lab.stop())
    expect(stdout).toHaveLength(25)
    return stdout
  }
  expect(await draw('--seed', '1')).toBe(await draw('--seed', '1'))
  expect(await draw()).not.toBe(await draw())
})
