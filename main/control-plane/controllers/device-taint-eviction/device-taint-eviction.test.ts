import { expect, it } from 'vitest'
import type { DeviceTaint, DeviceToleration, Pod, ResourceClaim, ResourceSlice } from '../../../api/generated/types.ts'
import { podKind } from '../../../api/kinds/core/pod/pod.ts'
import { resourceClaimKind } from '../../../api/kinds/resource/resource-claim.ts'
import { resourceSliceKind } from '../../../api/kinds/resource/resource-slice.ts'
import { formatTime } from '../../../api/machinery/time.ts'
import { controllerBench, type ControllerBench } from '../testing/controller-bench.ts'
import { deviceTaintEvictionController } from './device-taint-eviction-controller.ts'
import { evictionTimeOf } from './eviction-time.ts'

const claim = (tolerations: DeviceToleration[], uid = 'u'): ResourceClaim => ({
  apiVersion: 'resource.k8s.io/v1',
  kind: 'ResourceClaim',
  metadata: { name: 'gpu', namespace: 'default' },
  spec: {},
  status: {
    allocation: {
      devices: { results: [{ request: 'one', driver: 'gpu.example.com', pool: 'node', device: 'gpu-0', tolerations }] },
    },
    reservedFor: [{ resource: 'pods', name: 'train', uid }],
  },
})
const slice = (generation: number, taints: DeviceTaint[]): ResourceSlice => ({
  apiVersion: 'resource.k8s.io/v1',
  kind: 'ResourceSlice',
  metadata: { name: `slice-${generation}` },
  spec: {
    driver: 'gpu.example.com',
    nodeName: 'node',
    pool: { name: 'node', generation, resourceSliceCount: 1 },
    devices: [{ name: 'gpu-0', ...(taints.length > 0 ? { taints } : {}) }],
  },
})
const hot: DeviceTaint = { key: 'hot', effect: 'NoExecute', timeAdded: '1970-01-01T00:01:00Z' }

it.each<[string, DeviceToleration[], ResourceSlice[], number | undefined]>([
  ['immediately without a toleration', [], [slice(1, [hot])], 60_000],
  ['never with a toleration', [{ key: 'hot', operator: 'Exists', effect: 'NoExecute' }], [slice(1, [hot])], undefined],
  [
    'after tolerationSeconds',
    [
      { operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 30 },
      { operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 10 },
    ],
    [slice(1, [hot])],
    70_000,
  ],
  [
    'immediately if the toleration does not name NoExecute',
    [{ key: 'hot', operator: 'Exists' }],
    [slice(1, [hot])],
    60_000,
  ],
  ['never for a NoSchedule taint', [], [slice(1, [{ ...hot, effect: 'NoSchedule' }])], undefined],
  ['never for a taint in an older pool generation', [], [slice(1, [hot]), slice(2, [])], undefined],
])('evicts %s', (_, tolerations, slices, at) => {
  expect(evictionTimeOf(claim(tolerations), () => slices)).toBe(at)
})

it('marks pods for eviction, cancels it, and deletes them', async () => {
  const b: ControllerBench = await controllerBench([deviceTaintEvictionController])
  const { metadata } = b.api.seed<Pod>(podKind, {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'train', namespace: 'default' },
    spec: {
      nodeName: 'node',
      containers: [{ name: 'c', image: 'nginx' }],
      resourceClaims: [{ name: 'gpu', resourceClaimName: 'gpu' }],
    },
  })
  const held = claim([{ operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 60 }], metadata.uid)
  b.api.seed(resourceClaimKind, held)
  b.api.mutate<ResourceClaim>(resourceClaimKind, 'default', 'gpu', (copy) => void (copy.status = held.status!))
  b.api.seed(resourceSliceKind, slice(1, []))
  const taint = (taints: DeviceTaint[]): void =>
    void b.api.mutate<ResourceSlice>(
      resourceSliceKind,
      undefined,
      'slice-1',
      (copy) => void (copy.spec.devices![0]!.taints = taints),
    )
  const isGoing = (): boolean => b.api.peek(podKind, 'default', 'train')!.metadata.deletionTimestamp !== undefined
  const now = (): string => formatTime(b.process.clock.now())
  taint([{ ...hot, timeAdded: now() }])
  await b.kernel.runFor(30_000)
  taint([])
  await b.kernel.runFor(60_000)
  expect(b.events()).toEqual(['Normal DeviceTaintManagerEviction Pod/train: Cancelling deletion'])
  taint([{ ...hot, timeAdded: now() }])
  await b.kernel.runFor(59_000)
  expect(isGoing()).toBe(false)
  await b.kernel.runFor(3_000)
  expect(isGoing()).toBe(true)
  expect(b.events()).toContain('Normal DeviceTaintManagerEviction Pod/train: Marking for deletion')
})
