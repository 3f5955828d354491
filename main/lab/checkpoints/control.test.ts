import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { askHolder } from './control.ts'

test.each([
  ['before it answers', ''],
  ['halfway through its answer', 'HTTP/1.1 200 OK\r\ncontent-length: 20\r\n\r\n{"skip'],
])('a lab that dies %s is named', async (_, sent) => {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-control-'))
  const server = createServer((socket) => socket.once('data', () => socket.end(sent))).listen(0, '127.0.0.1')
  onTestFinished(() => {
    server.close()
    rmSync(folder, { recursive: true })
  })
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  writeFileSync(join(folder, 'control.json'), JSON.stringify({ pid: 7, port, token: 't' }))
  await expect(askHolder(folder, 'a', 7, { action: 'save', name: 'first' })).rejects.toThrow(
    'lab "a" (process 7) stopped before it confirmed the save; check the result with: orrery lab checkpoints a',
  )
})
