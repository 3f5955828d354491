import type { ContainerProcess } from '../processes/process.ts'
import type { PidNamespace } from '../processes/pid-namespace.ts'
import { allowedCpus } from './cgroup-files.ts'
import { deviceOf, type FileSystem, type MountTable } from './file-system.ts'
import { DynamicDirectory, FileInode, LinkInode, DirectoryInode, type Inode } from './inode.ts'
import { FileError } from '../../file-error.ts'
import type { ProcessEntry } from '../processes/program.ts'
import { capabilityStatus } from '../security/capabilities.ts'
import { mayInspect } from './process-root.ts'

const pageBytes = 4_096
const kernelVersion = '6.1.0-40-amd64'

/** A container's /proc: its processes, and the commonly read system files. */
export function processFiles(processes: PidNamespace, mounts: () => MountTable): DirectoryInode {
  const limits = processes.limits
  const files: Readonly<Record<string, () => string>> = {
    version: () =>
      `Linux version ${kernelVersion} (debian-kernel@lists.debian.org) (gcc-12 (Debian 12.2.0-14+deb12u1) 12.2.0, GNU ld (GNU Binutils for Debian) 2.40) #1 SMP PREEMPT_DYNAMIC Debian 6.1.153-1\n`,
    uptime: () => {
      const seconds = (processes.kernel.now() - processes.startedAt) / 1000
      return `${seconds.toFixed(2)} ${(seconds * limits.machineCpus * 0.97).toFixed(2)}\n`
    },
    loadavg: () => `0.08 0.06 0.01 1/214 ${[...processes.living()].length}\n`,
    meminfo: () => {
      const total = Math.round(limits.machineMemoryBytes / 1024)
      const free = Math.round(total * 0.62)
      const row = (name: string, value: number): string => `${`${name}:`.padEnd(16)}${String(value).padStart(8)} kB\n`
      return (
        row('MemTotal', total) +
        row('MemFree', free) +
        row('MemAvailable', Math.round(total * 0.81)) +
        row('Buffers', Math.round(total * 0.02)) +
        row('Cached', Math.round(total * 0.17)) +
        row('SwapTotal', 0) +
        row('SwapFree', 0)
      )
    },
    cpuinfo: () =>
      Array.from(
        { length: limits.machineCpus },
        (_, index) =>
          `processor\t: ${index}\nvendor_id\t: GenuineIntel\nmodel name\t: Virtual CPU\ncpu MHz\t\t: 2400.000\n\n`,
      ).join(''),
    mounts: () => mountLines(mounts(), processes.files.readOnly),
    filesystems: () => 'nodev\tproc\nnodev\ttmpfs\nnodev\toverlay\n\text4\n',
    stat: () => `cpu  0 0 0 0 0 0 0 0 0 0\nbtime ${Math.floor(processes.startedAt / 1000)}\n`,
  }
  return new DynamicDirectory(
    () => [...processes.entries().map((process) => String(process.pid)), ...Object.keys(files), 'self'],
    (name): Inode | undefined => {
      if (/^\d+$/.test(name)) {
        const { container, pid } = processes.pids?.locate(Number(name)) ?? { container: processes, pid: Number(name) }
        const process = container.get(pid)
        if (process) return processDirectory(process, container, processes.files)
        const entry = processes.entries().find((each) => each.pid === Number(name))
        return entry && entryDirectory(entry)
      }
      if (name === 'self') return new LinkInode(`/proc/${processes.mainPid}`)
      const text = files[name]
      return text && new FileInode(text, { mode: 0o444 })
    },
  )
}

function processDirectory(process: ContainerProcess, processes: PidNamespace, viewer: FileSystem): Inode {
  const { files } = process
  const name = (process.argv[0] ?? '').split('/').at(-1)!.slice(0, 15)
  const executable = (): string => process.which(process.argv[0] ?? '') ?? process.argv[0] ?? ''
  const entries: Record<string, () => Inode> = {
    cmdline: () =>
      new FileInode(
        () => (process.title ? `${process.title.join(' ')}\0` : process.argv.map((each) => `${each}\0`).join('')),
        { mode: 0o444 },
      ),
    comm: () => new FileInode(() => `${name}\n`),
    environ: () => {
      if (!mayInspect(viewer, files)) throw new FileError('EACCES', `/proc/${process.pid}/environ`)
      const text = [...process.env].map(([key, value]) => `${key}=${value}\0`).join('')
      return new FileInode(() => text, { mode: 0o400, uid: files.uid })
    },
    status: () =>
      new FileInode(
        () =>
          `Name:\t${name}\nUmask:\t${process.umask.toString(8).padStart(4, '0')}\nState:\t${process.stoppedBy ? 'T (stopped)' : 'S (sleeping)'}\nTgid:\t${process.pid}\nPid:\t${process.pid}\nPPid:\t${process.parentPid}\nUid:\t${process.userId}\t${process.userId}\t${process.userId}\t${process.userId}\nGid:\t${process.groupId}\t${process.groupId}\t${process.groupId}\t${process.groupId}\nGroups:\t${[...new Set([process.groupId, ...files.groups])].sort((a, b) => a - b).join(' ')} \nVmRSS:\t${Math.round(process.memoryBytes / 1024)} kB\nThreads:\t1\n${capabilityStatus(files.capabilities, files.uid)}NoNewPrivs:\t${process.noNewPrivileges ? 1 : 0}\nSeccomp:\t${processes.rights.seccomp ? 2 : 0}\nSeccomp_filters:\t${processes.rights.seccomp ? 1 : 0}\nCpus_allowed_list:\t${allowedCpus(processes.limits)}\nMems_allowed_list:\t0\n`,
        { mode: 0o444 },
      ),
    stat: () =>
      new FileInode(() => `${process.pid} (${name}) S ${process.parentPid} ${process.group} ${process.group} 0 -1\n`, {
        mode: 0o444,
      }),
    cwd: () => new LinkInode(process.cwd),
    exe: () => new LinkInode(executable()),
    root: () => new LinkInode('/'),
    mounts: () => new FileInode(() => mountLines(files.mounts, files.readOnly), { mode: 0o444 }),
    uid_map: () => new FileInode('         0          0 4294967295\n', { mode: 0o444 }),
    gid_map: () => new FileInode('         0          0 4294967295\n', { mode: 0o444 }),
    oom_score_adj: () => new FileInode(() => `${processes.rights.oomScoreAdj}\n`),
    mountinfo: () =>
      new FileInode(
        () =>
          mountLines(files.mounts, files.readOnly).replace(
            /^(\S+) (\S+) (\S+) (\S+) 0 0$/gm,
            (_, source: string, path: string, type: string, options: string) =>
              `${100 + path.length} 100 0:50 / ${path} ${options} - ${type} ${source} rw`,
          ),
        { mode: 0o444 },
      ),
    maps: () => {
      if (!mayInspect(viewer, files)) throw new FileError('EACCES', `/proc/${process.pid}/maps`)
      return new FileInode(() => memoryMap(executable(), process.memoryBytes), { mode: 0o444 })
    },
    statm: () =>
      new FileInode(
        () => {
          const pages = Math.ceil(process.memoryBytes / pageBytes)
          return `${Math.ceil(pages * 2.5)} ${pages} 0 1 0 ${pages} 0\n`
        },
        { mode: 0o444 },
      ),
    cgroup: () => new FileInode('0::/\n', { mode: 0o444 }),
  }
  return new DynamicDirectory(
    () =>
      Object.keys(entries).filter((entry) => (entry !== 'environ' && entry !== 'maps') || mayInspect(viewer, files)),
    (entry) => entries[entry]?.(),
  )
}

/** The executable, a heap as large as the process's memory, and the stack. Simulated programs load no libraries. */
function memoryMap(executable: string, heapBytes: number): string {
  const base = 0x55d0_0000_0000
  const row = (start: number, bytes: number, rights: string, name: string): string =>
    `${`${start.toString(16)}-${(start + bytes).toString(16)} ${rights} 00000000 00:00 0`.padEnd(73)}${name}\n`
  return (
    row(base, pageBytes, 'r-xp', executable) +
    row(base + 0x100_0000, Math.ceil(heapBytes / pageBytes) * pageBytes, 'rw-p', '[heap]') +
    row(0x7ffc_0000_0000, 33 * pageBytes, 'rw-p', '[stack]')
  )
}

/** /proc/PID of a process of which only its `ps` entry is known. */
export function entryDirectory(entry: ProcessEntry): DirectoryInode {
  const name = (entry.command[0] ?? '').split(' ')[0]!.split('/').at(-1)!.slice(0, 15)
  const directory = new DirectoryInode()
  directory.set('cmdline', new FileInode(entry.command.join('\0').replaceAll(' ', '\0'), { mode: 0o444 }))
  directory.set('comm', new FileInode(`${name}\n`))
  directory.set(
    'status',
    new FileInode(
      `Name:\t${name}\nState:\t${entry.stopped ? 'T (stopped)' : 'S (sleeping)'}\nPid:\t${entry.pid}\nPPid:\t${entry.parentPid}\nVmRSS:\t${Math.round(entry.memoryBytes / 1_024)} kB\n`,
      { mode: 0o444 },
    ),
  )
  directory.set('root', new LinkInode('/'))
  return directory
}

function mountLines(mounts: MountTable, readOnly: boolean): string {
  const lines = [`overlay / overlay ${readOnly ? 'ro' : 'rw'},relatime 0 0`]
  for (const [path, mount] of mounts)
    lines.push(`${deviceOf(mount)} ${path} ${mount.type} ${mount.readOnly ? 'ro' : 'rw'},relatime 0 0`)
  return `${lines.join('\n')}\n`
}
