import { expect, it } from 'vitest'
import type { LoggedRequest } from '../../../preload/contract/topics/api-server.ts'
import { filterRequests, isHeartbeat, latency, requestRate, requestLines } from './requests.ts'
import type { RequestDetail } from '../../../preload/contract/dashboards.ts'
import { requestSteps } from './request-text.ts'

const request = (change: Partial<LoggedRequest>): LoggedRequest => ({
  id: 1,
  spanId: 1,
  method: 'GET',
  path: '/api/v1/pods',
  verb: 'list',
  resource: 'pods',
  subresource: '',
  namespace: '',
  agent: 'kubectl',
  source: '',
  startedAt: 0,
  user: 'kubernetes-admin',
  byUser: true,
  code: 200,
  durationMs: 4,
  ...change,
})
const all = { text: '', heartbeats: true, watches: true, userOnly: false }

it('filters out heartbeats, watches and system requests as selected', () => {
  const log = [
    request({ id: 1 }),
    request({ id: 2, resource: 'leases', verb: 'update' }),
    request({ id: 3, verb: 'watch' }),
    request({ id: 4, user: 'system:kube-scheduler', byUser: false }),
    request({ id: 5, path: '/healthz', resource: '' }),
  ]
  const ids = (change: object): number[] => filterRequests(log, { ...all, ...change }).map((entry) => entry.id)
  expect(ids({})).toEqual([1, 2, 3, 4, 5])
  expect(ids({ heartbeats: false, watches: false })).toEqual([1, 4])
  expect(ids({ userOnly: true, heartbeats: false, watches: false })).toEqual([1])
  expect(ids({ text: 'SCHEDULER' })).toEqual([4])
  expect(isHeartbeat(log[1]!)).toBe(true)
})

it('counts the repeats of a request on its newest', () => {
  const log = [request({ id: 1 }), request({ id: 2, code: 403 }), request({ id: 3 })]
  expect(requestLines(log)).toMatchObject([
    { id: 3, times: 2 },
    { id: 2, times: 1 },
  ])
})

it('computes the request rate and latency percentiles from the log', () => {
  const log = Array.from({ length: 100 }, (_, index) => request({ startedAt: 90_000 + index * 100, durationMs: index }))
  expect(requestRate(log, 100_000)).toBeCloseTo(10)
  expect(requestRate([], 5)).toBe(0)
  expect(latency(log, 0.5)).toBe(50)
  expect(latency(log, 0.99)).toBe(99)
  expect(latency([request({ verb: 'watch', durationMs: 60_000 })], 0.5)).toBe(0)
})

it("does not count the window's own reads as user requests", () => {
  const log = [
    request({ id: 1, agent: 'window', byUser: false }),
    request({ id: 2, agent: 'window', method: 'DELETE' }),
    request({ id: 3 }),
    request({ id: 4, agent: 'kubeadm', byUser: false }),
  ]
  expect(filterRequests(log, { ...all, userOnly: true }).map(({ id }) => id)).toEqual([2, 3])
})

it('gives an error that no gate caused a step of its own', () => {
  const stages = [{ name: 'Authorization', outcome: 'passed', summary: 'Allowed' }]
  const detail = { summary: { client: 'kubectl' }, title: 'GET /x', stages, code: 404, error: 'not found' }
  expect(requestSteps(detail as unknown as RequestDetail).slice(1)).toEqual([
    'Authorization checks permissions. Result: Allowed.',
    'No gate refused the request, but it was not found (404).',
  ])
})
