import { mkdtempSync, readdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import type { DownloadsState } from '../../../preload/contract/downloads.ts'
import type { DownloadRequest, DownloadResult } from '../../kernel/downloads.ts'
import { DownloadCache, sha256 } from './cache.ts'
import { parseDownloadFlags } from './flags.ts'
import { DownloadGate, type GateOptions } from './gate.ts'
import { mockInternet, redirect, type MockPage } from './testing/mock-internet.ts'

let home: string
beforeEach(() => void (home = mkdtempSync(join(tmpdir(), 'orrery-gate-'))))
afterEach(() => {
  vi.useRealTimers()
  rmSync(home, { recursive: true, force: true })
})

const site = 'https://site.example.org'
const other = 'https://other.example.org'
const bytes = (text: string): Uint8Array => new TextEncoder().encode(text)
const outcome = (result: DownloadResult): string =>
  result.ok ? `${result.status} ${new TextDecoder().decode(result.body)}` : result.reason

function setUp(pages: Record<string, MockPage> = { [`${site}/a`]: 'A' }, options: GateOptions = { allow: [site] }) {
  const internet = mockInternet(pages)
  const gate = new DownloadGate({
    transport: internet.transport,
    cacheFolder: join(home, 'cache'),
    settingsPath: join(home, 'settings.json'),
    ...options,
  })
  const start = (url: string, request: Partial<DownloadRequest> = {}) =>
    gate.download({ url, requester: 'curl on node', ...request }, () => {})
  const get = async (url: string, request?: Partial<DownloadRequest>) => outcome(await start(url, request).result)
  const openWindow = () => {
    let state!: DownloadsState
    const close = gate.consent.listen((next) => (state = next))
    const prompted = (count = 1) => vi.waitUntil(() => state.prompts.length === count && state.prompts, 20_000)
    return { close, prompted, state: () => state }
  }
  return { ...internet, internet, gate, consent: gate.consent, start, get, openWindow }
}

describe('consent', () => {
  test('without it, not even the name is resolved', async () => {
    const { start, sent, resolved } = setUp(undefined, {})
    expect(await start(`${site}/a`).result).toEqual({
      ok: false,
      reason: 'no-consent',
      origin: site,
      message:
        `downloads from ${site} are not allowed; allow them in Settings > Downloads, ` +
        `or start Orrery with --allow-downloads ${site}`,
    })
    expect([sent, resolved]).toEqual([[], []])
  })

  test.each(['http://site.example.org', `${site}:8443`, 'https://a.site.example.org', `${site}.example.com`])(
    'for one origin does not cover %s',
    async (origin) => expect(await setUp().get(`${origin}/a`)).toBe('no-consent'),
  )

  test('"once" answers all that wait and covers the rest of their command only', async () => {
    const { get, openWindow, consent, sent } = setUp(undefined, {})
    const window = openWindow()
    const waiting = get(`${site}/a`, { command: 1 })
    expect(await window.prompted()).toEqual([
      { origin: site, url: `${site}/a`, requester: 'curl on node', redirectHosts: [] },
    ])
    expect(sent).toEqual([])
    consent.answer(site, 'once')
    expect(await waiting).toBe('200 A')
    expect(await get(`${site}/a`, { command: 1, prompt: false })).toBe('200 A')
    expect(await get(`${site}/a`, { command: 2, prompt: false })).toBe('no-consent')
    expect(window.state()).toMatchObject({ prompts: [], rules: [] })
    consent.forgetCommands()
    expect(await get(`${site}/a`, { command: 1, prompt: false })).toBe('no-consent')
  })

  test('"always" is kept beside other settings, and revoking it also closes the cache', async () => {
    writeFileSync(join(home, 'settings.json'), '\ufeff{"theme":"dark","allowedDownloads":[7,"nonsense"]}\r\n')
    const first = setUp(undefined, {})
    const granted: string[] = []
    first.consent.onGrant = (origin) => granted.push(origin)
    const window = first.openWindow()
    const waiting = first.get(`${site}/a`)
    await window.prompted()
    first.consent.answer(site, 'always')
    expect([await waiting, granted]).toEqual(['200 A', [site]])
    expect(JSON.parse(readFileSync(join(home, 'settings.json'), 'utf8'))).toEqual({
      theme: 'dark',
      allowedDownloads: [site],
    })
    const second = setUp(undefined, {})
    expect(await second.get(`${site}/a`)).toBe('200 A')
    first.consent.revoke(site)
    expect(await second.get(`${site}/a`)).toBe('no-consent')
  })

  test('"deny" is not asked again until it is revoked', async () => {
    const { get, openWindow, consent, sent } = setUp(undefined, {})
    const window = openWindow()
    const waiting = get(`${site}/a`)
    await window.prompted()
    consent.answer(site, 'deny')
    expect([await waiting, await get(`${site}/a`), sent]).toEqual(['denied', 'denied', []])
    expect(window.state().rules).toEqual([{ origin: site, kind: 'denied' }])
    consent.revoke(site)
    expect(await get(`${site}/a`, { prompt: false })).toBe('no-consent')
  })

  test('a prompt ends with its last command, and prompts are limited', async () => {
    const { start, get, openWindow } = setUp(undefined, {})
    const window = openWindow()
    const waiting = [...'abcdefgha'].map((name) => start(`https://${name}.example.org/`))
    await window.prompted(8)
    expect(await get(site)).toBe('busy')
    for (const download of waiting.slice(0, 8)) download.cancel()
    expect(window.state().prompts.map(({ origin }) => origin)).toEqual(['https://a.example.org'])
    waiting[8]!.cancel()
    expect(window.state().prompts).toEqual([])
  })

  test('a command stops waiting when the window has closed', async () => {
    const { get, openWindow } = setUp(undefined, {})
    const window = openWindow()
    const waiting = get(`${site}/a`)
    await window.prompted()
    vi.useFakeTimers()
    window.close()
    vi.runAllTimers()
    expect(await waiting).toBe('no-consent')
  })

  test('an untrusted lab does not inherit saved consent', async () => {
    setUp(undefined, {}).consent.allow([site], 'always')
    const { get, consent } = setUp(undefined, { isUntrusted: () => true })
    expect(await get(`${site}/a`)).toBe('no-consent')
    consent.allow([site], 'session')
    expect(await get(`${site}/a`)).toBe('200 A')
  })
})

describe('requests', () => {
  test.each<[string, Partial<DownloadRequest>]>([
    [`${site}/a`, { method: 'POST' as 'GET' }],
    [`${site}/a`, { gitUploadPack: bytes('0000') }],
    [`${site}/r/git-upload-pack`, { gitUploadPack: new Uint8Array(100_000) }],
    ['https://user:secret@site.example.org/a', {}],
    ['file:///etc/passwd', {}],
    ['ftp://site.example.org/a', {}],
    ['nonsense', {}],
    [`${site}/a`, { digest: '../x' }],
  ])('refuses %s %#', async (url, request) => {
    const { get, sent } = setUp()
    expect([await get(url, request), sent]).toEqual(['unsupported', []])
  })

  test('cookies are neither returned nor sent', async () => {
    const { start, sent } = setUp({ [`${site}/a`]: { headers: { 'set-cookie': ['a=b'], 'x-kept': 'yes' } } })
    for (const method of ['GET', 'HEAD'] as const)
      expect(await start(`${site}/a`, { method }).result).toHaveProperty('headers', { 'x-kept': 'yes' })
    const headers = { accept: '*/*', 'accept-encoding': 'identity', 'user-agent': 'Orrery' }
    expect(sent.map((each) => [each.method, each.headers])).toEqual([
      ['GET', headers],
      ['HEAD', headers],
    ])
  })

  test('a bearer token stays with its origin', async () => {
    const pages = { [`${site}/a`]: redirect('/b'), [`${site}/b`]: redirect(`${other}/c`), [`${other}/c`]: 'C' }
    const { get, sent } = setUp(pages, { allow: [site, other] })
    expect(await get(`${site}/a`, { bearerToken: 't' })).toBe('200 C')
    expect(sent.map(({ headers }) => headers.authorization)).toEqual(['Bearer t', 'Bearer t', undefined])
  })
})

describe('redirects', () => {
  test('another origin needs its own consent', async () => {
    const { get, openWindow, consent } = setUp({ [`${site}/a`]: redirect(`${other}/b`), [`${other}/b`]: 'B' })
    expect(await get(`${site}/a`)).toBe('no-consent')
    const window = openWindow()
    const waiting = get(`${site}/a`)
    expect(await window.prompted()).toMatchObject([{ origin: other, redirectedFrom: site }])
    consent.answer(other, 'once')
    expect(await waiting).toBe('200 B')
  })

  test.each([
    ['https://k8s.io', 'https://kubernetes.io', '200 B'],
    ['https://github.com', 'https://release-assets.githubusercontent.com', '200 B'],
    ['https://registry.k8s.io', 'https://europe-west4-docker.pkg.dev', '200 B'],
    ['https://registry.k8s.io', 'https://d39mqg4b1dx9z1.cloudfront.net', '200 B'],
    ['https://registry.k8s.io', 'https://other.cloudfront.net', 'no-consent'],
    ['https://k8s.gcr.io', 'https://cdn.registry.k8s.io', '200 B'],
    ['https://charts.bitnami.com', 'https://repo.broadcom.com', '200 B'],
    ['http://example.org', 'https://www.example.org', '200 B'],
    ['https://example.org', 'http://example.org', 'no-consent'],
    ['https://k8s.io', 'http://kubernetes.io', 'no-consent'],
    ['https://k8s.io', 'https://kubernetes.io:8443', 'no-consent'],
    ['https://k8s.io', 'https://kubernetes.io.example.org', 'no-consent'],
    ['https://registry.k8s.io', 'https://a.b-docker.pkg.dev', 'no-consent'],
  ])('consent for %s and a redirect to %s: %s', async (from, to, expected) => {
    const { get } = setUp({ [`${from}/a`]: redirect(`${to}/b`), [`${to}/b`]: 'B' }, { allow: [from] })
    expect(await get(`${from}/a`)).toBe(expected)
    expect(await get(`${to}/b`)).toBe('no-consent')
    expect(await get(`${to}/b`, { referrer: site })).toBe('no-consent')
  })

  test.each([
    ['/a', 'too-many-redirects', 11],
    ['file:///etc/passwd', 'unsupported', 1],
    ['http://10.0.0.1/', 'private-address', 1],
    [`${other}/resolves-privately`, 'private-address', 1],
  ])('to %s: %s', async (location, reason, requests) => {
    const { get, sent, addresses } = setUp({ [`${site}/a`]: redirect(location) }, { allow: [site, other] })
    addresses.set('other.example.org', ['192.168.1.1'])
    expect([await get(`${site}/a`), sent.length]).toEqual([reason, requests])
  })
})

describe('addresses', () => {
  const refused = `127.0.0.1 127.9.9.9 0.0.0.0 10.1.2.3 172.16.0.1 172.31.255.255 192.168.0.1 169.254.1.1 100.64.0.1
    224.0.0.1 255.255.255.255 :: ::1 fe80::1 fd00::1 fec0::1 ff02::1 ::ffff:127.0.0.1 ::ffff:a00:1 ::7f00:1
    64:ff9b::a00:1 2002:a00:1::1`.split(/\s+/)

  test.each(refused)('%s is refused as a literal and among resolved addresses', async (address) => {
    const literal = `https://${address.includes(':') ? `[${address}]` : address}`
    const { get, sent, addresses } = setUp(undefined, { allow: [site, literal] })
    addresses.set('site.example.org', ['93.184.215.14', address])
    expect([await get(`${site}/a`), await get(literal), sent]).toEqual(['private-address', 'private-address', []])
  })

  test.each(['2130706433', '0x7f.1', '017700000001', 'localhost', 'a.localhost.', 'printer', 'nas.local'])(
    'the host %s is refused, also behind a proxy',
    async (host) => {
      const { get, sent, internet } = setUp(undefined, { allow: [`http://${host}`] })
      internet.proxy = 'http://proxy.example.org'
      expect([await get(`http://${host}/`), sent]).toEqual(['private-address', []])
    },
  )

  test('the checked addresses are the ones to connect to, and each request checks again', async () => {
    const { get, sent, addresses } = setUp()
    const checked = ['172.32.0.1', '2606:2800::1', '64:ff9b::5db8:d70e']
    addresses.set('site.example.org', checked)
    expect([await get(`${site}/a`), sent[0]!.addresses]).toEqual(['200 A', checked])
    addresses.set('site.example.org', ['127.0.0.1'])
    expect(await get(`${site}/a`)).toBe('private-address')
  })

  test('a proxy gets names that only it resolves, but none that resolves privately', async () => {
    const { get, sent, addresses, internet } = setUp()
    internet.proxy = 'http://proxy.example.org'
    addresses.set('site.example.org', [])
    expect([await get(`${site}/a`), sent[0]!.proxy]).toEqual(['200 A', internet.proxy])
    addresses.set('site.example.org', ['10.0.0.1'])
    expect(await get(`${site}/a`)).toBe('private-address')
  })
})

describe('mirrors', () => {
  const server = 'http://192.168.1.10:8000'
  const mirrors = { [site]: `${server}/site/` }

  test('serve their origin from a private address, and open nothing else there', async () => {
    const { get, sent } = setUp(
      {
        [`${server}/site/a?b`]: 'A',
        [`${server}/site/moved`]: redirect(`${server}/site/a?b`),
        [`${server}/site/away`]: redirect('http://192.168.1.10:22/'),
        [`${server}/token`]: 'T',
      },
      { mirrors },
    )
    expect(await get(`${site}/a?b`)).toBe('200 A')
    expect(await get(`${site}/moved`)).toBe('200 A')
    expect(await get(`${site}/away`)).toBe('private-address')
    expect(await get(`${server}/token`)).toBe('private-address')
    expect(await get(`${server}/token`, { referrer: site })).toBe('200 T')
    expect(await get(`${site}/%2e%2e/token`)).toBe('404 ')
    expect(sent.at(-1)!.url.href).toBe(`${server}/site/token`)
  })

  test('name their own address in links, which are translated back', async () => {
    const link = `</site/b>; rel="next", <${server}/site/c>; rel="last", </v2/d>; rel="first"`
    const { start } = setUp({ [`${server}/site/a`]: { headers: { link } } }, { mirrors })
    expect(await start(`${site}/a`).result).toHaveProperty('headers', {
      link: `<${site}/b>; rel="next", <${site}/c>; rel="last", </v2/d>; rel="first"`,
    })
  })

  test("do not fill the origin's own cache", async () => {
    await setUp({ [`${server}/site/a`]: 'A' }, { mirrors }).get(`${site}/a`)
    const { get, internet } = setUp()
    internet.offline = true
    expect(await get(`${site}/a`)).toBe('offline')
  })
})

describe('limits', () => {
  test('size, whether declared or not', async () => {
    function* endless(): Generator<Uint8Array> {
      for (;;) yield new Uint8Array(10)
    }
    const { get } = setUp(
      {
        [`${site}/a`]: 'AAA',
        [`${site}/endless`]: { body: endless() },
        [`${site}/declared`]: { headers: { 'content-length': '101' } },
      },
      { allow: [site], limits: { bytes: 100 } },
    )
    expect(await get(`${site}/endless`, { maxBytes: Infinity })).toBe('too-large')
    expect(await get(`${site}/declared`)).toBe('too-large')
    expect(await get(`${site}/declared`, { method: 'HEAD' })).toBe('200 ')
    expect(await get(`${site}/a`, { maxBytes: 3 })).toBe('200 AAA')
    expect(await get(`${site}/a`, { maxBytes: 2 })).toBe('too-large')
  })

  test.each([{ responseMs: 5 }, { totalMs: 5 }])('time: %o', async (limits) => {
    const { get, sent } = setUp({ [`${site}/a`]: () => new Promise(() => {}) }, { allow: [site], limits })
    expect([await get(`${site}/a`), sent[0]!.signal.aborted]).toEqual(['timeout', true])
  })

  test('concurrency, queue length and rate', async () => {
    const finish: ((page: string) => void)[] = []
    const { get, sent } = setUp(
      { [`${site}/a`]: () => new Promise((resolve) => finish.push(resolve)) },
      { allow: [site], cacheFolder: undefined, limits: { concurrent: 2, queued: 1, perMinute: 4 } },
    )
    const downloads = [get(`${site}/a`), get(`${site}/a`), get(`${site}/a`)]
    expect(await get(`${site}/a`)).toBe('busy')
    await vi.waitUntil(() => sent.length === 2, 20_000)
    finish[0]!('A')
    await vi.waitUntil(() => sent.length === 3, 20_000)
    for (const each of finish) each('A')
    expect(await Promise.all(downloads)).toEqual(['200 A', '200 A', '200 A'])
    expect([await get(`${site}/b`), await get(`${site}/b`)]).toEqual(['404 ', 'busy'])
  })

  test('a request that may wait gets its turn in the next minute', async () => {
    const { get, sent } = setUp(undefined, { allow: [site], cacheFolder: undefined, limits: { perMinute: 1 } })
    await get(`${site}/a`)
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
    const waiting = get(`${site}/a`, { waitsIfBusy: true })
    await vi.advanceTimersByTimeAsync(1_000)
    expect(sent).toHaveLength(1)
    const clock = vi.spyOn(performance, 'now').mockReturnValue(performance.now() + 60_000)
    await vi.advanceTimersByTimeAsync(1_000)
    clock.mockRestore()
    expect(await waiting).toBe('200 A')
  })
})

describe('the cache', () => {
  test('serves a redirected download offline in a later run', async () => {
    await setUp({ [`${site}/a`]: redirect('/b'), [`${site}/b`]: 'B' }).get(`${site}/a`)
    const { start, get, internet } = setUp({})
    internet.offline = true
    expect(await start(`${site}/a`).result).toMatchObject({ body: bytes('B'), cached: true, url: `${site}/b` })
    expect(await get(`${site}/c`)).toBe('offline')
    expect(await get(`${site}/a`, { accept: 'text/html' })).toBe('offline')
  })

  test('asks the server first, and keeps neither errors nor tokens', async () => {
    const pages: Record<string, MockPage> = { [`${site}/a`]: { headers: { etag: '"1"' }, body: [bytes('old')] } }
    const { get, sent, internet } = setUp(pages)
    await get(`${site}/a`)
    pages[`${site}/a`] = { status: 304 }
    expect([await get(`${site}/a`), sent[1]!.headers['if-none-match']]).toEqual(['200 old', '"1"'])
    pages[`${site}/a`] = pages[`${site}/token`] = 'new'
    expect(await get(`${site}/a`)).toBe('200 new')
    await Promise.all([get(`${site}/token`, { noStore: true }), get(`${site}/missing`)])
    internet.offline = true
    expect([await get(`${site}/token`), await get(`${site}/missing`)]).toEqual(['offline', 'offline'])
  })

  test('verifies a digest, and serves it without a request', async () => {
    const { get, sent } = setUp()
    const digest = `sha256:${sha256('A')}`
    expect(await get(`${site}/a`, { digest: `sha256:${sha256('B')}` })).toBe('digest-mismatch')
    expect(await get(`${site}/a`, { digest })).toBe('200 A')
    expect([await get(`${site}/elsewhere`, { digest }), sent.length]).toEqual(['200 A', 2])
  })

  test('evicts the least recently used, and takes damage for a miss', async () => {
    const cache = new DownloadCache(home, 50_000)
    const entry = { status: 200, headers: {}, body: new Uint8Array(20_000).fill(10) }
    for (const [index, key] of ['a', 'b'].entries()) {
      await cache.put(key, entry)
      utimesSync(join(home, sha256(key)), index, index)
    }
    expect(await cache.get('a')).toEqual(entry)
    await cache.put('c', entry)
    expect(readdirSync(home).sort()).toEqual([sha256('a'), sha256('c')].sort())
    writeFileSync(join(home, sha256('a')), readFileSync(join(home, sha256('a'))).subarray(0, -1))
    expect(await cache.get('a')).toBeUndefined()
    await cache.clear()
    expect(await cache.usage()).toBe(0)
  })

  test('that cannot be written does not stop a download', async () => {
    writeFileSync(join(home, 'cache'), '')
    expect(await setUp().get(`${site}/a`)).toBe('200 A')
  })
})

describe('flags', () => {
  test('accept bare hosts, lists and repeats', () => {
    const values = { 'allow-downloads': ['K8s.io, http://a.org:80/', 'docker.io'], mirror: ['k8s.io=http://m:1/a=b/'] }
    expect(parseDownloadFlags(values)).toEqual({
      allow: ['https://k8s.io', 'http://a.org', 'https://registry-1.docker.io'],
      allowCalls: [],
      mirrors: { 'https://k8s.io': 'http://m:1/a=b' },
    })
  })

  test.each(['', '*', '*.io', 'https://k8s.io/examples', 'ftp://a.org', 'a:b@k8s.io'])('refuse the origin %j', (text) =>
    expect(() => parseDownloadFlags({ 'allow-downloads': [text] })).toThrow(/^--allow-downloads: .* is not an origin/),
  )

  test.each(['k8s.io', 'k8s.io=', 'k8s.io=/srv', 'k8s.io=http://a:b@m', '=http://m'])('refuse the mirror %j', (text) =>
    expect(() => parseDownloadFlags({ mirror: [text] })).toThrow(/^--mirror: /),
  )
})
