import { execFile } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, relative } from 'node:path'
import { afterAll, beforeEach, describe, expect, onTestFinished, vi } from 'vitest'
import { readLoginShell } from '../../../main/lab/host/login-environment.ts'
import { RemoteCluster } from '../../../main/lab/remote/client/remote-cluster.ts'
import { realKubectl } from '../../parity/real-tools.ts'
import { has } from '../../support/host.ts'
import { testThatNeeds } from '../../support/test-that-needs.ts'
import {
  execCredential,
  issue,
  kubeconfigOf,
  mockApiServer,
  mockHttpProxy,
  mockSocksProxy,
  pluginUser,
} from '../support/mock-cluster.ts'

const test = testThatNeeds('linux-x64')

// The real kubectl and Orrery's connection get the same kubeconfig and variables, and must agree.

const scratch = mkdtempSync(join(tmpdir(), 'orrery-connect-'))
afterAll(() => rmSync(scratch, { recursive: true, force: true }))
const root = await issue('root')
const intermediate = await issue('intermediate', root)
const otherCa = await issue('stranger')
const leaf = await issue('server', intermediate, ['127.0.0.1', 'api.cluster.test'])
const chain = { cert: leaf.cert + intermediate.cert, key: leaf.key }
const trusted = { 'certificate-authority-data': btoa(root.cert) }
const soon = { timeout: 30_000 }

let home: string
let environment: NodeJS.ProcessEnv
beforeEach(() => {
  home = mkdtempSync(join(scratch, 'home-'))
  environment = { HOME: home, PATH: '/usr/bin:/bin', KUBECONFIG: join(home, 'config') }
})

function save(name: string, text: string): string {
  const path = join(home, name)
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, text, { mode: 0o755 })
  return path
}
const configure = (port: number, cluster: object = trusted, user?: object): string =>
  save('config', kubeconfigOf({ server: `https://127.0.0.1:${port}`, ...cluster }, user))

function outcomeOf(program: string, args: string[], onErrorOutput: (text: string) => void = () => {}) {
  return new Promise<boolean>((resolve) => {
    const child = execFile(program, args, { env: environment }, (_, stdout) => resolve(stdout.includes('v1.36.0')))
    child.stdin!.end()
    child.stderr!.on('data', onErrorOutput)
  })
}
const kubectl = (path = '/version', onErrorOutput?: (text: string) => void): Promise<boolean> =>
  outcomeOf(realKubectl(), ['get', '--raw', path], onErrorOutput)

function orrery(variables = environment): RemoteCluster {
  const remote = new RemoteCluster({ context: 'mock' }, () => {}, variables)
  onTestFinished(() => remote.connection.close())
  return remote
}

/** Returns Orrery's message. */
async function expectBoth(connects: boolean): Promise<string | undefined> {
  const byKubectl = await kubectl()
  const { status, message } = await orrery().connection.retry()
  expect({ kubectl: byKubectl, orrery: status === 'connected' }, message).toEqual({
    kubectl: connects,
    orrery: connects,
  })
  return message
}

describe('TLS trust', () => {
  test.each([
    ['the root', root, true],
    ['an intermediate CA', intermediate, true],
    ["the server's own certificate", leaf, true],
    ['another CA', otherCa, false],
  ])('certificate-authority contains %s', async (_, authority, connects) => {
    environment.SSL_CERT_FILE = save('system.pem', root.cert)
    configure(await mockApiServer(chain), { 'certificate-authority': save('ca.pem', authority.cert) })
    await expectBoth(connects)
  })

  test('without certificate-authority, the system trust store is used', async () => {
    configure(await mockApiServer(chain), {})
    expect(await expectBoth(false)).toContain('could not be verified')
    environment.SSL_CERT_FILE = save('system.pem', root.cert)
    await expectBoth(true)
    environment.SSL_CERT_FILE = save('system.pem', otherCa.cert)
    environment.SSL_CERT_DIR = dirname(save('certs/company.pem', intermediate.cert))
    await expectBoth(true)
  })

  test.each([
    { name: 'Ed25519' },
    { name: 'ECDSA', namedCurve: 'P-521' },
    { name: 'RSASSA-PKCS1-v1_5', modulusLength: 2048, publicExponent: new Uint8Array([1, 0, 1]), hash: 'SHA-256' },
  ])('the server has a key of type $name', async (keyType) => {
    configure(await mockApiServer(await issue('server', root, ['127.0.0.1'], keyType)))
    await expectBoth(true)
  })
})

describe('proxies', () => {
  test.each([
    ['api.cluster.test', true],
    ['127.0.0.1', true],
    ['other.cluster.test', false],
  ])('a SOCKS proxy receives the host %s, and the certificate must match it', async (host, connects) => {
    const port = await mockApiServer(chain)
    const proxy = await mockSocksProxy(port)
    configure(port, { ...trusted, server: `https://${host}:${port}`, 'proxy-url': `socks5://127.0.0.1:${proxy.port}` })
    await expectBoth(connects)
    expect(new Set(proxy.hosts)).toEqual(new Set([host]))
  })

  test.each(['http', 'https'])('HTTPS_PROXY names an %s proxy with a password', async (scheme) => {
    const port = await mockApiServer(chain)
    const identity = scheme === 'https' ? await issue('proxy', root, ['localhost']) : undefined
    const proxy = await mockHttpProxy(port, identity)
    configure(port, { ...trusted, server: `https://api.cluster.test:${port}` })
    environment.HTTPS_PROXY = `${scheme}://me:SECRET%401@localhost:${proxy.port}`
    await expectBoth(true)
    expect(new Set(proxy.hosts)).toEqual(new Set(['api.cluster.test']))
    environment.HTTPS_PROXY = `${scheme}://me:wrong@localhost:${proxy.port}`
    expect(await expectBoth(false)).toBe('The proxy answered 407.')
    // Loopback is never proxied.
    configure(port)
    await expectBoth(true)
  })

  test('unlike kubectl, Orrery also accepts an HTTPS proxy that only the system trust store trusts', async () => {
    const port = await mockApiServer(chain)
    const proxy = await mockHttpProxy(port, await issue('proxy', otherCa, ['localhost']))
    configure(port, { ...trusted, 'proxy-url': `https://me:SECRET%401@localhost:${proxy.port}` })
    await expectBoth(false)
    environment.SSL_CERT_FILE = save('system.pem', otherCa.cert)
    expect([await kubectl(), (await orrery().connection.retry()).status]).toEqual([false, 'connected'])
  })

  test('a proxy-url of another scheme is refused', async () => {
    configure(await mockApiServer(chain), { ...trusted, 'proxy-url': 'ftp://me:SECRET@127.0.0.1:1' })
    expect(await expectBoth(false)).toBe('proxy-url in the kubeconfig is not an http, https or socks5 URL.')
  })
})

describe('credential plugins', () => {
  const posix = 'export PATH="$HOME/sdk/bin:$PATH" KUBECONFIG="$HOME/config"; echo Welcome'
  test.for([
    ['bash', '.bash_profile', posix],
    ['zsh', '.zshrc', posix],
    ['fish', '.config/fish/config.fish', 'set -gx PATH ~/sdk/bin $PATH; set -gx KUBECONFIG ~/config; echo Welcome'],
  ])('PATH and KUBECONFIG are set only in the start-up file of %s', async ([shell, file, profile], { skip }) => {
    skip(!has(`/usr/bin/${shell}`))
    // Like GKE's plugin, this one runs another program by its bare name.
    save('sdk/bin/auth-plugin', '#!/bin/sh\nexec cloud-cli\n')
    save('sdk/bin/cloud-cli', `#!/bin/sh\necho '${execCredential}'\n`)
    save(file, profile)
    // Stops fish from indexing the manual pages in the background.
    save('.local/share/fish/generated_completions/none', '')
    configure(await mockApiServer(chain), trusted, pluginUser('auth-plugin'))
    expect(await expectBoth(false)).toContain('was not found')

    environment = { HOME: home, PATH: '/usr/bin:/bin', SHELL: `/usr/bin/${shell}` }
    expect(await outcomeOf(shell, ['-i', '-l', '-c', `'${realKubectl()}' get --raw /version`])).toBe(true)
    const { connection } = orrery(await readLoginShell(environment, soon.timeout))
    expect(await connection.retry()).toMatchObject({ status: 'connected' })
  })

  test('a plugin is not found through a relative folder of PATH', async () => {
    const folder = dirname(save('bin/auth-plugin', `#!/bin/sh\necho '${execCredential}'\n`))
    configure(await mockApiServer(chain), trusted, pluginUser('auth-plugin'))
    environment.PATH = relative(process.cwd(), folder)
    await expectBoth(false)
    environment.PATH = folder
    await expectBoth(true)
  })

  test('a plugin without the executable bit is not run', async () => {
    writeFileSync(join(home, 'plain'), `#!/bin/sh\necho '${execCredential}'\n`)
    configure(await mockApiServer(chain), trusted, pluginUser('./plain'))
    expect(await expectBoth(false)).toContain('is not executable')
  })

  test('a device code is shown while the plugin waits for the login', async () => {
    const prompt = 'To sign in, open https://login.test/device and enter the code B24ZD6FP8 to authenticate.'
    const wait = 'until [ -e ~/done ] || [ ! -d ~ ]; do sleep 0.1; done'
    const plugin = save('device-login', `#!/bin/sh\necho '${prompt}' >&2\n${wait}\necho '${execCredential}'\n`)
    configure(await mockApiServer(chain), trusted, pluginUser(plugin))
    let printed = ''
    const byKubectl = kubectl('/version', (text) => (printed += text))
    const { connection } = orrery()
    const byOrrery = connection.retry()
    await expect.poll(() => [printed.trim(), connection.state.prompt], soon).toEqual([prompt, prompt])
    save('done', '')
    expect(await byKubectl).toBe(true)
    expect(await byOrrery).toMatchObject({ status: 'connected', prompt: undefined })
  })
})

describe('throttling', () => {
  /** Rejects each client's first `times` requests for `path`, and records the time of each request. */
  async function throttle(path: string, times: number, status: number, retryAfter?: string) {
    const requestTimes = { kubectl: [] as number[], orrery: [] as number[] }
    const port = await mockApiServer(chain, ({ url, headers }, response) => {
      if (url !== path) return false
      const count = requestTimes[headers['user-agent'] === 'orrery' ? 'orrery' : 'kubectl'].push(performance.now())
      if (count <= times) response.writeHead(status, retryAfter ? { 'retry-after': retryAfter } : {}).end()
      return count <= times
    })
    configure(port)
    return requestTimes
  }

  test('both wait for Retry-After', async () => {
    const requestTimes = await throttle('/version', 1, 429, '2')
    const [byKubectl, { status }] = await Promise.all([kubectl(), orrery().connection.retry()])
    expect([byKubectl, status]).toEqual([true, 'connected'])
    for (const [first, second] of Object.values(requestTimes)) expect(second! - first!).toBeGreaterThan(1_900)
  })

  test.each([
    [429, '0', 11],
    [503, '0', 11],
    [429, undefined, 1],
    [404, '0', 1],
  ])('a persistent %i with Retry-After %s gets %i attempts', async (status, retryAfter, attempts) => {
    const requestTimes = await throttle('/metrics', Infinity, status, retryAfter)
    const remote = orrery()
    await remote.connection.retry()
    expect(await kubectl('/metrics')).toBe(false)
    expect(await remote.request({ method: 'GET', path: '/metrics' })).toMatchObject({ status })
    expect([requestTimes.kubectl.length, requestTimes.orrery.length]).toEqual([attempts, attempts])
  })

  test('a throttled health check leaves watches open', async () => {
    let isBusy = false
    let sendEvent: (() => void) | undefined
    const port = await mockApiServer(chain, ({ url = '' }, response) => {
      if (url.includes('watch')) sendEvent = () => response.write('{"type":"ADDED","object":{}}\n')
      else if (isBusy) response.writeHead(429, { 'retry-after': '0' }).end()
      return isBusy || url.includes('watch')
    })
    configure(port)
    const remote = orrery()
    await remote.connection.retry()
    const [onEvents, onEnd] = [vi.fn(), vi.fn()]
    remote.streams['api.watch']!({ path: '/api/v1/nodes?watch=true' }, onEvents, onEnd)
    const send = await vi.waitUntil(() => sendEvent, soon)
    isBusy = true
    await remote.connection.recheck()
    send()
    await vi.waitFor(() => expect(onEvents).toHaveBeenCalled(), soon)
    expect([remote.connection.state.status, onEnd.mock.calls]).toEqual(['connected', []])
  })
})
