import type { Cluster } from '../../../../main/cluster/cluster.ts'

/** When a process ran on the control plane, from the machine's own events. */
export class Uptime {
  readonly runs: { from: number; to: number }[] = []

  constructor({ kernel, machines }: Cluster, name: string) {
    machines.get('controlplane').onEvent(({ type, process }) => {
      if (process.name !== name) return
      if (type === 'process-started') this.runs.push({ from: kernel.now(), to: Infinity })
      if (type === 'process-ended') this.runs.at(-1).to = kernel.now()
    })
  }

  between(from: number, to: number): number {
    return this.runs.reduce((sum, run) => sum + Math.max(0, Math.min(to, run.to) - Math.max(from, run.from)), 0)
  }
}

/** The count and the running time of each 15 seconds of the ten minutes before `to`, or null for a gap. */
export function trendOf(events: readonly { time: number }[], uptime: Uptime, to: number) {
  return Array.from({ length: 40 }, (_, index) => {
    const start = to - (to % 15_000) - (40 - index) * 15_000
    const ran = uptime.between(start, start + 15_000)
    return ran === 0 ? null : [events.filter(({ time }) => time >= start && time < start + 15_000).length, ran]
  })
}

function sums(pairs: readonly (readonly [string, number])[]): Record<string, number> {
  const all = {}
  for (const [key, count] of pairs) all[key] = (all[key] ?? 0) + count
  return all
}

export const countsBy = (events, keyOf) => sums(events.map((event) => [keyOf(event), 1]))

export const countsOf = (groups, keyOf = (key: string) => key) =>
  sums(groups.map(({ key, count }) => [keyOf(key), count]))
