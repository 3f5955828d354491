import { describe, expect, it } from 'vitest'
import type { CronJob, Job, Pod } from '../../../../api/generated/types.ts'
import { cronJobKind } from '../../../../api/kinds/batch/cron-job.ts'
import { jobKind } from '../../../../api/kinds/batch/job.ts'
import { leaseKind } from '../../../../api/kinds/coordination/lease.ts'
import { nodeKind } from '../../../../api/kinds/core/cluster/node.ts'
import { podKind } from '../../../../api/kinds/core/pod/pod.ts'
import { formatMicroTime } from '../../../../api/machinery/time.ts'
import { cronJobController } from '../../cron-job/cron-job-controller.ts'
import { jobController } from '../../job/job-controller.ts'
import { nodeLifecycleController } from '../../node-lifecycle/node-lifecycle-controller.ts'
import { taintEvictionController } from '../../taint-eviction/taint-eviction-controller.ts'
import { controllerBench, simulateNodes, readyStatus, seedNode, testNode } from '../controller-bench.ts'

/** A clock jump, as after a suspended lab or host, looks like downtime to the controllers. */
const awayMs = 3 * 24 * 3_600_000
const absence = (write: number): { kind: 'crash-after'; write: number; awayMs: number } => ({
  kind: 'crash-after',
  write,
  awayMs,
})
const template = { spec: { restartPolicy: 'Never', containers: [{ name: 'main', image: 'busybox' }] } }

describe('after three days of downtime', () => {
  it('a CronJob starts one Job, not one per missed run', async () => {
    const b = await controllerBench([cronJobController], { fault: absence(1) })
    b.api.seed<CronJob>(cronJobKind, {
      apiVersion: 'batch/v1',
      kind: 'CronJob',
      metadata: { name: 'tick', namespace: 'default' },
      spec: { schedule: '* * * * *', jobTemplate: { spec: { template } } },
    })
    await b.kernel.runFor(60_000 + awayMs)
    expect(b.api.stored(jobKind)).toHaveLength(1)
    await b.kernel.runFor(30_000)
    expect(b.api.stored(jobKind).length).toBeLessThanOrEqual(3)
    expect(b.events().some((text) => text.includes('TooManyMissedTimes'))).toBe(true)
  })

  it('a Job is past its deadline', async () => {
    // Crash at the second write, once the Job has a start time.
    const b = await controllerBench([jobController], { fault: absence(2) })
    simulateNodes(b)
    b.api.seed<Job>(jobKind, {
      apiVersion: 'batch/v1',
      kind: 'Job',
      metadata: { name: 'long', namespace: 'default' },
      spec: { activeDeadlineSeconds: 7200, template },
    })
    await b.kernel.runFor(awayMs + 60_000)
    expect(
      b.api.peek<Job>(jobKind, 'default', 'long')!.status?.conditions?.map(({ type, reason }) => `${type} ${reason}`),
    ).toEqual(['FailureTarget DeadlineExceeded', 'Failed DeadlineExceeded'])
  })

  it('nodes that resume heartbeats in time keep their pods', async () => {
    const b = await controllerBench([nodeLifecycleController(), taintEvictionController], {
      fault: absence(1),
      before: (api) => {
        seedNode(api, testNode('worker-1'))
        seedNode(api, testNode('worker-2'))
        api.seed(leaseKind, {
          apiVersion: 'coordination.k8s.io/v1',
          kind: 'Lease',
          metadata: { name: 'worker-1', namespace: 'kube-node-lease' },
          spec: { holderIdentity: 'worker-1' },
        })
      },
    })
    b.api.seed<Pod>(podKind, {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'a', namespace: 'default' },
      spec: { nodeName: 'worker-1', containers: [{ name: 'a', image: 'a' }] },
    })
    b.api.mutate<Pod>(podKind, 'default', 'a', (copy) => void (copy.status = readyStatus(b.kernel.now())))
    // The first write happens when both nodes have missed their heartbeats.
    await b.kernel.runFor(awayMs + 60_000)
    b.process.clock.every(
      10_000,
      () =>
        void b.api.mutate(
          leaseKind,
          'kube-node-lease',
          'worker-1',
          (lease) => void (lease.spec = { ...lease.spec, renewTime: formatMicroTime(b.kernel.now()) }),
        ),
    )
    b.api.mutate(nodeKind, undefined, 'worker-1', (node) => void (node.status = testNode('worker-1').status!))
    await b.kernel.runFor(400_000)
    expect(b.api.stored(podKind)).toHaveLength(1)
    expect(b.api.peek(nodeKind, undefined, 'worker-1')!.spec?.taints ?? []).toEqual([])
  })
})
