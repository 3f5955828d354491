/** How curl and wget report a slow server. The host's tools ask a loopback server with the same routes. */
import { execFile } from 'node:child_process'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { serveHttp } from '../../main/kernel/http.ts'
import { NodeUnderTest } from '../../main/node/runtime/testing/node-under-test.ts'

interface Route {
  readonly status?: number
  readonly headers?: Record<string, string>
  /** Sent 400 ms apart. */
  readonly parts: readonly string[]
  readonly ends?: boolean
}

/** Any other path gets no response. */
const routes: Record<string, Route> = {
  '/length': { headers: { 'content-length': '10' }, parts: ['half'] },
  '/chunked': { parts: ['half'] },
  '/error': { status: 500, parts: ['half'] },
  '/drip': { parts: [...'abcdefg'], ends: true },
  '/moved': { status: 302, headers: { location: '/silent' }, parts: ['moved'], ends: true },
}

function respond(
  route: Route | undefined,
  reply: { open(status: number, headers: Record<string, string>): void; send(text: string): void; end(): void },
  after: (ms: number, act: () => void) => void,
): void {
  if (!route) return
  reply.open(route.status ?? 200, route.headers ?? {})
  for (const [index, part] of route.parts.entries())
    after(index * 400, () => {
      reply.send(part)
      if (route.ends && index === route.parts.length - 1) reply.end()
    })
}

const server = createServer(({ url }, response) =>
  respond(
    routes[url!],
    {
      open: (status, headers) => response.writeHead(status, headers),
      send: (text) => response.write(text),
      end: () => response.end(),
    },
    (ms, act) => setTimeout(act, ms),
  ),
)

const node = new NodeUnderTest()
const containers = { gnu: '', busybox: '' }
const origin = `${node.machine.stack.address}:8080`
const simulated = (line: string, container = containers.gnu) =>
  node.exec(container, 'sh', '-c', line.replaceAll('URL', `http://${origin}`))

const format = "-w '|%{exitcode} %{http_code} %{size_download} %{num_redirects}'"
const commands = [
  ...['silent', 'length', 'chunked'].flatMap((path) => [
    `curl -sS -m 2 ${format} URL/${path}`,
    `wget -nv -T 2 -t 1 -O- URL/${path}`,
  ]),
  `curl -sS -m 2 --connect-timeout 1 ${format} URL/silent`,
  `curl -fsS -m 2 ${format} URL/error`,
  `curl -sSL -m 2 -w '%{exitcode} %{num_redirects}' URL/moved`,
  `curl -sS -m 1 --retry 1 --retry-delay 1 ${format} URL/silent`,
  `curl -sS ${format} URL/drip`,
  'timeout 2 curl -sN URL/chunked',
  'timeout 2 wget -qO- URL/chunked',
  'wget -q -T 2 -t 1 -O- URL/drip',
  'wget -q -T 2 -t 1 -O- URL/error',
]
let real: { code: number; out: string; err: string }[]

beforeAll(async () => {
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  real = await Promise.all(
    commands.map(
      (line) =>
        new Promise<(typeof real)[number]>((resolve) =>
          execFile('sh', ['-c', line.replace('URL', url)], { env: { PATH: process.env.PATH } }, (error, out, err) =>
            resolve({ code: Number(error?.code ?? 0), out, err }),
          ),
        ),
    ),
  )
  serveHttp(node.machine.stack, 8080, (exchange) =>
    respond(
      routes[exchange.request.path],
      {
        open: (status, headers) => exchange.open({ status, headers }),
        send: (text) => exchange.send(text),
        end: () => exchange.end(),
      },
      (ms, act) => node.runtimeProcess.clock.after(ms, act),
    ),
  )
  containers.gnu = (await node.run('debian', { command: ['sleep', 'infinity'] })).containerId
  await simulated('apt-get update && apt-get install -y curl wget')
  containers.busybox = (await node.run('busybox', { command: ['sleep', '100000'] })).containerId
})
afterAll(() => {
  server.closeAllConnections()
  server.close()
})

test.each(commands)('%s', async (line) => {
  const view = ({ code, out, err }: (typeof real)[number]) => ({ code, out, err: err.replace(/\d+ milli/g, 'N milli') })
  expect(view(await simulated(line))).toEqual(view(real[commands.indexOf(line)]!))
})

/** No pod has this address of the simulated network, so packets to it are dropped. */
const dropped = '10.99.0.1'

test('a note says that a connection is not awaited for as long as asked', async () => {
  const notes = () => node.kernel.notes.list().entries.map(({ feature }) => feature)
  const feature = 'waiting more than 10 seconds for a connection'
  const { stack } = node.machine
  const url = `${stack.addresses[0]}:8080`
  stack.ingress.push(() => 'drop')
  onTestFinished(() => void stack.ingress.pop())
  await simulated(`curl -s ${url}; curl -s -m 10 ${url}`)
  expect(notes()).not.toContain(feature)
  expect((await simulated(`curl -s -m 30 ${url}`)).code).toBe(28)
  expect(notes()).toContain(feature)
})

test('dropped packets and a slow lookup are not a slow answer', async () => {
  for (const option of ['-m', '--connect-timeout'])
    expect(await simulated(`curl -sS ${option} 2 -w '%{exitcode} %{time_connect}' ${dropped}`)).toEqual({
      code: 28,
      out: '28 0.000000',
      err: 'curl: (28) Connection timed out after 2000 milliseconds\n',
    })
  expect((await simulated(`curl -v -m 2 ${dropped}`)).err).not.toContain('Connected')
  expect((await simulated(`wget -T 2 -t 1 ${dropped}`)).err).toContain(':80... failed: Connection timed out.\n')
  node.resolver.query = () => new Promise(() => {})
  expect((await simulated('curl -sS -m 2 web')).err).toBe('curl: (28) Resolving timed out after 2000 milliseconds\n')
})

test('-w times each step', async () => {
  const { out } = await simulated(
    "curl -so /dev/null -w '%{time_connect} %{time_starttransfer} %{time_total}' URL/drip",
  )
  const [connect, start, total] = out.split(' ').map(Number)
  expect(connect).toBeLessThanOrEqual(start!)
  expect(start).toBeLessThan(0.1)
  expect(total).toBeCloseTo(2.4, 1)
})

test("BusyBox's -T limits a pause, and not the whole download", async () => {
  const wget = (path: string) => simulated(`wget -qO- -T 2 URL/${path}`, containers.busybox)
  expect(await wget('drip')).toEqual({ code: 0, out: 'abcdefg', err: '' })
  expect(await wget('length')).toEqual({ code: 1, out: 'half', err: 'wget: download timed out\n' })
})
