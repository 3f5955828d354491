import { expect, test } from 'vitest'
import { withHeadlessCluster } from '../../../main/cluster/console/headless-cluster.node.ts'
import { NodeFiles } from '../../../main/lab/lessons/runner/node-files.ts'
import { LessonRunner } from '../../../main/lab/lessons/runner/runner.ts'
import { lessonWith } from '../../../main/lab/lessons/testing/fixtures.ts'

test("the Editor reads and writes a node's files, and a continued lesson gets what it lacks", async () => {
  await withHeadlessCluster(lessonWith().spec, async (run) => {
    const [files, runner] = [new NodeFiles(run), new LessonRunner(run)]
    const shell = async (script) => (await runner.script(script)).output
    const failure = (action) =>
      action.then(
        () => 'no error',
        ({ message }) => message,
      )

    const path = "/root/new dir/$(it's).yaml"
    const long = 'é: "$HOME"\n'.repeat(3000)
    expect(await files.read(path)).toBe('')
    await files.write(path, long, '')
    expect(await files.read(path)).toBe(long)
    expect(await failure(files.write(path, 'mine', 'older'))).toContain('changed on the node')
    expect(await failure(files.write(path, 'x'.repeat(70_000), long))).toContain('larger than 64 KiB')
    expect(await files.read(path)).toBe(long)

    await shell(
      String.raw`printf '\xef\xbb\xbfa\r\n' > crlf; chmod 600 crlf; printf 'caf\xe9' > latin; seq 20000 > big`,
    )
    await files.write('/root/crlf', 'a\nb\n', await files.read('/root/crlf'))
    expect(await shell('base64 crlf; stat -c %a crlf')).toBe(
      `${Buffer.from('\ufeffa\r\nb\r\n').toString('base64')}\n600`,
    )
    expect(await failure(files.read('/root/latin'))).toBe('/root/latin: not a UTF-8 or UTF-16 text file')
    expect(await failure(files.read('/root/big'))).toContain('larger than 64 KiB')
    expect(await failure(files.read('/etc'))).toBe('/etc: it is not a regular file')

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
