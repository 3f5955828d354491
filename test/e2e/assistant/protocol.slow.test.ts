import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { expect, onTestFinished, test, vi } from 'vitest'
import { bundle, orrery, startLab } from '../support/lab-process.ts'
import { connectMcp, mcpServer, sampleCalls } from '../support/mcp-client.ts'

test('one server outlasts no lab, a headless lab without the flag, and one with it', async () => {
  const home = mkdtempSync(join(tmpdir(), 'orrery-mcp-'))
  writeFileSync(join(home, 'settings.json'), '{"assistant": "try"}')
  const { client, call, kubectl } = await connectMcp(mcpServer(home))
  onTestFinished(() => client.close().then(() => rmSync(home, { recursive: true, force: true })))
  expect((await client.listTools()).tools.map(({ name }) => name)).toEqual(Object.keys(sampleCalls))
  expect((await client.getPrompt({ name: 'tutor' })).messages).toHaveLength(1)
  for (const sample of Object.entries(sampleCalls)) await expect(call(...sample)).rejects.toThrow('orrery serve')

  const closed = await startLab(['--headless', '--spec=single'], { home })
  await expect(kubectl('get nodes').finally(closed.stop)).rejects.toThrow('--allow-assistant')
  const open = await startLab(['--headless', '--allow-assistant'], { home })
  const onprogress = vi.fn()
  const trial = client.callTool({ name: 'try_commands', arguments: sampleCalls.try_commands }, { onprogress })
  expect(JSON.stringify(await trial.finally(open.stop))).toContain('namespace/tried created')
  expect(onprogress).toHaveBeenCalled()
}, 180_000)

test('a malformed or oversized message gets an error, and the next one an answer', async () => {
  const child = spawn(process.execPath, [bundle, 'mcp'], { stdio: ['pipe', 'pipe', 'inherit'] })
  onTestFinished(() => void child.kill())
  const replies = createInterface(child.stdout)[Symbol.asyncIterator]()
  const send = async (line: string): Promise<unknown> => {
    child.stdin.write(`${line}\n`)
    return JSON.parse((await replies.next()).value as string)
  }
  const ping = (id: number, params = {}): string => JSON.stringify({ method: 'ping', params, jsonrpc: '2.0', id })
  expect(await send('{nope')).toMatchObject({ error: { code: -32700 } })
  expect(await send('{"id":"a","method":7}')).toMatchObject({ id: 'a', error: { code: -32600 } })
  expect(await send(ping(2, { text: 'x'.repeat(12e6) }))).toMatchObject({ id: 2, error: { code: -32600 } })
  expect(await send(ping(3))).toMatchObject({ id: 3, result: {} })
  child.stdin.end()
  expect(await once(child, 'exit')).toEqual([0, null])
}, 60_000)

test.each(['--nope', 'a b', '../a'])('orrery mcp %s is wrong usage', async (words) => {
  expect(await orrery(['mcp', ...words.split(' ')])).toMatchObject({ code: 2, stdout: '' })
})
