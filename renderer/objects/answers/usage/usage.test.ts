import { afterEach, expect, onTestFinished, test, vi } from 'vitest'
import type { RemoteState } from '../../../../preload/contract/remote.ts'
import type { UsageChart } from '../../../../preload/contract/topics/usage.ts'
import { useDiscovery, type Resource } from '../../../shared/api/discovery.ts'
import { setRealCluster } from '../../../shared/bridge/availability.ts'
import { bridge } from '../../../shared/bridge/bridge.ts'
import { useCluster } from '../../../shared/stores/cluster.ts'
import { useWatchedUsage } from '../../../shared/stores/watched-usage.ts'
import { eventually, show, shownElement, withLab } from '../../../testing/mount.ts'
import { drawSteps, findTop, splitRuns } from './plot.ts'
import UsageOverTime from './UsageOverTime.vue'

afterEach(() => setRealCluster(undefined))

test('on a real cluster, the window samples before the chart opens, and the keyboard reads the sample', async () => {
  withLab()
  const cluster = useCluster()
  const discovery = useDiscovery()
  await eventually(() => expect(discovery.loaded && cluster.pods.length > 0).toBe(true))
  const pod = cluster.pods[0]!
  const containers = [{ name: 'main', usage: { cpu: '41000001n', memory: '20Mi' } }]
  const asked: string[] = []
  const call = bridge().call.bind(bridge())
  vi.spyOn(bridge(), 'call').mockImplementation((name, argument) => {
    const { path = '' } = (argument ?? {}) as { path?: string }
    if (!path.includes('metrics.k8s.io')) return call(name, argument)
    asked.push(path)
    const body = JSON.stringify({ items: [{ metadata: pod.metadata, containers }] })
    return Promise.resolve({ status: path.endsWith('nodes') ? 403 : 200, headers: {}, body }) as never
  })
  const served = (kind: string, plural: string): Resource => ({
    ...discovery.named(plural)!,
    group: 'metrics.k8s.io',
    version: 'v1beta1',
    kind,
    verbs: ['list'],
  })
  discovery.resources = [...discovery.resources, served('PodMetrics', 'pods'), served('NodeMetrics', 'nodes')]
  setRealCluster({ writable: false } as RemoteState)
  const usage = useWatchedUsage()
  await eventually(() => expect(usage.getLog().size).toBe(1))
  expect(asked.toSorted()).toEqual(['/apis/metrics.k8s.io/v1beta1/nodes', '/apis/metrics.k8s.io/v1beta1/pods'])
  expect([...usage.failures.keys()]).toEqual(['NodeMetrics'])

  const view = show(UsageOverTime, { props: { object: pod } })
  onTestFinished(() => view.unmount())
  const slider = await shownElement('[role=slider]')
  slider.dispatchEvent(new KeyboardEvent('keydown', { key: 'End' }))
  await eventually(() => expect(slider.getAttribute('aria-valuetext')).toMatch(/^\d\d:\d\d:\d\d.* 42m .* 20Mi /))
})

test('no line crosses a gap, a kill, or a time without a limit', () => {
  const none = { cpu: 0, memory: 0 }
  const samples = [1, 2, 4, 5, 7].map((time) => ({ ...none, time, count: 1, throttled: 0, followsGap: time === 4 }))
  const runs = splitRuns(samples, [{ time: 6, kind: 'killed', label: '', text: '' }])
  expect(runs.map((run) => run.map(({ time }) => time))).toEqual([[1, 2], [4, 5], [7]])

  const bounds = [10, 20, 0, 30].map((cpu, time) => ({ time, request: none, limit: { ...none, cpu } }))
  const chart: UsageChart = { from: 0, at: 9, state: 'measured', samples, bounds, marks: [] }
  expect(drawSteps(chart, 'limit', 'cpu', Number, Number)).toBe('M0 10H1L1 20H2M3 30H9')
})

test('a node’s plot leaves out a bound that would flatten its usage', () => {
  const chartOf = (cpu: number) =>
    ({ samples: [{ cpu }], bounds: [{ request: { cpu: 1e8 }, limit: { cpu: 4e9 } }] }) as unknown as UsageChart
  expect(findTop(chartOf(4e7), 'cpu', true)).toBe(1e8)
  expect(findTop(chartOf(3e8), 'cpu', true)).toBe(5e8)
  expect(findTop(chartOf(2e9), 'cpu', true)).toBe(4e9)
  expect(findTop(chartOf(4e7), 'cpu')).toBe(4e9)
})
