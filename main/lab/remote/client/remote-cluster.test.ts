import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer as createProxy, type IncomingMessage, type RequestListener } from 'node:http'
import { createServer } from 'node:https'
import { connect as dial, type AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pipeline } from 'node:stream'
import type { TLSSocket } from 'node:tls'
import { gzipSync } from 'node:zlib'
import { afterAll, afterEach, beforeAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { createPki, issueClientCertificate } from '../../../control-plane/apiserver/pki/pki.node.ts'
import { RemoteCluster } from './remote-cluster.ts'

const home = mkdtempSync(join(tmpdir(), 'orrery-remote-'))
const runs = join(home, 'runs')
const pki = createPki({ now: Date.now() })
const ca = pki.ca.certificate
const soon = { timeout: 30_000 }
let accepted: string
let requests: IncomingMessage[]
let routes: Record<string, RequestListener>
const server = createServer(
  { cert: pki.server.certificate, key: pki.server.key, ca, requestCert: true, rejectUnauthorized: false },
  (request, response) => {
    requests.push(request)
    const route = routes[request.url!.split('?')[0]!.replace('/prefix', '')]
    const socket = request.socket as TLSSocket
    // `authorized` is also true for a resumed session without a certificate.
    const hasCertificate = socket.authorized && socket.getPeerCertificate().subject
    if (request.headers.authorization !== `Bearer ${accepted}` && !hasCertificate) response.writeHead(401).end()
    else if (route) route(request, response)
    else response.end('{"gitVersion":"v1.34.0"}')
  },
)
const port = () => (server.address() as AddressInfo).port

beforeAll(async () => {
  vi.stubEnv('HOME', home).stubEnv('KUBECONFIG', join(home, 'config'))
  await once(server.listen(0, '127.0.0.1'), 'listening')
})
beforeEach(() => {
  ;[accepted, requests, routes] = ['SECRET-1', [], {}]
  writeFileSync(runs, '')
})
afterEach(() => void vi.useRealTimers())
afterAll(() => {
  vi.unstubAllEnvs()
  server.close().closeAllConnections()
  rmSync(home, { recursive: true })
})

function configure(user: object = { token: 'SECRET-1' }, settings: object = {}) {
  const cluster = { server: `https://127.0.0.1:${port()}/prefix`, 'certificate-authority-data': btoa(ca), ...settings }
  const contexts = [{ name: 'a', context: { cluster: 'c', user: 'u' } }]
  writeFileSync(
    join(home, 'config'),
    JSON.stringify({ clusters: [{ name: 'c', cluster }], users: [{ name: 'u', user }], contexts }),
  )
  const remote = new RemoteCluster({ context: 'a' }, () => {})
  onTestFinished(() => remote.connection.close())
  return remote
}
async function connect(user?: object, settings?: object) {
  const remote = configure(user, settings)
  await remote.connection.retry()
  return remote
}
const plugin = (script: string) => ({
  exec: {
    command: process.execPath,
    args: ['-e', script],
    env: [{ name: 'RUNS', value: runs }],
    provideClusterInfo: true,
  },
})
/** Issues SECRET-1, SECRET-2 and so on, each for an hour longer. */
const counting = plugin(`assert(JSON.parse(process.env.KUBERNETES_EXEC_INFO).spec.cluster.server)
  fs.appendFileSync(process.env.RUNS, 'x')
  const { size } = fs.statSync(process.env.RUNS)
  const expirationTimestamp = new Date(Date.now() + size * 3600e3)
  console.log(JSON.stringify({ status: { token: 'SECRET-' + size, expirationTimestamp } }))`)
function watch(remote: RemoteCluster, path: string) {
  const events: unknown[] = []
  const ended = new Promise((end) => remote.streams['api.watch']!({ path }, (batch) => events.push(...batch), end))
  return { events, ended }
}

test('a plugin runs once per expiry or rejection, and not in a loop when that does not help', async () => {
  const remote = await connect(counting)
  const burst = () => Promise.all(Array.from({ length: 5 }, () => remote.read('/api')))
  await burst()
  expect(readFileSync(runs, 'utf8')).toBe('x')
  vi.setSystemTime(Date.now() + 3_700_000)
  ;[accepted, requests] = ['SECRET-2', []]
  await burst()
  expect(new Set(requests.map(({ headers }) => headers.authorization))).toEqual(new Set(['Bearer SECRET-2']))
  accepted = 'SECRET-3'
  await burst()
  accepted = 'SECRET-5'
  for (let round = 0; round < 3; round++) await expect(burst()).rejects.toThrow('rejected the credentials')
  expect([remote.connection.state.status, readFileSync(runs, 'utf8')]).toEqual(['unauthorized', 'xxxx'])
  expect(await remote.connection.retry()).toMatchObject({ status: 'connected' })
})

test('a plugin can issue a client certificate', async () => {
  const status = { clientCertificateData: pki.admin.certificate, clientKeyData: pki.admin.key }
  const remote = await connect(plugin(`console.log(JSON.stringify(${JSON.stringify({ status })}))`))
  expect(remote.connection.state.status).toBe('connected')
})

test("a waiting plugin's prompt is shown without credentials", async () => {
  const { connection } = configure(
    plugin(`console.error('Enter \\x1b[1mAB12\\x1b[0m\\nclient_secret=SECRET'); setTimeout(() => {}, 99e3)`),
  )
  void connection.retry()
  await expect.poll(() => connection.state.prompt, soon).toBe('Enter AB12\nclient_secret=(hidden)')
})

test('disconnecting ends a plugin that hangs', async () => {
  const { connection } = configure(
    plugin(`fs.writeFileSync(process.env.RUNS, '' + process.pid); setTimeout(() => {}, 99e3)`),
  )
  const attempt = connection.retry()
  const pid = await vi.waitUntil(() => Number(readFileSync(runs, 'utf8')), soon)
  connection.close()
  await attempt
  expect(() => process.kill(pid, 0)).toThrow('ESRCH')
})

const expired = issueClientCertificate(pki.ca, { commonName: 'a', organizations: [], now: Date.now(), validMs: -9e7 })
test.each([
  ['exited with code 3', plugin(`console.error('SECRET'); process.exit(3)`), {}],
  ['valid ExecCredential', plugin(`console.log('SECRET')`), {}],
  ['more than 1 MiB', plugin(`console.log('SECRET'.repeat(1e6))`), {}],
  ['was not found. Install it', { exec: { command: './absent', args: ['SECRET'], installHint: 'Install it' } }, {}],
  ['named by client-key', { 'client-key': 'SECRET' }, {}],
  ['key is not valid', { 'client-key-data': btoa('SECRET') }, {}],
  ['are not valid', { token: 'SECRET\nSECRET' }, {}],
  [
    'certificate expired on',
    { 'client-certificate-data': btoa(expired.certificate), 'client-key-data': btoa(expired.key) },
    {},
  ],
  ['could not be verified', undefined, { 'certificate-authority-data': '' }],
  ['could not be verified', undefined, { 'tls-server-name': 'other' }],
])('says "%s" without quoting credentials', async (message, user, settings) => {
  const { state } = (await connect(user, settings)).connection
  expect(state.message).toContain(message)
  expect(JSON.stringify(state)).not.toContain('SECRET')
})

test('echoed credentials and Secret values are hidden, and redirects are not followed', async () => {
  const object = { metadata: { name: 'db', annotations: { copy: 'VALUE' } }, data: { password: 'VALUE' } }
  const hidden = { metadata: { name: 'db' }, data: { password: '(hidden)' } }
  routes = {
    '/metrics': ({ headers }, response) =>
      response.writeHead(500).end(JSON.stringify({ message: headers.authorization })),
    '/livez': (_, response) => response.writeHead(302, { location: '/prefix/version' }).end(),
    '/api/v1/secrets': (_, response) =>
      response.writeHead(200, { 'content-encoding': 'gzip' }).end(gzipSync(JSON.stringify({ items: [object] }))),
    '/api/v1/namespaces/a/secrets': (_, response) =>
      response.write(
        `${JSON.stringify({ type: 'ADDED', object: { rows: [{ object }] } })}\n{"type":"ERROR","object":{"code":410}}\n`,
      ),
  }
  const remote = await connect()
  await expect(remote.read('/metrics')).rejects.toThrow('Bearer (hidden)')
  await expect(remote.read('/livez')).rejects.toThrow('redirect')
  expect(await remote.read('/api/v1/secrets')).toEqual({ items: [hidden] })
  const { events, ended } = watch(remote, '/api/v1/namespaces/a/secrets?watch=true')
  expect(await ended).toMatchObject({ status: { code: 410 } })
  expect(events).toEqual([{ type: 'ADDED', object: { rows: [{ object: hidden }] } }])
  expect(() => remote.streams['api.stream']!({ path: '/api/v1/secrets' }, vi.fn(), vi.fn())).toThrow('Only logs')
  await expect(watch(remote, '/api/v1/nodes/a/proxy').ended).rejects.toThrow('not available')
})

test('a server that goes silent ends its watches, and is reconnected when it answers', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  const remote = await connect()
  routes = { '/version': () => {}, '/api/v1/nodes': (_, response) => response.flushHeaders() }
  const { ended } = watch(remote, '/api/v1/nodes?watch=true')
  await once(server, 'request')
  await vi.advanceTimersByTimeAsync(20_000)
  expect(await ended).toMatchObject({ message: 'The server did not answer in time.' })
  expect(remote.connection.state.status).toBe('unreachable')
  routes = {}
  await vi.waitUntil(() => remote.connection.state.status === 'connected', soon)
})

test('honours proxy-url, a path prefix and impersonation', async () => {
  let tunnels = 0
  const proxy = createProxy().on('connect', (_, socket) => {
    tunnels++
    socket.write('HTTP/1.1 200 OK\r\n\r\n')
    pipeline(socket, dial(port(), '127.0.0.1'), socket, () => {})
  })
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void proxy.close())
  const remote = await connect(
    { token: 'SECRET-1', as: 'viewer', 'as-groups': ['a', 'b'] },
    { 'proxy-url': `http://127.0.0.1:${(proxy.address() as AddressInfo).port}` },
  )
  expect([remote.connection.state.status, tunnels]).toEqual(['connected', 1])
  expect(requests[0]!.url).toBe('/prefix/version')
  expect(requests[0]!.headers).toMatchObject({ 'impersonate-user': 'viewer', 'impersonate-group': 'a, b' })
})

test('a context that now names another server is not followed', async () => {
  const remote = await connect()
  configure(undefined, { server: `https://127.0.0.1:${port()}/other` })
  expect((await remote.connection.retry()).message).toContain('has changed')
})
