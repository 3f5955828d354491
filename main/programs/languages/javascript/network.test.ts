/** What test/parity/node-packages.slow.test.ts cannot compare: calls between pods, and the refusals. */
import { expect, test } from 'vitest'
import { NodeUnderTest } from '../../../node/runtime/testing/node-under-test.ts'

test.each(['http', 'net'])('a server of %s is reached only at the address on which it listens', async (module) => {
  const node = new NodeUnderTest()
  const source = `for (const [port, host] of [[1], [2, '0.0.0.0'], [3, '127.0.0.1'], [4, 'localhost'], [5, '10.9.9.9'], [6, 'absent']])
    ${module}.createServer().listen(port, host).on('error', (error) => console.log(error.message))`
  const server = await node.run('node:24', { command: ['node', '-e', source] })
  const client = await node.run('busybox', { command: ['sleep', '1d'] })
  await node.kernel.runFor(1_000)
  const probe = `for port in 1 2 3 4; do nc -z ${server.ip} $port; echo $?; done`
  expect((await node.exec(client.containerId, 'sh', '-c', probe)).out).toBe('0\n0\n1\n1\n')
  expect(node.log(server.logPath)).toBe(
    'listen EADDRNOTAVAIL: address not available 10.9.9.9:5\ngetaddrinfo ENOTFOUND absent\n',
  )
})

test('a name is resolved with the pod’s search list', async () => {
  const node = new NodeUnderTest()
  node.names = { 'db.default.svc.cluster.local': '10.96.0.7' }
  const { containerId } = await node.run('node:24', { command: ['sleep', '1d'] })
  const source = `dns.lookup('db', (...found) => dns.resolve4('db', (_, all) =>
    dns.promises.resolveSrv('absent').catch((error) => console.log(...found, all, error.message))))`
  expect((await node.exec(containerId, 'node', '-e', source)).out).toBe(
    "null 10.96.0.7 4 [ '10.96.0.7' ] querySrv ENOTFOUND absent\n",
  )
})

test.each([
  ["tls.connect(443, 'db')", 'tls.connect'],
  ['http2.createServer()', 'http2.createServer'],
  ["new WebSocket('ws://db')", 'WebSocket'],
  ["http.get('http://db', { headers: { Upgrade: 'websocket' } })", 'WebSocket'],
  ["net.connect('/run/db.sock')", 'Unix socket'],
  ["require('crypto').createCipheriv()", 'crypto.createCipheriv'],
  ["require('crypto').pbkdf2Sync('a', 'b', 1e9, 8, 'sha1')", 'PBKDF2'],
  ["zlib.brotliCompressSync('a')", 'zlib.brotliCompressSync'],
])('%s is refused by name', async (source, feature) => {
  const node = new NodeUnderTest()
  const { containerId } = await node.run('node:24', { command: ['sleep', '1d'] })
  expect((await node.exec(containerId, 'node', '-e', source)).code).toBe(1)
  expect(node.kernel.notes.list().entries).toMatchObject([{ feature: expect.stringContaining(feature) }])
})

test.each([
  ['redis', 6379],
  ['memcached', 11211],
  ['mongo', 27017],
  ['mysql', 3306],
  ['nginx', 80],
  ['postgres', 5432],
  ['rabbitmq', 5672],
])('a script that ends its socket to %s exits, since the server ends its side too', async (image, port) => {
  const node = new NodeUnderTest()
  const { ip } = await node.run(image, {
    env: ['MYSQL_ROOT_PASSWORD', 'POSTGRES_PASSWORD'].map((name) => ({ name, value: 'secret' })),
  })
  const { containerId } = await node.run('node:24', { command: ['sleep', '1d'] })
  await node.kernel.runFor(40_000)
  const source = `net.connect(${port}, '${ip}').resume().end()`
  expect((await node.exec(containerId, 'timeout', '5', 'node', '-e', source)).code).toBe(0)
})

test.each(['curl -si', 'wget -qSO-'])('%s shows each cookie on a line of its own', async (client) => {
  const node = new NodeUnderTest()
  const cookies = ['a=1; Expires=Thu, 01 Jan 1970 00:00:00 GMT', 'b=2']
  const server = `http.createServer((_, response) => response.setHeader('Set-Cookie', ${JSON.stringify(cookies)}).end()).listen(80)`
  const { containerId } = await node.run('node:24', { command: ['node', '-e', server] })
  const { out } = await node.exec(containerId, 'sh', '-c', `sleep 1; ${client} localhost 2>&1`)
  expect(out.match(/(?<=Set-Cookie: )[^\r\n]*/g)).toEqual(cookies)
})
