import { expect, test } from 'vitest'
import { withHeadlessCluster } from '../../../main/cluster/console/headless-cluster.node.ts'
import { LessonRunner } from '../../../main/lab/lessons/runner/runner.ts'
import { lessonWith } from '../../../main/lab/lessons/testing/fixtures.ts'

test('a continued lesson gets the files that it lacks', async () => {
  await withHeadlessCluster(lessonWith().spec, async (run) => {
    const runner = new LessonRunner(run)
    const shell = async (script) => (await runner.script(script)).output
    await shell('echo mine > kept')
    const assets = ['kept', 'added'].map((name) => ({
      machine: '',
      path: `/root/${name}`,
      content: Buffer.from('new'),
    }))
    await runner.addMissingAssets(lessonWith({ assets }))
    expect(await shell('cat kept added')).toBe('mine\nnew')
  })
})
