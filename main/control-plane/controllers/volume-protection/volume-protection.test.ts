import { describe, expect, it } from 'vitest'
import type {
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  VolumeAttributesClass,
} from '../../../api/generated/types.ts'
import { persistentVolumeClaimKind } from '../../../api/kinds/core/volume/persistent-volume-claim.ts'
import { persistentVolumeKind } from '../../../api/kinds/core/volume/persistent-volume.ts'
import { podKind } from '../../../api/kinds/core/pod/pod.ts'
import { volumeAttributesClassKind } from '../../../api/kinds/storage/volume-attributes-class.ts'
import { atEveryWrite, benchFaults, controllerBench, type BenchOptions } from '../testing/controller-bench.ts'
import { claimingPod, testClaim, testVolume } from '../testing/storage-objects.ts'
import { persistentVolumeClaimProtectionController } from './persistent-volume-claim-protection-controller.ts'
import { persistentVolumeProtectionController } from './persistent-volume-protection-controller.ts'
import { volumeAttributesClassProtectionController } from './volume-attributes-class-protection-controller.ts'

describe('claims', () => {
  it('are deleted after the last scheduled pod that uses them, with a fault at any write', async () => {
    await atEveryWrite(benchFaults, async (fault: BenchOptions['fault']) => {
      const b = await controllerBench([persistentVolumeClaimProtectionController], fault ? { fault } : {})
      const claim = (): PersistentVolumeClaim | undefined =>
        b.api.peek<PersistentVolumeClaim>(persistentVolumeClaimKind, 'default', 'data')
      b.api.seed(persistentVolumeClaimKind, testClaim('data'))
      b.api.seed(podKind, claimingPod('web', 'data', 'worker-1'))
      b.api.seed(podKind, claimingPod('waiting', 'data'))
      await b.settle()
      const protectedBy = claim()?.metadata.finalizers
      b.api.remove(persistentVolumeClaimKind, 'default', 'data')
      await b.settle()
      const kept = claim() !== undefined
      b.api.remove(podKind, 'default', 'web', { gracePeriodSeconds: 0 })
      await b.settle()
      return {
        writes: b.api.writes.length,
        check: () => {
          expect(protectedBy).toEqual(['kubernetes.io/pvc-protection'])
          expect(kept).toBe(true)
          expect(claim()).toBeUndefined()
        },
      }
    })
  })
})

it('an ephemeral claim is deleted before the pod that waits for it', async () => {
  const b = await controllerBench([persistentVolumeClaimProtectionController])
  const pod: Pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web', namespace: 'default', finalizers: ['foregroundDeletion'] },
    spec: {
      nodeName: 'worker-1',
      containers: [{ name: 'c', image: 'nginx' }],
      volumes: [{ name: 'data', ephemeral: {} }],
    },
  }
  const { uid } = b.api.seed<Pod>(podKind, pod).metadata
  const claim = testClaim('web-data')
  b.api.seed(persistentVolumeClaimKind, {
    ...claim,
    metadata: {
      ...claim.metadata,
      ownerReferences: [{ apiVersion: 'v1', kind: 'Pod', name: 'web', uid: uid!, controller: true }],
    },
  })
  await b.settle()
  b.api.remove(persistentVolumeClaimKind, 'default', 'web-data')
  await b.settle()
  expect(b.api.peek(persistentVolumeClaimKind, 'default', 'web-data')).toBeDefined()
  b.api.mutate<Pod>(podKind, 'default', 'web', (copy) => void (copy.status = { phase: 'Succeeded' }))
  b.api.remove(podKind, 'default', 'web', { gracePeriodSeconds: 0 })
  await b.settle()
  expect(b.api.peek(persistentVolumeClaimKind, 'default', 'web-data')).toBeUndefined()
})

describe('volumes', () => {
  it('are deleted once they are no longer bound', async () => {
    const b = await controllerBench([persistentVolumeProtectionController])
    b.api.seed(persistentVolumeKind, testVolume('pv-1'))
    b.api.mutate<PersistentVolume>(
      persistentVolumeKind,
      undefined,
      'pv-1',
      (copy) => void (copy.status = { phase: 'Bound' }),
    )
    await b.settle()
    b.api.remove(persistentVolumeKind, undefined, 'pv-1')
    await b.settle()
    expect(b.api.peek<PersistentVolume>(persistentVolumeKind, undefined, 'pv-1')!.metadata.finalizers).toEqual([
      'kubernetes.io/pv-protection',
    ])
    b.api.mutate<PersistentVolume>(
      persistentVolumeKind,
      undefined,
      'pv-1',
      (copy) => void (copy.status = { phase: 'Released' }),
    )
    await b.settle()
    expect(b.api.peek(persistentVolumeKind, undefined, 'pv-1')).toBeUndefined()
  })
})

describe('volume attributes classes', () => {
  it('are deleted once nothing refers to them', async () => {
    const b = await controllerBench([volumeAttributesClassProtectionController])
    b.api.seed<VolumeAttributesClass>(volumeAttributesClassKind, {
      apiVersion: 'storage.k8s.io/v1',
      kind: 'VolumeAttributesClass',
      metadata: { name: 'gold' },
      driverName: 'x.example.com',
      parameters: { a: 'b' },
    })
    b.api.seed(persistentVolumeClaimKind, testClaim('data', { volumeAttributesClassName: 'gold' }))
    await b.settle()
    b.api.remove(volumeAttributesClassKind, undefined, 'gold')
    await b.settle()
    expect(b.api.peek(volumeAttributesClassKind, undefined, 'gold')).toBeDefined()
    b.api.remove(persistentVolumeClaimKind, 'default', 'data')
    await b.settle()
    expect(b.api.peek(volumeAttributesClassKind, undefined, 'gold')).toBeUndefined()
  })
})
