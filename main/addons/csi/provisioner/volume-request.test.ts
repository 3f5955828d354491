import { expect, test } from 'vitest'
import type { CSINode, Node, PersistentVolumeClaim, StorageClass } from '../../../api/generated/types.ts'
import { accessibility, binaryQuantity, createRequest, volumeOf, withFileSystem } from './volume-request.ts'

const claim: PersistentVolumeClaim = {
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { namespace: 'shop', name: 'data', uid: '1-2', annotations: { team: 'blue' } },
  spec: { accessModes: ['ReadWriteOncePod'], resources: { requests: { storage: '1Gi' }, limits: { storage: '2Gi' } } },
}
const classWith = (parameters: Record<string, string>): StorageClass => ({
  apiVersion: 'storage.k8s.io/v1',
  kind: 'StorageClass',
  metadata: { name: 'fast' },
  provisioner: 'd',
  parameters,
  mountOptions: ['noatime'],
})

test("builds CreateVolume from the claim and class, without the sidecars' parameters", () => {
  expect(
    createRequest(
      claim,
      classWith({ type: 'ssd', 'csi.storage.k8s.io/fstype': 'xfs', 'csi.storage.k8s.io/node-stage-secret-name': 's' }),
      true,
    ),
  ).toEqual({
    name: 'pvc-1-2',
    capacityRange: { requiredBytes: 1024 ** 3, limitBytes: 2 * 1024 ** 3 },
    volumeCapabilities: [
      { accessMode: 'SINGLE_NODE_SINGLE_WRITER', mount: { fsType: 'xfs', mountFlags: ['noatime'] } },
    ],
    parameters: { type: 'ssd' },
  })
  expect(createRequest(claim, classWith({}), false).volumeCapabilities).toMatchObject([
    { accessMode: 'SINGLE_NODE_WRITER', mount: { fsType: '' } },
  ])
  expect(
    createRequest({ ...claim, spec: { ...claim.spec, volumeMode: 'Block' } }, classWith({}), false).volumeCapabilities,
  ).toEqual([{ accessMode: 'SINGLE_NODE_WRITER' }])
  expect(() => createRequest(claim, classWith({ 'csi.storage.k8s.io/nope': 'x' }), true)).toThrow(
    'found unknown parameter key "csi.storage.k8s.io/nope" with reserved namespace csi.storage.k8s.io/',
  )
})

test("sets the volume's file system, secret references and node affinity", () => {
  const storageClass = withFileSystem(
    classWith({
      'csi.storage.k8s.io/provisioner-secret-name': 'admin',
      'csi.storage.k8s.io/provisioner-secret-namespace': 'kube-system',
      'csi.storage.k8s.io/node-stage-secret-name': "${pvc.name}-${pvc.annotations['team']}",
      'csi.storage.k8s.io/node-stage-secret-namespace': '${pvc.namespace}',
    }),
    'ext4',
  )
  const { metadata, spec } = volumeOf(claim, storageClass, 'd', 'id', {
    volumeId: 'v',
    capacityBytes: 3 * 1024 ** 2,
    accessibleTopology: [{ zone: 'a' }],
  })
  expect(metadata.annotations).toMatchObject({ 'volume.kubernetes.io/provisioner-deletion-secret-name': 'admin' })
  expect(spec).toMatchObject({
    capacity: { storage: '3Mi' },
    csi: { volumeHandle: 'v', fsType: 'ext4', nodeStageSecretRef: { name: 'data-blue', namespace: 'shop' } },
    nodeAffinity: {
      required: { nodeSelectorTerms: [{ matchExpressions: [{ key: 'zone', operator: 'In', values: ['a'] }] }] },
    },
    claimRef: { namespace: 'shop', name: 'data', uid: '1-2' },
  })
  expect(spec?.csi).not.toHaveProperty('nodePublishSecretRef')
})

test("lists all of the driver's topology segments, the selected node's first", () => {
  const node = (name: string, zone?: string): Node => ({
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name, ...(zone === undefined ? {} : { labels: { zone } }) },
  })
  const csiNode = (name: string): CSINode => ({
    apiVersion: 'storage.k8s.io/v1',
    kind: 'CSINode',
    metadata: { name },
    spec: { drivers: [{ name: 'd', nodeID: name, topologyKeys: ['zone'] }] },
  })
  const nodes = [node('a', '1'), node('b', '2'), node('c', '2'), node('d')]
  const csiNodes = nodes.map(({ metadata }) => csiNode(metadata.name))
  expect(accessibility('d', nodes, csiNodes, 'c')).toEqual({
    requisite: [{ zone: '1' }, { zone: '2' }],
    preferred: [{ zone: '2' }, { zone: '1' }],
  })
  expect(() => accessibility('d', nodes, csiNodes, 'd')).toThrow('no topology key found for node d')
})

test.each([
  [0, '0'],
  [1024 ** 3, '1Gi'],
  [1_500, '1500'],
  [1_536, '1536'],
  [5 * 1024 ** 2, '5Mi'],
])('%i bytes are %s', (bytes, text) => {
  expect(binaryQuantity(bytes)).toBe(text)
})
