import { expect, test } from 'vitest'
import { allowedHeaders, checkRequest } from './policy.ts'

const pod = '/api/v1/namespaces/shop/pods/web'

test.each(['POST', 'PUT', 'PATCH', 'DELETE'] as const)('%s needs the opt-in, even as a dry run', (method) => {
  const request = { method, path: `${pod}?dryRun=All` }
  expect(() => checkRequest(request, false)).toThrow('read-only')
  expect(checkRequest(request, true)).toMatchObject({ namespace: 'shop', resource: 'pods', name: 'web' })
})

test.each([
  ...[
    '/exec?command=ls',
    '/attach',
    '/portforward',
    '/proxy',
    '/proxy/log',
    '/%65xec',
    '%2Fexec',
    '%252Fexec',
    '//exec',
    '/exec/',
    '/log/../exec',
    '\\exec',
    '#/exec',
    ' HTTP/1.1\r\n',
    '%',
  ].map((end) => pod + end),
  '/api/v1/nodes/a/proxy',
  '/api/v1/namespaces/log/services/status/proxy',
  '/api/v1/proxy/nodes',
  '/api/v1/watch/secrets',
  '/api/v1/%73ecrets',
  '/api/v1/namespaces/%73hop/secrets',
  '/api/v1/pods/%2e%2e',
  '/openapi/v3/../../logs',
  '/api/v1/namespaces/shop/serviceaccounts/default/token',
  '/apis/vm.example/v1/namespaces/shop/machines/a/console',
  '/debug/pprof/profile',
  '//api/v1/pods',
  'api/v1/pods',
  '',
])('%j is refused with and without the opt-in', (path) => {
  expect(() => checkRequest({ method: 'GET', path }, false)).toThrow('a real cluster')
  expect(() => checkRequest({ method: 'POST', path }, true)).toThrow('a real cluster')
})

test.each([
  ['/api/v1/namespaces/proxy/pods/exec/log?follow=true', 'pods'],
  ['/api/v1/namespaces/exec', 'namespaces'],
  ['/apis/rbac.authorization.k8s.io/v1/clusterroles/system%3Anode', 'clusterroles'],
  ['/openapi/v3/apis/apps/v1', undefined],
])('%s is a read', (path, resource) => {
  expect(checkRequest({ method: 'GET', path }, false)?.resource).toBe(resource)
})

test('Secrets cannot be edited, and only JSON can be asked for', () => {
  expect(() => checkRequest({ method: 'PATCH', path: '/api/v1/namespaces/a/secrets/b' }, true)).toThrow('hidden')
  expect(allowedHeaders({ accept: 'application/yaml', upgrade: 'websocket', 'impersonate-user': 'a' })).toEqual({
    accept: 'application/json, */*',
  })
})
