import type {
  TrafficCounts,
  TrafficFailure,
  TrafficShare,
  TrafficSummary,
  TrafficTarget,
} from '../../../preload/contract/traffic.ts'
import type { Backend } from './backends.ts'
import type { Diagnosis } from './causes.ts'
import { percentiles } from './latency.ts'

export interface Failure extends Diagnosis {
  /** What the client saw, such as `refused` or `got HTTP 502`. */
  readonly verb: string
  /** The ID of its failing call. */
  readonly call?: string
  readonly trace: readonly string[]
}

/** The path that a request took, and the cause if it failed. */
export interface Outcome {
  readonly from: string
  readonly proxy?: Backend | undefined
  readonly route?: TrafficTarget | undefined
  readonly service?: string | undefined
  readonly pod?: Backend | undefined
  readonly failure?: Failure
}

interface Counted {
  readonly outcome: Outcome
  readonly count: number
}

export interface Tally extends Counted {
  count: number
  readonly firstAt: number
  lastAt: number
}

const namedNodesMax = 4

export const routeKey = ({ route }: Outcome): string => (route ? `${route.kind}/${route.namespace}/${route.name}` : '')

export function summarize(
  from: number,
  to: number,
  tallies: readonly Tally[],
  latencies: ReadonlyMap<number, number>,
): TrafficSummary {
  const latency = percentiles(latencies)
  const podKey = (pod?: Backend): string | undefined => pod && `${pod.name} ${pod.namespace} ${pod.node}`
  const place = ({ namespace, name, node }: Backend) => ({ namespace, name, node })
  return {
    from,
    to,
    ...countsOf(tallies),
    ...(latency && { latency }),
    pods: groups(tallies, ({ pod }) => pod && `${podKey(pod)} ${pod.version}`).map(([, group]) => {
      const pod = group[0]!.outcome.pod!
      return { ...place(pod), version: pod.version, ...countsOf(group) }
    }),
    versions: shares(tallies, ({ version }) => version),
    nodes: shares(tallies, ({ node }) => node),
    paths: groups(
      tallies,
      (each) => `${each.from} ${podKey(each.proxy)} ${each.service} ${podKey(each.pod)} ${routeKey(each)}`,
    ).map(([, group]) => {
      const { from: client, proxy, route, service, pod } = group[0]!.outcome
      return {
        from: client,
        ...(proxy && { proxy: place(proxy) }),
        ...(route && { route }),
        ...(service && { service }),
        ...(pod && { pod: place(pod) }),
        ...countsOf(group),
      }
    }),
    failures: groups(tallies, ({ failure }) => failure && `${failure.cause}: ${failure.reason}`)
      .map(([key, group]) => failureOf(key, group))
      .sort((a, b) => b.count - a.count),
  }
}

export function shares(tallies: readonly Counted[], nameOf: (pod: Backend) => string): TrafficShare[] {
  return groups(tallies, ({ pod }) => pod && nameOf(pod)).map(([name, group]) => ({ name, ...countsOf(group) }))
}

function failureOf(key: string, group: readonly Tally[]): TrafficFailure {
  const first = group.reduce((earliest, each) => (each.firstAt < earliest.firstAt ? each : earliest))
  const { cause, reason, after, fix = '', pod, nodes = [], trace } = first.outcome.failure!
  const last = group.reduce((latest, each) => (each.lastAt > latest.lastAt ? each : latest))
  const { call } = last.outcome.failure!
  const count = countsOf(group).failed
  const verbs = groups(group, ({ failure }) => failure!.verb)
  const verb =
    verbs.length === 1
      ? verbs[0]![0]
      : `failed (${verbs.map(([name, each]) => `${countsOf(each).failed} ${name}`).join(', ')})`
  const chosenOn = groups(group, ({ failure }) => failure!.chosenOn).map(([name]) => name)
  const named = chosenOn.length > namedNodesMax ? [] : chosenOn
  const where = named.join(', ').replace(/, (?=[^,]*$)/, ' and ') || `${chosenOn.length} nodes`
  return {
    key,
    cause,
    count,
    text: `${count} ${verb}: ${reason}${after === undefined ? '' : where + after}.`,
    fix,
    ...(call && { call }),
    ...(pod && { pod: { namespace: pod.namespace, name: pod.name } }),
    nodes: [...nodes, ...named],
    firstAt: first.firstAt,
    lastAt: last.lastAt,
    trace,
  }
}

function countsOf(tallies: readonly Counted[]): TrafficCounts {
  const counts = { ok: 0, failed: 0 }
  for (const { outcome, count } of tallies) counts[outcome.failure ? 'failed' : 'ok'] += count
  return counts
}

/** Groups tallies by key, in key order. Tallies without a key are left out. */
function groups<T extends Counted>(
  tallies: readonly T[],
  keyOf: (outcome: Outcome) => string | undefined,
): [string, T[]][] {
  const byKey = new Map<string, T[]>()
  for (const tally of tallies) {
    const key = keyOf(tally.outcome)
    if (key === undefined) continue
    const group = byKey.get(key)
    if (group) group.push(tally)
    else byKey.set(key, [tally])
  }
  return [...byKey].sort(([a], [b]) => (a < b ? -1 : 1))
}
