import { expect, test } from 'vitest'
import { Clock } from '../../../kernel/clock.ts'
import { nodeHost } from '../../../kernel/host.node.ts'
import { HttpClient, serveHttp, textResponse } from '../../../kernel/http.ts'
import { Kernel } from '../../../kernel/kernel.ts'
import { Network } from '../../../kernel/network/network.ts'
import { Scope } from '../../../kernel/scope.ts'
import { DataPlane } from './data-plane.ts'
import { previewRequest } from './preview.ts'

const source = { kind: 'Ingress', namespace: 'default', name: 'web' }
const to = (name, weight = 1, rest = {}) => ({ service: { namespace: 'default', name, port: 80 }, weight, ...rest })
const rule = (rest = {}) => ({ source, match: {}, backends: [to('a')], ...rest })
const path = (type, value, rest = {}) => ({ path: { type, value, ...rest } })
const at = (...ports) => ({ endpoints: ports.map((port) => ({ address: '10.0.0.3', port })) })
const upstreams = {
  a: at(1),
  b: at(2),
  pair: at(1, 2),
  flaky: at(9, 1),
  slow: at(3),
  empty: at(),
  far: { endpoints: [{ address: '10.0.0.4', port: 1 }] },
  external: { endpoints: [], externalName: { address: 'b.example', port: 2 } },
  unknown: { endpoints: [], externalName: { address: 'none.example', port: 2 } },
}

/** A proxy for these virtual hosts or rules. Backends answer with their name, and `seen` has their requests. */
function proxyFor(hostsOrRules, listenerOptions = {}) {
  const kernel = new Kernel({ host: nodeHost, seed: 1, epoch: 0 })
  const network = new Network(kernel)
  const scope = new Scope()
  const clock = new Clock(kernel, scope)
  const [outside, stack, pods, far] = [1, 2, 3, 4].map((n) => network.createStack(`m${n}`, `m${n}`, [`10.0.0.${n}`]))
  far.down = true
  const seen = []
  for (const [port, name] of [
    [1, 'a'],
    [2, 'b'],
    [3, 'slow'],
  ])
    serveHttp(pods, port, (exchange) => {
      seen.push({ name, ...exchange.request })
      clock.after(name === 'slow' ? 2_000 : 0, () => exchange.respond(textResponse(200, name)))
    })
  const dialect = {
    name: 'test',
    statuses: { noRoute: 404, noEndpoints: 503, badBackend: 500, upstreamFailed: 502, timeout: 504 },
    ...{ split: 'round-robin', balance: 'round-robin', keepAlive: true },
    page: ({ status, outcome }) => textResponse(status, outcome),
    forwardedHeaders: ({ client }) => ({ 'x-forwarded-for': client }),
    log: () => {},
  }
  const resolve = ({ name }) => upstreams[name]
  const plane = new DataPlane({
    ...{ kernel, stack, clock, scope, dialect, random: kernel.random.stream('proxy'), upstreams: resolve },
    verifyPassword: async (password, hash) => password === hash,
    lookUp: async (name) => (name === 'b.example' ? ['10.0.0.3'] : []),
  })
  const hosts = hostsOrRules[0]?.rules ? hostsOrRules : [{ hostname: '', rules: hostsOrRules }]
  const listeners = [
    { name: 'http', port: 80, protocol: 'HTTP', wildcards: 'label', fallThrough: false, hosts, ...listenerOptions },
  ]
  serveHttp(stack, 80, (exchange) => plane.handle(exchange, listeners))
  const client = new HttpClient({ kernel, stack: outside, clock, scope }, { address: '10.0.0.2', port: 80 })
  const requestOf = (target, { headers, ...rest } = {}) => ({
    ...{ method: 'GET', path: target, headers: { host: 'shop.test', ...headers } },
    ...rest,
  })
  const send = async (target = '/', options) => {
    const { status, headers, body } = await kernel.settle(client.request(requestOf(target, options)))
    return { status, headers, text: new TextDecoder().decode(body) }
  }
  const texts = async (count, options) => {
    const all = []
    while (all.length < count) all.push((await send('/', options)).text)
    return all.join(' ')
  }
  const running = { dialect, stack, upstreams: resolve, filters: plane.filters }
  const preview = (target = '/', options) => previewRequest(running, listeners, requestOf(target, options), '10.0.0.1')
  return { kernel, seen, send, texts, preview }
}

const exact = (name, value) => [{ type: 'exact', name, value }]

test.each([
  [path('prefix', '/api'), '/api/x', {}, true],
  [path('prefix', '/api/'), '/api', {}, true],
  [path('prefix', '/api'), '/apis', {}, false],
  [path('text-prefix', '/api'), '/apis', {}, true],
  [path('exact', '/api'), '/api?x=1', {}, true],
  [path('exact', '/api'), '/api/', {}, false],
  [path('regex', '/v\\d'), '/v1/x', {}, false],
  [path('regex', '/v\\d', { anchor: 'start', ignoreCase: true }), '/V1/x', {}, true],
  [path('regex', '/('), '/(', {}, false],
  [{ method: 'POST' }, '/', {}, false],
  [{ headers: exact('X-A', '1') }, '/', { 'x-a': '1' }, true],
  [{ headers: [{ type: 'regex', name: 'constructor', value: '.*' }] }, '/', {}, false],
  [{ query: exact('q', 'a b') }, '/?p=1&q=a+b', {}, true],
  [{ query: exact('q', '%') }, '/?q=%', {}, false],
  [{ cookies: exact('beta', 'yes') }, '/', { cookie: 'x=1; beta=yes' }, true],
  [{ cookies: exact('beta', 'yes') }, '/', { cookie: 'notbeta=yes' }, false],
])('%j on %s with %j matches: %s', async (match, target, headers, matches) => {
  expect((await proxyFor([rule({ match })]).send(target, { headers })).text).toBe(matches ? 'a' : 'no-route')
})

test.each([
  [{}, 'x.shop.test', '/api', 'b'],
  [{}, 'X.shop.test.:80', '/api', 'b'],
  [{}, 'x.shop.test', '/', 'no-route'],
  [{}, 'x.y.shop.test', '/api', 'a'],
  [{ wildcards: 'suffix' }, 'x.y.shop.test', '/api', 'b'],
  [{ fallThrough: true }, 'x.shop.test', '/', 'a'],
  [{ hostname: '*.other.test' }, 'x.shop.test', '/', 'no-route'],
])('with %j, %s%s gets %s', async (options, host, target, text) => {
  const hosts = [
    { hostname: '', rules: [rule()] },
    { hostname: '*.shop.test', rules: [rule({ match: path('prefix', '/api'), backends: [to('b')] })] },
  ]
  expect((await proxyFor(hosts, options).send(target, { headers: { host } })).text).toBe(text)
})

const filtered = (...filters) => ({ filters })
const auth = { type: 'basic-auth', realm: 'shop', users: { ann: 'secret' } }
const login = (text) => ({ headers: { authorization: `Basic ${btoa(text)}` } })

test.each([
  [filtered({ type: 'source', allow: ['10.0.0.0/30'] }), {}, 200, 'a'],
  [filtered({ type: 'source', allow: ['10.0.0.2', 'nonsense'] }), {}, 403, 'forbidden'],
  [filtered({ type: 'source', allow: ['10.0.0.0/8'], deny: ['10.0.0.1'] }), {}, 403, 'forbidden'],
  [filtered(auth), {}, 401, 'unauthorized'],
  [filtered(auth), login('toString:x'), 401, 'unauthorized'],
  [filtered(auth), { headers: { authorization: 'Basic !' } }, 401, 'unauthorized'],
  [filtered(auth), login('ann:secret'), 200, 'a'],
  [filtered(auth, { type: 'source', allow: [] }), login('ann:secret'), 403, 'forbidden'],
  [filtered({ type: 'body-size', maxBytes: 2 }), { body: new Uint8Array(2) }, 200, 'a'],
  [filtered({ type: 'body-size', maxBytes: 2 }), { body: new Uint8Array(3) }, 413, 'too-large'],
  [filtered({ type: 'respond', status: 418, body: 'tea' }), {}, 418, 'tea'],
  [filtered({ type: 'respond', status: 418, when: path('exact', '/x') }), {}, 200, 'a'],
  [filtered({ type: 'custom', name: 'absent', description: '' }), {}, 500, 'not-simulated'],
  [{ refusal: { reason: 'x', notSimulated: true }, ...filtered(auth) }, {}, 500, 'not-simulated'],
  [{ backends: [to('a', 1, { refusal: { reason: 'x' } })] }, {}, 500, 'refused'],
  [{ backends: [to('a', 1, filtered(auth))] }, {}, 401, 'unauthorized'],
  [{ backends: [to('a', 0)] }, {}, 500, 'bad-backend'],
  [{ backends: [to('missing')] }, {}, 500, 'bad-backend'],
  [{ backends: [to('empty')] }, {}, 503, 'no-endpoints'],
  [{ backends: [to('empty', 1, { fallback: to('b') })] }, {}, 200, 'b'],
  [{ backends: [to('external')] }, {}, 200, 'b'],
])('the rule %j answers %j with %i, as its preview says', async (options, request, status, text) => {
  const { send, preview, seen } = proxyFor([rule(options)])
  const { answer, backends } = preview('/', request)
  expect((answer ?? backends[0].answer)?.status ?? 200).toBe(status)
  expect(await send('/', request)).toMatchObject({ status, text })
  expect(seen).toHaveLength(status === 200 ? 1 : 0)
})

const hard = 'a'.repeat(80)
const costly = '/?(?:(a+)+\\1$|a+!)'

test.each([
  ['a path', { match: path('regex', costly) }],
  ['a canary', { overrides: [{ match: { headers: [{ type: 'regex', name: 'x-a', value: costly }] }, backend: 0 }] }],
  ['a rewrite', filtered({ type: 'rewrite', path: { type: 'regex', pattern: costly, value: '/' } })],
])(
  'the pattern of %s that reaches its limit gives an error, and no other rule takes the request',
  async (_, options) => {
    const { send, preview, seen } = proxyFor([rule(options), rule({ backends: [to('b')] })])
    const request = [`/${hard}!`, { headers: { 'x-a': `${hard}!` } }] as const
    expect(await send(...request)).toMatchObject({ status: 500, text: expect.stringContaining('regular expression') })
    expect(preview(...request).answer).toMatchObject({ outcome: 'not-simulated' })
    expect(seen).toEqual([])
  },
)

test('a wrong password is refused', async () => {
  expect(await proxyFor([rule(filtered(auth))]).send('/', login('ann:guess'))).toMatchObject({
    status: 401,
    headers: { 'www-authenticate': 'Basic realm="shop"' },
  })
})

test.each([
  [{ backends: [to('unknown')] }, 502],
  [{ backends: [to('flaky')] }, 502],
  [{ backends: [to('flaky')], retry: { tries: 2, on: ['connect-failure'] } }, 200],
  [{ backends: [to('slow')], timeouts: { tryMs: 1_000 } }, 504],
  [{ backends: [to('slow')], timeouts: { requestMs: 1_000 } }, 504],
  [{ backends: [to('slow')], timeouts: { requestMs: 0, connectMs: 100 } }, 200],
  [{ backends: [to('far')], timeouts: { connectMs: 100 } }, 504],
])('the upstream of %j gives %i', async (options, status) => {
  expect((await proxyFor([rule(options)]).send()).status).toBe(status)
})

test('a request that timed out is repeated only if it is idempotent, and within its deadline', async () => {
  const retry = { tries: 5, on: ['timeout'] }
  const { send, seen } = proxyFor([rule({ backends: [to('slow')], timeouts: { tryMs: 500, requestMs: 1_200 }, retry })])
  await send('/', { method: 'POST' })
  await send()
  expect(seen.map(({ method }) => method)).toEqual(['POST', 'GET', 'GET', 'GET'])
})

test('weights split requests unless an override matches, and a preview takes no turn', async () => {
  const overrides = [{ match: { headers: exact('canary', 'always') }, backend: 1 }]
  const { texts, preview } = proxyFor([rule({ backends: [to('a', 3), to('b'), to('empty', 0)], overrides })])
  const forced = { headers: { canary: 'always' } }
  expect(preview().backends.map(({ share }) => share)).toEqual([0.75, 0.25, 0])
  expect(preview('/', forced).backends.map(({ share }) => share)).toEqual([0, 1, 0])
  expect(await texts(4)).toBe('a a b a')
  expect(await texts(2, forced)).toBe('b b')
})

test('an affinity cookie keeps a client on its endpoint', async () => {
  const { send, texts } = proxyFor([rule({ backends: [to('pair')], affinity: { cookie: 'id', attributes: 'Path=/' } })])
  const [cookie, attributes] = (await send()).headers['set-cookie'].split('; ')
  expect(attributes).toBe('Path=/')
  expect(await texts(3, { headers: { cookie } })).toMatch(/^(\w) \1 \1$/)
  expect((await send('/', { headers: { cookie } })).headers['set-cookie']).toBeUndefined()
  expect((await send('/', { headers: { cookie: 'id=stale' } })).headers['set-cookie']).toMatch(/^id=\w{32}\|/)
})

test('a rate limit passes its burst, then leaks, and previews do not count', async () => {
  const limit = { type: 'rate-limit', zone: 'z', requests: 1, perSeconds: 1, burst: 1, status: 429 }
  const { texts, kernel, preview } = proxyFor([rule(filtered(limit))])
  for (let count = 0; count < 3; count++) preview()
  expect(await texts(3)).toBe('a a rate-limited')
  await kernel.runFor(1_000)
  expect(await texts(2)).toBe('a rate-limited')
})

test('filters change the request and the response, and a mirror gets a copy', async () => {
  const { send, seen, kernel } = proxyFor([
    rule({
      match: path('prefix', '/old'),
      backends: [to('a', 1, filtered({ type: 'response-headers', add: [{ name: 'X-Out', value: '2' }] }))],
      ...filtered(
        { type: 'rewrite', hostname: 'inner', path: { type: 'prefix', value: '/' } },
        { type: 'request-headers', add: [{ name: 'X-In', value: '2' }], remove: ['X-Gone'] },
        { type: 'response-headers', set: [{ name: 'X-Out', value: '1' }] },
        { type: 'mirror', backend: to('b') },
      ),
    }),
  ])
  const response = await send('/old/x?y', { headers: { 'x-in': '1', 'x-gone': '1' } })
  await kernel.runFor(100)
  expect([response.text, response.headers['x-out']]).toEqual(['a', '1,2'])
  const sent = { path: '/x?y', headers: { host: 'inner', 'x-in': '1,2', 'x-forwarded-for': '10.0.0.1' } }
  expect(seen.map(({ name }) => name).sort()).toEqual(['a', 'b'])
  for (const { path, headers } of seen) expect({ path, headers }).toEqual(sent)
})

test.each([
  [{}, 'http://shop.test:8080/a/b?q'],
  [{ scheme: 'https' }, 'https://shop.test/a/b?q'],
  [{ hostname: 'x.test', port: 80, path: { type: 'full', value: '/' } }, 'http://x.test/?q'],
  [{ path: { type: 'regex', pattern: '^/a/(.*)', value: '/$1?p' } }, 'http://shop.test:8080/b?p&q'],
  [{ location: '/there' }, '/there'],
])('the redirect %j leads to %s', async (options, location) => {
  const { send } = proxyFor([rule(filtered({ type: 'redirect', status: 301, ...options }))], { publicPort: 8080 })
  expect(await send('/a/b?q')).toMatchObject({ status: 301, headers: { location } })
})

test('CORS answers preflight requests, and names only allowed origins', async () => {
  const { send } = proxyFor([rule(filtered({ type: 'cors', origins: ['https://*.shop.test'], methods: '*' }))])
  const from = (origin) => ({ method: 'OPTIONS', headers: { origin, 'access-control-request-method': 'PUT' } })
  expect(await send('/', from('https://a.shop.test'))).toEqual({
    status: 204,
    text: '',
    headers: { 'access-control-allow-origin': 'https://a.shop.test', 'access-control-allow-methods': 'PUT' },
  })
  expect((await send('/', from('https://other.test/.shop.test'))).headers).toEqual({})
  expect((await send('/', { method: 'OPTIONS' })).text).toBe('a')
})
