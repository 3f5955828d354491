import { createPrivateKey, X509Certificate } from 'node:crypto'
import { expect, test } from 'vitest'
import type { Manifest } from './kinds.ts'
import { planCopy } from './plan.ts'

const object = (kind: string, name: string, fields: object = {}, metadata: object = {}): Manifest => ({
  apiVersion: 'v1',
  kind,
  metadata: { name, uid: name, ...metadata },
  ...fields,
})
const plan = (...objects: Manifest[]) => planCopy('shop', { objects, skipped: [] })

test('no Secret value or earlier manifest is kept, and typed Secrets stay usable', () => {
  const annotations = { 'kubectl.kubernetes.io/last-applied-configuration': 'REAL-VALUE' }
  const result = plan(
    object(
      'Secret',
      'tls',
      { data: { 'tls.crt': 'REAL-VALUE', 'tls.key': 'REAL-VALUE' } },
      { annotations: { ...annotations, backup: 'REAL-VALUE' } },
    ),
    object('ConfigMap', 'settings', {}, { annotations: { ...annotations, team: 'a' } }),
    object('Secret', 'token', { type: 'kubernetes.io/service-account-token' }),
    object('ConfigMap', 'release', { data: { release: 'REAL-VALUE' } }, { labels: { owner: 'helm' } }),
  )
  expect(JSON.stringify(result)).not.toContain('REAL-VALUE')
  const [certificate, key] = Object.values(result.objects[0]!.data as Record<string, string>).map(atob)
  expect(new X509Certificate(certificate!).checkPrivateKey(createPrivateKey(key!))).toBe(true)
  expect(result.objects[1]!.metadata.annotations).toEqual({ team: 'a' })
  expect(result.skipped.map(({ subject }) => subject)).toEqual(['Secret/token', 'ConfigMap/release'])
})

test('passwords outside Secrets get the same value as the Secret, even if it cannot be listed', () => {
  const settings = (password: string) => ({ data: { URL: `postgres://app:${password}@db/app` } })
  const env = [{ name: 'A', valueFrom: { secretKeyRef: { name: 'db', key: 'password' } } }]
  const objects = [
    object('ConfigMap', 'web', settings('heron-27')),
    object('Pod', 'a', { spec: { containers: [{ image: 'nginx', env }] } }),
  ]
  for (const result of [
    plan(object('Secret', 'db', { data: { password: btoa('heron-27') } }), ...objects),
    planCopy('shop', { objects, skipped: [{ subject: 'Secret', reason: '' }] }),
  ]) {
    expect(result.objects).toMatchObject([{ data: { password: btoa('placeholder') } }, settings('placeholder'), {}])
    expect(result.changed).toContainEqual({ subject: 'ConfigMap/web', reason: 'Left out the real value of data.URL' })
  }
})

test("an operator's workload is copied, and its pods are left to the lab", () => {
  const ownedBy = (kind: string, uid: string) => ({ ownerReferences: [{ kind, uid, controller: true }] })
  expect(
    plan(
      object('StatefulSet', 'db', {}, ownedBy('Database', 'x')),
      object('Pod', 'db-0', {}, ownedBy('StatefulSet', 'db')),
    ),
  ).toMatchObject({
    changed: [{ subject: 'StatefulSet/db', reason: 'No longer owned by its Database' }],
    skipped: [{ subject: 'Pod/db-0', reason: 'Left to its controller' }],
  })
})

test('only unknown images become placeholders', () => {
  const containers = ['nginx', 'nginx:company-build', 'registry.example/web:1'].map((image) => ({ image }))
  expect(plan(object('Pod', 'a', { spec: { containers } })).images.map(({ name }) => name)).toEqual([
    'placeholder.invalid/library/nginx',
    'registry.example/web',
  ])
})

test('Secrets that cannot be listed are made from the references to them', () => {
  const env = [{ valueFrom: { secretKeyRef: { name: 'db', key: 'password' } } }]
  const objects = [object('Pod', 'a', { spec: { containers: [{ image: 'nginx', env }] } })]
  expect(plan(...objects).objects).toHaveLength(1)
  expect(planCopy('shop', { objects, skipped: [{ subject: 'Secret', reason: '' }] }).objects[0]).toMatchObject({
    metadata: { name: 'db' },
    data: { password: btoa('placeholder') },
  })
})
