import type { LoggedRequest } from '../../../../preload/contract/topics/api-server.ts'
import type { ControllerView } from '../../../../preload/contract/topics/controllers.ts'
import type { EtcdView } from '../../../../preload/contract/topics/etcd.ts'
import type { RunningProcess } from '../../../kernel/machine.ts'

export type Reading = Record<string, number>

const sum = <K extends string>(rows: readonly Readonly<Record<K, number>>[], key: K): number =>
  rows.reduce((total, row) => total + row[key], 0)

interface RequestsView {
  readonly recent: readonly LoggedRequest[]
  readonly counts: readonly { verb: string; count: number }[]
  readonly watches: number
}

const latencyWindowMs = 10_000

function requests({ recent, counts, watches }: RequestsView, now: number): Reading {
  const durations = recent
    .filter(({ verb, subresource }) => verb !== 'watch' && !/^(attach|exec|log|portforward|proxy)$/.test(subresource))
    .flatMap(({ startedAt, durationMs }) =>
      durationMs !== undefined && startedAt + durationMs > now - latencyWindowMs ? durationMs : [],
    )
    .sort((a, b) => a - b)
  const quantile = (share: number): number => durations[Math.floor(durations.length * share)]!
  const writes = sum(
    counts.filter(({ verb }) => /^(POST|PUT|PATCH|APPLY|DELETE)/.test(verb)),
    'count',
  )
  return {
    reads: sum(counts, 'count') - writes,
    writes,
    watches,
    ...(durations.length > 0 && { p50: quantile(0.5), p99: quantile(0.99) }),
  }
}

/** The numbers to chart from each topic's view. */
const readers: Readonly<Record<string, (view: never, now: number) => Reading>> = {
  requests,
  etcd: ({ revision, keys, dbSizeBytes, dbSizeInUseBytes, wal }: EtcdView) => ({
    revision,
    keys,
    dbSizeBytes,
    dbSizeInUseBytes,
    fsyncs: wal.fsyncs,
  }),
  queues: ({ counts, attempts }: { counts: Reading; attempts: Reading }) => ({
    ...counts,
    scheduled: attempts.scheduled ?? 0,
    failed: (attempts.unschedulable ?? 0) + (attempts.error ?? 0),
  }),
  controller: ({ reconciles, failures, conflicts, queue }: ControllerView) => ({
    reconciles,
    failures: failures - conflicts,
    conflicts,
    depth: queue.depth,
    delayed: queue.waiting,
    adds: queue.adds,
  }),
  cloud: (view: { calls: { count: number; failed: number }[]; instances: unknown[]; loadBalancers: unknown[] }) => ({
    calls: sum(view.calls, 'count'),
    failed: sum(view.calls, 'failed'),
    instances: view.instances.length,
    loadBalancers: view.loadBalancers.length,
  }),
  cri: ({
    containers,
    removedCpuMs = 0,
  }: {
    containers: { cpuMs: number; memoryBytes: number }[]
    removedCpuMs?: number
  }) => ({
    cpuMs: removedCpuMs + sum(containers, 'cpuMs'),
    memoryBytes: sum(containers, 'memoryBytes'),
  }),
  rules: ({ services }: { services: { connections: number }[] }) => ({ connections: sum(services, 'connections') }),
  policies: ({ allowed, dropped }: { allowed: number; dropped: number }) => ({ allowed, dropped }),
}

/** Adds a process's metrics to the readings of the wanted sources. */
export function readProcess(
  process: RunningProcess,
  now: number,
  wanted: (source: string) => boolean,
  readings: Map<string, Reading>,
): void {
  for (const topic of process.topics()) {
    const reader = readers[topic.split('/')[0]!]
    const source = topic === 'rules' || topic === 'policies' ? 'network' : process.id
    const view = reader && wanted(source) && process.view(topic)
    if (!reader || !view) continue
    const total = readings.get(source) ?? {}
    for (const [name, value] of Object.entries(reader(view as never, now))) total[name] = (total[name] ?? 0) + value
    readings.set(source, total)
  }
}
