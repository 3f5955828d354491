import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { bridge } from '../../shared/bridge/bridge.ts'
import { createDiagnoser } from '../../../main/explain/diagnosis/diagnose.ts'
import { Snapshot } from '../../../main/explain/diagnosis/snapshot.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { overlay } from '../../shared/stores/overlay.ts'
import { disposeLab, show, withLab } from '../../testing/mount.ts'
import { pass } from '../../testing/traffic.ts'
import { useTraffic } from '../../experiments/traffic/store.ts'
import Network from './Network.vue'
import { hasRoutes, curlCommand, exampleFor, outcomeOf, parseHeaders } from './route-request.ts'

const named = (kind, name) => ({ kind, namespace: 'default', name })
const entry = {
  ...{ id: 'in/proxy:80', proxy: 'ingress-nginx', protocol: 'HTTP', port: 80, address: '10.96.0.9' },
  pod: { namespace: 'in', name: 'proxy-1' },
}
const state = {
  entries: [entry, { ...entry, id: 'gw:80', gateway: named('Gateway', 'edge') }],
  routes: [
    { source: named('Ingress', 'shop'), example: { entry: entry.id, host: 'shop.test', path: '/' } },
    { source: named('HTTPRoute', 'blog'), example: { entry: 'gw:80', host: 'blog.test', path: '/posts' } },
  ],
}
const backend = (name, share, rest = {}) => ({
  ...{ service: { namespace: 'default', name, port: 80 }, share, notes: [], endpointCount: 1 },
  endpoints: [{ address: '10.244.1.2:80', pod: `${name}-1` }],
  ...rest,
})
const failure = { status: 503, text: 'Service default/next has no ready endpoints' }
const result = {
  ...{ entry, client: '192.168.0.1', moreOthers: 3 },
  matched: { source: named('Ingress', 'shop'), match: 'shop.test, path prefix /' },
  filters: [{ text: 'sets X-A: <b>1</b> in the request', result: 'applied' }],
  end: { type: 'backends', target: 'shop.test/', backends: [backend('web', 0.8), backend('next', 0.2, { failure })] },
  others: [
    { source: named('Ingress', 'api'), match: 'shop.test, exact path /api', why: 'the path is not exactly /api' },
  ],
}

beforeEach(() => vi.useFakeTimers())
afterEach(() => {
  disposeLab()
  overlay.value = undefined
  vi.useRealTimers()
  document.body.innerHTML = ''
})

async function open(...path) {
  withLab()
  const [call, listen] = [bridge().call.bind(bridge()), bridge().listen.bind(bridge())]
  const asked = []
  vi.spyOn(bridge(), 'call').mockImplementation(async (name, argument) => {
    if (name !== 'routing.test') return call(name, argument)
    asked.push(argument)
    if (argument.path === 'x') throw new Error('The path must start with /.')
    return result
  })
  vi.spyOn(bridge(), 'listen').mockImplementation((name, argument, onEvent, onEnd) => {
    if (name !== 'routing.state') return listen(name, argument, onEvent, onEnd)
    queueMicrotask(() => onEvent(state))
    return () => {}
  })
  useNavigation().go('network', ...path)
  const view = show(Network)
  await pass()
  const field = (label) =>
    view
      .findAll('form label')
      .find((each) => each.text().startsWith(label))
      .get('.field')
  const click = (text) =>
    view
      .findAll('button')
      .find((each) => each.text() === text)
      .trigger('click')
  return { view, asked, field, click }
}

it('tests the first route, and shows the rule, the shares and why others do not match', async () => {
  const { view, asked, click } = await open('routes')
  expect(asked.at(-1)).toEqual({ host: 'shop.test', path: '/', method: 'GET', headers: {} })
  expect(view.get('.outcome').text()).toBe(
    'The request goes to Service web (80%) or next (20%), and 20% of such requests fail.',
  )
  expect(view.get('[aria-label=Steps]').text()).toContain('Sets X-A: <b>1</b> in the request')
  expect(view.findAll('.backend').map((each) => each.text())).toEqual([
    expect.stringMatching(/^80%.*default\/web.*1 ready endpoint:\s*web-1$/),
    expect.stringMatching(/^20%.*Fails with 503/),
  ])
  expect(view.get('.others').text()).toMatch(/default\/api.*The path is not exactly \/api.*3 more/)
  await click('Send traffic')
  expect(useTraffic().draft).toEqual({ target: named('Ingress', 'shop'), host: 'shop.test', path: '/' })
  view.unmount()
})

it('tests again as the request is typed, and says what is wrong with it', async () => {
  const { view, asked, field } = await open('routes', 'Gateway', 'default', 'edge')
  await field('Method').setValue('POST')
  await field('Headers').setValue('X-Canary: yes')
  await field('Client').setValue('10.0.0.1')
  await pass()
  expect(asked.at(-1)).toEqual({
    ...{ entry: 'gw:80', host: 'blog.test', path: '/posts', method: 'POST', client: '10.0.0.1' },
    headers: { 'x-canary': 'yes' },
  })
  await field('Path').setValue('x')
  await pass()
  expect(view.text()).toContain('The path must start with /.')
  await field('Headers').setValue('canary')
  await pass()
  expect(view.text()).toContain('as Name: value')
  view.unmount()
})

it('sends traffic to a Service in one click, and offers the test for routes only', async () => {
  const { view, click } = await open()
  await click('Send traffic')
  expect(bridge().call).toHaveBeenCalledWith('traffic.start', {
    target: expect.objectContaining({ kind: 'Service' }),
    rate: 10,
  })
  expect(hasRoutes({ group: 'networking.istio.io', ...named('Gateway', 'x') })).toBe(false)
  expect(hasRoutes({ group: 'networking.k8s.io', ...named('Ingress', 'x') })).toBe(true)
  view.unmount()
})

it('words outcomes, reads headers and quotes the curl command', () => {
  const sentence = (end) => outcomeOf({ end }).sentence
  expect(sentence({ type: 'answer', status: 308, location: 'https://a/' })).toBe(
    'The proxy redirects with 308 to https://a/',
  )
  expect(sentence({ type: 'backends', backends: [backend('web', 0), backend('next', 1, { failure })] })).toContain(
    'answers 503',
  )
  expect(parseHeaders('Cookie: a=1\r\n\r\ncookie: b=2\nX: y:z')).toEqual({ cookie: 'a=1; b=2', x: 'y:z' })
  expect(exampleFor(state, named('Ingress', 'gone'))).toBeUndefined()
  const request = { host: 'a.test', path: '/?a&b', method: 'PUT', headers: { x: '$(id)' } }
  expect(curlCommand(request, { ...entry, protocol: 'HTTPS', port: 8443 })).toBe(
    "curl -i -k -X PUT --resolve a.test:8443:10.96.0.9 -H 'x: $(id)' 'https://a.test:8443/?a&b'",
  )
})

it("diagnoses a route from its proxy's table, then from its status", () => {
  const conditions = [{ type: 'Accepted', status: 'False', reason: 'NotAllowedByListeners' }]
  const route = {
    ...{ apiVersion: 'gateway.networking.k8s.io/v1', kind: 'HTTPRoute', metadata: { name: 'blog' } },
    status: { parents: [{ parentRef: { name: 'edge' }, conditions }] },
  }
  const diagnose = (object, refusal) =>
    createDiagnoser(
      new Snapshot(() => [], Date.now, {
        routes: () => [{ source: { kind: object.kind, ...object.metadata }, refusal }],
      }),
    )(object)
  const refusal = { reason: 'Middleware default/auth is not simulated', notSimulated: true, proxy: 'Traefik' }
  expect(diagnose(route).reason).toBe('NotAllowedByListeners')
  for (const object of [route, { apiVersion: 'networking.k8s.io/v1', kind: 'Ingress', metadata: { name: 'shop' } }])
    expect(diagnose(object, refusal)).toMatchObject({
      reason: 'Not simulated',
      cause: expect.stringContaining(refusal.reason),
    })
})
