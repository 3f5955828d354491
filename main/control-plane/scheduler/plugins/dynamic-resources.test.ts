import { describe, expect, it } from 'vitest'
import type { DeviceClass, ResourceClaim, ResourceSlice } from '../../../api/generated/types.ts'
import { deviceClassKind } from '../../../api/kinds/resource/device-class.ts'
import { resourceClaimKind } from '../../../api/kinds/resource/resource-claim.ts'
import { resourceSliceKind } from '../../../api/kinds/resource/resource-slice.ts'
import type { Clock } from '../../../kernel/clock.ts'
import { claiming, devicesOf, testDeviceClass, testDriver, testResourceClaim, testSlice } from '../testing/devices.ts'
import { testNode, testPod } from '../testing/objects.ts'
import { schedulerBench, type SchedulerBench } from '../testing/scheduler-bench.ts'
import { passing, tryPlugin, type Trial } from '../testing/trial.ts'
import { dynamicResources } from './dynamic-resources.ts'

const memory = (value: string): ResourceSlice['spec']['devices'] & object => [
  {
    name: `with-${value.toLowerCase()}`,
    capacity: { memory: { value } },
    attributes: { model: { string: 'small' }, version: { version: '1.2.0' } },
  },
]
const nodes = [testNode('one'), testNode('two')]
const slices = [
  testSlice('one', memory('8Gi')),
  testSlice('two', [...memory('40Gi'), { name: 'second', attributes: { model: { string: 'large' } } }]),
]
const selecting = (expression: string): object => ({ selectors: [{ cel: { expression } }] })

type Given = DeviceClass | ResourceSlice | ResourceClaim

function tryClaim(claim: ResourceClaim, ...more: Given[]): Trial {
  const objects = more.length > 0 ? more : [...slices, testDeviceClass()]
  return tryPlugin(
    () =>
      dynamicResources({
        client: undefined as never,
        clock: { now: () => 0 } as Clock,
        devices: devicesOf(claim, ...objects),
        handle: { uuid: () => 'made', event: () => {} },
      }),
    testPod('x', {}, claiming(claim.metadata.name)),
    { nodes },
  )
}

function fitting(claim: ResourceClaim, ...more: Given[]): { readonly nodes: string[]; readonly reasons: string[] } {
  const trial = tryClaim(claim, ...more)
  return {
    nodes: passing(trial),
    reasons: [
      ...(trial.preFilter?.reasons ?? []),
      ...new Set(Object.values(trial.statuses).flatMap((status) => status?.reasons ?? [])),
    ],
  }
}

describe('DynamicResources', () => {
  it.each<[string, ResourceClaim, string[], string[]]>([
    ['any device', testResourceClaim('c'), ['one', 'two'], []],
    [
      'selected by capacity',
      testResourceClaim('c', selecting(`device.capacity["${testDriver}"].memory.compareTo(quantity("10Gi")) >= 0`)),
      ['two'],
      ['cannot allocate all claims'],
    ],
    [
      'selected by an attribute that a device may lack',
      testResourceClaim('c', {
        ...selecting(`device.attributes["${testDriver}"].version.isGreaterThan(semver("9.0.0"))`),
      }),
      [],
      ['cannot allocate all claims', 'claim default/c: selector #0: CEL runtime error: no such key: version'],
    ],
    [
      'selected by capacity, with a presence check',
      testResourceClaim(
        'c',
        selecting(
          `"memory" in device.capacity["${testDriver}"] && device.capacity["${testDriver}"].memory.compareTo(quantity("10Gi")) >= 0`,
        ),
      ),
      ['two'],
      ['cannot allocate all claims'],
    ],
    [
      'selected by version',
      testResourceClaim(
        'c',
        selecting(
          `"version" in device.attributes["${testDriver}"] && device.attributes["${testDriver}"].version.isGreaterThan(semver("1.1.9"))`,
        ),
      ),
      ['one', 'two'],
      [],
    ],
    [
      'selected by an unknown attribute domain',
      testResourceClaim('c', selecting('"x" in device.attributes["else.example.com"]')),
      [],
      ['cannot allocate all claims'],
    ],
    ['two devices', testResourceClaim('c', { count: 2 }), ['two'], ['cannot allocate all claims']],
    ['all devices', testResourceClaim('c', { allocationMode: 'All' }), ['one', 'two'], []],
    [
      'two devices with a matching attribute',
      testResourceClaim(
        'c',
        { count: 2 },
        (claim) => void (claim.spec.devices!.constraints = [{ matchAttribute: `${testDriver}/model` }]),
      ),
      [],
      ['cannot allocate all claims'],
    ],
    [
      'two devices with a distinct attribute',
      testResourceClaim(
        'c',
        { count: 2 },
        (claim) => void (claim.spec.devices!.constraints = [{ distinctAttribute: `${testDriver}/model` }]),
      ),
      ['two'],
      ['cannot allocate all claims'],
    ],
  ])('%s', (_, claim, expected, reasons) => expect(fitting(claim)).toEqual({ nodes: expected, reasons }))

  it('requires the DeviceClass to exist', () => {
    expect(fitting(testResourceClaim('c', { deviceClassName: 'tpu' })).reasons).toEqual([
      'request it: device class tpu does not exist',
    ])
  })

  it('uses the second subrequest where the first is unavailable', () => {
    const claim = testResourceClaim('c', {}, ({ spec }) => {
      spec.devices!.requests = [
        {
          name: 'it',
          firstAvailable: [
            { name: 'two', deviceClassName: 'gpu', count: 2 },
            { name: 'one', deviceClassName: 'gpu', count: 1 },
          ],
        },
      ]
    })
    expect(fitting(claim).nodes).toEqual(['one', 'two'])
    expect(tryClaim(claim).contrast('two', 'one')).toEqual({
      better: 'devices for choice 1 (it/two)',
      worse: 'devices only for choice 2 (it/one)',
    })
  })

  it("allocates only while the pool's shared counters suffice", () => {
    const partition = (name: string, value: string): NonNullable<ResourceSlice['spec']['devices']>[number] => ({
      name,
      consumesCounters: [{ counterSet: 'card', counters: { memory: { value } } }],
    })
    const slice = testSlice(
      'one',
      [partition('a', '30Gi'), partition('b', '10Gi'), partition('c', '20Gi')],
      ({ spec }) => void (spec.sharedCounters = [{ name: 'card', counters: { memory: { value: '40Gi' } } }]),
    )
    expect(fitting(testResourceClaim('c', { count: 2 }), slice, testDeviceClass()).nodes).toEqual(['one'])
    expect(fitting(testResourceClaim('c', { count: 3 }), slice, testDeviceClass()).nodes).toEqual([])
  })

  it('skips devices with untolerated taints, and pools that are being updated', () => {
    const tainted = testSlice('one', [{ name: 'a', taints: [{ key: 'broken', effect: 'NoSchedule' }] }])
    expect(fitting(testResourceClaim('c'), tainted, testDeviceClass()).nodes).toEqual([])
    expect(
      fitting(
        testResourceClaim('c', { tolerations: [{ key: 'broken', operator: 'Exists' }] }),
        tainted,
        testDeviceClass(),
      ).nodes,
    ).toEqual(['one'])
    const halfThere = testSlice('one', [{ name: 'a' }], ({ spec }) => void (spec.pool.resourceSliceCount = 2))
    expect(fitting(testResourceClaim('c'), halfThere, testDeviceClass()).nodes).toEqual([])
  })

  const seed = (bench: SchedulerBench, ...claims: ResourceClaim[]): void => {
    bench.api.seed(deviceClassKind, testDeviceClass())
    bench.api.seed(resourceSliceKind, testSlice('one', [{ name: 'a' }]))
    for (const claim of claims) bench.api.seed(resourceClaimKind, claim)
  }

  it('writes the allocation and reservation before binding, and keeps other pods pending until devices are free', async () => {
    const bench = schedulerBench()
    seed(bench, testResourceClaim('first'), testResourceClaim('second'))
    await bench.add(testNode('one'), testNode('two'), testPod('p1', {}, claiming('first')))
    await bench.add(testPod('p2', {}, claiming('second')))
    expect(bench.pod('p1').spec!.nodeName).toBe('one')
    const claim = (name: string): ResourceClaim =>
      bench.api.stored<ResourceClaim>(resourceClaimKind).find(({ metadata }) => metadata.name === name)!
    expect(claim('first').metadata.finalizers).toEqual(['resource.kubernetes.io/delete-protection'])
    expect(claim('first').status).toEqual({
      allocation: {
        allocationTimestamp: expect.any(String) as string,
        devices: { results: [{ request: 'it', driver: testDriver, pool: 'one', device: 'a' }] },
        nodeSelector: {
          nodeSelectorTerms: [{ matchFields: [{ key: 'metadata.name', operator: 'In', values: ['one'] }] }],
        },
      },
      reservedFor: [{ resource: 'pods', name: 'p1', uid: bench.pod('p1').metadata.uid }],
    })
    expect(bench.pod('p2').spec!.nodeName).toBeUndefined()
    expect(bench.events('p2')[0]).toContain(
      '0/2 nodes are available: 2 cannot allocate all claims. still not schedulable',
    )
    bench.api.mutate(resourceClaimKind, 'default', 'first', (copy) => void delete (copy as ResourceClaim).status)
    await bench.kernel.runFor(3_000)
    expect(bench.pod('p2').spec!.nodeName).toBe('one')
  })

  it('gates a pod until its claim exists', async () => {
    const bench = schedulerBench()
    seed(bench)
    await bench.add(testNode('one'), testPod('p', {}, claiming('late')))
    expect(bench.decisions()).toEqual([])
    bench.api.seed(resourceClaimKind, testResourceClaim('late'))
    await bench.kernel.runFor(2_000)
    expect(bench.pod('p').spec!.nodeName).toBe('one')
  })
})
