/** The resolver and the transport are mocks, so nothing here opens a socket. */
import { describe, expect, test } from 'vitest'
import { DownloadGate } from './gate.ts'
import { mockInternet, redirect } from './testing/mock-internet.ts'

const proxy = 'http://proxy.example.org'
const routes = [
  { name: 'HTTPS', scheme: 'https' },
  { name: 'HTTPS through a proxy', scheme: 'https', proxy },
  { name: 'HTTP through a proxy', scheme: 'http', proxy },
]

interface Network {
  readonly answers?: readonly string[]
  readonly proxy?: string
  readonly verifiesCertificates?: boolean
  readonly redirectTo?: string
}

/** The outcome, and the hosts that a request was sent to. Every origin is allowed, so only the address rule refuses. */
async function download(url: string, { answers = ['198.18.0.7'], redirectTo, ...settings }: Network = {}) {
  const internet = Object.assign(
    mockInternet({ [new URL(url).href]: redirectTo ? redirect(redirectTo) : 'ok' }),
    settings,
  )
  const urls = [url, redirectTo ?? url].map((each) => new URL(each))
  for (const { hostname } of urls) internet.addresses.set(hostname, answers)
  const gate = new DownloadGate({ allow: urls.map(({ origin }) => origin), transport: internet.transport })
  const result = await gate.download({ url, requester: 'test' }, () => {}).result
  const outcome = result.ok ? 'ok' : `${result.reason}: ${result.message}`
  return { outcome, sent: internet.sent.map((request) => request.url.hostname) }
}
const accepted = { outcome: 'ok', sent: ['files.example.org'] }
const refused = (sent: string[] = [], text = '') => ({
  outcome: expect.stringMatching(`^private-address: .*${text}`),
  sent,
})

const literals = `198.18.0.7 198.19.255.255 198.18.0.7. 3323068423 0xc6120007 0xc6.0x12.0.7 0306.022.0.07 198.18.7
  198.1179655 %31%39%38.18.0.7 １９８。１８。０。７ [::ffff:198.18.0.7] [::ffff:c612:7] [::198.18.0.7]
  [64:ff9b::198.18.0.7] [2002:c612:7::1]`.split(/\s+/)
const localNames = `localhost a.localhost printer printer. nas.local db.internal git.corp router.lan a.home.arpa
  web.default.svc.cluster.local WIKI.Intranet.`.split(/\s+/)
const otherRanges = `0.0.0.1 10.0.0.1 100.64.0.1 127.0.0.1 169.254.1.1 172.16.0.1 192.0.0.1 192.0.2.1 192.88.99.1
  192.168.0.1 198.51.100.1 203.0.113.1 224.0.0.1 240.0.0.1 255.255.255.255 :: ::1 fc00::1 fdfe::1 fe80::1 ff02::1
  2001:db8::1 2001:2::1 ::ffff:198.18.0.7 64:ff9b::198.18.0.7 2002:c612:7::1`.split(/\s+/)

describe.each(routes)('over $name', ({ scheme, proxy }) => {
  const url = `${scheme}://files.example.org/`

  test.each([['198.18.0.0'], ['198.19.255.255'], ['198.18.0.7', '93.184.215.14']])(
    'a public name may resolve to %s',
    async (...answers) => expect(await download(url, { proxy, answers })).toEqual(accepted),
  )

  test.each([...literals, ...localNames])('the host %s is refused, also after a redirect', async (host) => {
    const target = `${scheme}://${host}/`
    expect(await download(target, { proxy })).toEqual(refused())
    expect(await download(url, { proxy, redirectTo: target })).toEqual(refused(['files.example.org']))
  })

  test.each(otherRanges)('the answer %s is refused, also beside a fake IP', async (address) => {
    for (const answers of [[address], ['198.18.0.7', address], [address, '198.18.0.7']])
      expect(await download(url, { proxy, answers })).toEqual(refused())
  })
})

describe('without a proxy', () => {
  test.each([['198.18.0.7'], ['93.184.215.14', '198.19.0.7']])('plain HTTP to %s is refused', async (...answers) => {
    expect(await download('http://files.example.org/', { answers })).toEqual(refused([], 'use an https:// URL'))
  })

  test('a redirect from HTTPS to plain HTTP is refused', async () => {
    const redirectTo = 'http://plain.example.org/'
    expect(await download('https://files.example.org/', { redirectTo })).toEqual(refused(['files.example.org']))
  })

  test.each(['198.17.255.255', '198.20.0.0'])('%s, beside the range, is public', async (address) => {
    expect(await download('http://files.example.org/', { answers: [address] })).toEqual(accepted)
  })
})

test('HTTPS without certificate verification needs a proxy', async () => {
  const url = 'https://files.example.org/'
  expect(await download(url, { verifiesCertificates: false })).toEqual(refused([], 'NODE_TLS_REJECT_UNAUTHORIZED'))
  expect(await download(url, { verifiesCertificates: false, proxy })).toEqual(accepted)
})
