import { afterEach, expect, test } from 'vitest'
import { systemProxyFor, useSystemProxy } from './system-proxy.ts'

const url = new URL('https://files.example.org/a')
afterEach(() => useSystemProxy(undefined))

test.each([
  ['DIRECT', undefined],
  ['', undefined],
  ['DIRECT;PROXY a.test:1', undefined],
  ['PROXY a.test:3128; PROXY b.test:3128; DIRECT', 'http://a.test:3128'],
  ['HTTPS [2001:db8::1]:443', 'https://[2001:db8::1]:443'],
  ['SOCKS a.test:1080', 'socks4://a.test:1080'],
  ['QUIC a.test:443;SOCKS5 b.test:1080', 'socks5://b.test:1080'],
])('%j selects %s', async (result, expected) => {
  useSystemProxy(async () => result)
  expect(await systemProxyFor(url)).toBe(expected)
})

test('an unsupported proxy is not bypassed', async () => {
  useSystemProxy(async () => 'QUIC a.test:443')
  await expect(systemProxyFor(url)).rejects.toMatchObject({ code: expect.stringContaining('not an HTTP') })
})
