import { RpcError } from '../../../api/contracts/csi.ts'
import { expect, it } from 'vitest'
import type { CSIDriver, Node, Pod, VolumeAttachment } from '../../../api/generated/types.ts'
import { nodeKind } from '../../../api/kinds/core/cluster/node.ts'
import { podKind } from '../../../api/kinds/core/pod/pod.ts'
import { csiDriverKind } from '../../../api/kinds/storage/csi-driver.ts'
import { volumeAttachmentKind } from '../../../api/kinds/storage/volume-attachment.ts'
import type { ControllerDefinition } from '../../../api/client/controller.ts'
import { csiAttacherController } from '../../../addons/csi/attacher/csi-attacher-controller.ts'
import { controllerBench, type ControllerBench } from '../testing/controller-bench.ts'
import {
  attachableNode,
  attachingDriver,
  boundCsiVolume,
  claimingPod,
  testCsiDriver,
} from '../testing/storage-objects.ts'
import { attachDetachController } from './attach-detach-controller.ts'
import { attachmentName } from '../../../api/machinery/csi-volume-name.ts'

async function bench(
  others: readonly ControllerDefinition[] = [csiAttacherController(attachingDriver())],
): Promise<ControllerBench> {
  return controllerBench([attachDetachController, ...others], {
    before: (api) => ['worker-1', 'worker-2'].forEach((name) => attachableNode(api, name)),
  })
}

function attachments(b: ControllerBench): string[] {
  return b.api
    .stored<VolumeAttachment>(volumeAttachmentKind)
    .map(({ spec, status }) => `${spec.nodeName} ${status?.attached}`)
}

function attachedTo(b: ControllerBench, node: string): string[] {
  return (b.api.peek<Node>(nodeKind, undefined, node)!.status?.volumesAttached ?? []).map(({ name }) => name)
}

function setInUse(b: ControllerBench, node: string, volumesInUse: string[]): void {
  b.api.mutate<Node>(nodeKind, undefined, node, (copy) => void (copy.status = { ...copy.status!, volumesInUse }))
}

it("attaches a pod's volume, records an event and updates volumesAttached", async () => {
  const b = await bench()
  const name = boundCsiVolume(b.api, 'data')
  b.api.seed(podKind, claimingPod('web', 'data', 'worker-1'))
  await b.settle()
  const [attachment] = b.api.stored<VolumeAttachment>(volumeAttachmentKind)
  expect(attachment).toMatchObject({
    metadata: { name: attachmentName('vol-data', testCsiDriver, 'worker-1') },
    spec: { attacher: testCsiDriver, nodeName: 'worker-1', source: { persistentVolumeName: 'pv-data' } },
    status: { attached: true },
  })
  expect(attachedTo(b, 'worker-1')).toEqual([name])
  expect(b.events()).toEqual([
    'Normal SuccessfulAttachVolume Pod/web: AttachVolume.Attach succeeded for volume "pv-data" ',
  ])
})

it('skips drivers that need no attach, and nodes without controller-managed attach', async () => {
  const b = await bench()
  b.api.seed<CSIDriver>(csiDriverKind, {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'CSIDriver',
    metadata: { name: testCsiDriver },
    spec: { attachRequired: false },
  })
  boundCsiVolume(b.api, 'data')
  b.api.seed(podKind, claimingPod('web', 'data', 'worker-1'))
  await b.settle()
  expect(attachments(b)).toEqual([])
  b.api.mutate<Node>(nodeKind, undefined, 'worker-1', (copy) => void (copy.metadata.annotations = {}))
  b.api.remove(csiDriverKind, undefined, testCsiDriver)
  await b.settle()
  expect(attachments(b)).toEqual([])
})

it('detaches after the kubelet unmounts, and only then attaches to another node', async () => {
  const b = await bench()
  const name = boundCsiVolume(b.api, 'data')
  b.api.seed(podKind, claimingPod('one', 'data', 'worker-1'))
  setInUse(b, 'worker-1', [name])
  await b.settle()
  b.api.seed(podKind, claimingPod('two', 'data', 'worker-2'))
  await b.settle()
  expect(b.events().filter((line) => line.includes('Pod/two'))).toEqual([
    'Warning FailedAttachVolume Pod/two: Multi-Attach error for volume "pv-data" Volume is already used by pod(s) one',
  ])
  b.api.remove(podKind, 'default', 'one', { gracePeriodSeconds: 0 })
  await b.kernel.runFor(600_000)
  expect(attachments(b)).toEqual(['worker-1 true'])
  setInUse(b, 'worker-1', [])
  await b.settle()
  expect(attachments(b)).toEqual(['worker-2 true'])
  expect([attachedTo(b, 'worker-1'), attachedTo(b, 'worker-2')]).toEqual([[], [name]])
})

it('attaches shared volumes to several nodes', async () => {
  const b = await bench()
  boundCsiVolume(b.api, 'data', { accessModes: ['ReadWriteMany'] })
  for (const [index, pod] of ['one', 'two'].entries())
    b.api.seed(podKind, claimingPod(pod, 'data', `worker-${index + 1}`))
  await b.settle()
  expect(attachments(b).sort()).toEqual(['worker-1 true', 'worker-2 true'])
})

it('attaches a single-node volume to only one of two nodes that need it at once', async () => {
  const b = await bench()
  boundCsiVolume(b.api, 'data')
  for (const [index, pod] of ['one', 'two'].entries())
    b.api.seed(podKind, claimingPod(pod, 'data', `worker-${index + 1}`))
  await b.settle()
  expect(attachments(b)).toEqual(['worker-1 true'])
  expect(b.events().filter((line) => line.includes('Multi-Attach'))).toHaveLength(1)
})

it.each([
  [
    'six minutes after its node fails',
    (b: ControllerBench) =>
      b.api.mutate<Node>(
        nodeKind,
        undefined,
        'worker-1',
        (copy) => void (copy.status = { ...copy.status!, conditions: [{ type: 'Ready', status: 'Unknown' }] }),
      ),
    360_000,
  ],
  [
    'six minutes after its node is deleted',
    (b: ControllerBench) => b.api.remove(nodeKind, undefined, 'worker-1'),
    360_000,
  ],
  [
    'immediately from an out-of-service node',
    (b: ControllerBench) =>
      b.api.mutate<Node>(
        nodeKind,
        undefined,
        'worker-1',
        (copy) => void (copy.spec = { taints: [{ key: 'node.kubernetes.io/out-of-service', effect: 'NoExecute' }] }),
      ),
    0,
  ],
] as const)('force-detaches a mounted volume %s', async (_, fail, afterMs) => {
  const b = await bench()
  const name = boundCsiVolume(b.api, 'data')
  b.api.seed(podKind, claimingPod('one', 'data', 'worker-1'))
  setInUse(b, 'worker-1', [name])
  await b.settle()
  fail(b)
  b.api.remove(podKind, 'default', 'one', { gracePeriodSeconds: 0 })
  if (afterMs > 0) {
    await b.kernel.runFor(afterMs - 5_000)
    expect(attachments(b)).toEqual(['worker-1 true'])
  }
  await b.kernel.runFor(10_000)
  expect(attachments(b)).toEqual([])
})

it('does not detach a volume that the kubelet has just marked in use', async () => {
  const b = await bench()
  const name = boundCsiVolume(b.api, 'data')
  b.api.seed(podKind, claimingPod('one', 'data', 'worker-1'))
  await b.settle()
  // The kubelet marks the volume in use right after the controller removes it from volumesAttached.
  const stop = b.api.watch<Node>(
    nodeKind,
    { resourceVersion: '0' },
    (events) => {
      if (!events.some(({ object }) => object.metadata.name === 'worker-1' && !object.status?.volumesAttached)) return
      stop.cancel()
      setInUse(b, 'worker-1', [name])
    },
    () => {},
  )
  b.api.remove(podKind, 'default', 'one', { gracePeriodSeconds: 0 })
  await b.settle()
  expect(attachments(b)).toEqual(['worker-1 true'])
  expect(attachedTo(b, 'worker-1')).toEqual([name])
})

it('reports a timeout when no attacher responds', async () => {
  const b = await bench([])
  boundCsiVolume(b.api, 'data')
  b.api.seed<Pod>(podKind, claimingPod('web', 'data', 'worker-1'))
  await b.kernel.runFor(125_000)
  expect(b.events()).toEqual([
    'Warning FailedAttachVolume Pod/web: AttachVolume.Attach failed for volume "pv-data" : timed out waiting for external-attacher of disk.example.com CSI driver to attach volume vol-data',
  ])
  expect(attachments(b)).toEqual(['worker-1 false'])
  b.api.remove(podKind, 'default', 'web', { gracePeriodSeconds: 0 })
  await b.settle()
  expect(attachments(b)).toEqual([])
})

it("reports the driver's error, and attaches once the driver succeeds", async () => {
  let refuses = true
  const ControllerPublishVolume = (): { publishContext: Record<string, string> } => {
    if (refuses) throw new RpcError('ResourceExhausted', 'too many volumes')
    return { publishContext: { device: '/dev/sdb' } }
  }
  const b = await bench([csiAttacherController(attachingDriver({ ControllerPublishVolume }))])
  boundCsiVolume(b.api, 'data')
  b.api.seed(podKind, claimingPod('web', 'data', 'worker-1'))
  await b.kernel.runFor(400)
  expect(b.events()).toEqual([
    'Warning FailedAttachVolume Pod/web: AttachVolume.Attach failed for volume "pv-data" : rpc error: code = ResourceExhausted desc = too many volumes',
  ])
  refuses = false
  await b.kernel.runFor(30_000)
  expect(b.api.stored<VolumeAttachment>(volumeAttachmentKind)[0]!.status).toEqual({
    attached: true,
    attachmentMetadata: { device: '/dev/sdb' },
  })
})
