import { describe, expect, it } from 'vitest'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { claimRows, volumeLocation, type StorageObjects } from './claims.ts'
import { deviceRows } from './devices.ts'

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
      users: [{ pod: 'default/db-0', container: 'db', path: '/data', node: 'worker-1', running: true }],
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

it('lists the pods that use each DRA and device plugin device', () => {
  const slice = (generation: number, devices: string[]): ApiObject =>
    object('ResourceSlice', `s${generation}`, {
      spec: {
        driver: 'gpu.example.com',
        nodeName: 'worker-1',
        pool: { name: 'worker-1', generation },
        devices: devices.map((name) => ({ name })),
      },
    })
  const claim = object('ResourceClaim', 'gpu', {
    status: {
      allocation: { devices: { results: [{ driver: 'gpu.example.com', pool: 'worker-1', device: 'gpu-0' }] } },
      reservedFor: [{ resource: 'pods', name: 'learner' }],
    },
  })
  const node = object('Node', 'worker-1', {
    status: {
      allocatable: { cpu: '2', 'hugepages-2Mi': '0', 'example.com/resource': '2', 'node.kubernetes.io/x': '1' },
    },
  })
  const pod = object('Pod', 'user', {
    spec: { nodeName: 'worker-1', containers: [{ resources: { limits: { 'example.com/resource': '1', cpu: '1' } } }] },
    status: { phase: 'Running' },
  })
  expect(deviceRows([slice(1, ['old']), slice(2, ['gpu-0', 'gpu-1'])], [claim], [node], [pod])).toEqual([
    { name: 'gpu-0', offeredBy: 'gpu.example.com', node: 'worker-1', count: 1, taken: 1, pods: ['default/learner'] },
    { name: 'gpu-1', offeredBy: 'gpu.example.com', node: 'worker-1', count: 1, taken: 0, pods: [] },
    {
      name: 'resource',
      offeredBy: 'example.com/resource',
      node: 'worker-1',
      count: 2,
      taken: 1,
      pods: ['default/user'],
    },
  ])
})
