import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type RequestListener, type Server } from 'node:http'
import { createServer as createSecureServer } from 'node:https'
import { connect, type AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { has } from '../../../test/support/host.ts'
import { createPki } from '../../control-plane/apiserver/pki/pki.node.ts'
import { useSystemProxy } from '../host/system-proxy.ts'
import { DownloadGate } from './gate.ts'
import { hostTransport } from './transport.ts'

const pki = createPki({ now: Date.now() })
const folder = mkdtempSync(join(tmpdir(), 'orrery-transport-'))
const trusting = { SSL_CERT_FILE: join(folder, 'ca.pem'), SSL_CERT_DIR: folder }
const binary = Uint8Array.from({ length: 256 }, (_, index) => index)
const proxied: string[] = []

const serve: RequestListener = (request, response) => {
  if (request.url !== '/truncated') response.end(binary)
  else response.writeHead(200, { 'content-length': 100 }).write('half', () => response.destroy())
}
const plain = createServer(serve)
const secure = createSecureServer({ cert: pki.server.certificate, key: pki.server.key }, serve)
const proxy = createServer((request, response) => {
  proxied.push(`GET ${request.url}`)
  response.end(binary)
}).on('connect', (request, client) => {
  proxied.push(`CONNECT ${request.url}`)
  client.on('error', () => {})
  if (!request.headers['proxy-authorization']) return void client.end('HTTP/1.1 407 No\r\ncontent-length: 0\r\n\r\n')
  const server = connect(portOf(secure), '127.0.0.1').on('error', () => {})
  client.write('HTTP/1.1 200 OK\r\n\r\n')
  client.pipe(server).pipe(client)
})
const portOf = (server: Server): number => (server.address() as AddressInfo).port

beforeAll(async () => {
  writeFileSync(trusting.SSL_CERT_FILE, pki.ca.certificate)
  await Promise.all([plain, secure, proxy].map((server) => once(server.listen(0, '127.0.0.1'), 'listening')))
})
afterAll(() => {
  for (const server of [plain, secure, proxy]) server.close().closeAllConnections()
  rmSync(folder, { recursive: true })
})

/** Through a mirror, so that no name is resolved and only this test's servers are reached. */
async function download(mirror: string, environment: NodeJS.ProcessEnv = {}, path = '/file') {
  const gate = new DownloadGate({ mirrors: { 'k8s.io': mirror }, transport: hostTransport(async () => environment) })
  const result = await gate.download({ url: `https://k8s.io${path}`, requester: 'test' }, () => {}).result
  return result.ok ? result.body : `${result.reason}: ${result.message}`
}

test('binary bodies arrive whole, or not at all', async () => {
  const mirror = `http://127.0.0.1:${portOf(plain)}`
  expect(await download(mirror)).toEqual(binary)
  expect(await download(mirror, {}, '/truncated')).toMatch(/^truncated: /)
})

// macOS and Windows have a store of their own, which no variable replaces.
test.runIf(has('linux'))("certificates are verified against the host's CA store", async () => {
  const mirror = `https://127.0.0.1:${portOf(secure)}`
  expect(await download(mirror, trusting)).toEqual(binary)
  expect(await download(mirror, { SSL_CERT_DIR: join(folder, 'none') })).toMatch(/^tls: .*NODE_EXTRA_CA_CERTS/)
})

test("the host's proxy variables apply", async () => {
  const at = `127.0.0.1:${portOf(proxy)}`
  const extraCa = { NODE_EXTRA_CA_CERTS: trusting.SSL_CERT_FILE }
  const withPassword = { ...extraCa, HTTPS_PROXY: `http://user:secret@${at}` }
  expect(await download('http://mirror.invalid', { http_proxy: at })).toEqual(binary)
  expect(await download('https://kubernetes.default', withPassword)).toEqual(binary)
  expect(await download('https://mirror.invalid', withPassword)).toMatch(/^tls: (?!.*secret)/)
  expect(await download('https://mirror.invalid', { ...trusting, HTTPS_PROXY: at })).toMatch(/the proxy answered 407/)
  expect(proxied.slice(0, 2)).toEqual(['GET http://mirror.invalid/file', 'CONNECT kubernetes.default:443'])
})

test("the system's proxy applies where the variables say nothing, but not to the local network", async () => {
  useSystemProxy(async () => 'PROXY system.test:3128')
  onTestFinished(() => useSystemProxy(undefined))
  const proxyFor = (url: string, environment = {}) => hostTransport(async () => environment).proxyFor(new URL(url))
  expect(await proxyFor('https://k8s.io', { HTTP_PROXY: 'own.test' })).toBe('http://system.test:3128')
  expect(await proxyFor('https://k8s.io', { HTTPS_PROXY: 'own.test' })).toBe('http://own.test')
  expect(await proxyFor('https://k8s.io', { NO_PROXY: 'k8s.io' })).toBeUndefined()
  for (const host of ['127.0.0.1', '192.168.1.10', 'nas.local'])
    expect(await proxyFor(`http://${host}`)).toBeUndefined()
})

test('the transport reports when Node verifies no certificates', async () => {
  const transport = hostTransport(async () => ({}))
  expect(transport.verifiesCertificates()).toBe(true)
  vi.stubEnv('NODE_TLS_REJECT_UNAUTHORIZED', '0')
  onTestFinished(() => void vi.unstubAllEnvs())
  expect(transport.verifiesCertificates()).toBe(false)
})

test('a checked name is not resolved again', async () => {
  const { status } = await hostTransport(async () => ({})).send({
    url: new URL(`http://pinned.invalid:${portOf(plain)}/`),
    method: 'HEAD',
    headers: {},
    addresses: ['127.0.0.1'],
    signal: new AbortController().signal,
  })
  expect(status).toBe(200)
})
