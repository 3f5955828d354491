/** Holds each figure in the stories of one Deployment `web`, its Service and its traffic against the cluster and the picture. */
import type { CommandSummary } from '../../../preload/contract/history.ts'
import type { Chapter, Story } from '../../../preload/contract/story.ts'
import type { ApiHistory, ApiObject, Version } from './api-history.ts'
import { podsThat, type Happening } from './chapter-claims.ts'
import { judgeNumberRows, objectsIn } from './number-claims.ts'
import { isSettled } from './settled.ts'
import type { Records } from './state-claims.ts'
import { millisecondsIn, type Check } from './wait-claims.ts'

const deployment = 'Deployment/default/web'
/** Pods that appear this close together stand at one place in the picture. */
const besideMs = 20
/** Lengths are rounded, and a status follows what it reports. */
const slackMs = 1_000

const isOwnPod = (key: string): boolean => key.startsWith('Pod/default/web-')
const createdAt = (pod: string, api: ApiHistory): number => api.of(pod)[0]!.time
const sum = (counts: readonly number[]): number => counts.reduce((a, b) => a + b, 0)

const pods = '(?:(\\d+) (?:other |more )?Pods|Pod \\S+)'
/** For each thing that happens to pods: how a sentence counts them, and the type of the steps that stand for it. */
const podClaims: readonly { happening: Happening | 'join' | 'leave'; words: RegExp; step: RegExp }[] = [
  { happening: 'create', words: new RegExp(`creates ${pods}`, 'g'), step: /^created/ },
  { happening: 'delete', words: new RegExp(`(?:controller|it) deletes ${pods}`, 'g'), step: /^terminating/ },
  { happening: 'bind', words: new RegExp(`puts ${pods}`, 'g'), step: /^bound/ },
  { happening: 'run', words: new RegExp(`runtime starts ${pods}`, 'g'), step: /StartContainer/ },
  { happening: 'stop', words: new RegExp(`${pods} (?:is|are) gone`, 'g'), step: /^deleted/ },
  {
    happening: 'join',
    words: new RegExp(`${pods} (?:[a-zR ]+ and )?joins? Service|adds ${pods} to Service`, 'g'),
    step: /^endpoints added/,
  },
  {
    happening: 'leave',
    words: new RegExp(`${pods} leaves? Service|removes ${pods} from Service`, 'g'),
    step: /^endpoints removed/,
  },
]
const starts = new RegExp(`runtime starts ${pods}|puts ${pods} [^.]*runtime starts (?:it|them)`, 'g')

const claimed = (sentence: string, pattern: RegExp): number =>
  sum([...sentence.matchAll(pattern)].map(([, first, second]) => Number(first ?? second ?? 1)))

const routedPods = (slice: ApiObject | undefined): string[] =>
  slice?.endpoints?.flatMap(({ conditions, targetRef }) =>
    conditions.ready && targetRef ? `Pod/${targetRef.namespace}/${targetRef.name}` : [],
  ) ?? []

/** Finds the pods that an EndpointSlice gained or lost during the chapter. */
function podsRouted(side: 'join' | 'leave', { steps }: Chapter, api: ApiHistory): { pod: string; time: number }[] {
  const from = Math.min(...steps.map(({ time }) => time)) - 2 * slackMs
  const until = Math.max(...steps.map((step) => step.until)) + slackMs
  const changes = versionsSince('EndpointSlice/', from, api).flatMap(({ time, previous, object }) => {
    const [among, without] = (side === 'join' ? [object, previous] : [previous, object]).map(routedPods)
    return time > until ? [] : among!.filter((pod) => !without!.includes(pod)).map((pod) => ({ pod, time }))
  })
  return [...new Map(changes.map((change) => [change.pod, change])).values()]
}

function judgePodCounts({ chapters, board }: Story, api: ApiHistory, check: Check): void {
  const drawn = board!.rows.flatMap(objectsIn).filter((key) => key.startsWith('Pod/'))
  for (const chapter of chapters)
    for (const { happening, words, step } of podClaims) {
      const count = claimed(chapter.sentence, words)
      if (count === 0) continue
      const told = chapter.steps.flatMap(({ type, variant, about }) => (step.test(`${type} ${variant}`) ? about : []))
      // A step for several deletions has the time of the last, so the chapter's own time counts too.
      const isRouting = happening === 'join' || happening === 'leave'
      const all = isRouting ? podsRouted(happening, chapter, api) : podsThat(happening, chapter, api, chapter.time)
      const own = all.filter(({ pod }) => told.includes(pod))
      check(chapter.sentence, own.length === count, `"${happening}" happened to ${own.length}`)
      if (happening !== 'create') continue
      const beside = drawn.filter((pod) => own.some(({ time }) => Math.abs(createdAt(pod, api) - time) < besideMs))
      check(chapter.sentence, beside.length === count, `${beside.length} appear there in the picture`)
    }
}

/** The pods that start "in the same way" and those of the earlier chapters are all the new pods in the picture. */
function judgeRemainder({ chapters, board }: Story, start: number, api: ApiHistory, check: Check): void {
  const text = chapters.map(({ sentence }) => sentence).join(' ')
  const more = [...text.matchAll(/(one|\d+) more pods? start/g)].map(([, count]) => Number(count) || 1)
  if (more.length === 0) return
  const told = claimed(text, starts)
  const drawn = board!.rows.flatMap(objectsIn).filter((pod) => isOwnPod(pod) && createdAt(pod, api) >= start)
  check(text, told + sum(more) === drawn.length, `the picture has ${drawn.length} new pods`)
}

function judgeScalings({ sentence, steps }: Chapter, api: ApiHistory, check: Check): void {
  const versions = [...new Set(steps.flatMap(({ about }) => about))].flatMap((key) => api.of(key))
  for (const [claim, from, to] of sentence.matchAll(/scales? [^.]*? from (\d+) to (\d+)/g)) {
    const changes = versions.filter(({ previous, object }) => previous?.spec?.replicas !== object?.spec?.replicas)
    const hasBoth =
      changes.some(({ previous }) => previous?.spec.replicas === Number(from)) &&
      changes.some(({ object }) => object?.spec.replicas === Number(to))
    check(claim, hasBoth, 'nothing was scaled like that')
  }
}

const isUnknown = (node: ApiObject | undefined): boolean =>
  node?.status?.conditions?.some(({ status }) => status === 'Unknown') ?? false
const isTainted = (node: ApiObject | undefined): boolean =>
  node?.spec.taints?.some(({ effect }) => effect === 'NoExecute') ?? false

function versionsSince(prefix: string, start: number, api: ApiHistory): Version[] {
  const versions = api.keys().flatMap((key) => (key.startsWith(prefix) ? api.of(key) : []))
  return versions.filter(({ time }) => time >= start).sort((a, b) => a.time - b.time)
}

/** For each way in which a sentence names a period, its length in the cluster. */
function periodsSince(start: number, api: ApiHistory): { words: RegExp; lengthMs: () => number }[] {
  const nodes = versionsSince('Node/', start, api)
  return [
    {
      words: /(No heartbeat has come from Node \S+ for|The grace period of) $/,
      lengthMs() {
        const { time, object } = nodes.find((version) => isUnknown(version.object))!
        return time - api.renewalsOf(object!.metadata.name).findLast((renewal) => renewal < time)!
      },
    },
    {
      words: /(tolerates the taint .* for|controller waits) $/,
      lengthMs() {
        const { spec } = api.of(api.keys().find(isOwnPod)!)[0]!.object!
        return 1_000 * spec.tolerations.find(({ key }) => key.endsWith('/unreachable')).tolerationSeconds
      },
    },
    {
      words: /tolerated the taint .* for $/,
      lengthMs: () =>
        versionsSince('Pod/default/', start, api).find(({ object }) => object?.metadata.deletionTimestamp)!.time -
        nodes.find(({ object }) => isTainted(object))!.time,
    },
    {
      words: /had no ready endpoints for $/,
      lengthMs() {
        const slices = versionsSince('EndpointSlice/default/web', start, api)
        const isEmpty = ({ object }: Version): boolean => !object?.endpoints?.some(({ conditions }) => conditions.ready)
        const from = slices.findIndex(isEmpty)
        return slices.slice(from).find((version) => !isEmpty(version))!.time - slices[from]!.time
      },
    },
  ]
}

function judgePeriods(text: string, start: number, api: ApiHistory, check: Check): void {
  const periods = periodsSince(start, api)
  for (const { 0: length, index } of text.matchAll(/(?<= )(?:\d[\d.]* m?s|\d+m(?:\d+s)?)\b/g)) {
    const before = text
      .slice(0, index)
      .split(/\. (?=[A-Z\d])/)
      .at(-1)!
    const lengthMs = periods.find(({ words }) => words.test(before))?.lengthMs()
    const holds = lengthMs !== undefined && Math.abs(lengthMs - millisecondsIn(length)) <= slackMs
    check(before + length, holds, lengthMs === undefined ? 'the judge knows no such period' : `it was ${lengthMs} ms`)
  }
}

function judgeHeading({ outcome, board }: Story, command: CommandSummary, { api }: Records, check: Check): void {
  const { title, type } = outcome
  const drawn = board!.rows.flatMap(objectsIn).filter(isOwnPod)
  const replaced = /has replaced (\d+) pod/.exec(title)?.[1]
  const created = drawn.filter((pod) => createdAt(pod, api) >= command.startedAt).length
  if (replaced)
    check(
      title,
      created === Number(replaced) && drawn.length === 2 * created,
      `the picture has ${created} new pods and ${drawn.length - created} old ones`,
    )
  if (command.argv?.includes('undo')) check(title, /rolled back|rollback/.test(title), 'it is an undo')
  if (type === 'broken') check(title, !isSettled(deployment, api.now(deployment)), 'all its pods are available')
  const shownAsReady = /Node (\S+) is down, but is still shown as Ready/.exec(title)?.[1]
  if (shownAsReady) check(title, !isUnknown(api.now(`Node//${shownAsReady}`)), 'it is shown as NotReady')
}

/** A command's story counts each request that failed before the next. After a fault, clients may fail once it has ended. */
function judgeLosses(story: Story, command: CommandSummary, { cluster, requests }: Records, check: Check): void {
  const { sentence, type, continuedBy } = story.outcome
  const [claim, count] = /(No|[\d\u2009]+) requests? to Service web failed/.exec(sentence) ?? []
  if (!claim) return
  const { startedAt, origin } = command
  const commands = cluster.observer.history.commands.list()
  const next = commands.findLast((other) => other.startedAt > startedAt && other.origin !== 'cluster')?.startedAt
  const failedUntil = (until: number): number =>
    requests.sentIn(1, startedAt, until).filter(({ failed }) => failed).length
  const lastStep = Math.max(...story.chapters.flatMap(({ steps }) => steps.map(({ until }) => until)))
  const isBounded = origin === 'fault' && type !== 'waiting'
  const end = isBounded ? Math.max(lastStep, continuedBy ? next! : 0) : (next ?? Infinity)
  const [least, most] = [failedUntil(end), failedUntil(isBounded ? Math.max(end, lastStep + 2 * slackMs) : end)]
  const told = Number(count!.replaceAll('\u2009', '')) || 0
  check(claim, least <= told && told <= most, `${least} did`)
}

export function judgeRollout(
  story: Story,
  command: CommandSummary,
  records: Records,
  checkOf: (kind: 'number' | 'count' | 'wait' | 'outcome') => Check,
): void {
  const { api } = records
  const start = command.startedAt
  judgeNumberRows(story, checkOf('number'))
  judgePodCounts(story, api, checkOf('count'))
  judgeRemainder(story, start, api, checkOf('count'))
  for (const chapter of story.chapters) judgeScalings(chapter, api, checkOf('count'))
  judgeLosses(story, command, records, checkOf('count'))
  for (const { sentence } of [story.outcome, ...story.chapters]) judgePeriods(sentence, start, api, checkOf('wait'))
  judgeHeading(story, command, records, checkOf('outcome'))
}
