import { beforeAll, describe, expect, test } from 'vitest'
import { parseAllDocuments } from 'yaml'
import { runInSequence } from '../../support/sequence.ts'
import { adminShell, apply, sample } from '../support/admin-shell.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'

let lab: SimulatedLab
let address: string
const { ok, fails, eventually } = adminShell(() => lab)
const object = (kind: string, name: string, spec: string, namespace = 'default') =>
  apply(
    `apiVersion: gateway.networking.k8s.io/v1\nkind: ${kind}\n` +
      `metadata: {name: ${name}, namespace: ${namespace}}\nspec: {${spec}}`,
  ) + 'sleep 3\n'
const route = (name: string, rules: string, namespace?: string) =>
  object(
    'HTTPRoute',
    name,
    `parentRefs: [{name: web, namespace: default}], hostnames: [${name}.test], rules: [${rules}]`,
    namespace,
  )
const to = (name: string) => `backendRefs: [{name: ${name}, port: 80}]`
const curl = (host: string, rest = '/') => `curl -sS -H 'Host: ${host}' ${address}${rest}`
const code = (host: string, path = '/') => ok(curl(host, `${path} -o /dev/null -w '%{http_code}'`))
const reasons = (target: string) => ok(`kubectl get ${target} -o 'jsonpath={.status..reason}'`)
const messages = (target: string) => ok(`kubectl get ${target} -o 'jsonpath={.status..message}'`)
const notes = () => lab.cluster.kernel.notes.list().entries.map(({ feature }) => feature)
const basic = 'backendRefs: [{name: basic, port: 3000}]'

runInSequence()

describe('the Gateway API add-on', () => {
  beforeAll(async () => {
    lab = await bootedLab({ workers: 0 })
    await ok(apply(sample('gateway-api.yaml')) + apply(sample('gateway-example.yaml')))
    await ok(`for n in a b; do
      kubectl run $n --image=hashicorp/http-echo --expose --port=80 -- -listen=:80 -text=$n; done
      kubectl run echo --image=traefik/whoami --expose --port=80
      kubectl run basic --image=registry.k8s.io/gateway-api/echo-basic:v1.5.1 --expose --port=3000
      kubectl wait --for=condition=Ready pods --all --timeout=1m
      kubectl -n gateway-system rollout status deployment/gateway-controller --timeout=1m
      kubectl wait --for=condition=Programmed gateway/web`)
    address = await ok("kubectl get gateway web -o 'jsonpath={.status.addresses[0].value}'")
    await ok(
      route(
        'shop',
        `{${to('a')}},
      {matches: [{headers: [{name: X-Canary, value: "yes"}]}, {path: {value: /api}}, {method: POST},
        {queryParams: [{name: v, value: "2"}]}], ${to('b')}},
      {matches: [{path: {type: Exact, value: /api/old}}], ${to('a')}}`,
      ),
    )
  }, 120_000)

  test.each([
    ['/', 'a'],
    ['/api', 'b'],
    ['/api/items', 'b'],
    ['/apis', 'a'],
    ['/api/old', 'a'],
    ['/api/old/1', 'b'],
    ['/ -H x-canary:yes', 'b'],
    ['/ -H x-canary:no', 'a'],
    ['/api/old -H x-canary:yes', 'a'],
    ['/ -X POST', 'b'],
    ['/?v=2', 'b'],
    ['/?v=3', 'a'],
  ])('%s reaches %s', async (request, backend) => expect(await ok(curl('shop.test', request))).toBe(backend))

  test('an exact hostname wins over a wildcard, and others get 404', async () => {
    expect(await code('x.y.test')).toBe('404')
    await ok(object('HTTPRoute', 'any', `parentRefs: [{name: web}], hostnames: ["*.test"], rules: [{${to('b')}}]`))
    expect(await ok(`${curl('x.y.test')}; ${curl('SHOP.test:80')}`)).toBe('b\na')
    await ok('kubectl delete httproute any')
  })

  test('weights split the requests', async () => {
    await ok(
      route(
        'split',
        '{backendRefs: [{name: a, port: 80, weight: 4}, {name: b, port: 80}, {name: echo, port: 80, weight: 0}]}',
      ),
    )
    expect(await ok(`for i in $(seq 10); do ${curl('split.test')}; done | sort | tr -d '\\n'`)).toBe('aaaaaaaabb')
  })

  test('filters rewrite, redirect and change headers', async () => {
    await ok(
      route(
        'filter',
        `{filters: [{type: RequestRedirect, requestRedirect: {scheme: https}}]},
      {matches: [{path: {value: /old}}], ${to('echo')}, filters: [
        {type: URLRewrite, urlRewrite: {path: {type: ReplacePrefixMatch, replacePrefixMatch: /}}},
        {type: RequestHeaderModifier, requestHeaderModifier: {add: [{name: X-In, value: one}]}},
        {type: ResponseHeaderModifier, responseHeaderModifier: {set: [{name: X-Out, value: two}]}}]}`,
      ),
    )
    expect(await ok(curl('filter.test', '/old/x?y -i'))).toMatch(/x-out: two.*GET \/x\?y .*x-in: one/is)
    expect(await ok(curl('filter.test', '/z -i'))).toMatch(/302.*https:\/\/filter.test\/z/s)
  })

  test('a missing Service gives 500, and one without endpoints 503', async () => {
    expect(await reasons('httproute/www')).toBe('Accepted BackendNotFound')
    expect(await code('www.example.com')).toBe('500')
    await ok(`${apply(sample('nginx-service.yaml'))}sleep 1`)
    expect(await code('www.example.com')).toBe('503')
  })

  test.each([
    ['{retry: {attempts: 2}}', 'unknown field "spec.rules[0].retry"'],
    ['{filters: [{type: URLRewrite}]}', 'the field that its type names'],
    ['{matches: [{path: {value: api}}]}', "must start with '/'"],
    ['{matches: [{path: {value: /a/../b}}]}', "the segments '.' and '..'"],
    ['{backendRefs: [{name: a}]}', 'needs a port'],
    ['{timeouts: {request: 1s, backendRequest: 2s}}', 'cannot be longer'],
    [`{filters: [{type: RequestRedirect, requestRedirect: {}}], ${to('a')}}`, 'cannot have backendRefs'],
  ])('the CRD refuses %s', async (rule, message) => expect(await fails(route('bad', rule))).toContain(message))

  test('the CRDs describe every field', () => {
    const missing = []
    const visit = (schema, path) => {
      for (const [name, field] of Object.entries(schema.properties ?? schema.items?.properties ?? {})) {
        if (!field.description) missing.push(`${path}.${name}`)
        visit(field, `${path}.${name}`)
      }
    }
    const crds = parseAllDocuments(sample('gateway-api.yaml'))
      .map((document) => document.toJS())
      .filter(({ kind }) => kind === 'CustomResourceDefinition')
    for (const { spec } of crds) visit(spec.versions[0].schema.openAPIV3Schema, spec.names.kind)
    expect([crds.length, missing]).toEqual([10, []])
  })

  test('regular expressions match whole values, and rank between exact paths and prefixes', async () => {
    await ok(
      route(
        'regex',
        `{matches: [{path: {value: /items}}, {path: {type: Exact, value: /items/7}}], ${to('a')}},
      {matches: [{path: {type: RegularExpression, value: "/items/[0-9]+"}},
        {headers: [{type: RegularExpression, name: v, value: "2|3"}]}], ${to('b')}},
      {matches: [{path: {type: RegularExpression, value: "(?=x)"}}], ${to('b')}}`,
      ),
    )
    const requests = ['/items/12', '/items/12x', '/items/7', '/ -H v:3', '/ -H v:33']
    expect((await ok(requests.map((each) => curl('regex.test', each)).join(';'))).split('\n')).toEqual([
      ...'baab',
      'No HTTPRoute matches this request',
    ])
    expect(await messages('httproute/regex')).toContain('Dropped Rule spec.rules[2]: "(?=x)" is not an RE2')
  })

  test('timeouts give 504, and 0s is no limit', async () => {
    const rule = (path, timeouts) => `{matches: [{path: {value: ${path}}}], timeouts: {${timeouts}}, ${basic}}`
    await ok(
      route('slow', [rule('/a', 'request: 1s'), rule('/b', 'backendRequest: 1s'), rule('/c', 'request: 0s')].join()),
    )
    const paths = ['/a?delay=500ms', '/a?delay=2s', '/b?delay=2s', '/c?delay=40s']
    const codes = []
    for (const path of paths) codes.push(await code('slow.test', path))
    expect(codes).toEqual(['200', '504', '504', '200'])
  })

  test('a mirror gets all requests, or its share', async () => {
    const rule = (path, share) => `{matches: [{path: {value: ${path}}}], ${to('a')},
      filters: [{type: RequestMirror, requestMirror: {backendRef: {name: basic, port: 3000}, ${share}}}]}`
    const shares = { all: '', none: 'percent: 0', half: 'fraction: {numerator: 1, denominator: 2}' }
    await ok(
      route(
        'mirror',
        Object.entries(shares)
          .map(([path, share]) => rule(`/${path}`, share))
          .join(),
      ),
    )
    expect(
      await ok(`for i in $(seq 30); do for p in all none half; do ${curl('mirror.test', '/$p')}; done; done | uniq`),
    ).toBe('a')
    const log = await ok('sleep 1; kubectl logs basic')
    const [all, none, half] = Object.keys(shares).map((path) => log.split(`made to /${path} `).length - 1)
    expect([all, none, half > 5 && half < 25]).toEqual([30, 0, true])
  })

  test("a backend's filters and CORS apply", async () => {
    await ok(
      route(
        'cors',
        `{filters: [{type: CORS, cors: {allowOrigins: ["https://*.app.test"], allowMethods: [PUT]}}],
        backendRefs: [{name: basic, port: 3000, filters: [{type: RequestHeaderModifier,
          requestHeaderModifier: {set: [{name: X-Echo-Set-Header, value: "X-Seen:yes"}]}}]}]}`,
      ),
    )
    const preflight = '/ -i -X OPTIONS -H Access-Control-Request-Method:PUT -H Origin:https://'
    expect(await ok(curl('cors.test', `${preflight}a.app.test`))).toMatch(/204.*allow-methods: PUT/is)
    expect(await ok(curl('cors.test', `${preflight}evil.test`))).not.toMatch(/allow-origin/i)
    expect(await ok(curl('cors.test', '/x -i'))).toMatch(/x-seen: yes.*"path": "\/x"/is)
  })

  test('a rule with an extension filter fails, and no broader rule serves its requests', async () => {
    await ok(
      route(
        'guarded',
        `{${to('a')}}, {matches: [{path: {value: /admin}}], ${to('a')},
        filters: [{type: ExtensionRef, extensionRef: {group: example.com, kind: Auth, name: login}}]}`,
      ),
    )
    expect([await code('guarded.test'), await code('guarded.test', '/admin/x')]).toEqual(['200', '500'])
    expect(await reasons('httproute/guarded')).toBe('Accepted ResolvedRefs UnsupportedValue')
    expect(notes()).toContain('the filter Auth.example.com')
  })

  test('a BackendTLSPolicy fails the requests for its Service, until it is deleted', async () => {
    await ok(
      object(
        'BackendTLSPolicy',
        'b',
        'targetRefs: [{group: "", kind: Service, name: b}], validation: {hostname: b, wellKnownCACertificates: System}',
      ),
    )
    expect([await code('shop.test'), await code('shop.test', '/api')]).toEqual(['200', '500'])
    expect(await messages('backendtlspolicy/b')).toBe('BackendTLSPolicy is not simulated')
    await ok('kubectl delete backendtlspolicy b; sleep 1')
    expect(await code('shop.test', '/api')).toBe('200')
  })

  test.each([
    ...['GRPCRoute', 'TLSRoute', 'TCPRoute', 'UDPRoute'].map((kind) => [
      kind,
      `parentRefs: [{name: web}], rules: [{${to('a')}}]`,
    ]),
    ['ListenerSet', 'parentRef: {name: web}, listeners: [{name: more, port: 81, protocol: HTTP}]'],
  ])('a %s is told that it is not simulated', async (kind, spec) => {
    await ok(object(kind, 'other', spec))
    expect(await messages(`${kind}/other`)).toContain(`${kind} is not simulated`)
    expect(notes()).toContain(kind)
  })

  const http = '{name: http, port: 80, protocol: HTTP}'
  const https = (port) => `{name: https, port: ${port}, protocol: HTTPS, tls: {certificateRefs: [{name: none}]}}`
  test.each([
    [`listeners: [${http}], addresses: [{value: 192.0.2.1}]`, 'UnsupportedAddress Invalid'],
    [
      `listeners: [${http}], infrastructure: {parametersRef: {group: a, kind: B, name: c}}`,
      'InvalidParameters Invalid',
    ],
    [`listeners: [${http}], infrastructure: {labels: {a: "not valid"}}`, 'Accepted NoResources'],
    [`listeners: [${http}, ${https(80)}]`, 'ListenersNotValid Invalid ProtocolConflict'],
    [`listeners: [{name: tcp, port: 9, protocol: TCP}, ${http}]`, 'ListenersNotValid Programmed UnsupportedProtocol'],
    [
      `listeners: [${https(443)}],
        tls: {frontend: {default: {validation: {caCertificateRefs: [{group: "", kind: ConfigMap, name: ca}]}}}}`,
      'ListenersNotValid Invalid UnsupportedValue',
    ],
  ])('a Gateway with %s reports %s', async (spec, expected) => {
    await ok(object('Gateway', 'other', `gatewayClassName: orrery, ${spec}`))
    const found = await reasons('gateway/other')
    await ok('kubectl delete gateway other')
    expect(found).toMatch(new RegExp(`^${expected} `))
  })

  test("infrastructure labels are copied to the Gateway's Service, and removed again", async () => {
    const labelled = (labels) =>
      ok(`kubectl patch gateway web --type=merge -p '{"spec": {"infrastructure": {"labels": ${labels}}}}' >/dev/null
        sleep 1; kubectl -n gateway-system get services -l team=shop -o name`)
    expect(await labelled('{"team": "shop"}')).toContain('gw-web-')
    expect(await labelled('null')).toBe('')
  })

  test('a field of the experimental channel is refused by name', async () => {
    const field = '/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/rules/items/properties/retry'
    await ok(`kubectl patch crd httproutes.gateway.networking.k8s.io --type=json \\
      -p '[{"op": "add", "path": "${field}", "value": {"type": "object"}}]'; sleep 2`)
    await ok(route('retry', `{retry: {}, ${to('a')}}`))
    expect(await reasons('httproute/retry')).toBe('UnsupportedValue ResolvedRefs')
    expect(await ok(curl('retry.test'))).toBe('HTTPRoute spec.rules.retry is not simulated')
  })

  test('a kind is watched again after its CRD was removed and installed', async () => {
    await ok(`kubectl get crd tcproutes.gateway.networking.k8s.io -o json >/tmp/crd.json
      kubectl delete -f /tmp/crd.json; sleep 15; kubectl create -f /tmp/crd.json; sleep 2`)
    await ok(object('TCPRoute', 'again', `parentRefs: [{name: web}], rules: [{${to('a')}}]`) + 'sleep 10')
    expect(await reasons('tcproute/again')).toBe('UnsupportedValue')
  })

  test('another namespace needs allowedRoutes and a ReferenceGrant', async () => {
    await ok(
      `kubectl create namespace team; ` +
        route('team', '{backendRefs: [{name: a, namespace: default, port: 80}]}', 'team'),
    )
    expect(await reasons('httproute/team -n team')).toBe('NotAllowedByListeners RefNotPermitted')
    expect(await code('team.test')).toBe('404')
    await ok(
      object(
        'Gateway',
        'web',
        'gatewayClassName: orrery, listeners: [{name: http, port: 80, protocol: HTTP, ' +
          'allowedRoutes: {namespaces: {from: All}}}]',
      ),
    )
    expect(await code('team.test')).toBe('500')
    await ok(
      object(
        'ReferenceGrant',
        'team',
        'from: [{group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: team}], ' +
          'to: [{group: "", kind: Service}]',
      ),
    )
    expect(await ok(curl('team.test'))).toBe('a')
  })

  test('an HTTPS listener uses its Secret, also after the controller restarts', async () => {
    await ok(
      object(
        'Gateway',
        'web',
        'gatewayClassName: orrery, listeners: [{name: https, port: 443, protocol: HTTPS, ' +
          'tls: {certificateRefs: [{name: tls}]}}]',
      ),
    )
    expect(await reasons('gateway/web')).toContain('InvalidCertificateRef')
    await ok(`openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout /tmp/k -out /tmp/c \\
        -subj /CN=shop.test -addext subjectAltName=DNS:shop.test
      kubectl create secret tls tls --cert /tmp/c --key /tmp/k; kubectl -n gateway-system delete pods --all`)
    await eventually(`curl -sS --cacert /tmp/c --resolve shop.test:443:${address} https://shop.test | grep -x a`)
  })

  test("a deleted Gateway's Service and route status are removed", async () => {
    await ok('kubectl delete gateway web; sleep 3')
    expect(await ok('kubectl -n gateway-system get services -o name')).toBe('')
    expect(await reasons('httproute/shop')).toBe('')
  })
})
