/** Finds the waits of a story. One has a name only if a component recorded it, and otherwise only its length. */
import type { BoardSpan, Texts } from '../../../../preload/contract/storyboard.ts'
import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import { kindOfKey, nameOfKey } from '../../../api/machinery/component-record.ts'
import { groupBy } from '../../objects/group-by.ts'
import { shortKind } from '../../objects/short-kind.ts'
import { plural } from '../../../text/plural.ts'
import { lengthText } from '../../../text/time.ts'
import { factsOf, type RecordStore, type StoredRecord } from '../../observer/history/record-store.ts'
import { waitMs, type StoryEvent } from '../acts/event.ts'
import { whom } from '../acts/phrases.ts'
import { actorNamed } from '../read/actors.ts'
import { unmarked } from '../../../text/marked-text.ts'
import { awaitedBy, waitOf } from './awaited.ts'

const pausesMax = 3
/** A band's end moves by less than this to join an instant of the picture. */
const joinMs = 500
/** Of a large story's recorded waits, only the longest are tried. */
const namedMax = 100
const textMax = 80

/** `ConfigMap settings` and `the ConfigMap`, or `a suitable Node`. */
function namesOf(key: ObjectKey): Texts {
  const kind = shortKind(kindOfKey(key))
  if (nameOfKey(key) !== '*') return [`${kind} ${nameOfKey(key)}`, `the ${kind}`]
  if (kindOfKey(key) === 'ResourceSlice') return ['a device']
  // These two exist, and do not answer.
  if (kind.includes('Webhook')) return ['a webhook']
  if (kind === 'APIService') return ['an aggregated API']
  return [`a suitable ${kind}`]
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

function openTexts({ event, until }: OpenWait, withCauses: boolean): Texts {
  const awaited = withCauses ? awaitedTexts(event) : []
  if (awaited.length > 0) return awaited.map((name) => `${until ? 'waited' : 'waits'} for ${name}`)
  const action =
    withCauses && event?.act.type === 'decided' ? `${whom(event.actor)} ${unmarked(event.act.decision.action)}` : ''
  return [...(action && action.length <= textMax ? [action] : []), until ? 'waited' : 'still waiting']
}

/** An event at its instant in the picture. It `isSeen` if it has a number, or a state begins with it. */
interface Timed {
  readonly event: StoryEvent
  readonly time: number
  readonly isSeen: boolean
}

/** A stretch of time. Each of `names` follows its length. */
interface Pause {
  readonly from: number
  readonly until: number
  readonly names: Texts
}

/** The waits whose two ends are in an event's own record. */
function pausesIn({ act, time }: StoryEvent): Pause[] {
  if (act.type === 'shut down')
    return act.shutdown.containers.flatMap(({ preStop: hook }) =>
      hook?.until ? { from: hook.from, until: hook.until, names: ['for the preStop hook'] } : [],
    )
  if (act.type !== 'called' || act.call.pending) return []
  const { method, stop, time: from } = act.call
  if (method === 'PullImage') return [{ from, until: time, names: ['to pull the image'] }]
  return stop ? [{ from, until: time, names: [stop.killed ? 'of grace period' : 'for the containers to stop'] }] : []
}

/** The waits that components recorded with `emitWait`, and that ended with an event of the story. */
function emittedPauses(ends: readonly StoryEvent[], store: RecordStore): Pause[] {
  const isWait = (record: StoredRecord): record is StoredRecord<'wait'> => record.kind === 'wait'
  const byObject = groupBy(ends, ({ about, write }) => [about[0], write?.owner].flatMap((key) => key ?? []))
  return [...byObject].flatMap(([object, own]) =>
    [...store.naming(object as ObjectKey)]
      .filter(isWait)
      .map((record) => factsOf(record))
      .filter(({ until }) => own.some(({ time }) => time >= until - 1 && time - until < waitMs))
      .map(({ name, from, until }) => ({ from, until, names: [name] })),
  )
}

function namedPauses({ path, start, election, withCauses }: WaitsInput, store: RecordStore): Pause[] {
  const refusal = withCauses ? path.find(({ record }) => record.request?.rejection?.obstacle) : undefined
  const isRetry = ({ act, about }: StoryEvent): boolean =>
    act.type === 'requested' && act.isRetry && about.includes(refusal!.about[0]!)
  const retry = refusal && path.find(isRetry)
  const allowed = awaitedTexts(refusal).map((name) => `until ${name} allows it`)
  return [
    ...(election ? [{ from: start, until: election.time, names: ['without a leader'] }] : []),
    ...(retry ? [{ from: refusal.time, until: retry.time, names: allowed }] : []),
    ...[...path.flatMap(pausesIn), ...emittedPauses(path, store)].sort((a, b) => lengthOf(b) - lengthOf(a)),
  ].filter((pause) => lengthOf(pause) >= waitMs)
}

const lengthOf = ({ from = 0, until = 0 }: Pick<BoardSpan, 'from' | 'until'>): number => until - from

export interface WaitsInput {
  /** Oldest first. */
  readonly events: readonly Timed[]
  /** With those that are not drawn. */
  readonly path: readonly StoryEvent[]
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
export function waitsOf(input: WaitsInput, store: RecordStore): BoardSpan[] {
  const { events, start, open, repetitions, withCauses } = input
  const seen = events.filter(({ isSeen }, index) => isSeen || index === 0).map(({ time }) => time)
  // A band joins the picture's instants, and its label keeps the wait's own length.
  const drawnAt = (time: number): number => {
    const nearest = seen.reduce(
      (best, each) => (Math.abs(each - time) <= Math.abs(best - time) ? each : best),
      Infinity,
    )
    return Math.abs(nearest - time) < joinMs ? nearest : time
  }
  const unnamed = seen.slice(1).map((until, index): Pause => ({ from: seen[index]!, until, names: [] }))
  const first = seen[0] ?? start
  const pauses: BoardSpan[] = []
  for (const pause of [...namedPauses(input, store).slice(0, namedMax), ...unnamed]) {
    const [from, until] = [drawnAt(pause.from), drawnAt(pause.until)]
    const isApart = (other: BoardSpan): boolean => until <= (other.from ?? -Infinity) || from >= other.until!
    const isDrawn = until - Math.max(from, first) >= waitMs && until <= seen.at(-1)!
    if (!isDrawn || ![...repetitions, ...pauses].every(isApart)) continue
    const length = lengthText(lengthOf(pause))
    pauses.push({ from, until, texts: [...pause.names.map((name) => `${length} ${name}`), length] })
  }
  // A wait that is older than the picture comes in from its left edge, as after a node's last heartbeat.
  const longest = pauses
    .sort((a, b) => lengthOf(b) - lengthOf(a))
    .slice(0, open ? pausesMax - 1 : pausesMax)
    .map((pause) => (pause.from! < first ? { ...pause, from: undefined } : pause))
  const ended = withCauses ? awaitedTexts(events.find(({ event }) => event.act.type === 'resumed')?.event) : []
  const since = Math.max(seen.at(-1) ?? start, ...repetitions.map(({ until }) => until!))
  return [
    ...(ended.length > 0 && longest.every(({ from }) => from !== undefined)
      ? [{ until: Math.min(start, events[0]!.time), texts: ended.map((name) => `waited for ${name}`) }]
      : []),
    ...longest,
    ...(open && since < (open.until ?? Infinity)
      ? [{ from: since, until: open.until, texts: openTexts(open, withCauses) }]
      : []),
  ]
}
