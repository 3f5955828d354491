/** Holds each wait that a story's picture names against the API's history. */
import type { Story } from '../../../preload/contract/story.ts'
import type { ApiHistory, ApiObject, Version } from './api-history.ts'

export type Check = (caption: string, holds: boolean, truth: string) => void

/** A status follows what it reports, and its timestamps are rounded down to a second. */
const slackMs = 2_500
/** Each end of a band may move by half of this, to join an instant of the picture. */
const drawingMs = 1_000
const unitMs = { ms: 1, s: 1_000, m: 60_000, h: 3_600_000 }

interface Claim {
  readonly api: ApiHistory
  readonly pods: readonly string[]
  /** The length that the label gives, back from the band's end. */
  readonly from: number
  readonly until: number
}

const isNear = (a: number, b: number): boolean => Math.abs(a - b) <= slackMs
const statusesOf = (pod: ApiObject | undefined) => [
  ...(pod?.status?.initContainerStatuses ?? []),
  ...(pod?.status?.containerStatuses ?? []),
]
const containersOf = (pod: ApiObject) => [...(pod.spec.initContainers ?? []), ...pod.spec.containers]
const isMirror = ({ metadata }: ApiObject): boolean => !!metadata.annotations?.['kubernetes.io/config.mirror']
const heartbeatOf = (node: ApiObject | undefined) =>
  node?.status?.conditions?.find(({ type }) => type === 'Ready')?.lastHeartbeatTime
const beginsDeletion = ({ object, previous }: Version): boolean =>
  !!previous && !previous.metadata.deletionTimestamp && (!object || !!object.metadata.deletionTimestamp)

/** The versions that were stored as the wait ended. */
const endsOf = ({ api, until }: Claim, keys: readonly string[]): Version[] =>
  keys.flatMap((key) => api.of(key)).filter(({ time }) => isNear(time, until))
const keysOf = ({ api }: Claim, kind: string): string[] => api.keys().filter((key) => key.startsWith(`${kind}/`))

/** One pod is like that near both ends of the wait. A mirror pod is late or missing while the API server is down. */
const throughout =
  (holds: (pod: ApiObject) => unknown) =>
  ({ api, pods, from, until }: Claim): boolean => {
    const margin = Math.min(slackMs, (until - from) / 2)
    return pods.some(
      (key) =>
        api.of(key).some(({ object }) => object && isMirror(object)) ||
        [from + margin, until - margin].map((time) => api.at(key, time)).every((pod) => pod && holds(pod)),
    )
  }

/** A container started as the wait began. */
const hasStarted = ({ api, pods, from }: Claim): boolean =>
  pods
    .flatMap((key) => api.of(key))
    .flatMap(({ object }) => statusesOf(object))
    .some(({ state }) => isNear(Date.parse(state?.running?.startedAt), from))

const probed = (probe: string, result: string) =>
  throughout((pod) =>
    statusesOf(pod).some(
      (status) =>
        status.state?.running &&
        !status[result] &&
        containersOf(pod).some((each) => each.name === status.name && each[probe]),
    ),
  )

/** The pod is being deleted, or the kubelet replaces one of its containers. */
const isStopping = (claim: Claim): boolean =>
  throughout((pod) => pod.metadata.deletionTimestamp)(claim) ||
  endsOf(claim, claim.pods).some(({ object, previous }) =>
    statusesOf(previous).some(
      ({ state, containerID }) =>
        state?.running && !statusesOf(object).some((each) => each.containerID === containerID && each.state?.running),
    ),
  )

/** A container ended as the wait began. */
const hasEnded = ({ api, pods, from, until }: Claim): boolean =>
  pods
    .flatMap((key) => api.of(key).filter(({ time }) => time <= until + slackMs))
    .flatMap(({ object }) => statusesOf(object))
    .some(({ state, lastState }) =>
      [state, lastState].some((each) => isNear(Date.parse(each?.terminated?.finishedAt), from)),
    )

const lasts = ({ from, until }: Claim, seconds: number | undefined): boolean =>
  seconds !== undefined && isNear(seconds * 1_000, until - from)

/** What the cluster shows of each wait that a component records. */
const truths: readonly (readonly [RegExp, (claim: Claim) => boolean])[] = [
  [
    /^without a heartbeat$/,
    (claim) =>
      keysOf(claim, 'Node').some((key) => {
        const isLost = ({ object }: Version): boolean =>
          object?.status?.conditions?.some(({ status }) => status === 'Unknown')
        // A node's status report is a heartbeat too.
        const reports = claim.api
          .of(key)
          .filter(({ object, previous }) => heartbeatOf(object) !== heartbeatOf(previous))
        const heartbeats = [...claim.api.renewalsOf(key.split('/')[2]!), ...reports.map(({ time }) => time)]
        const last = Math.max(0, ...heartbeats.filter((time) => time < claim.until - slackMs))
        // A controller that has just started counts from its own first sight of the node.
        const hasRestarted = claim.api
          .renewalsOf('kube-controller-manager')
          .some((time, index, all) => isNear(time, claim.from) && time - (all[index - 1] ?? 0) > 2 * slackMs)
        return endsOf(claim, [key]).some(isLost) && (isNear(last, claim.from) || (hasRestarted && last < claim.from))
      }),
  ],
  [
    /^without a leader$/,
    ({ api, from, until }) =>
      ['kube-scheduler', 'kube-controller-manager', 'cloud-controller-manager'].some((name) =>
        isNear(api.renewalsOf(name).find((time) => time > from + slackMs) ?? 0, until),
      ),
  ],
  [
    /^of toleration$/,
    (claim) =>
      endsOf(claim, claim.pods)
        .filter(beginsDeletion)
        .some(({ previous }) =>
          previous!.spec.tolerations?.some(({ tolerationSeconds }) => lasts(claim, tolerationSeconds)),
        ),
  ],
  [
    /^of time to live$/,
    (claim) =>
      endsOf(claim, keysOf(claim, 'Job'))
        .filter(beginsDeletion)
        .some(({ previous }) => lasts(claim, previous!.spec.ttlSecondsAfterFinished)),
  ],
  [/^of back-off$/, hasEnded],
  [/^(for the containers to stop|of grace period|for the preStop hook)$/, isStopping],
  [/^for the readiness probe$/, probed('readinessProbe', 'ready')],
  [/^for the startup probe$/, (claim) => hasStarted(claim) && probed('startupProbe', 'started')(claim)],
  [/^for the postStart hook$/, throughout((pod) => containersOf(pod).some((each) => each.lifecycle?.postStart))],
  [
    /^to pull the image$/,
    throughout((pod) => pod.spec.nodeName && !pod.status?.containerStatuses?.every(({ ready }) => ready)),
  ],
  [
    /^until (budget \S+|the budget) allows it$/,
    (claim) =>
      keysOf(claim, 'PodDisruptionBudget').some((key) => !claim.api.at(key, claim.from)?.status?.disruptionsAllowed),
  ],
]

/** Reads a length, such as `4.5 s` or `5m10s`. */
export const millisecondsIn = (length: string): number =>
  [...length.matchAll(/([\d.]+) ?([a-z]+)/g)].reduce((sum, [, count, unit]) => sum + Number(count) * unitMs[unit!], 0)

export function judgeWaits({ board, pods }: Story, api: ApiHistory, check: Check): void {
  for (const { from, until, texts, repeats } of board?.spans ?? []) {
    const [, length, name] = /^((?:[\d.]+ ?(?:ms|[smh])(?![a-z]) ?)+)(.*)$/.exec(texts[0]!) ?? []
    if (repeats || !length || until === undefined) continue
    const ms = millisecondsIn(length)
    // A band without a beginning comes from before the picture.
    const drawnMs = until - (from ?? Math.min(board!.start, until - ms))
    const roundingMs = ms < unitMs.h ? 500 : unitMs.m
    check(texts[0]!, Math.abs(drawnMs - ms) <= drawingMs + roundingMs, `it is drawn ${Math.round(drawnMs)} ms long`)
    if (!name) continue
    const truth = truths.find(([pattern]) => pattern.test(name))?.[1]
    if (truth)
      check(texts[0]!, truth({ api, pods, from: until - ms, until }), 'the cluster had no such wait of that length')
    else check(texts[0]!, false, 'no component records such a wait')
  }
}
