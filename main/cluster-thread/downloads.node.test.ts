import { expect, test } from 'vitest'
import { threadDownloads } from './downloads.node.ts'

test('a stopping lab refuses its pending and later downloads without waiting for the gate', async () => {
  const posted: string[] = []
  const { download, close } = threadDownloads(({ type }) => void posted.push(type))
  const start = () => download({ url: 'https://files.test/a', requester: 'curl' }, () => {}).result
  const pending = start()
  close()
  const refusal = { ok: false, origin: 'https://files.test' }
  expect(await Promise.all([pending, start()])).toMatchObject([refusal, refusal])
  expect(posted).toEqual(['download', 'download-cancel'])
})
