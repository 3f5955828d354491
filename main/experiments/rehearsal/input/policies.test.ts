import { expect, test } from 'vitest'
import type { RehearsalObject } from '../../../../preload/contract/rehearsal.ts'
import { bareApp } from '../testing/app.ts'
import { coverageOf } from './coverage.ts'

const policy = (spec: object, namespace?: string): RehearsalObject => ({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name: 'rules', ...(namespace && { namespace }) },
  spec: { podSelector: {}, ...spec },
})
const allowing = (...ports: object[]): RehearsalObject => policy({ ingress: [{ ports }] })
const web = bareApp('web', { container: { ports: [{ name: 'http', containerPort: 8080 }] } })
const gapOf = (...objects: RehearsalObject[]) => coverageOf([...web, ...objects], 'default')[0]!.gap

test.each([
  ['denies all', policy({ policyTypes: ['Ingress'] })],
  ['has only egress rules, and no types', policy({ policyTypes: [], egress: [{}] })],
  ["allows the Service's port instead of the pod's", allowing({ port: 80 })],
  ['allows another protocol', allowing({ port: 8080, protocol: 'UDP' })],
  ['allows another name', allowing({ port: 'metrics' })],
])('a port is a dead end behind a policy that %s', (_, closing) => {
  expect(gapOf(closing)).toMatchObject({ type: 'dead-end', reason: expect.stringContaining('NetworkPolicy rules') })
  expect(gapOf(closing, allowing({ port: 8080 }))).toBeUndefined()
})

test.each([
  ['allows some clients', policy({ ingress: [{ from: [{ podSelector: { matchLabels: { app: 'shop' } } }] }] })],
  ['allows it by name', allowing({ port: 'http' })],
  ['allows a range', allowing({ port: 8000, endPort: 9000 })],
  ['has a null rule', policy({ podSelector: null, ingress: [null] })],
  ['limits only egress', policy({ policyTypes: ['Egress'] })],
  ['selects other pods', policy({ podSelector: { matchLabels: { app: 'db' } } })],
  ['is in another namespace', policy({}, 'other')],
])('a port is measured behind a policy that %s', (_, open) => expect(gapOf(open)).toBeUndefined())

test('a port that is closed for only some of its pods is not tested', () => {
  const [canary] = JSON.parse(JSON.stringify(web).replaceAll('{"app":"web"}', '{"app":"web","track":"canary"}'))
  canary.metadata.name = 'canary'
  expect(gapOf(canary, policy({ podSelector: { matchLabels: { track: 'canary' } } }))?.type).toBe('unknown')
})
