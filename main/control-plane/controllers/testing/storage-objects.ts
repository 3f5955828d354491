import type { FakeApi } from '../../../api/client/testing/fake-api.ts'
import type {
  CSINode,
  Node,
  PersistentVolume,
  PersistentVolumeClaim,
  PersistentVolumeClaimSpec,
  PersistentVolumeSpec,
  Pod,
  StorageClass,
} from '../../../api/generated/types.ts'
import { nodeKind } from '../../../api/kinds/core/cluster/node.ts'
import { persistentVolumeClaimKind } from '../../../api/kinds/core/volume/persistent-volume-claim.ts'
import { persistentVolumeKind } from '../../../api/kinds/core/volume/persistent-volume.ts'
import { csiNodeKind } from '../../../api/kinds/storage/csi-node.ts'
import { csiVolumeName } from '../../../api/machinery/csi-volume-name.ts'
import { csiService, type RpcService } from '../../../api/contracts/csi.ts'
import { seedNode, testNode } from './controller-bench.ts'

export function testClaim(
  name: string,
  spec: Partial<PersistentVolumeClaimSpec> = {},
  annotations?: Record<string, string>,
): PersistentVolumeClaim {
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name, namespace: 'default', ...(annotations ? { annotations } : {}) },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } }, ...spec },
  }
}

export function testVolume(
  name: string,
  spec: Partial<PersistentVolumeSpec> = {},
  annotations?: Record<string, string>,
): PersistentVolume {
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name, ...(annotations ? { annotations } : {}) },
    spec: {
      accessModes: ['ReadWriteOnce'],
      capacity: { storage: '1Gi' },
      hostPath: { path: `/data/${name}` },
      persistentVolumeReclaimPolicy: 'Retain',
      ...spec,
    },
  }
}

export function testStorageClass(name: string, more: Partial<StorageClass> = {}): StorageClass {
  return {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'StorageClass',
    metadata: { name },
    provisioner: 'rancher.io/local-path',
    reclaimPolicy: 'Delete',
    volumeBindingMode: 'Immediate',
    ...more,
  }
}

export function claimingPod(name: string, claimName: string, nodeName?: string): Pod {
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, namespace: 'default' },
    spec: {
      containers: [{ name: 'c', image: 'nginx' }],
      volumes: [{ name: 'data', persistentVolumeClaim: { claimName } }],
      ...(nodeName ? { nodeName } : {}),
    },
  }
}

export const testCsiDriver = 'disk.example.com'

/** Seeds a node that runs the CSI driver and uses controller-managed attach. */
export function attachableNode(api: FakeApi, name: string): void {
  seedNode(api, testNode(name))
  api.mutate<Node>(
    nodeKind,
    undefined,
    name,
    (copy) => void (copy.metadata.annotations = { 'volumes.kubernetes.io/controller-managed-attach-detach': 'true' }),
  )
  api.seed<CSINode>(csiNodeKind, {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'CSINode',
    metadata: { name },
    spec: { drivers: [{ name: testCsiDriver, nodeID: `id-of-${name}` }] },
  })
}

/** Seeds claim `name`, bound to CSI volume `pv-<name>`. Returns the volume's unique name in node.status. */
export function boundCsiVolume(api: FakeApi, name: string, spec: Partial<PersistentVolumeSpec> = {}): string {
  const { metadata } = api.seed(persistentVolumeClaimKind, testClaim(name, { volumeName: `pv-${name}` }))
  const { hostPath: _, ...rest } = testVolume(`pv-${name}`).spec!
  api.seed<PersistentVolume>(persistentVolumeKind, {
    ...testVolume(`pv-${name}`),
    spec: {
      ...rest,
      csi: { driver: testCsiDriver, volumeHandle: `vol-${name}` },
      claimRef: { namespace: 'default', name, uid: metadata.uid! },
      ...spec,
    },
  })
  api.mutate<PersistentVolumeClaim>(
    persistentVolumeClaimKind,
    'default',
    name,
    (copy) => void (copy.status = { phase: 'Bound' }),
  )
  return csiVolumeName(testCsiDriver, `vol-${name}`)
}

/** A CSI driver whose attach calls succeed, unless the test overrides them. */
export function attachingDriver(handlers: Parameters<typeof csiService>[0] = {}): {
  readonly driver: string
  readonly service: RpcService
} {
  const service = csiService({
    GetPluginCapabilities: () => ({ capabilities: [] }),
    ControllerGetCapabilities: () => ({ capabilities: ['PUBLISH_UNPUBLISH_VOLUME'] }),
    ControllerPublishVolume: () => ({ publishContext: {} }),
    ControllerUnpublishVolume: () => ({}),
    ...handlers,
  })
  return { driver: testCsiDriver, service }
}
