import { expect, it } from 'vitest'
import type { PersistentVolumeClaim } from '../../../api/generated/types.ts'
import { persistentVolumeClaimKind } from '../../../api/kinds/core/volume/persistent-volume-claim.ts'
import { csiService, type CsiSnapshot } from '../../../api/contracts/csi.ts'
import { csiSnapshotterController } from './csi-snapshotter-controller.ts'
import { volumeSnapshotClassKind, volumeSnapshotContentKind, volumeSnapshotKind, type VolumeSnapshot } from './kinds.ts'
import {
  atEveryWrite,
  benchFaults,
  controllerBench,
  type BenchOptions,
  type ControllerBench,
} from '../../../control-plane/controllers/testing/controller-bench.ts'
import { boundCsiVolume, testCsiDriver } from '../../../control-plane/controllers/testing/storage-objects.ts'
import { snapshotController } from './snapshot-controller.ts'

const apiVersion = 'snapshot.storage.k8s.io/v1'
const snapshotOf = (claim: string): VolumeSnapshot => ({
  apiVersion,
  kind: 'VolumeSnapshot',
  metadata: { name: 'snap', namespace: 'default' },
  spec: { source: { persistentVolumeClaimName: claim } },
})

/** `taken` holds the driver's snapshots by name. */
async function bench(taken: Map<string, CsiSnapshot>, options: BenchOptions = {}): Promise<ControllerBench> {
  const service = csiService({
    CreateSnapshot: ({ name, sourceVolumeId }) => {
      const snapshot = taken.get(name) ?? {
        snapshotId: `id-${name}`,
        sourceVolumeId,
        sizeBytes: 5,
        creationTime: 1_000,
        readyToUse: true,
      }
      taken.set(name, snapshot)
      return { snapshot }
    },
    ListSnapshots: ({ snapshotId }) => ({
      entries: [...taken.values()].filter((each) => each.snapshotId === snapshotId),
    }),
    DeleteSnapshot: ({ snapshotId }) => {
      taken.delete(snapshotId.slice('id-'.length))
      return {}
    },
  })
  const b = await controllerBench(
    [snapshotController, csiSnapshotterController({ driver: testCsiDriver, service })],
    options,
  )
  boundCsiVolume(b.api, 'data')
  b.api.seed(volumeSnapshotClassKind, {
    apiVersion,
    kind: 'VolumeSnapshotClass',
    metadata: { name: 'c', annotations: { 'snapshot.storage.kubernetes.io/is-default-class': 'true' } },
    driver: testCsiDriver,
    deletionPolicy: 'Delete',
  })
  return b
}

it('takes and deletes a snapshot, protecting its claim meanwhile, with a fault at any write', async () => {
  const tried = await atEveryWrite(benchFaults, async (fault: BenchOptions['fault']) => {
    const taken = new Map<string, CsiSnapshot>()
    const b = await bench(taken, fault ? { fault } : {})
    b.api.seed(volumeSnapshotKind, snapshotOf('data'))
    await b.kernel.runFor(60_000)
    const status = b.api.peek<VolumeSnapshot>(volumeSnapshotKind, 'default', 'snap')!.status
    const [count, claim] = [
      taken.size,
      b.api.peek<PersistentVolumeClaim>(persistentVolumeClaimKind, 'default', 'data')!,
    ]
    b.api.remove(volumeSnapshotKind, 'default', 'snap')
    await b.kernel.runFor(60_000)
    return {
      writes: b.api.writes.filter((each) => !each.includes(' events ')).length,
      check: () => {
        expect([status?.readyToUse, status?.restoreSize, status?.error, count]).toEqual([true, '5', undefined, 1])
        expect(claim.metadata.finalizers ?? []).toEqual([])
        expect([b.api.stored(volumeSnapshotKind), b.api.stored(volumeSnapshotContentKind), taken.size]).toEqual([
          [],
          [],
          0,
        ])
      },
    }
  })
  expect(tried).toBeGreaterThan(20)
}, 60_000)

it('reports a missing source claim, and takes the snapshot once it exists', async () => {
  const b = await bench(new Map())
  b.api.seed(volumeSnapshotKind, snapshotOf('late'))
  await b.kernel.runFor(2_000)
  expect(b.api.peek<VolumeSnapshot>(volumeSnapshotKind, 'default', 'snap')!.status).toMatchObject({
    readyToUse: false,
    error: {
      message:
        'Failed to create snapshot content with error snapshot controller failed to update snap on API server: cannot get claim from snapshot',
    },
  })
  boundCsiVolume(b.api, 'late')
  await b.kernel.runFor(30_000)
  expect(b.api.peek<VolumeSnapshot>(volumeSnapshotKind, 'default', 'snap')!.status!.readyToUse).toBe(true)
})
