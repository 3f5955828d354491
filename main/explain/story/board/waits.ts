/** Finds and names the waits of a story. */
import type { BoardSpan, Texts } from '../../../../preload/contract/storyboard.ts'
import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import { kindOfKey, nameOfKey } from '../../../api/machinery/component-record.ts'
import { shortKind } from '../../objects/short-kind.ts'
import { plural } from '../../../text/plural.ts'
import { lengthText } from '../../../text/time.ts'
import { waitMs, type StoryEvent } from '../acts/event.ts'
import { whom } from '../acts/phrases.ts'
import { waitedText } from '../acts/table.ts'
import { actorNamed } from '../read/actors.ts'
import { awaitedBy, waitOf } from './awaited.ts'

const pausesMax = 3
const textMax = 80

/** `ConfigMap settings` and `the ConfigMap`, or `a suitable Node`. */
function namesOf(key: ObjectKey): Texts {
  const kind = shortKind(kindOfKey(key))
  if (nameOfKey(key) !== '*') return [`${kind} ${nameOfKey(key)}`, `the ${kind}`]
  if (kindOfKey(key) === 'ResourceSlice') return ['a device']
  // These two exist, and do not answer.
  return kind.includes('Webhook')
    ? ['a webhook']
    : kind === 'APIService'
      ? ['an aggregated API']
      : [`a suitable ${kind}`]
}

/** What an event's wait is for. Empty if it names nothing. */
function awaitedTexts(event: StoryEvent | undefined): Texts {
  const wait = event && waitOf(event)
  if (wait?.type === 'absence') return [whom(actorNamed(wait.program))]
  const [key, ...others] = event ? awaitedBy(event) : []
  if (!key) return []
  const isOneOfSeveral = nameOfKey(key) !== '*' && others.some((each) => kindOfKey(each) === kindOfKey(key))
  return isOneOfSeveral ? [`${others.length + 1} ${plural(shortKind(kindOfKey(key)))}`] : namesOf(key)
}

/** The wait that goes on. `event` is the reason that a component gave, and `object` has not settled. */
export interface OpenWait {
  readonly event: StoryEvent | undefined
  readonly object: ObjectKey | undefined
  /** Set if the command has given up. */
  readonly until?: number
}

function openTexts({ event, object, until }: OpenWait, withCauses: boolean): Texts {
  const awaited = withCauses ? awaitedTexts(event) : []
  const action = withCauses && event?.act.type === 'decided' ? `${whom(event.actor)} ${event.act.decision.action}` : ''
  const names = awaited.length > 0 ? awaited : object ? namesOf(object) : ['the request to be allowed']
  return [
    ...(action && awaited.length === 0 && action.length <= textMax ? [action] : []),
    ...names.map((name) => `${until ? 'waited' : 'waits'} for ${name}`),
  ]
}

/** An event at its instant in the picture. It `isSeen` if it has a number, or a state begins with it. */
interface Timed {
  readonly event: StoryEvent
  readonly time: number
  readonly isSeen: boolean
}

/** Names the pause between two events that are seen, by those in `between`, or by its end and what is `next`. */
function pauseTexts(
  before: Timed,
  after: Timed,
  between: readonly Timed[],
  next: readonly Timed[],
  withCauses: boolean,
): Texts {
  const isLongPull = ({ event: { act }, time }: Timed): boolean =>
    act.type === 'called' && act.call.method === 'PullImage' && time - act.call.time > (after.time - before.time) / 2
  if ([...between, after].some(isLongPull)) return ['to pull the image']
  if (before.event.act.type === 'resumed') return ['until the next attempt']
  const { act, actor, about } = after.event
  const refusal =
    act.type === 'requested' && act.isRetry && withCauses
      ? [before, ...between].findLast(({ event }) => event.failed)
      : undefined
  const obstacle = awaitedTexts(refusal?.event)
  if (obstacle.length > 0) return obstacle.map((name) => `until ${name} allows it`)
  const isAtEnd = ({ event, time }: Timed): boolean =>
    Math.abs(time - after.time) < waitMs && event.about[0] === about[0]
  const known = [...between.filter(isAtEnd), after, ...next.filter(isAtEnd)]
    .map(({ event }) => waitedText(event))
    .find(Boolean)
  return [known ?? (act.type === 'noted' ? 'later' : `until ${whom(actor)} acts`)]
}

export interface WaitsInput {
  /** Oldest first. */
  readonly events: readonly Timed[]
  readonly start: number
  /** Set if the story has not ended. */
  readonly open: OpenWait | undefined
  /** The story's fault left its program without a leader until this. */
  readonly election: StoryEvent | undefined
  /** No wait overlaps these. */
  readonly repetitions: readonly BoardSpan[]
  readonly withCauses: boolean
}

/** The wait that the story ended, its longest pauses, and the wait that goes on. */
export function waitsOf({ events, start, open, election, repetitions, withCauses }: WaitsInput): BoardSpan[] {
  const pauses: { from: number; until: number; texts: Texts }[] = []
  let [before] = events
  let between: Timed[] = []
  for (const [index, after] of events.entries()) {
    if (!after.isSeen) {
      between.push(after)
      continue
    }
    if (after.event === election)
      pauses.splice(0, Infinity, { from: start, until: after.time, texts: [waitedText(election) ?? ''] })
    else if (after.time - before!.time >= waitMs) {
      const texts = pauseTexts(before!, after, between, events.slice(index + 1, index + 8), withCauses)
      const last = pauses.at(-1)
      if (last && last.texts[0] === texts[0] && before!.time === last.until) last.until = after.time
      else pauses.push({ from: before!.time, until: after.time, texts })
    }
    before = after
    between = []
  }
  const longest = pauses
    .filter(({ from, until }) => repetitions.every((each) => until <= each.from! || from >= each.until!))
    .sort((a, b) => b.until - b.from - (a.until - a.from))
    .slice(0, open ? pausesMax - 1 : pausesMax)
  const ended = withCauses ? awaitedTexts(events.find(({ event }) => event.act.type === 'resumed')?.event) : []
  const since = Math.max(before?.time ?? start, ...repetitions.map(({ until }) => until!))
  return [
    ...(ended.length > 0
      ? [{ until: Math.min(start, events[0]!.time), texts: ended.map((name) => `waited for ${name}`) }]
      : []),
    ...longest.map(({ from, until, texts }) => ({
      from,
      until,
      texts: [...texts.map((text) => `${lengthText(until - from)} ${text}`), lengthText(until - from)],
    })),
    ...(open && since < (open.until ?? Infinity)
      ? [{ from: since, until: open.until, texts: openTexts(open, withCauses) }]
      : []),
  ]
}
