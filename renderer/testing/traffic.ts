import { vi } from 'vitest'
import type { TrafficSecond, TrafficState, TrafficSummary } from '../../preload/contract/traffic.ts'
import { bridge } from '../shared/bridge/bridge.ts'
import { useTraffic } from '../experiments/traffic/store.ts'
import { withLab } from './mount.ts'

export const target = { kind: 'Service', namespace: 'default', name: 'web' } as const
const pod = (name: string) => ({ namespace: 'default', name, node: 'worker-1' })
export const second = (time: number, version: string, ok: number, failed = 0): TrafficSecond => ({
  ...{ time, ok, failed, latency: { p50: 1, p90: 2, p99: 4 } },
  versions: [{ name: version, ok, failed }],
  pods: [{ name: `web-${version}`, ok, failed }],
})

export function stateOf(now: number, failed: number): TrafficState {
  const summary: TrafficSummary = {
    ...{ from: now - 2_000, to: now, ok: 40 - failed, failed, pods: [], versions: [], nodes: [] },
    paths: [
      { from: '', service: 'default/web', pod: pod('web-v2'), ok: 40 - failed, failed: 0 },
      { from: '', service: 'default/web', pod: pod('web-v1'), ok: 0, failed },
    ],
    failures: [
      {
        ...{ key: 'a', cause: 'exited' as const, count: failed, firstAt: now - 1_000, lastAt: now - 1_000 },
        text: `${failed} refused: sent to web-v1 after it exited and before kube-proxy on worker-1 removed it.`,
        ...{ fix: 'Add a preStop hook.', pod: pod('web-v1'), nodes: ['worker-1'], trace: ['endpoint chosen'] },
      },
    ].filter(({ count }) => count > 0),
  }
  const run = { id: 1, target, rate: 20, url: 'http://web.default:80/', startedAt: now - 2_000 }
  const seconds = [second(now - 2_000, 'v1', 20 - failed, failed), second(now - 1_000, 'v2', 20)]
  return { now, runs: [{ run, total: summary, recent: summary, seconds }] }
}

export const pass = (): Promise<unknown> => vi.advanceTimersByTimeAsync(300)

/** A lab with Service `web`, and mocked responses to the given calls. Needs fake timers. */
export async function setUpTraffic(answers: Record<string, () => unknown> = {}) {
  const { cluster } = withLab('empty')
  const metadata = { name: 'web', namespace: 'default' }
  const spec = { selector: { app: 'web' }, ports: [{ port: 53, protocol: 'UDP' }, { port: 8080 }] }
  cluster.put({ apiVersion: 'v1', kind: 'Service', metadata, spec })
  cluster.put({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { ...metadata, name: 'web-v2', labels: spec.selector },
    spec: { containers: [] },
  })
  const original = bridge().call.bind(bridge())
  const call = vi
    .spyOn(bridge(), 'call')
    .mockImplementation((name, argument) =>
      answers[name] ? (Promise.resolve().then(answers[name]) as never) : original(name, argument),
    )
  const listen = vi.spyOn(bridge(), 'listen')
  useTraffic()
  await pass()
  const emitter = (stream: string) => listen.mock.calls.findLast(([name]) => name === stream)![2]
  emitter('traffic.state')(stateOf(cluster.now, 4))
  return { call, emitter, listen, now: cluster.now }
}
