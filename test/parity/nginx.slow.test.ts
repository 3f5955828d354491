import { spawn, spawnSync } from 'node:child_process'
import { chmodSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { request } from 'node:http'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { HttpClient } from '../../main/kernel/http.ts'
import { bodyBytes } from '../../main/kernel/http1.ts'
import { NodeUnderTest } from '../../main/node/runtime/testing/node-under-test.ts'
import { directiveTable } from '../../main/programs/servers/nginx/directives.ts'
import { freePorts } from '../support/free-port.ts'
import { until } from '../support/until.ts'
import { configuration, files, mistakes, requests } from './nginx/site.ts'

const build = spawnSync('nginx', ['-V'], { encoding: 'utf8' }).stderr ?? ''

// The command on PATH may be a wrapper script.
const prefix = /--prefix=(\S+)/.exec(build)?.[1] ?? ''
const binary = [join(prefix, 'sbin/nginx'), '/usr/sbin/nginx'].find((path) => existsSync(path)) ?? 'nginx'
// As root, the real one needs an account that exists.
const account = process.getuid?.() === 0 ? ['-g', 'user nobody nogroup;'] : []

const masked = (text: string) =>
  text
    .replace(/nginx\/1\.\d+\.\d+/g, 'nginx/VERSION')
    .replace(/\d\d-\w{3}-\d{4} \d\d:\d\d|\w{3}, \d\d \w{3} \d{4} [\d:]+ GMT/g, 'DATE')
    .replace(/^[\d/]+ [\d:]+ (\[\w+\]) \d+#\d+: (?:\*\d+ )?/gm, '$1 ')

function summary(status: number, all: Record<string, string | undefined>, body: Uint8Array) {
  const { connection: _, 'transfer-encoding': chunked, 'content-length': length, etag, ...headers } = all
  const text = Buffer.from(body).toString()
  const lines = Object.entries(headers).map(([name, value]) => masked(`${name}: ${value}`))
  return {
    status,
    headers: lines.sort(),
    etag: !!etag,
    length: Number(chunked ? text.length : length),
    body: masked(text),
  }
}

describe.skipIf(build === '')('nginx, compared with the real one', () => {
  const root = mkdtempSync(join(tmpdir(), 'orrery-nginx-'))
  const file = join(root, 'nginx.conf')
  const node = new NodeUnderTest()
  let ports: number[]
  let pod: Awaited<ReturnType<NodeUnderTest['run']>>

  async function write(name: string, content: string) {
    const path = join(root, name)
    const text = content
      .replaceAll('ROOT', root)
      .replace(/PORT(\d)/g, (_, index: string) => String(ports[Number(index)]))
    mkdirSync(dirname(path), { recursive: true })
    writeFileSync(path, text)
    await node.exec(pod.containerId, 'sh', '-c', 'mkdir -p "$1"; printf %s "$3" > "$2"', '-', dirname(path), path, text)
  }
  const realTest = () =>
    spawnSync(binary, ['-t', '-e', '/dev/null', '-c', file, ...account], { encoding: 'utf8' }).stderr

  beforeAll(async () => {
    chmodSync(root, 0o755)
    ports = await freePorts(3)
    pod = await node.run('nginx', { command: ['sleep', 'infinity'] })
  })
  afterAll(() => rmSync(root, { recursive: true, force: true }))

  test('answers and logs requests in the same way', async () => {
    for (const [name, text] of Object.entries({ ...files, 'nginx.conf': configuration })) await write(name, text)
    const real = spawn('nginx', ['-e', join(root, 'error.log'), '-c', file, ...account], { stdio: 'inherit' })
    onTestFinished(() => void real.kill())
    await until('nginx to start', 20_000, () => existsSync(join(root, 'nginx.pid')))
    await node.exec(pod.containerId, 'sh', '-c', `nginx -c ${file} >/dev/null 2>&1 & sleep 1`)
    const stack = node.stacks.get(pod.sandboxId)!
    const { kernel, clock, scope } = node.machine.process('kubelet')!
    const client = new HttpClient(
      { stack, kernel, clock, scope },
      { address: '127.0.0.1', port: ports[0]! },
      undefined,
      'plain',
    )

    for (const [line, given, text] of requests) {
      const [method, path] = line.split(' ') as [string, string]
      const headers = { host: 'site:8080', ...given, ...(text && { 'content-length': String(text.length) }) }
      const expected = await new Promise((resolve, reject) => {
        const sent = request({ host: '127.0.0.1', port: ports[0], method, path, headers, agent: false }, (response) => {
          const all = Object.entries(response.headersDistinct).map(([name, values]) => [name, values!.join(', ')])
          buffer(response).then((body) => resolve(summary(response.statusCode!, Object.fromEntries(all), body)), reject)
        })
        sent.on('error', reject).end(text)
      })
      const ours = await node.settle(
        client.request({ method, path, headers, ...(text && { body: Buffer.from(text) }) }),
      )
      expect.soft(summary(ours.status, ours.headers, bodyBytes(ours.body)), line).toEqual(expected)
    }
    real.kill('SIGQUIT')
    await until('nginx to stop', 20_000, () => real.exitCode !== null)
    for (const log of ['access.log', 'error.log'].map((name) => join(root, name)))
      expect.soft(masked((await node.exec(pod.containerId, 'cat', log)).out)).toBe(masked(readFileSync(log, 'utf8')))
  })

  test('rejects a mistake with the same message', async () => {
    const reason = (output: string) => /^nginx: \[emerg\] .*/m.exec(output)?.[0]
    for (const text of mistakes) {
      await write('nginx.conf', text)
      const ours = await node.exec(pod.containerId, 'nginx', '-t', '-c', file)
      expect.soft(reason(ours.err) ?? 'accepted', text).toBe(reason(realTest()))
    }
  })

  test('knows every directive of the real one', () => {
    const program = readFileSync(binary, 'latin1')
    const words = new Set(program.match(/(?<=\0)(?!ngx_)[a-z][a-z\d]+(?:_[a-z\d]+)+(?=\0)/g))
    const isReal = (name: string) => {
      writeFileSync(file, `${name};`)
      return !realTest().includes('unknown directive')
    }
    expect(isReal('proxy_pass')).toBe(true)
    expect([...words].filter((name) => !directiveTable().has(name) && isReal(name))).toEqual([])
  })
})
