import { describe, expect, it } from 'vitest'
import type { PersistentVolumeClaim, Pod } from '../../../api/generated/types.ts'
import { persistentVolumeClaimKind } from '../../../api/kinds/core/volume/persistent-volume-claim.ts'
import { persistentVolumeKind } from '../../../api/kinds/core/volume/persistent-volume.ts'
import { podKind } from '../../../api/kinds/core/pod/pod.ts'
import { testNode, testPod } from '../testing/objects.ts'
import { schedulerBench } from '../testing/scheduler-bench.ts'
import { tryPlugin } from '../testing/trial.ts'
import { boundClaim, storageOf, testVolume, using } from '../testing/volumes.ts'
import { volumeRestrictions } from './volume-restrictions.ts'

const exclusive = (claim: PersistentVolumeClaim): void => void (claim.spec!.accessModes = ['ReadWriteOncePod'])
const nodes = [testNode('worker-1'), testNode('worker-2')]
const placed = (change: (pod: Pod) => void): Pod =>
  testPod('other', {}, (pod) => {
    pod.spec!.nodeName = 'worker-1'
    change(pod)
  })
const reason =
  'node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod'

describe('VolumeRestrictions', () => {
  it.each<[string, PersistentVolumeClaim, Pod[], 'Skip' | 'Unschedulable']>([
    ['a claim that several pods may use', boundClaim('data', 'disk'), [placed(using('data'))], 'Skip'],
    ['an unused ReadWriteOncePod claim', boundClaim('data', 'disk', exclusive), [placed(using('else'))], 'Skip'],
    [
      'a ReadWriteOncePod claim in use by another pod',
      boundClaim('data', 'disk', exclusive),
      [placed(using('data'))],
      'Unschedulable',
    ],
    [
      'a claim of the same name in another namespace',
      boundClaim('data', 'disk', exclusive),
      [placed((pod) => (using('data')(pod), void (pod.metadata.namespace = 'elsewhere')))],
      'Skip',
    ],
  ])('%s', (_, claim, existing, expected) => {
    const trial = tryPlugin(() => volumeRestrictions(storageOf(claim)), testPod('x', {}, using('data')), {
      nodes,
      existing,
    })
    if (expected === 'Skip') expect(trial.preFilter?.code).toBe('Skip')
    else
      expect(trial.statuses).toEqual(
        Object.fromEntries(nodes.map(({ metadata }) => [metadata.name, { code: 'Unschedulable', reasons: [reason] }])),
      )
  })

  it('schedules the next pod once the claim is free, and preempts its user for a higher-priority pod', async () => {
    const bench = schedulerBench()
    bench.api.seed(persistentVolumeKind, testVolume('disk'))
    bench.api.seed(persistentVolumeClaimKind, boundClaim('data', 'disk', exclusive))
    await bench.add(...nodes, testPod('first', {}, using('data')))
    expect(bench.pod('first').spec!.nodeName).toMatch(/^worker-/)
    await bench.add(testPod('second', {}, using('data')))
    expect(bench.events('second')[0]).toContain(`0/2 nodes are available: 2 ${reason}.`)
    void bench.api.delete(podKind, 'first', 'default', { gracePeriodSeconds: 0 })
    await bench.kernel.runFor(2_000)
    expect(bench.pod('second').spec!.nodeName).toMatch(/^worker-/)
    await bench.add(
      testPod('third', {}, (pod) => {
        using('data')(pod)
        pod.spec!.priority = 10
      }),
    )
    await bench.kernel.runFor(1_000)
    expect(bench.events('second').some((event) => event.includes('Preempted'))).toBe(true)
  })
})
