import { expect, it } from 'vitest'
import type { Job, PersistentVolume, PersistentVolumeClaim, Pod } from '../../../api/generated/types.ts'
import { jobKind } from '../../../api/kinds/batch/job.ts'
import { persistentVolumeClaimKind } from '../../../api/kinds/core/volume/persistent-volume-claim.ts'
import { persistentVolumeKind } from '../../../api/kinds/core/volume/persistent-volume.ts'
import { podKind } from '../../../api/kinds/core/pod/pod.ts'
import { MetricsPage } from '../../../api/machinery/metrics/page.ts'
import { jobController } from '../job/job-controller.ts'
import { persistentVolumeBinderController } from '../persistent-volume-binder/persistent-volume-binder-controller.ts'
import { controllerBench, type ControllerBench } from '../testing/controller-bench.ts'

function samples({ controllers }: ControllerBench): string[] {
  const page = new MetricsPage()
  for (const { metrics } of controllers) for (const family of metrics.families) family.writeTo(page)
  return page.text.split('\n')
}

it('counts Job and pod results', async () => {
  const b = await controllerBench([jobController])
  const container = { name: 'c', image: 'busybox' }
  b.api.seed<Job>(jobKind, {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name: 'sum', namespace: 'default' },
    spec: {
      completions: 2,
      parallelism: 2,
      backoffLimit: 6,
      completionMode: 'NonIndexed',
      selector: { matchLabels: { job: 'sum' } },
      template: {
        metadata: { labels: { job: 'sum' } } as never,
        spec: { containers: [container], restartPolicy: 'Never' },
      },
    },
  })
  await b.settle()
  for (const pod of b.api.stored<Pod>(podKind))
    b.api.mutate<Pod>(podKind, 'default', pod.metadata.name, (copy) => void (copy.status = { phase: 'Succeeded' }))
  await b.settle()
  const lines = samples(b)
  for (const line of [
    'job_controller_job_syncs_total{action="pods_created",completion_mode="NonIndexed",result="success"} 1',
    'job_controller_job_pods_creation_total{reason="new",status="succeeded"} 2',
    'job_controller_job_pods_finished_total{completion_mode="NonIndexed",result="succeeded"} 2',
    'job_controller_jobs_finished_total{completion_mode="NonIndexed",reason="CompletionsReached",result="succeeded"} 1',
    'job_controller_terminated_pods_tracking_finalizer_total{event="add"} 2',
    'job_controller_terminated_pods_tracking_finalizer_total{event="delete"} 2',
  ])
    expect(lines).toContain(line)
})

it('counts volumes and claims by their class', async () => {
  const b = await controllerBench([persistentVolumeBinderController])
  const volume = (name: string): PersistentVolume => ({
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name },
    spec: {
      capacity: { storage: '1Gi' },
      accessModes: ['ReadWriteOnce'],
      storageClassName: 'manual',
      hostPath: { path: '/data' },
      persistentVolumeReclaimPolicy: 'Retain',
    },
  })
  b.api.seed(persistentVolumeKind, volume('a'))
  b.api.seed(persistentVolumeKind, volume('b'))
  b.api.seed<PersistentVolumeClaim>(persistentVolumeClaimKind, {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name: 'data', namespace: 'default' },
    spec: { storageClassName: 'manual', accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
  })
  await b.kernel.runFor(20_000)
  const lines = samples(b)
  for (const line of [
    'pv_collector_total_pv_count{plugin_name="kubernetes.io/host-path",volume_mode="Filesystem"} 2',
    'pv_collector_bound_pv_count{storage_class="manual"} 1',
    'pv_collector_unbound_pv_count{storage_class="manual"} 1',
    'pv_collector_bound_pvc_count{namespace="default",storage_class="manual",volume_attributes_class=""} 1',
    'retroactive_storageclass_total 0',
  ])
    expect(lines).toContain(line)
})
