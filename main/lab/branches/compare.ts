import type { Bridge } from '../../../preload/contract/bridge.ts'
import type { Comparison, TrafficComparison, TrafficSide } from '../../../preload/contract/comparison.ts'
import type { TimeRange } from '../../../preload/contract/time.ts'
import type { TrafficResults } from '../../../preload/contract/traffic.ts'
import type { KubeObject } from '../../api/machinery/object.ts'
import { LabUsageError } from '../errors/usage-error.ts'
import { compareObjects, type ObjectSource } from './object-differences.ts'

export type Sides<T> = Readonly<Record<'original' | 'branch', T>>

const wholeSecond = (time: number): number => Math.floor(time / 1_000) * 1_000

/** Reads both labs at the same lab time, from their timelines. Neither is changed. */
export async function compareLabs(labs: Sides<Bridge>, splitAt: number, wanted?: number): Promise<Comparison> {
  if (wanted !== undefined && !(Number.isFinite(wanted) && wanted >= splitAt))
    throw new LabUsageError('the time to compare must not be before the split')
  const ranges = await onBoth(labs, (lab) => lab.call('time.range', null))
  const now = { original: ranges.original.now, branch: ranges.branch.now }
  const latest = Math.max(splitAt, Math.min(now.original, now.branch))
  const at = wanted ?? latest
  const interval = { from: wholeSecond(splitAt), to: wholeSecond(Math.min(at, latest)) }
  const results = await onBoth(labs, (lab) => lab.call('traffic.results', interval))
  const comparison = { splitAt, at, now, traffic: { ...interval, runs: pairRuns(results) } }
  const early = missingSide(ranges, at)
  if (early) return { ...comparison, missing: early }
  const sources = await onBoth(labs, (lab) => sourceOf(lab, splitAt, at))
  const objects = await compareObjects(sources.original, sources.branch)
  // A fast lab may have dropped the moment while it was read.
  const missing = missingSide(await onBoth(labs, (lab) => lab.call('time.range', null)), at)
  return missing ? { ...comparison, missing } : { ...comparison, objects }
}

async function onBoth<T>(labs: Sides<Bridge>, ask: (lab: Bridge) => Promise<T>): Promise<Sides<T>> {
  const [original, branch] = await Promise.all([ask(labs.original), ask(labs.branch)])
  return { original, branch }
}

function missingSide(ranges: Sides<TimeRange>, at: number): Comparison['missing'] {
  for (const side of ['original', 'branch'] as const) {
    const { from, now } = ranges[side]
    if (at < from) return { side, reason: 'no-longer', nearest: from }
    if (at > now) return { side, reason: 'not-yet', nearest: now }
  }
  return undefined
}

async function sourceOf(lab: Bridge, since: number, at: number): Promise<ObjectSource> {
  return {
    inventory: await lab.call('time.inventory', { since, at }),
    read: async (storagePrefix, keys) =>
      JSON.parse(await lab.call('time.objectsAt', { at, storagePrefix, keys })) as (KubeObject | null)[],
  }
}

/** Pairs runs by address, in order of start: after the split, the same ID may name different runs. */
export function pairRuns(results: Sides<readonly TrafficResults[]>): TrafficComparison[] {
  const pairs = new Map<string, { original?: TrafficSide; branch?: TrafficSide }[]>()
  for (const side of ['original', 'branch'] as const) {
    for (const { run, summary, seconds } of results[side].toSorted((a, b) => a.run.id - b.run.id)) {
      const { from, to, ok, failed, latency, failures } = summary
      if (ok + failed === 0) continue
      const address = `${run.target.kind} ${run.target.namespace}/${run.target.name} ${run.url}`
      if (!pairs.has(address)) pairs.set(address, [])
      const same = pairs.get(address)!
      const pair = same.find((each) => !each[side]) ?? same[same.push({}) - 1]!
      pair[side] = { run, summary: { from, to, ok, failed, latency, failures }, seconds }
    }
  }
  return [...pairs.values()].flat()
}
