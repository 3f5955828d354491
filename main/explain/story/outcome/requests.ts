/** How live traffic fared during a story. A request counts at the time at which it was sent. */
import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import { trafficLimits, type SentStretch, type SentTraffic } from '../../../../preload/contract/traffic.ts'
import { objectKey } from '../../../api/machinery/component-record.ts'
import type { Period } from '../storyboard/version-reader.ts'
import { settleMs } from '../acts/event.ts'
import type { Section } from '../fold/outline.ts'
import type { Snapshots } from './findings.ts'
import type { StoryOutcome } from './story-outcome.ts'

/** Requests work again once this many have succeeded in a row. */
const recoveredCount = 15
/** Enough to see that at the lowest rate. */
const recoveryMs = (recoveredCount / trafficLimits.rateMin) * 1_000
/** A request that has been open for this long is not claimed to succeed. */
const overdueMs = 500
const runsMax = 2
/** A row has no room for the counts of more losses. */
const lossesMax = 3

/** A time in which requests failed, from the first that did to the request after the last. */
export interface Loss {
  /** Undefined if they failed before the story. */
  readonly from: number | undefined
  /** Undefined if they still fail. */
  readonly until: number | undefined
  readonly failed: number
  readonly ok: number
}

export interface RequestCourse {
  readonly id: number
  /** The Service, Ingress or HTTPRoute. */
  readonly target: ObjectKey
  /** Undefined if the traffic is older than the story. */
  readonly since: number | undefined
  readonly losses: readonly Loss[]
  /** When the oldest request was sent whose answer is overdue. */
  readonly unansweredSince?: number | undefined
}

/** Counts the successes before the first failure. It is infinite if none failed. */
function cleanCount(sent: readonly SentStretch[]): number {
  const end = sent.findIndex(({ result }) => result === 'failed')
  return end < 0 ? Infinity : sent.slice(0, end).reduce((sum, { count }) => sum + count, 0)
}

/** Failures with fewer than `gap` successes between them are one loss. */
function lossesOf(traffic: SentTraffic, { from, until }: Period, now: number, gap = recoveredCount): Loss[] {
  const { sentIn } = traffic
  const losses: Loss[] = []
  let cleanBefore = cleanCount(sentIn(from - trafficLimits.timeoutMs, from).toReversed())
  let clean = 0
  let streak = { from, failed: 0 }
  for (const { from: sentAt, stepMs, count, result } of sentIn(from, until)) {
    if (result === 'ok') clean += count
    if (result !== 'failed') continue
    const goesOn = cleanBefore + clean < gap
    const earlier = goesOn
      ? (losses.pop() ?? { from: undefined, failed: 0, ok: 0 })
      : { from: sentAt, failed: 0, ok: 0 }
    const ok = earlier.ok + (goesOn ? clean : 0)
    const end = Math.min(until, sentAt + count * stepMs)
    losses.push({ from: earlier.from, until: end, failed: earlier.failed + count, ok })
    if (clean > 0) streak = { from: sentAt, failed: 0 }
    streak.failed += count
    cleanBefore = clean = 0
  }
  if (losses.length > lossesMax) return lossesOf(traffic, { from, until }, now, 2 * gap)
  const cleanAfter = until < now ? cleanCount(sentIn(until, Math.min(now, until + recoveryMs))) : 0
  const last = losses.at(-1)
  if (!last || clean + cleanAfter >= recoveredCount) return losses
  // Once all requests fail, the time in which only some did is a loss of its own.
  const isTotal = clean === 0 && streak.failed >= recoveredCount && streak.failed < last.failed
  if (!isTotal) return losses.with(-1, { ...last, until: undefined, ok: last.ok + clean })
  const partial = { ...last, until: streak.from, failed: last.failed - streak.failed }
  return [...losses.with(-1, partial), { ...streak, until: undefined, ok: 0 }]
}

const targetOf = ({ run: { target } }: SentTraffic): ObjectKey =>
  objectKey(target.kind, `${target.namespace}/${target.name}`)

/** Lists what the requests passed through, and the nodes on which they failed. */
function partiesOf(traffic: SentTraffic): ObjectKey[] {
  const { paths, failures } = traffic.summary
  return [
    targetOf(traffic),
    ...paths.flatMap(({ service }) => (service ? objectKey('Service', service) : [])),
    ...failures.flatMap(({ nodes = [], cause }) =>
      cause === 'node-down' || cause === 'partition' ? nodes.map((node) => objectKey('Node', `/${node}`)) : [],
    ),
  ]
}

/** Finds until when requests belong to a story. One that waited lasts until the command that continued it. */
function endOf({ verdict, later }: StoryOutcome, path: readonly Section[], now: number): number {
  if (verdict.type === 'waiting') return now
  const last = path
    .flatMap(({ parts }) => parts.flatMap(({ events }) => events))
    .reduce(
      (latest, { weight, time }) => (weight === 'main' || weight === 'follows' ? Math.max(latest, time) : latest),
      0,
    )
  return Math.min(now, Math.max(last + settleMs, verdict.type === 'continued' ? later!.startedAt : 0))
}

/** Describes the runs of live traffic that depend on something in the story. The period is from its start until now. */
export function requestCourses(
  outcome: StoryOutcome,
  path: readonly Section[],
  { from: start, until: now }: Period,
  snapshots: Pick<Snapshots, 'traffic'>,
): RequestCourse[] {
  const period = { from: start, until: endOf(outcome, path, now) }
  const all = snapshots.traffic(period)
  if (all.length === 0) return []
  const touched = new Set(outcome.events.flatMap(({ about, write }) => [about[0], write?.endpoints?.service]))
  return all
    .filter((traffic) => partiesOf(traffic).some((key) => touched.has(key)))
    .filter(({ sentIn }) => sentIn(start, period.until).length > 0)
    .slice(0, runsMax)
    .map((traffic) => ({
      id: traffic.run.id,
      target: targetOf(traffic),
      since: traffic.run.startedAt > start ? traffic.run.startedAt : undefined,
      losses: lossesOf(traffic, period, now),
      unansweredSince: traffic
        .sentIn(start, Math.min(period.until, now - overdueMs))
        .find(({ result }) => result === 'open')?.from,
    }))
}
