import { describe, expect, test } from 'vitest'
import type { Ingress } from '../../api/generated/types.ts'
import { overlap } from './admission.ts'
import { isServedIngress, rewritten, routeOf, routeTable } from './routes.ts'

const service = (name: string): { service: { name: string; port: { number: number } } } => ({
  service: { name, port: { number: 80 } },
})
const path = (at: string, pathType: string, to: string): object => ({ path: at, pathType, backend: service(to) })
const ingress = (
  name: string,
  spec: object,
  annotations: Record<string, string> = {},
  created = '2026-01-01T00:00:00Z',
): Ingress =>
  ({
    apiVersion: 'networking.k8s.io/v1',
    kind: 'Ingress',
    metadata: { name, namespace: 'default', annotations, creationTimestamp: created },
    spec,
  }) as Ingress

const rules = (host: string | undefined, ...paths: object[]): object => ({
  rules: [{ ...(host === undefined ? {} : { host }), http: { paths } }],
})

describe('Ingress routes', () => {
  const table = routeTable([
    ingress('all', rules(undefined, path('/', 'Prefix', 'anybody'))),
    ingress(
      'foo',
      rules(
        'foo.example.com',
        path('/', 'Prefix', 'root'),
        path('/aaa', 'Prefix', 'a'),
        path('/aaa/bbb', 'Prefix', 'ab'),
        path('/only', 'Exact', 'exact'),
        path('/txt', 'ImplementationSpecific', 'text'),
      ),
    ),
    ingress('wild', rules('*.wild.example.com', path('/', 'Prefix', 'wild'))),
    ingress('narrow', { ...rules('narrow.example.com', path('/here', 'Prefix', 'here')) }),
    ingress('fallback', {
      ...rules('fall.example.com', path('/here', 'Prefix', 'here')),
      defaultBackend: service('back'),
    }),
  ])
  const cases: [host: string, path: string, to: string | undefined][] = [
    ['foo.example.com', '/', 'root'],
    ['foo.example.com:30080', '/aaa', 'a'],
    ['FOO.example.com', '/aaa/ccc', 'a'],
    ['foo.example.com', '/aaab', 'root'],
    ['foo.example.com', '/aaa/bbb/c', 'ab'],
    ['foo.example.com', '/only', 'exact'],
    ['foo.example.com', '/only/', 'root'],
    ['foo.example.com', '/txtual', 'text'],
    ['a.wild.example.com', '/x', 'wild'],
    ['a.b.wild.example.com', '/x', 'anybody'],
    ['wild.example.com', '/x', 'anybody'],
    ['elsewhere', '/', 'anybody'],
    ['narrow.example.com', '/there', undefined],
    ['fall.example.com', '/there', 'back'],
  ]
  for (const [host, at, to] of cases)
    test(`${host}${at} is routed to ${to ?? 'no backend'}`, () =>
      expect(routeOf(table, host, at)?.backend?.name).toBe(to))

  test('the oldest Ingress wins a duplicate path', () => {
    const contested = routeTable([
      ingress('new', rules('h', path('/', 'Prefix', 'new')), {}, '2026-02-01T00:00:00Z'),
      ingress('old', rules('h', path('/', 'Prefix', 'old'))),
    ])
    expect(routeOf(contested, 'h', '/')?.backend?.name).toBe('old')
  })

  test('paths are rewritten by the rewrite-target annotation', () => {
    const made = routeTable([
      ingress('r', rules('h', path('/something(/|$)(.*)', 'ImplementationSpecific', 'web')), {
        'nginx.ingress.kubernetes.io/rewrite-target': '/$2',
      }),
    ])
    const route = routeOf(made, 'h', '/something/new')!
    expect([rewritten(route, '/something/new'), rewritten(route, '/something')]).toEqual(['/new', '/'])
    expect(rewritten({ ...route, rewrite: '/' }, '/x')).toBe('/')
  })

  test("an Ingress's class comes from ingressClassName or the legacy annotation, or is unset", () => {
    const nginx = {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'IngressClass',
      metadata: { name: 'web' },
      spec: { controller: 'k8s.io/ingress-nginx' },
    }
    const served = (each: Ingress, withoutClass = false): boolean =>
      isServedIngress(each, [nginx], 'k8s.io/ingress-nginx', 'nginx', withoutClass)
    expect([
      served(ingress('a', { ingressClassName: 'web' })),
      served(ingress('b', { ingressClassName: 'other' })),
      served(ingress('c', {}, { 'kubernetes.io/ingress.class': 'nginx' })),
      served(ingress('d', {})),
      served(ingress('d', {}), true),
    ]).toEqual([true, false, true, false, true])
  })
})

test('the webhook rejects a duplicate path, unless one Ingress is a canary', () => {
  const first = ingress('first', rules('h', path('/', 'Prefix', 'a'), path('/x', 'Prefix', 'a')))
  const second = (spec: object, annotations = {}): string | undefined =>
    overlap(ingress('second', spec, annotations), [first])
  expect(second(rules('h', path('/x', 'Exact', 'b')))).toBe(
    'host "h" and path "/x" is already defined in ingress default/first',
  )
  expect(second(rules('h', path('/y', 'Exact', 'b')))).toBeUndefined()
  expect(second(rules(undefined, path('/', 'Exact', 'b')))).toBeUndefined()
  expect(second(rules('h', path('/x', 'Exact', 'b')), { 'nginx.ingress.kubernetes.io/canary': 'true' })).toBeUndefined()
  expect(overlap(first, [first])).toBeUndefined()
})
