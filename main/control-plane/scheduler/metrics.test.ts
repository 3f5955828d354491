import { expect, it } from 'vitest'
import { HttpClient } from '../../kernel/http.ts'
import { testNode, testPod } from './testing/objects.ts'
import { schedulerBench } from './testing/scheduler-bench.ts'

it("serves upstream's metrics under their names", async () => {
  const bench = schedulerBench()
  await bench.add(testNode('worker-1', { cpu: '2', memory: '8Gi' }), testNode('worker-2', { cpu: '2', memory: '8Gi' }))
  await bench.add(testPod('x', { cpu: '100m' }), testPod('big', { cpu: '9' }))
  const http = new HttpClient(
    bench.scheduler,
    { address: '127.0.0.1', port: 10259 },
    { commonName: 'admin', organizations: ['system:masters'] },
  )
  const page = async (path: string): Promise<string[]> => {
    const response = http.request({ method: 'GET', path, headers: {} })
    await bench.kernel.runFor(100)
    return new TextDecoder().decode(((await response) as { body: Uint8Array }).body).split('\n')
  }
  expect(await page('/metrics')).toEqual(
    expect.arrayContaining([
      'scheduler_schedule_attempts_total{profile="default-scheduler",result="scheduled"} 1',
      'scheduler_schedule_attempts_total{profile="default-scheduler",result="unschedulable"} 1',
      'scheduler_pending_pods{queue="unschedulable"} 1',
      'scheduler_unschedulable_pods{plugin="NodeResourcesFit",profile="default-scheduler"} 1',
      'scheduler_queue_incoming_pods_total{event="UnscheduledPodAdd",queue="active"} 2',
      'scheduler_pod_scheduling_sli_duration_seconds_count{attempts="1"} 1',
      'scheduler_framework_extension_point_duration_seconds_count{extension_point="Score",profile="default-scheduler",status="Success"} 1',
      'scheduler_cache_size{type="nodes"} 2',
      'scheduler_preemption_attempts_total 1',
    ]),
  )
  expect(await page('/metrics/resources')).toContain(
    'kube_pod_resource_request{namespace="default",node="",pod="big",priority="",resource="cpu",scheduler="default-scheduler",unit="cores"} 9',
  )
})
