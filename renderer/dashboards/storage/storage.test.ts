import { describe, expect, it } from 'vitest'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { claimRows, volumeLocation, type StorageObjects } from './claims.ts'

const object = (kind: string, name: string, rest: object = {}): ApiObject => ({
  apiVersion: 'v1',
  kind,
  metadata: { name, namespace: 'default' },
  ...rest,
})
const nothing: StorageObjects = { claims: [], volumes: [], classes: [], attachments: [], pods: [] }

describe('claims', () => {
  it('are joined with their class, volume, attachments and mounting containers', () => {
    const [row] = claimRows({
      claims: [
        object('PersistentVolumeClaim', 'data', {
          spec: {
            accessModes: ['ReadWriteOnce'],
            storageClassName: 'disk',
            volumeName: 'pvc-1',
            resources: { requests: { storage: '1Gi' } },
          },
          status: { phase: 'Bound', capacity: { storage: '2Gi' } },
        }),
      ],
      volumes: [
        object('PersistentVolume', 'pvc-1', { spec: { csi: { driver: 'disk.example.com', volumeHandle: 'vol-1' } } }),
      ],
      classes: [object('StorageClass', 'disk', { provisioner: 'disk.example.com' })],
      attachments: [
        object('VolumeAttachment', 'a', {
          spec: { nodeName: 'worker-1', source: { persistentVolumeName: 'pvc-1' } },
          status: { attached: true },
        }),
      ],
      pods: [
        object('Pod', 'db-0', {
          spec: {
            nodeName: 'worker-1',
            volumes: [{ name: 'd', persistentVolumeClaim: { claimName: 'data' } }],
            containers: [{ name: 'db', volumeMounts: [{ name: 'd', mountPath: '/data' }] }, { name: 'other' }],
          },
          status: { phase: 'Running' },
        }),
      ],
    })
    expect(row).toMatchObject({
      mark: 'running',
      size: '2Gi',
      modes: 'RWO',
      provisioner: 'disk.example.com',
      problem: '',
      attachments: [{ node: 'worker-1', attached: true, error: '' }],
      users: [
        {
          pod: 'default/db-0',
          container: 'db',
          path: '/data',
          node: 'worker-1',
          object: { metadata: { name: 'db-0' } },
        },
      ],
    })
    expect(volumeLocation(row!.volume!)).toBe('disk.example.com vol-1')
  })

  it.each([
    ['a missing StorageClass', 'none', [], [], /no storage class none/],
    [
      'WaitForFirstConsumer without a pod',
      'late',
      [{ provisioner: 'p', volumeBindingMode: 'WaitForFirstConsumer' }],
      [],
      /when a pod uses it/,
    ],
    [
      'a provisioner that has not created the volume',
      'late',
      [{ provisioner: 'p', volumeBindingMode: 'WaitForFirstConsumer' }],
      ['data'],
      /^p has not provisioned/,
    ],
    ['no class', '', [], [], /waiting for a matching PersistentVolume/],
    [
      'a class with static provisioning',
      'late',
      [{ provisioner: 'kubernetes.io/no-provisioner' }],
      [],
      /waiting for a matching PersistentVolume/,
    ],
  ])('explain why they are pending: %s', (_, storageClassName, classes, users, problem) => {
    const [row] = claimRows({
      ...nothing,
      claims: [object('PersistentVolumeClaim', 'data', { spec: { storageClassName } })],
      classes: classes.map((each) => object('StorageClass', 'late', each)),
      pods: users.map((claimName) =>
        object('Pod', 'p', {
          spec: {
            volumes: [{ name: 'd', persistentVolumeClaim: { claimName } }],
            containers: [{ name: 'c', volumeMounts: [{ name: 'd', mountPath: '/d' }] }],
          },
        }),
      ),
    })
    expect(row).toMatchObject({ mark: 'pending', problem: expect.stringMatching(problem) as string })
  })
})

it('counts a pod that lists a claim without mounting it', () => {
  const volumes = [{ name: 'd', persistentVolumeClaim: { claimName: 'data' } }]
  const [row] = claimRows({
    ...nothing,
    claims: [object('PersistentVolumeClaim', 'data', { spec: {} })],
    pods: [object('Pod', 'p', { spec: { volumes, containers: [{ name: 'a' }, { name: 'b' }] } })],
  })
  expect(row!.users).toMatchObject([{ pod: 'default/p', container: '', path: '' }])
})

it('gives a pending claim the volume that is reserved for its name, and no other', () => {
  const released = (name: string, claim: string): ApiObject =>
    object('PersistentVolume', name, {
      spec: { claimRef: { namespace: 'default', name: claim, uid: 'earlier' } },
      status: { phase: 'Released' },
    })
  const rows = claimRows({
    ...nothing,
    claims: ['data', 'logs'].map((name) => object('PersistentVolumeClaim', name, { spec: {} })),
    volumes: [released('old-data', 'data'), released('old-cache', 'cache')],
  })
  expect(rows.map(({ volume, reservedVolume }) => [volume, reservedVolume?.metadata.name])).toEqual([
    [undefined, 'old-data'],
    [undefined, undefined],
  ])
})
