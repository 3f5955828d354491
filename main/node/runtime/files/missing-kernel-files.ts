import { ifReadable } from './config-file.ts'
import type { FileSystem } from './file-system.ts'

/** Entries of /proc and /proc/PID in Linux 6.1. */
const ofKernel = new Set(
  `buddyinfo bus cgroups cmdline consoles crypto devices diskstats driver fs interrupts iomem ioports irq kallsyms kcore
  key-users keys kmsg locks misc modules net pagetypeinfo partitions pressure schedstat slabinfo softirqs swaps
  sysrq-trigger sysvipc thread-self timer_list tty vmallocinfo vmstat zoneinfo`.split(/\s+/),
)
const ofProcess = new Set(
  `attr autogroup auxv cgroup coredump_filter cpuset cwd environ exe fd fdinfo gid_map io limits loginuid map_files maps
  mem mountinfo mounts mountstats net ns numa_maps oom_adj oom_score oom_score_adj pagemap personality sched schedstat
  sessionid setgroups smaps smaps_rollup stack stat statm syscall task timens_offsets timers uid_map wchan`.split(
    /\s+/,
  ),
)

/** Names the entry of /proc that `path` is in, if a real kernel has it and these files do not. */
export function missingKernelFile(files: FileSystem, path: string): string | undefined {
  const [, , first = '', second = '', third] = path.split('/')
  const isProcess = /^\d+$/.test(first)
  if (!(isProcess ? ofProcess.has(second) : ofKernel.has(first))) return undefined
  // Descriptors can be opened, though not listed.
  if (isProcess && second === 'fd' && third !== undefined) return undefined
  const parent = isProcess ? `/proc/${first}` : '/proc'
  const name = isProcess ? second : first
  const isMissing = ifReadable(
    () => files.exists(`${parent}/${isProcess ? 'status' : 'meminfo'}`) && !files.find(`${parent}/${name}`, false),
  )
  return isMissing ? `/proc/${isProcess ? 'PID/' : ''}${name}` : undefined
}
