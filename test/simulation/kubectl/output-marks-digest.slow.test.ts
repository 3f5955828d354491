import { expect, test } from 'vitest'
import { commands, untidyLab } from './marked-lab.ts'
import { markedRun } from './marked-run.ts'

test('the bytes and the digest are the same in two labs, of which one takes marks', { timeout: 120_000 }, async () => {
  const run = async (takesMarks: boolean): Promise<{ text: string; digest: number }> => {
    const own = await untidyLab()
    const { text } = await markedRun(own, commands.join('\n'), { takesMarks })
    return { text, digest: own.cluster.kernel.digest.value }
  }
  expect(await run(true)).toEqual(await run(false))
})
