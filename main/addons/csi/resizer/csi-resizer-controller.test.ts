import { expect, it } from 'vitest'
import type { PersistentVolume, PersistentVolumeClaim } from '../../../api/generated/types.ts'
import { persistentVolumeClaimKind } from '../../../api/kinds/core/volume/persistent-volume-claim.ts'
import { persistentVolumeKind } from '../../../api/kinds/core/volume/persistent-volume.ts'
import { csiService, RpcError } from '../../../api/contracts/csi.ts'
import {
  atEveryWrite,
  benchFaults,
  controllerBench,
  type BenchOptions,
  type ControllerBench,
} from '../../../control-plane/controllers/testing/controller-bench.ts'
import { boundCsiVolume, testCsiDriver } from '../../../control-plane/controllers/testing/storage-objects.ts'
import { csiResizerController } from './csi-resizer-controller.ts'

async function bench(nodeExpansionRequired: boolean, options: BenchOptions = {}): Promise<ControllerBench> {
  const service = csiService({
    ControllerExpandVolume: ({ capacityRange: { requiredBytes } }) => {
      if (requiredBytes > 10 * 1024 ** 3) throw new RpcError('OutOfRange', 'too large')
      return { capacityBytes: requiredBytes, nodeExpansionRequired }
    },
  })
  const b = await controllerBench([csiResizerController({ driver: testCsiDriver, service })], options)
  boundCsiVolume(b.api, 'data')
  b.api.mutate<PersistentVolumeClaim>(
    persistentVolumeClaimKind,
    'default',
    'data',
    (copy) => void (copy.status = { phase: 'Bound', capacity: { storage: '1Gi' } }),
  )
  return b
}

const ask = (b: ControllerBench, storage: string): void =>
  void b.api.mutate<PersistentVolumeClaim>(
    persistentVolumeClaimKind,
    'default',
    'data',
    (copy) => void (copy.spec!.resources = { requests: { storage } }),
  )
const statusOf = (b: ControllerBench): PersistentVolumeClaim['status'] =>
  b.api.peek<PersistentVolumeClaim>(persistentVolumeClaimKind, 'default', 'data')!.status
const capacityOf = (b: ControllerBench): string =>
  b.api.peek<PersistentVolume>(persistentVolumeKind, undefined, 'pv-data')!.spec!.capacity!['storage']!

it.each([
  [false, '2Gi', undefined],
  [true, '1Gi', 'NodeResizePending'],
])(
  'expands a claim, with a fault at any write (node expansion required: %s)',
  async (node, capacity, state) => {
    await atEveryWrite(benchFaults, async (fault: BenchOptions['fault']) => {
      const b = await bench(node, fault ? { fault } : {})
      ask(b, '2Gi')
      await b.kernel.runFor(60_000)
      return {
        writes: b.api.writes.filter((each) => !each.includes(' events ')).length,
        check: () => {
          expect(capacityOf(b)).toBe('2Gi')
          expect([
            statusOf(b)!.capacity,
            statusOf(b)!.allocatedResourceStatuses?.['storage'],
            statusOf(b)!.conditions?.map(({ type }) => type),
          ]).toEqual([{ storage: capacity }, state, node ? ['FileSystemResizePending'] : undefined])
        },
      }
    })
  },
  60_000,
)

it('reports an infeasible resize', async () => {
  const b = await bench(false)
  ask(b, '11Gi')
  await b.kernel.runFor(5_000)
  expect(statusOf(b)).toMatchObject({
    capacity: { storage: '1Gi' },
    allocatedResourceStatuses: { storage: 'ControllerResizeInfeasible' },
  })
  expect(
    b
      .events()
      .some((event) =>
        event.startsWith(
          'Warning VolumeResizeFailed PersistentVolumeClaim/data: resize volume "pv-data" by resizer "disk.example.com" failed: rpc error: code = OutOfRange desc = too large',
        ),
      ),
  ).toBe(true)
})
