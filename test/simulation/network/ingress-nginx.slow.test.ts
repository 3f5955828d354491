import { beforeAll, describe, expect, test } from 'vitest'
import { runInSequence } from '../../support/sequence.ts'
import { basic, ingressNginxLab, prefix } from './ingress-nginx-lab.ts'

let it: Awaited<ReturnType<typeof ingressNginxLab>>

runInSequence()

beforeAll(async () => {
  it = await ingressNginxLab()
  await it.sh(`apt-get install -y apache2-utils; printf 'bar\\nbar\\n' | htpasswd -c auth foo; htpasswd -bB auth ada x
    echo "eve:$(openssl passwd -apr1 y)" >> auth; kubectl create secret generic users --from-file=auth
    kubectl create service clusterip empty --tcp=80`)
})

const status = async (...given: Parameters<typeof it.get>) => (await it.get(...given)).status
const location = async (...given: Parameters<typeof it.get>) => {
  const { status, headers } = await it.get(...given)
  return `${status} ${headers.location}`
}
async function repeat<T>(count: number, action: () => Promise<T>) {
  const results: T[] = []
  while (results.length < count) results.push(await action())
  return results
}
const backends = async (url: string, headers = {}, count = 12) =>
  [...new Set(await repeat(count, async () => (await it.get(url, headers)).backend))].sort().join()
const annotate = async (name: string, ...changes: string[]) => {
  const printed = await it.sh(
    `kubectl annotate --overwrite ingress ${name} ${changes.map((each) => `'${prefix}/${each}'`).join(' ')}`,
  )
  await it.synced()
  return printed
}
const clear = () => it.sh('kubectl delete ingress --all')
const auth = { 'auth-type': 'basic', 'auth-secret': 'users' }

describe('canaries', () => {
  test('a canary alone serves nothing, and takes its weight once a main Ingress exists', async () => {
    await it.ingress('trial', 'split/*=green:80', { canary: true, 'canary-weight': 250, 'canary-weight-total': 1000 })
    expect(await status('split')).toBe(404)
    await it.ingress('main', 'split/*=blue:80')
    const green = (await repeat(120, () => it.get('split'))).filter(({ backend }) => backend === 'green').length
    expect(green).toBeGreaterThan(12)
    expect(green).toBeLessThan(50)
    const logs = await it.logs()
    expect(logs).toContain('cannot merge alternative backend default-green-80 into hostname split that does not exist')
    expect(logs).toMatch(
      /"GET \/ HTTP\/1.1" 200 \d+ "-" "-" \d+ [\d.]+ \[default-blue-80\] \[default-green-80\] [\d.]+:8080 \d+ [\d.]+ 200 [\da-f]{32}\n/,
    )
  })

  test('a header outranks a cookie, which outranks the weight', async () => {
    await annotate('trial', 'canary-weight=0', 'canary-by-header=X-Try', 'canary-by-cookie=try')
    expect(await backends('split', { 'x-try': 'always', cookie: 'try=never' })).toBe('green')
    expect(await backends('split', { 'x-try': 'never', cookie: 'try=always' })).toBe('blue')
    expect(await backends('split', { 'x-try': 'other', cookie: 'a=b; try=always' })).toBe('green')
    await annotate('trial', 'canary-by-header-pattern=e+t')
    expect([await backends('split', { 'x-try': 'beta' }), await backends('split', { 'x-try': 'always' })]).toEqual([
      'green',
      'blue',
    ])
    await annotate('trial', 'canary-by-header-value=yes')
    expect([await backends('split', { 'x-try': 'yes' }), await backends('split', { 'x-try': 'beta' })]).toEqual([
      'green',
      'blue',
    ])
  })

  test('an invalid header pattern sends requests with that header to the main backend', async () => {
    await annotate('trial', 'canary-by-header-value=', 'canary-by-header-pattern=(', 'canary-weight=1000')
    expect([await backends('split', { 'x-try': 'a' }, 2), await backends('split', {}, 2)]).toEqual(['blue', 'green'])
    await annotate('trial', 'canary-by-header-value=yes')
  })

  test("a canary that names a main Ingress's Service has its own paths, and its own protection", async () => {
    await it.ingress('twin', 'split/admin*=blue:80', { canary: true, 'auth-url': 'http://auth.default.svc/' })
    expect(await status('split/admin')).toBe(503)
    await it.sh('kubectl delete ingress twin')
  })

  test("a canary has the main Ingress's annotations, and its sessions stay with it", async () => {
    await annotate('trial', 'canary-weight=500', 'permanent-redirect=http://no/')
    await annotate('main', 'affinity=cookie', 'upstream-vhost=inner')
    const first = await it.get('split', { 'x-try': 'yes' })
    expect([first.backend, first.text]).toEqual(['green', expect.stringContaining('\thost=inner')])
    expect(await backends('split', { cookie: first.headers['set-cookie'].split(';')[0] })).toBe('green')
  })

  test('a canary without endpoints gets no requests, and does not stand in for a main backend without', async () => {
    await clear()
    await it.ingress('main', 'a/*=blue:80')
    await it.ingress('trial', 'a/*=empty:80', { canary: true, 'canary-weight': 100 })
    expect(await backends('a')).toBe('blue')
    await clear()
    await it.ingress('main', 'a/*=empty:80')
    await it.ingress('trial', 'a/*=green:80', { canary: true, 'canary-weight': 100 })
    expect(await status('a')).toBe(503)
    expect(await it.logs()).toContain('Service "default/empty" does not have any active Endpoint.')
    await clear()
  })
})

describe('access', () => {
  test('source lists read the peer, and X-Forwarded-For only with use-forwarded-headers', async () => {
    const office = { 'x-forwarded-for': '10.250.0.7' }
    await it.ingress('office', 'office/*=blue:80', { 'whitelist-source-range': '10.250.0.0/24' })
    await it.ingress('open', 'open/*=blue:80')
    await it.ingress('typo', 'typo/*=blue:80', { 'allowlist-source-range': '10.0.0.0/33' })
    expect([await status('office', office), await status('open'), await status('typo')]).toEqual([403, 200, 503])
    await it.configure({ 'use-forwarded-headers': 'true', 'whitelist-source-range': '10.9.9.9' })
    expect([await status('office', office), await status('open', office)]).toEqual([200, 403])
    await annotate('office', 'denylist-source-range=10.250.0.7')
    expect(await status('office', office)).toBe(403)
    await it.configure({})
  })

  test('basic authentication takes the hashes of htpasswd and openssl, and follows its Secret', async () => {
    await it.ingress('staff', 'staff/*=blue:80', { ...auth, 'auth-realm': 'Staff only' })
    expect((await it.get('staff')).headers['www-authenticate']).toBe('Basic realm="Staff only"')
    for (const each of ['foo:bar', 'ada:x', 'eve:y']) expect(await status('staff', basic(each)), each).toBe(200)
    for (const each of ['foo:x', 'constructor:x']) expect(await status('staff', basic(each)), each).toBe(401)
    expect((await it.get('staff', basic('foo:bar'))).text).not.toContain('authorization')
    await annotate('staff', 'auth-secret=map', 'auth-secret-type=auth-map')
    expect(await status('staff', basic('foo:bar'))).toBe(503)
    expect(await it.sh('kubectl describe ingress staff')).toContain('unexpected error reading secret default/map')
    await it.sh("kubectl create secret generic map --from-literal='bob={PLAIN}z'")
    await it.synced()
    expect(await status('staff', basic('bob:z'))).toBe(200)
    await annotate('staff', 'auth-secret=default/a/b')
    expect(await status('staff')).toBe(503)
  })

  test('limit-connections counts requests in progress, and the read timeout ends them', async () => {
    await it.sh(
      `kubectl run slow --image=mccutchen/go-httpbin --port=8080 --expose; kubectl wait --for=condition=Ready pod/slow`,
    )
    await it.ingress('slow', 'slow/*=slow:8080', { 'limit-connections': 1, 'proxy-read-timeout': 2 })
    const curl = `curl -s -o /dev/null -w '%{http_code} ' -H Host:slow ${it.address}`
    expect(await it.sh(`${curl}/delay/9 & sleep 1; ${curl}/get; wait; ${curl}/get`)).toBe('503 504 200 ')
    expect(await it.logs()).toMatch(
      /\[default-slow-8080\] \[\] (\S+), \1, \1 0, 0, 0 2.000, 2.000, 2.000 504, 504, 504/,
    )
    await annotate('slow', 'proxy-next-upstream=http_503', 'proxy-next-upstream-tries=2')
    await it.get('slow/status/503')
    await it.get('slow/status/503', {}, { method: 'POST' })
    expect(await it.logs()).toMatch(/"GET \/status.* 503, 503 \w+\n.*"POST \/status.*\d 503 \w+\n/)
  })

  test('a timeout of 0 expires at once, and values that nginx rejects fail the Ingress', async () => {
    await annotate('slow', 'proxy-read-timeout=0')
    expect(await status('slow/delay/1')).toBe(504)
    await annotate('slow', 'proxy-read-timeout=-1')
    expect(await status('slow/get')).toBe(503)
    await annotate('slow', 'proxy-read-timeout=9', 'limit-rps=5', 'limit-burst-multiplier=0')
    expect(await status('slow/get')).toBe(503)
    expect(await it.logs()).toMatch(/nginx rejects the proxy-read-timeout[^]*rejects the limit-burst-multiplier/)
  })

  test('the rate limit allows its burst, then answers with the status of the ConfigMap', async () => {
    await it.configure({ 'limit-req-status-code': '429' })
    await it.ingress('rate', 'rate/*=blue:80', { 'limit-rpm': 1, 'limit-burst-multiplier': 2 })
    expect(await repeat(4, () => status('rate'))).toEqual([200, 200, 200, 429])
    await it.configure({})
  })

  test.each([
    ['2k', 2048, 200],
    ['2K', 2049, 413],
    ['0', 1_048_577, 200],
    ['8Mi', 1_048_577, 413],
  ])('proxy-body-size %s answers %i bytes with %i', async (size, bytes, expected) => {
    await annotate('open', `proxy-body-size=${size}`)
    expect(await status('open', {}, { method: 'POST', body: new Uint8Array(bytes) })).toBe(expected)
  })
})

describe('redirects and TLS', () => {
  test('certificates are chosen by host, and every host of an Ingress with TLS is redirected', async () => {
    await it.sh(`openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=shop -days 5 -keyout k -out c
      kubectl create secret tls shop --cert=c --key=k`)
    await it.ingress('tls', 'shop/*=blue:80,tls=shop wrong/*=blue:80,tls=shop lost/*=blue:80,tls=lost plain/*=blue:80')
    const subject = (host: string) =>
      it.sh(`openssl s_client -connect ${it.address}:443 -servername ${host} </dev/null 2>/dev/null | grep ^subject`)
    expect(await subject('shop')).toContain('CN = shop')
    for (const host of ['wrong', 'lost', 'plain']) expect(await subject(host)).toContain('Fake Certificate')
    expect([await location('shop'), await location('plain/a/?b')]).toEqual([
      '308 https://shop',
      '308 https://plain/a/?b',
    ])
    expect((await it.get('https://shop')).headers['strict-transport-security']).toBe(
      'max-age=31536000; includeSubDomains',
    )
    const logs = await it.logs()
    expect(logs).toContain(
      '"default/shop" does not contain a Common Name or Subject Alternative Name for server "wrong"',
    )
    expect(logs).toContain(
      'Error getting SSL certificate "default/lost": local SSL certificate default/lost was not found',
    )
    expect(logs).toContain('SSL certificate for server "shop" is about to expire')
    await annotate('tls', 'ssl-redirect=false')
    expect(await it.get('shop')).toMatchObject({
      status: 200,
      headers: expect.not.objectContaining({ 'strict-transport-security': expect.anything() }),
    })
  })

  test('force-ssl-redirect, from-to-www-redirect and temporal-redirect', async () => {
    await it.ingress('www', 'www.site/*=blue:80', { 'force-ssl-redirect': true, 'from-to-www-redirect': true })
    expect([await location('site/a'), await location('www.site/a')]).toEqual([
      '308 http://www.site:80/a',
      '308 https://www.site/a',
    ])
    await it.configure({ 'use-forwarded-headers': 'true' })
    expect(await status('www.site', { 'x-forwarded-proto': 'https' })).toBe(200)
    await it.configure({})
    await annotate('www', 'temporal-redirect=http://away/', 'permanent-redirect=http://other/')
    expect(await location('www.site/a')).toBe('302 http://away/')
  })
})

test('cookie affinity keeps a client on one pod', async () => {
  await it.ingress('sticky', 'sticky/app*=blue:80', {
    affinity: 'cookie',
    'session-cookie-name': 'route',
    'session-cookie-max-age': 60,
    // The cookie library takes only `Strict`.
    'session-cookie-samesite': 'strict',
  })
  for (const mode of ['balanced', 'persistent']) {
    await annotate('sticky', `affinity-mode=${mode}`)
    const { pod, headers } = await it.get('sticky/app')
    expect(headers['set-cookie']).toMatch(/^route=\S+\|[\da-f]{32}; Max-Age=60; Path=\/app; HttpOnly$/)
    const later = await repeat(6, () => it.get('sticky/app', { cookie: headers['set-cookie'].split(';')[0] }))
    expect(later.map((each) => [each.pod, each.headers['set-cookie']])).toEqual(Array(6).fill([pod, undefined]))
  }
})

test('CORS answers preflight requests before authentication, and only for its origins', async () => {
  await it.ingress('cors', 'cors/*=blue:80', { ...auth, 'enable-cors': true, 'cors-allow-origin': 'https://*.a.test' })
  const preflight = (origin: string) => it.get('cors', { origin }, { method: 'OPTIONS' })
  expect(await preflight('https://x.a.test')).toMatchObject({
    status: 204,
    headers: { 'access-control-allow-origin': 'https://x.a.test', 'access-control-max-age': '1728000' },
  })
  for (const origin of ['https://b.test', 'https://x.y.a.test']) expect((await preflight(origin)).status).toBe(401)
  // An invalid list allows every origin, as upstream.
  await annotate('cors', 'cors-allow-origin=https://a.test/')
  expect((await preflight('https://b.test')).headers['access-control-allow-origin']).toBe('*')
})

test('the oldest Ingress keeps a path, and a wildcard matches one label', async () => {
  await it.ingress('old', '*.wild/*=blue:8080')
  await it.ingress('new', '*.wild/*=green:80')
  expect([await backends('a.wild', {}, 1), await status('a.b.wild')]).toEqual(['blue', 404])
})

describe('what is not simulated', () => {
  test('kubectl warns, and tells a misspelt name from a real one', async () => {
    const printed = await it.ingress('odd', 'odd/*=blue:80', {
      'proxy-buffer-size': '8k',
      'rewrite-taget': '/',
      'enable-modsecurity': false,
    })
    expect(printed.match(/^Warning.*/gm)).toEqual([
      `Warning: orrery: ingress-nginx has no annotation ${prefix}/rewrite-taget, and ignores it; did you mean ${prefix}/rewrite-target?`,
      `Warning: orrery: the annotation ${prefix}/proxy-buffer-size is not simulated: ingress-nginx ignores it`,
    ])
    expect(await status('odd')).toBe(200)
    expect(await it.configure({ 'use-gzip': 'true' })).toContain('ConfigMap key use-gzip is not simulated')
  })

  test('protection that is not simulated fails its requests', async () => {
    await it.ingress('outer', 'odd/admin*=blue:80', { 'auth-url': 'http://auth.default.svc/' })
    expect([await status('odd/admin'), await status('odd')]).toEqual([503, 200])
    await annotate('outer', 'auth-tls-secret=default/ca')
    expect(await status('odd')).toBe(503)
    await annotate('open', 'configuration-snippet=deny all;')
    await it.ingress('snippet', 'snippet/*=blue:80', { 'server-snippet': 'deny all;' })
    expect([await status('open'), await status('snippet')]).toEqual([503, 404])
    expect(await it.logs()).toContain('annotation group ServerSnippet contains risky annotation')
    await it.configure({ 'global-auth-url': 'http://auth.default.svc/' })
    expect(await status('a.wild')).toBe(503)
    await it.configure({})
  })
})

test('default backends: of the annotation, the Ingress and the flag', async () => {
  await clear()
  await it.ingress('spare', 'spare/down*=empty:80', { 'default-backend': 'green' }, '--default-backend=blue:80')
  expect((await it.get('spare/down')).text).toMatch(/Hostname: green[^]*x-code=503[^]*x-service-name=empty/)
  expect([await backends('spare/else', {}, 1), await status('other')]).toEqual(['blue', 404])
  const flags = [
    '--default-backend-service=default/green',
    '--default-ssl-certificate=default/shop',
    '--enable-metrics',
  ]
  const patch = flags.map((value) => ({ op: 'add', path: '/spec/template/spec/containers/0/args/-', value }))
  await it.sh(`kubectl -n ingress-nginx patch deployment ingress-nginx-controller --type=json -p '${JSON.stringify(patch)}'
    kubectl -n ingress-nginx rollout status deployment/ingress-nginx-controller; sleep 5`)
  expect(await backends('other', {}, 1)).toBe('green')
  expect(await it.get('other/healthz')).toMatchObject({ status: 200, text: '' })
  expect(await it.sh(`curl -s --cacert c --resolve shop:443:${it.address} https://shop`)).toContain('Hostname: green')
  expect(await it.logs()).toContain('flag --enable-metrics is not simulated')
})

test('custom error pages replace the statuses of the ConfigMap, or of the annotation', async () => {
  await it.sh(`kubectl run errors --image=registry.k8s.io/ingress-nginx/custom-error-pages:v1.2.9 --port=8080 --expose
    kubectl run lost --image=registry.k8s.io/defaultbackend-amd64:1.5 --port=8080 --expose
    kubectl wait --for=condition=Ready pod/errors pod/lost`)
  await it.ingress('pages', 'pages/down*=empty:80 pages/*=lost:8080', auth)
  const page = async (url: string, headers = {}) => {
    const { status, text } = await it.get(url, { ...basic('ada:x'), ...headers })
    return `${status} ${text}`
  }
  expect(await page('pages')).toBe('404 default backend - 404')
  expect(await it.configure({ 'custom-http-errors': '404,503' })).not.toContain('Warning')
  expect(await page('pages/down/a?b')).toMatch(
    /^200 [^]*Hostname: green[^]*real path=\/\?b\n[^]*x-code=503[^]*x-ingress-name=pages[^]*x-original-uri=\/down\/a\?b/,
  )
  await annotate('pages', 'custom-http-errors=401, 404', 'default-backend=errors')
  expect(await page('pages', { accept: 'application/json' })).toMatch(/^404 { "message": /)
  expect(await it.logs()).toMatch(/\[custom-default-backend-default-errors\] \[\] \S+ : \S+ 21 : 63 .* 404 : 404 /)
  expect(await it.get('pages')).toMatchObject({
    status: 401,
    text: '4xx html',
    headers: { 'www-authenticate': 'Basic realm=""' },
  })
  await it.configure({})
  await annotate('pages', 'disable-proxy-intercept-errors=true')
  expect([await page('pages'), (await it.get('pages')).text]).toEqual(['404 default backend - 404', '4xx html'])
})

test('a ConfigMap key that could protect the default backend fails it too', async () => {
  await it.configure({ 'block-user-agents': '~*curl' })
  expect(await status('other')).toBe(503)
})
