import { expect, test } from 'vitest'
import { proxyFor } from './proxy.ts'

const proxy = 'http://proxy.test:3128'

test.each([
  ['https://api.corp.test', '', true],
  ['https://api.corp.test', '*', false],
  ['https://api.corp.test', 'other.test, CORP.test', false],
  ['https://corp.test', 'corp.test', false],
  ['https://corp.test', '.corp.test', true],
  ['https://api.corp.test', '*.corp.test', false],
  ['https://megacorp.test', 'corp.test', true],
  ['https://corp.test', 'corp.test:443', false],
  ['https://corp.test:6443', 'corp.test:443', true],
  ['https://10.1.2.3:6443', '10.0.0.0/8', false],
  ['https://10.1.2.3', '10.0.0.0/99,2.3,10.1.2.4,nonsense/8', true],
  ['https://[fd00::1]:6443', 'fd00::/8', false],
  ['https://[fd00::1]:6443', '[fd00:0::1]:6443', false],
  ['https://localhost', '', false],
  ['https://127.0.0.2', '', false],
  ['https://[::1]', '', false],
])('%s with NO_PROXY=%s uses the proxy: %s', (url, NO_PROXY, isUsed) => {
  expect(proxyFor(new URL(url), { HTTPS_PROXY: proxy, NO_PROXY })).toBe(isUsed ? proxy : undefined)
})

test('each scheme has its variable, upper case first, and a bare host means HTTP', () => {
  const environment = { https_proxy: 'proxy.test:3128', HTTP_PROXY: 'socks5://upper.test', http_proxy: 'lower.test' }
  expect(proxyFor(new URL('https://corp.test'), environment)).toBe(proxy)
  expect(proxyFor(new URL('http://corp.test'), environment)).toBe('socks5://upper.test')
  expect(proxyFor(new URL('https://corp.test'), { HTTP_PROXY: proxy })).toBeUndefined()
})
