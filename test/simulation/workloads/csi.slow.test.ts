import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { parseAllDocuments } from 'yaml'
import type { PersistentVolumeClaim, Pod, VolumeAttachment } from '../../../main/api/generated/types.ts'
import { persistentVolumeClaimKind } from '../../../main/api/kinds/core/volume/persistent-volume-claim.ts'
import { persistentVolumeKind } from '../../../main/api/kinds/core/volume/persistent-volume.ts'
import { podKind } from '../../../main/api/kinds/core/pod/pod.ts'
import { defineKind } from '../../../main/api/kinds/kind.ts'
import { kindFor } from '../../../main/api/kinds/registry.ts'
import { csiNodeKind } from '../../../main/api/kinds/storage/csi-node.ts'
import { csiStorageCapacityKind } from '../../../main/api/kinds/storage/csi-storage-capacity.ts'
import { volumeAttachmentKind } from '../../../main/api/kinds/storage/volume-attachment.ts'
import type { KubeObject } from '../../../main/api/machinery/object.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'

const snapshotKinds = ['VolumeSnapshotClass', 'VolumeSnapshot'].map((kind) =>
  defineKind({
    group: 'snapshot.storage.k8s.io',
    version: 'v1',
    kind,
    plural: kind === 'VolumeSnapshot' ? 'volumesnapshots' : 'volumesnapshotclasses',
    namespaced: kind === 'VolumeSnapshot',
    schema: '',
    strategy: { validateName: () => [] },
  }),
)
const [, snapshotKind] = snapshotKinds

/** Applies a manifest from resources/manifests unchanged. */
async function install(lab: SimulatedLab, name: string): Promise<void> {
  for (const document of parseAllDocuments(
    readFileSync(join(import.meta.dirname, '../../../resources/manifests', name), 'utf8'),
  )) {
    const object = document.toJS() as KubeObject
    const group = object.apiVersion.includes('/') ? object.apiVersion.split('/')[0]! : ''
    await lab.settle(
      lab.client.create(kindFor(group, object.kind) ?? snapshotKinds.find(({ kind }) => kind === object.kind)!, object),
    )
  }
}

const claim = (name: string, more: object = {}): PersistentVolumeClaim => ({
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name, namespace: 'default' },
  spec: {
    storageClassName: 'disk',
    accessModes: ['ReadWriteOnce'],
    resources: { requests: { storage: '1Gi' } },
    ...more,
  },
})

const pod = (name: string, claimName: string, nodeName: string, script: string): Pod => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, namespace: 'default' },
  spec: {
    nodeSelector: { 'kubernetes.io/hostname': nodeName },
    terminationGracePeriodSeconds: 1,
    containers: [
      {
        name: 'main',
        image: 'busybox',
        command: ['sh', '-c', `${script}; sleep 3600`],
        volumeMounts: [{ name: 'data', mountPath: '/data' }],
      },
    ],
    volumes: [{ name: 'data', persistentVolumeClaim: { claimName } }],
  },
})

test('CSI volumes follow their pods, expand, and are restored from snapshots', async () => {
  const lab = await bootedLab({ workers: 2 })
  const { client } = lab
  const running = (name: string): Promise<void> =>
    lab.until(
      async () => (await client.get(podKind, name, 'default')).status?.phase === 'Running',
      240_000,
      `${name} Running`,
    )
  const printed = async (name: string): Promise<string> => {
    const { body } = await lab.settle(client.raw('GET', `/api/v1/namespaces/default/pods/${name}/log`))
    return body instanceof Uint8Array ? new TextDecoder().decode(body) : String(body)
  }
  await install(lab, 'volume-snapshots.yaml')
  await install(lab, 'csi-disk.yaml')
  await lab.until(
    async () =>
      (await client.list(csiNodeKind)).items.filter(({ spec }) =>
        spec.drivers.some(({ name }) => name === 'disk.csi.orrery'),
      ).length === 3 && (await client.list(csiStorageCapacityKind)).items.length === 1,
    120_000,
    'the driver on every node',
  )

  await lab.settle(client.create(persistentVolumeClaimKind, claim('data')))
  await lab.settle(
    client.create(podKind, pod('one', 'data', 'worker-1', 'echo kept > /data/file; df -m /data | tail -1')),
  )
  await running('one')
  const attachments = async (): Promise<string[]> =>
    (await lab.settle(client.list<VolumeAttachment>(volumeAttachmentKind))).items.map(
      ({ spec, status }) => `${spec.nodeName} ${status?.attached}`,
    )
  expect(await attachments()).toEqual(['worker-1 true'])
  expect(await printed('one')).toMatch(/^ +1024 +1 +1024 +1% \/data\n$/)

  await lab.settle(
    client.create(snapshotKind!, {
      apiVersion: 'snapshot.storage.k8s.io/v1',
      kind: 'VolumeSnapshot',
      metadata: { name: 'before', namespace: 'default' },
      spec: { source: { persistentVolumeClaimName: 'data' } },
    } as KubeObject),
  )
  await lab.until(
    async () =>
      (
        await client.get<KubeObject & { status?: { readyToUse?: boolean } }>(
          snapshotKind! as never,
          'before',
          'default',
        )
      ).status?.readyToUse === true,
    60_000,
    'the snapshot',
  )

  // The replacement pod on another node waits until the volume can be attached there.
  await lab.settle(client.create(podKind, pod('two', 'data', 'worker-2', 'cat /data/file; echo changed > /data/file')))
  await lab.cluster.kernel.runFor(10_000)
  expect((await lab.settle(client.get(podKind, 'two', 'default'))).status?.phase).toBe('Pending')
  await lab.settle(client.delete(podKind, 'one', 'default'))
  await running('two')
  expect([await attachments(), await printed('two')]).toEqual([['worker-2 true'], 'kept\n'])

  await lab.settle(
    client.patch(persistentVolumeClaimKind, 'data', 'default', 'merge', {
      spec: { resources: { requests: { storage: '2Gi' } } },
    }),
  )
  await lab.until(
    async () =>
      (await client.get(persistentVolumeClaimKind, 'data', 'default')).status?.capacity?.['storage'] === '2Gi',
    240_000,
    'the larger volume',
  )

  await lab.settle(
    client.create(
      persistentVolumeClaimKind,
      claim('restored', {
        dataSource: { apiGroup: 'snapshot.storage.k8s.io', kind: 'VolumeSnapshot', name: 'before' },
      }),
    ),
  )
  await lab.settle(client.create(podKind, pod('three', 'restored', 'worker-1', 'cat /data/file')))
  await running('three')
  expect(await printed('three')).toBe('kept\n')

  for (const name of ['two', 'three']) await lab.settle(client.delete(podKind, name, 'default'))
  for (const name of ['data', 'restored']) await lab.settle(client.delete(persistentVolumeClaimKind, name, 'default'))
  await lab.until(
    async () =>
      (await client.list(persistentVolumeKind)).items.length === 0 &&
      (await client.list(volumeAttachmentKind)).items.length === 0,
    240_000,
    'everything gone',
  )
})
