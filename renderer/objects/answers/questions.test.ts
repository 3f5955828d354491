import { beforeAll, expect, it } from 'vitest'
import type { Certificate } from '../../../main/api/machinery/x509/certificate.ts'
import { loadKinds } from '../../shared/api/kinds.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { objectOf, ownedBy, readerOf } from '../../testing/object-reader.ts'
import { findCertificates, validityOf } from './certificate/certificates.ts'
import { pemHeader } from './certificate/sources.ts'
import { cascadeOf } from './deletion/cascade.ts'
import { managedLines } from './managers/managed-lines.ts'
import { rolloutRevisions } from './rollout/revisions.ts'

beforeAll(loadKinds)

function outcome(objects: readonly ApiObject[]): string[][] {
  const { removed, kept } = cascadeOf(objects[0]!, readerOf(objects))
  return [removed, kept].map((all) => all.map(({ object }) => object.metadata.name))
}

it('removes a dependent only with its last owner, and ends on a cycle', () => {
  const owned = (name: string, ...owners: string[]): ApiObject =>
    objectOf('ConfigMap', name, {}, ownedBy(...owners.map((each) => objectOf('ConfigMap', each))))
  expect(
    outcome([
      owned('root', 'child'),
      owned('both', 'root', 'child'),
      owned('child', 'root', 'gone'),
      owned('shared', 'root', 'other'),
      owned('other'),
    ]),
  ).toEqual([['child', 'both'], ['shared']])
})

it.each([
  ['Delete', [['claim', 'volume'], []]],
  ['Retain', [['claim'], ['volume']]],
])("follows a namespace's claim to a volume with the policy %s", (policy, expected) => {
  expect(
    outcome([
      objectOf('Namespace', 'default'),
      objectOf('PersistentVolumeClaim', 'claim', { spec: { volumeName: 'volume' } }),
      objectOf('PersistentVolume', 'volume', {
        spec: { claimRef: { uid: 'claim' }, persistentVolumeReclaimPolicy: policy, hostPath: { path: '/tmp/data' } },
      }),
    ]),
  ).toEqual(expected)
})

it.each([
  ['StatefulSet.apps', 'web-abc'],
  ['DaemonSet.apps', 'abc'],
])("finds the pods of a %s's revisions", (type, label) => {
  const workload = objectOf(type, 'web')
  const hashed = (hash: string): object => ({ ...ownedBy(workload), labels: { 'controller-revision-hash': hash } })
  const reader = readerOf([
    objectOf('ControllerRevision.apps', 'web-abc', { revision: 9 }, hashed('abc')),
    objectOf('ControllerRevision.apps', 'web-def', { revision: 10 }, hashed('def')),
    objectOf('Pod', 'web-0', {}, hashed(label)),
  ])
  expect(rolloutRevisions(workload, reader).map(({ number, pods }) => [number, pods.length])).toEqual([
    [10, 0],
    [9, 1],
  ])
})

it('attributes shared fields, list items and atomic maps, but not defaults', () => {
  const spec = {
    replicas: 1,
    selector: { app: 'web' },
    strategy: { type: 'Recreate' },
    ports: [{ port: 80 }, { port: 81 }],
    args: ['a'],
  }
  const managedFields = [
    { 'f:replicas': {}, 'f:selector': {}, 'f:strategy': {}, 'f:args': {} },
    { 'f:replicas': {}, 'f:ports': { 'k:{"port":81}': { '.': {}, 'f:port': {} } } },
  ].map((fields) => ({ fieldsV1: { 'f:spec': fields } }))
  const found = managedLines(
    objectOf('Widget.example.com', 'a', { spec }, { managedFields }),
    (path) => path[1] === 'selector',
  )
  expect(found.filter(({ value }) => value).map(({ text, managers }) => [text, managers])).toEqual([
    ['  replicas: 1', [0, 1]],
    ['    app: web', [0]],
    ['    type: Recreate', []],
    ['  - port: 80', []],
    ['  - port: 81', [1]],
    ['  - a', [0]],
  ])
})

it.each([
  ['nothing', '', 1],
  ['truncated DER', `${pemHeader}\nMAMwAQ==\n-----END CERTIFICATE-----`, 1],
  ['1 MiB of headers', `${pemHeader}\n`.repeat(37_000), 20],
])('reports %s as unreadable certificates', (_, text, count) => {
  const { found } = findCertificates(objectOf('Secret', 'tls', { data: { 'tls.crt': btoa(text) } }))
  expect(found.map(({ certificate }) => certificate)).toEqual(Array(count).fill(undefined))
})

it.each([
  [0, 'Not valid for another 10s'],
  [15_000, 'Expires in 5s'],
  [50_000, 'Expired 30s ago'],
])('judges a certificate at %i ms', (now, text) => {
  expect(validityOf({ notBefore: 10_000, notAfter: 20_000 } as Certificate, now)).toMatchObject({ text })
})
