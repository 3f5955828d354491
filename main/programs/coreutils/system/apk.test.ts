import { expect, test } from 'vitest'
import { NodeUnderTest } from '../../../node/runtime/testing/node-under-test.ts'

async function inAlpine(script: string, user = '0') {
  const node = new NodeUnderTest()
  const { containerId } = await node.run('alpine', { command: ['sleep', '1d'], user })
  const result = await node.exec(containerId, 'sh', '-c', script)
  return { ...result, notes: node.kernel.notes.list().entries.map(({ feature }) => feature) }
}

test('apk add installs tools by their Alpine names', async () => {
  const script =
    'apk -q update && apk add -q --no-cache curl bind-tools bash wget && which curl dig && bash -c "echo ok"'
  expect(await inAlpine(script)).toEqual({ code: 0, out: '/usr/bin/curl\n/usr/bin/dig\nok\n', err: '', notes: [] })
})

test('apk add installs nothing if one package is not simulated, or without root', async () => {
  expect(await inAlpine('apk add curl gcc; which curl')).toMatchObject({
    code: 1,
    err: expect.stringMatching(/gcc \(no such package\)/),
    notes: ['the package gcc'],
  })
  expect(await inAlpine('apk add curl', '1000')).toMatchObject({ code: 99, err: expect.stringContaining('denied') })
})
