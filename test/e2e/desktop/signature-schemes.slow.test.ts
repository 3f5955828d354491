import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:https'
import { connect, type AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Server, ServerCredentials } from '@grpc/grpc-js'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { has } from '../../support/host.ts'
import { until } from '../../support/until.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { electron } from '../support/electron-process.ts'
import { bundle, run, type ReadyLine } from '../support/lab-process.ts'

const folder = mkdtempSync(join(tmpdir(), 'orrery-schemes-'))
const at = (name: string): string => join(folder, name)
afterAll(() => rmSync(folder, { recursive: true }))

const keys = { ed25519: ['ed25519'], p521: ['ec', '-pkeyopt', 'ec_paramgen_curve:P-521'] }
const canRun = electron !== undefined && has('linux', 'openssl')

describe.runIf(canRun).each(Object.entries(keys))('in Electron as Node, a peer with an %s key', (name, keyType) => {
  const [certificate, key] = [at(`${name}.crt`), at(`${name}.key`)]
  const env = {
    ELECTRON_RUN_AS_NODE: '1',
    ORRERY_HOME: at(name),
    ORRERY_LAB: 'x',
    KUBECONFIG: at(`${name}.kubeconfig`),
    KUBECACHEDIR: at('cache'),
    NODE_EXTRA_CA_CERTS: certificate,
  }
  const orrery = (...args: string[]) => run(electron!.path, [bundle, ...args], env)
  const tunnels: string[] = []
  let port: number
  let url: string

  // One server is the site, the cluster and the proxy in front of both.
  beforeAll(async () => {
    const names = 'subjectAltName=IP:127.0.0.1,DNS:localhost,DNS:site.invalid'
    const request = ['req', '-x509', '-nodes', '-subj', '/CN=site', '-addext', names, '-newkey', ...keyType]
    execFileSync('openssl', [...request, '-keyout', key, '-out', certificate], { stdio: 'ignore' })
    const body = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, gitVersion: 'v1.36.0', items: [] }
    const server = createServer({ cert: readFileSync(certificate), key: readFileSync(key) }, (_, response) =>
      response.setHeader('content-type', 'application/json').end(JSON.stringify(body)),
    ).on('connect', (request, client) => {
      tunnels.push(request.url!)
      client.on('error', () => {}).write('HTTP/1.1 200 OK\r\n\r\n')
      client.pipe(connect(port, '127.0.0.1').on('error', () => {})).pipe(client)
    })
    await once(server.listen(0, '127.0.0.1'), 'listening')
    port = (server.address() as AddressInfo).port
    url = `https://127.0.0.1:${port}`
    return () => void server.close().closeAllConnections()
  })

  test('is accepted by kubectl, as a cluster and as the source of a manifest', async () => {
    const raw = await orrery('kubectl', '--server', url, '--certificate-authority', certificate, 'get', '--raw', '/')
    expect(raw).toMatchObject({ stderr: '', stdout: expect.stringContaining(name) as string })
    const labelled = await orrery('kubectl', 'label', '--local', '-f', `${url}/a.json`, 'a=b', '-o', 'name')
    expect(labelled).toMatchObject({ stderr: '', stdout: `configmap/${name}\n` })
  })

  test('is accepted by etcdctl', async () => {
    const server = new Server()
    onTestFinished(() => server.forceShutdown())
    const same = (bytes: Buffer): Buffer => bytes
    const answer = (_: unknown, done: (error: null, reply: Buffer) => void): void => done(null, Buffer.alloc(0))
    server.register('/etcdserverpb.KV/Put', answer, same, same, 'unary')
    const pair = { cert_chain: readFileSync(certificate), private_key: readFileSync(key) }
    const bound = await new Promise<number>((resolve) =>
      server.bindAsync('127.0.0.1:0', ServerCredentials.createSsl(null, [pair]), (_, bound) => resolve(bound)),
    )
    const flags = [`--endpoints=https://127.0.0.1:${bound}`, `--cacert=${certificate}`, '--command-timeout=30s']
    expect(await orrery('etcdctl', ...flags, 'put', 'a', 'b')).toMatchObject({ stdout: 'OK\n', code: 0 })
  })

  test("is accepted by a lab's downloads and real clusters, and as their proxy", async () => {
    const mirrors = ['--mirror', `direct.test=${url}`, '--mirror', 'proxied.test=https://site.invalid']
    const lab = spawn(electron!.path, [bundle, 'serve', '--no-open', '--lab', 'x', '--spec', 'single', ...mirrors], {
      env: { ...process.env, ...env, HTTPS_PROXY: url },
      stdio: ['ignore', 'pipe', 'ignore'],
    })
    onTestFinished(async () => void (lab.kill('SIGKILL') && (await once(lab, 'exit'))))
    let printed = ''
    lab.stdout.on('data', (chunk: Buffer) => (printed += chunk.toString()))
    await until('the lab', 180_000, () => /^\{.*\n/m.test(printed))
    for (const host of ['direct.test', 'proxied.test']) {
      const fetched = await orrery('ssh', 'controlplane', `curl -sS https://${host}/`)
      expect(fetched).toMatchObject({ stderr: '', stdout: expect.stringContaining(name) as string })
    }
    expect(tunnels).toEqual(['site.invalid:443'])

    const cluster = { server: 'https://site.invalid:6443', 'certificate-authority': certificate }
    const config = {
      clusters: [{ name: 'c', cluster }],
      users: [{ name: 'u', user: { token: 't' } }],
      contexts: [{ name: 'real', context: { cluster: 'c', user: 'u' } }],
    }
    writeFileSync(at('real.json'), JSON.stringify(config))
    const bridge = await connectBridge((JSON.parse(/^\{.*/m.exec(printed)![0]) as ReadyLine).window!)
    await bridge.call('remote.connect', { kubeconfig: at('real.json'), context: 'real' })
    expect(tunnels).toContain('site.invalid:6443')
  })
})
