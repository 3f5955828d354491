/** What curl and wget show of redirects. The host's tools ask a loopback server with the same routes. */
import { execFile } from 'node:child_process'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { serveHttp } from '../../main/kernel/http.ts'
import { NodeUnderTest } from '../../main/node/runtime/testing/node-under-test.ts'

const routes: Record<string, readonly [status: number, location?: string]> = {
  '/old': [301, '/other'],
  '/other': [303, '/new'],
  '/kept': [307, '/new'],
  '/broken': [302, '/missing'],
  '/missing': [404],
}

function responseTo(method: string, path: string, type = 'none') {
  const [status, location] = routes[path] ?? [200]
  const headers: Record<string, string> = {
    Date: 'Fri, 02 Jan 2026 03:04:05 GMT',
    Connection: 'close',
    Request: `${method} ${type}`,
    ...(location && { Location: location }),
    'Content-Length': String(path.length),
  }
  return { status, headers, body: new TextEncoder().encode(method === 'HEAD' ? '' : path) }
}

const server = createServer((request, response) => {
  const { status, headers, body } = responseTo(request.method!, request.url!, request.headers['content-type'])
  response.writeHead(status, headers).end(body)
})
const node = new NodeUnderTest()
let container: string

beforeAll(async () => {
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  serveHttp(node.machine.stack, 8080, (exchange) => {
    const { request } = exchange
    const response = responseTo(request.method, request.path, request.headers['content-type'])
    const headers = Object.fromEntries(
      Object.entries(response.headers).map(([name, value]) => [name.toLowerCase(), value]),
    )
    exchange.respond({ ...response, headers })
  })
  container = (await node.run('python', { command: ['sleep', 'infinity'] })).containerId
})
afterAll(() => void server.close())

test.each([
  'curl -sL URL/old',
  'curl -sIL URL/old',
  'curl -siL URL/old',
  'curl -siL -o $file URL/old',
  'curl -sIL -o /dev/null URL/old',
  'curl -sL -D - URL/old',
  'curl -sL -D $file URL/old',
  'curl -siL --max-redirs 1 URL/old',
  'curl -sfIL URL/broken',
  'curl -sfiL URL/broken',
  'curl -siL -d a=b URL/old',
  'curl -siL -d a=b URL/kept',
  'curl -siL -X POST -d a=b URL/old',
  `curl -svL -o /dev/null URL/old 2>&1 | grep -E '^(<|> GET|. Issue)' | tr -d '\\r' | sed 's,URL,,'`,
  'wget -qS -O- URL/old 2>&1',
  'wget -qS --spider URL/old 2>&1',
  'wget -qS -O- URL/broken 2>&1',
  'wget -qS -O- --post-data a=b URL/old 2>&1',
  'wget -qS -O- --post-data a=b URL/kept 2>&1',
])('%s', async (line) => {
  const script = (origin: string): string =>
    `file=$(mktemp); echo before >$file; ${line.replaceAll('URL', `http://${origin}`)}; echo "exit $?"; cat $file; rm $file`
  const origin = `127.0.0.1:${(server.address() as AddressInfo).port}`
  const real = await new Promise<string>((resolve) =>
    execFile('sh', ['-c', script(origin)], { env: { PATH: process.env.PATH } }, (_error, out) => resolve(out)),
  )
  expect((await node.exec(container, 'sh', '-c', script(`${node.machine.stack.address}:8080`))).out).toBe(real)
})
