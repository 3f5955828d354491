import { formatTime } from '../../../api/machinery/time.ts'
import type { ContainerUsage, CpuThrottling } from '../../cri.ts'
import { observe } from '../eviction/thresholds.ts'
import { actualResources } from '../allocation/pod-resize.ts'
import { nodeUsage } from './node-usage.ts'
import type { KubeletServerParts } from './request.ts'

/** /metrics/probes: probe counts by result. */
export function probeMetricsText({ dependencies }: KubeletServerParts): string {
  const samples = dependencies.prober
    .counts()
    .flatMap(({ namespace, pod, podUid, container, type, ...counts }) =>
      (['successful', 'failed', 'unknown'] as const)
        .filter((result) => counts[result] > 0)
        .map((result): Sample => [
          `{container="${container}",namespace="${namespace}",pod="${pod}",pod_uid="${podUid}",probe_type="${type[0]!.toUpperCase()}${type.slice(1)}",result="${result}"}`,
          counts[result],
        ]),
    )
  return lines(
    metric(
      'prober_probe_total',
      'counter',
      '[BETA] Cumulative number of a liveness, readiness or startup probe for a container by result.',
      samples,
    ),
  )
}

/** CPU and memory of node, pods and containers (/metrics/resource). */
export async function resourceMetricsText({ dependencies, registry }: KubeletServerParts): Promise<string> {
  const usage = new Map((await dependencies.runtime.usage()).map((each) => [each.id, each]))
  const time = Math.round(dependencies.process.clock.now())
  const cpu: Sample[] = []
  const memory: Sample[] = []
  const started: Sample[] = []
  const podCpu: Sample[] = []
  const podMemory: Sample[] = []
  for (const worker of registry.workers()) {
    const { name, namespace } = worker.pod.metadata
    const inPod: ContainerUsage[] = []
    for (const container of dependencies.cache.known(worker.uid).containers) {
      const used = usage.get(container.id)
      if (!used) continue
      inPod.push(used)
      const labels = `{container="${container.config.name}",namespace="${namespace}",pod="${name}"}`
      cpu.push([labels, used.cpuNanoSeconds / 1e9, time])
      memory.push([labels, used.memoryWorkingSetBytes, time])
      started.push([labels, container.startedAt / 1000, time])
    }
    if (inPod.length === 0) continue
    const labels = `{namespace="${namespace}",pod="${name}"}`
    podCpu.push([labels, sum(inPod, (each) => each.cpuNanoSeconds) / 1e9, time])
    podMemory.push([labels, sum(inPod, (each) => each.memoryWorkingSetBytes), time])
  }
  const node = nodeUsage(dependencies.process, usage)
  return lines(
    metric(
      'container_cpu_usage_seconds_total',
      'counter',
      '[STABLE] Cumulative cpu time consumed by the container in core-seconds',
      cpu,
    ),
    metric(
      'container_memory_working_set_bytes',
      'gauge',
      '[STABLE] Current working set of the container in bytes',
      memory,
    ),
    metric(
      'container_start_time_seconds',
      'gauge',
      '[STABLE] Start time of the container since unix epoch in seconds',
      started,
    ),
    metric(
      'node_cpu_usage_seconds_total',
      'counter',
      '[STABLE] Cumulative cpu time consumed by the node in core-seconds',
      [['', node.cpuNanoSeconds / 1e9, time]],
    ),
    metric('node_memory_working_set_bytes', 'gauge', '[STABLE] Current working set of the node in bytes', [
      ['', node.memoryWorkingSetBytes, time],
    ]),
    metric(
      'pod_cpu_usage_seconds_total',
      'counter',
      '[STABLE] Cumulative cpu time consumed by the pod in core-seconds',
      podCpu,
    ),
    metric('pod_memory_working_set_bytes', 'gauge', '[STABLE] Current working set of the pod in bytes', podMemory),
    metric(
      'resource_scrape_error',
      'gauge',
      '[STABLE] 1 if there was an error while getting container metrics, 0 otherwise',
      [['', 0]],
    ),
  )
}

/** The CFS period for CPU limits, in microseconds. */
const cpuPeriod = 100_000

/** /metrics/cadvisor: container metrics under cAdvisor's names. Network metrics are not modelled. */
export async function cadvisorMetricsText({ dependencies, registry }: KubeletServerParts): Promise<string> {
  const usage = new Map((await dependencies.runtime.usage()).map((each) => [each.id, each]))
  const time = Math.round(dependencies.process.clock.now())
  const cpu: Sample[] = []
  const memory: Sample[] = []
  const started: Sample[] = []
  const seen: Sample[] = []
  const files: Sample[] = []
  const processes: Sample[] = []
  const limits: Sample[] = []
  const quotas: Sample[] = []
  const periods: Sample[] = []
  const limited: [labels: string, CpuThrottling][] = []
  const footprint = new Map(dependencies.runtime.footprint().containers.map((each) => [each.id, each]))
  for (const worker of registry.workers()) {
    const { name, namespace } = worker.pod.metadata
    for (const container of dependencies.cache.known(worker.uid).containers) {
      const used = usage.get(container.id)
      if (!used) continue
      const labels = (more = ''): string =>
        `{container="${container.config.name}",${more}id="/kubepods/pod${worker.uid}/${container.id}",image="${container.config.image}",name="${container.id}",namespace="${namespace}",pod="${name}"}`
      cpu.push([labels('cpu="total",'), used.cpuNanoSeconds / 1e9, time])
      memory.push([labels(), used.memoryWorkingSetBytes, time])
      started.push([labels(), Math.floor(container.startedAt / 1000), time])
      seen.push([labels(), Math.floor(time / 1000), time])
      const { memoryLimitBytes, cpuLimitMillis } = actualResources(container)
      limits.push([labels(), memoryLimitBytes, time])
      periods.push([labels(), cpuPeriod, time])
      if (cpuLimitMillis > 0) quotas.push([labels(), (cpuLimitMillis * cpuPeriod) / 1000, time])
      if (cpuLimitMillis > 0 && used.throttling) limited.push([labels(), used.throttling])
      const held = footprint.get(container.id)
      if (!held) continue
      files.push([labels('device="/dev/vda1",'), held.writtenBytes, time])
      processes.push([labels(), held.processes, time])
    }
  }
  const whole = nodeUsage(dependencies.process, usage)
  cpu.push(['{container="",cpu="total",id="/",image="",name="",namespace="",pod=""}', whole.cpuNanoSeconds / 1e9, time])
  memory.push(['{container="",id="/",image="",name="",namespace="",pod=""}', whole.memoryWorkingSetBytes, time])
  const cfs = (name: string, help: string, value: (counts: CpuThrottling) => number) =>
    metric(
      `container_cpu_cfs_${name}_total`,
      'counter',
      help,
      limited.map(([labels, counts]) => [labels, value(counts), time]),
    )
  const throttling = [
    cfs('periods', 'Periods in which the container ran under its CPU limit', ({ periods }) => periods),
    cfs('throttled_periods', 'Periods in which it used up its quota', ({ throttledPeriods }) => throttledPeriods),
    cfs('throttled_seconds', 'Seconds that it waited for quota', ({ throttledMs }) => throttledMs / 1000),
  ]
  return lines(
    ...(limited.length > 0 ? throttling : []),
    metric('container_cpu_usage_seconds_total', 'counter', 'CPU seconds used', cpu),
    metric('container_fs_usage_bytes', 'gauge', 'Disk bytes that the container uses', files),
    metric('container_last_seen', 'gauge', 'When the container was last observed', seen),
    metric('container_memory_rss', 'gauge', 'Size of RSS in bytes.', memory),
    metric('container_memory_usage_bytes', 'gauge', 'Bytes of memory in use, caches included', memory),
    metric('container_memory_working_set_bytes', 'gauge', 'Bytes of memory in active use', memory),
    metric('container_processes', 'gauge', 'Processes in the container', processes),
    metric('container_spec_cpu_period', 'gauge', 'CPU period of the container.', periods),
    ...(quotas.length > 0 ? [metric('container_spec_cpu_quota', 'gauge', 'CPU quota of the container.', quotas)] : []),
    metric('container_spec_memory_limit_bytes', 'gauge', 'Bytes of memory that the container may use', limits),
    metric('container_start_time_seconds', 'gauge', 'When the container started, as Unix time', started),
    metric('machine_cpu_cores', 'gauge', 'Number of logical CPU cores.', [
      ['', dependencies.capacity.cpuMillis / 1000, time],
    ]),
    metric('machine_memory_bytes', 'gauge', 'Bytes of RAM in the node', [
      ['', dependencies.capacity.memoryBytes, time],
    ]),
  )
}

/** /stats/summary: node, pod and container usage, for metrics-server and `kubectl top`. */
export async function statsSummary({ dependencies, registry }: KubeletServerParts): Promise<object> {
  const usage = new Map((await dependencies.runtime.usage()).map((each) => [each.id, each]))
  const time = formatTime(dependencies.process.clock.now())
  // There is no page cache, so the three sizes are equal.
  const memory = (bytes: number): object => ({ time, usageBytes: bytes, workingSetBytes: bytes, rssBytes: bytes })
  const of = (parts: readonly Omit<ContainerUsage, 'id'>[]): object => ({
    cpu: {
      time,
      usageNanoCores: Math.round(sum(parts, (each) => each.cpuNanoCores)),
      usageCoreNanoSeconds: Math.round(sum(parts, (each) => each.cpuNanoSeconds)),
    },
    memory: memory(Math.round(sum(parts, (each) => each.memoryWorkingSetBytes))),
  })
  const footprint = dependencies.runtime.footprint()
  const left = observe(footprint, dependencies.capacity)
  const held = new Map(footprint.containers.map((each) => [each.id, each]))
  const disk = {
    time,
    availableBytes: left['nodefs.available'].available,
    capacityBytes: left['nodefs.available'].capacity,
  }
  const pods = [...registry.workers()].map((worker) => {
    const volumes = footprint.volumes.get(worker.uid)
    const containers = dependencies.cache
      .known(worker.uid)
      .containers.filter((container) => container.state === 'running' && usage.has(container.id))
    const used = containers.map((container) => usage.get(container.id)!)
    const storage =
      containers.reduce(
        (total, { id }) => total + (held.get(id)?.writtenBytes ?? 0) + (held.get(id)?.logBytes ?? 0),
        0,
      ) + sum([...(volumes?.values() ?? [])], (bytes) => bytes)
    return {
      podRef: { name: worker.pod.metadata.name, namespace: worker.pod.metadata.namespace, uid: worker.uid },
      startTime: dependencies.status.get(worker.uid)?.startTime,
      containers: containers.map((container) => ({
        name: container.config.name,
        startTime: formatTime(container.startedAt),
        ...of([usage.get(container.id)!]),
        rootfs: { ...disk, usedBytes: held.get(container.id)?.writtenBytes ?? 0 },
        logs: { ...disk, usedBytes: held.get(container.id)?.logBytes ?? 0 },
      })),
      ...of(used),
      ...(volumes && volumes.size > 0
        ? { volume: [...volumes].map(([name, usedBytes]) => ({ ...disk, usedBytes, name })) }
        : {}),
      'ephemeral-storage': { ...disk, usedBytes: storage },
      process_stats: { process_count: containers.reduce((total, { id }) => total + (held.get(id)?.processes ?? 0), 0) },
    }
  })
  return {
    node: {
      nodeName: dependencies.nodeName,
      startTime: formatTime(dependencies.process.startedAt),
      ...of([nodeUsage(dependencies.process, usage)]),
      fs: { ...disk, usedBytes: disk.capacityBytes - disk.availableBytes },
      runtime: { imageFs: { ...disk, usedBytes: footprint.imageBytes } },
      rlimit: {
        time,
        maxpid: left['pid.available'].capacity,
        curproc: left['pid.available'].capacity - left['pid.available'].available,
      },
    },
    pods,
  }
}

function sum<T>(items: readonly T[], of: (item: T) => number): number {
  return items.reduce((total, item) => total + of(item), 0)
}

/** The optional timestamp is in ms since the epoch. */
type Sample = readonly [labels: string, value: number | '+Inf', time?: number]

function metric(name: string, type: string, help: string, samples: readonly Sample[]): string[] {
  return [
    `# HELP ${name} ${help}`,
    `# TYPE ${name} ${type}`,
    ...samples.map(([labels, value, time]) => `${name}${labels} ${value}${time === undefined ? '' : ` ${time}`}`),
  ]
}

function lines(...metrics: readonly string[][]): string {
  return `${metrics.flat().join('\n')}\n`
}
