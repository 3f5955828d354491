/** The CPU time and memory of a process and all of its descendants, from /proc. */
import { readdirSync, readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'

type ProcessType = 'main' | 'page' | 'compositor' | 'other'
type CpuShares = Record<'all' | ProcessType, number>
export type CpuPercent = CpuShares

/** A process or thread may end while it is read. */
function read(path: string): string {
  try {
    return readFileSync(`/proc/${path}`, 'utf8')
  } catch {
    return ''
  }
}

function family(pid: string): string[] {
  const parentOf = (each: string): string | undefined => read(`${each}/stat`).split(') ').at(-1)!.split(' ')[1]
  const all = readdirSync('/proc').flatMap((name) => (/^\d+$/.test(name) ? [[name, parentOf(name)] as const] : []))
  const from = (root: string): string[] => [
    root,
    ...all.flatMap(([each, parent]) => (parent === root ? from(each) : [])),
  ]
  return from(pid)
}

/** A process that was forked from the zygote may keep its command line, so its threads tell what it is. */
function typeOf(pid: string, threads: readonly string[]): ProcessType {
  if (!read(`${pid}/cmdline`).includes('--type=')) return 'main'
  const names = threads.map((thread) => read(`${pid}/task/${thread}/comm`).trim())
  return names.includes('VizCompositorTh') ? 'compositor' : names.includes('Compositor') ? 'page' : 'other'
}

/** Nanoseconds on a processor, by thread: `page 4711`. */
function threadTimes(pid: number): Map<string, number> {
  const times = new Map<string, number>()
  for (const each of family(String(pid))) {
    const threads = readdirSync(`/proc/${each}/task`)
    const type = typeOf(each, threads)
    for (const thread of threads)
      times.set(`${type} ${thread}`, Number(read(`${each}/task/${thread}/schedstat`).split(' ')[0]))
  }
  return times
}

/** CPU time in ms that the processes spend until `work` ends: in all, and by process. */
export async function cpuMs(pid: number, work: () => Promise<unknown>): Promise<CpuShares> {
  const before = threadTimes(pid)
  await work()
  const spent = { all: 0, main: 0, page: 0, compositor: 0, other: 0 }
  for (const [thread, time] of threadTimes(pid)) {
    const ms = Math.max(0, time - (before.get(thread) ?? 0)) / 1e6
    spent.all += ms
    spent[thread.split(' ')[0] as ProcessType] += ms
  }
  return spent
}

/** Percent of one core over `sampleMs`, after `settleMs`: in all, and by process. */
export async function cpuPercent(pid: number, sampleMs: number, settleMs = sampleMs): Promise<CpuPercent> {
  await sleep(settleMs)
  const spent = await cpuMs(pid, () => sleep(sampleMs))
  return Object.fromEntries(Object.entries(spent).map(([type, ms]) => [type, (100 * ms) / sampleMs])) as CpuPercent
}

/** Proportional set size, which counts a page that the processes share once, by process id. */
export function memoryMiBByProcess(pid: number, field: 'Pss' | 'Pss_File' = 'Pss'): Map<number, number> {
  const line = new RegExp(`^${field}: +(\\d+)`, 'm')
  const sizeOf = (each: string): number => Number(line.exec(read(`${each}/smaps_rollup`))?.[1] ?? 0) / 1_024
  return new Map(family(String(pid)).map((each) => [Number(each), sizeOf(each)]))
}

export function memoryMiB(pid: number, field?: 'Pss_File'): number {
  return [...memoryMiBByProcess(pid, field).values()].reduce((sum, size) => sum + size, 0)
}
