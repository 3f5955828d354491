import type { ContainerLimits } from '../processes/program.ts'
import type { PidNamespace } from '../processes/pid-namespace.ts'
import { DynamicDirectory, FileInode, type DirectoryInode, type Inode } from './inode.ts'

/** The CFS period for CPU limits. */
export const periodUs = 100_000
/** The kernel rejects smaller quotas. */
const quotaMinUs = 1_000
const sharesPerCpu = 1024
const sharesMin = 2
const sharesMax = 262_144

/** The CPU weight that runc gives a container for its request: a curve through 1, 100 (one CPU's shares) and 10 000. */
export function cpuWeight(requestMillis: number): number {
  const shares = Math.min(sharesMax, Math.max(sharesMin, Math.floor((requestMillis * sharesPerCpu) / 1000)))
  if (shares <= sharesMin) return 1
  if (shares >= sharesMax) return 10_000
  const power = Math.log2(shares)
  return Math.ceil(10 ** ((power * power + 125 * power) / 612 - 7 / 34))
}

/** The CFS quota per period for a CPU limit. 0 means unlimited. */
export function cpuQuotaUs(limitMillis: number): number {
  return limitMillis > 0 ? Math.max(quotaMinUs, (limitMillis * periodUs) / 1000) : 0
}

/** A container's cpuset, in the kernel's list format. */
export function allowedCpus({ cpus, machineCpus }: ContainerLimits): string {
  return cpus?.list ?? (machineCpus > 1 ? `0-${machineCpus - 1}` : '0')
}

function cpuStat({ cpuMs, throttling }: PidNamespace): string {
  return Object.entries({
    usage_usec: cpuMs * 1000,
    user_usec: cpuMs * 700,
    system_usec: cpuMs * 300,
    nr_periods: throttling.periods,
    nr_throttled: throttling.throttledPeriods,
    throttled_usec: throttling.throttledMs * 1000,
    nr_bursts: 0,
    burst_usec: 0,
  })
    .map(([name, value]) => `${name} ${Math.round(value)}`)
    .join('\n')
}

/** /sys/fs/cgroup of a container: its own group, as cgroup v2 shows it. */
export function cgroupFiles(processes: PidNamespace): DirectoryInode {
  const limit = (value: number): string => (value > 0 ? String(value) : 'max')
  const memoryBytes = (): number => [...processes.entries()].reduce((sum, entry) => sum + entry.memoryBytes, 0)
  const contents: Readonly<Record<string, () => string>> = {
    'cgroup.controllers': () => 'cpuset cpu io memory hugetlb pids rdma misc',
    'cgroup.procs': () =>
      processes
        .entries()
        .map((entry) => entry.pid)
        .join('\n'),
    'cgroup.type': () => 'domain',
    'cpu.max': () => `${limit(cpuQuotaUs(processes.limits.cpuLimitMillis))} ${periodUs}`,
    'cpu.stat': () => cpuStat(processes),
    'cpu.weight': () => String(cpuWeight(processes.limits.cpuRequestMillis)),
    'cpuset.cpus': () => processes.limits.cpus?.list ?? '',
    'cpuset.cpus.effective': () => allowedCpus(processes.limits),
    'cpuset.mems': () => '',
    'cpuset.mems.effective': () => '0',
    'memory.current': () => String(memoryBytes() + processes.tmpfs.recount()),
    'memory.high': () => 'max',
    'memory.max': () => limit(processes.limits.memoryLimitBytes),
    'memory.min': () => '0',
    'memory.stat': () => `anon ${memoryBytes()}\nfile ${processes.tmpfs.recount()}\nshmem ${processes.tmpfs.recount()}`,
    'memory.swap.current': () => '0',
    'memory.swap.max': () => '0',
    'pids.current': () => String(processes.entries().length),
    'pids.max': () => 'max',
  }
  return new DynamicDirectory(
    () => Object.keys(contents),
    (name): Inode | undefined => {
      const content = contents[name]
      return content && new FileInode(() => `${content()}\n`, { mode: 0o444 })
    },
  )
}
