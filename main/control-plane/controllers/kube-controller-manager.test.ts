import { expect, it } from 'vitest'
import { testBench } from '../../api/client/testing/test-process.ts'
import { HttpClient, type HttpTransport } from '../../kernel/http.ts'
import { kubeControllerManager } from './kube-controller-manager.ts'

/** Returns empty lists, and 404 for other requests, so that both status codes are counted. */
const nothing: HttpTransport = {
  request: ({ path }) =>
    Promise.resolve(
      path.startsWith('/api') && !path.includes('leases')
        ? {
            status: 200,
            headers: {},
            body: { kind: 'List', apiVersion: 'v1', metadata: { resourceVersion: '1' }, items: [] },
          }
        : {
            status: 404,
            headers: {},
            body: {
              kind: 'Status',
              apiVersion: 'v1',
              metadata: {},
              status: 'Failure',
              reason: 'NotFound',
              message: 'not found',
              code: 404,
            },
          },
    ),
  stream: () => new Promise(() => {}),
}

it("serves the metrics of its queues, requests and controllers under upstream's names", async () => {
  const { kernel, machine, process } = testBench(1, 'world')
  machine.start(
    'kube-controller-manager',
    kubeControllerManager({
      transport: () => nothing,
      leaderElect: false,
      controllers: ['namespace-controller', 'node-ipam-controller', 'ttl-controller'],
    }),
  )
  await kernel.runFor(5_000)
  const scraper = new HttpClient(
    process,
    { address: '192.168.64.10', port: 10257 },
    { commonName: 'admin', organizations: ['system:masters'] },
  )
  const response = await kernel.settle(scraper.request({ method: 'GET', path: '/metrics', headers: {} }))
  const text = new TextDecoder().decode(response.body as Uint8Array)
  for (const line of [
    'workqueue_depth{name="ttlcontroller"} 0',
    'workqueue_adds_total{name="ttlcontroller"} 0',
    'workqueue_retries_total{name="ttlcontroller"} 0',
    'workqueue_queue_duration_seconds_bucket{name="ttlcontroller",le="1e-08"} 0',
    'workqueue_work_duration_seconds_count{name="namespace"} 0',
    'workqueue_unfinished_work_seconds{name="ttlcontroller"} 0',
    'running_managed_controllers{manager="kube-controller-manager",name="nodeipam"} 1',
  ])
    expect(text.split('\n')).toContain(line)
  expect(text).toMatch(/\nrest_client_requests_total\{code="200",host="[^"]*",method="GET"\} \d+\n/)
  expect(text).toMatch(/\nrest_client_request_duration_seconds_bucket\{host="[^"]*",verb="GET",le="0\.005"\} \d+\n/)
  // Each metric family is declared once.
  const families = text
    .split('\n')
    .filter((line) => line.startsWith('# TYPE'))
    .map((line) => line.split(' ')[2])
  expect(new Set(families).size).toBe(families.length)
})
