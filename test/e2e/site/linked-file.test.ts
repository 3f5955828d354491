import { once } from 'node:events'
import { createServer, type RequestListener } from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect, onTestFinished, test } from 'vitest'
import { fileLimits } from '../../../preload/contract/files.ts'
import { fetchLinkedFile } from '../../../renderer/site/linked-file.ts'

async function serve(listener: RequestListener): Promise<URL> {
  const server = createServer(listener)
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => server.close().closeAllConnections())
  return new URL(`http://127.0.0.1:${(server.address() as AddressInfo).port}/site/index.html`)
}

test.each([
  ['a.orrery-lesson', '/site/a.orrery-lesson', 'a.orrery-lesson'],
  ['../class/Ü 1.ZIP?v=2', '/class/%C3%9C%201.ZIP?v=2', 'Ü 1.ZIP'],
  ['100%.zip', '/site/100%.zip', '100%.zip'],
])('%s is fetched, whatever its content type', async (link, path, name) => {
  const page = await serve(({ url }, response) => response.setHeader('content-type', 'text/html').end(url))
  const file = await fetchLinkedFile(link, page)
  expect([await file.text(), file.name]).toEqual([path, name])
})

test.each<[string, RequestListener]>([
  ['has no file /site/a.zip', (_, response) => response.writeHead(404).end()],
  ['status 403', (_, response) => response.writeHead(403).end()],
  ['sent a web page', (_, response) => response.end('\ufeff\r\n<!DOCTYPE html>')],
  ['sent a Git LFS pointer', (_, response) => response.end('version https://git-lfs.github.com/spec/v1\n')],
  ['did not arrive', (_, response) => response.write('PK', () => response.destroy())],
  ['larger than the limit of 32 MiB', (_, response) => response.write(Buffer.alloc(fileLimits.uploadBytes + 1))],
])('a bad answer is named: %s', async (reason, answer) => {
  await expect(fetchLinkedFile('a.zip', await serve(answer))).rejects.toThrow(reason)
})

test('another origin or type of file is refused without a request', async () => {
  let requests = 0
  const count: RequestListener = (_, response) => response.end(String(++requests))
  const [page, { host }] = await Promise.all([serve(count), serve(count)])
  for (const start of [`http://${host}`, `//${host}`, `\\\\${host}`, `blob:${page.origin}`, 'data:,', 'http://['])
    await expect(fetchLinkedFile(`${start}/a.zip`, page)).rejects.toThrow('only files on this site')
  await expect(fetchLinkedFile('/logout', page)).rejects.toThrow('ends in .orrery-lesson or .zip')
  expect(requests).toBe(0)
})
