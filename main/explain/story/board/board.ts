/** Draws a story's path. Its events choose the rows and carry the numbers; the objects' versions give the states. */
import type { BoardPoint, BoardRow, Storyboard } from '../../../../preload/contract/storyboard.ts'
import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import { groupBy } from '../../objects/group-by.ts'
import { rowsMax, rowsOf } from '../storyboard/rows.ts'
import type { VersionReader } from '../storyboard/version-reader.ts'
import type { RecordStore } from '../../observer/history/record-store.ts'
import { settleMs, type StoryEvent } from '../acts/event.ts'
import type { Section } from '../fold/outline.ts'
import type { StoryOutcome } from '../outcome/story-outcome.ts'
import { shownAwaited, waitOf } from './awaited.ts'
import { withFaultEnd } from './fault-end.ts'
import type { BoardInput } from './input.ts'
import { successionOf } from './leader.ts'
import { headOf, marksOf } from './marks.ts'
import { laterChangesIn, laterCommandRows, type LaterChange } from './later-commands.ts'
import { pastOf } from './past.ts'
import { isNoted, keyOfPlace, placeOf, statesOfEvents, withNotes } from './places.ts'
import { courseUntil, requestRows } from './requests.ts'
import { alsoRows, balancerKey, balancerRows, heartbeatRows, orphanRows, withSideRows } from './side-rows.ts'
import { withStale } from './stale.ts'
import { routedBy, rowCandidatesOf } from './row-candidates.ts'
import { waitsOf, type OpenWait } from './waits.ts'

const eventRowsMax = 3
const absent = { tone: 'failed', texts: ['does not exist', 'missing'] } as const

const isDrawn = ({ weight }: StoryEvent): boolean => weight === 'main' || weight === 'follows'

function openWaitOf(
  { verdict, openDecisions, familyOf }: StoryOutcome,
  events: readonly StoryEvent[],
): OpenWait | undefined {
  if (verdict.type === 'blocked') return { event: verdict.refusal, object: undefined }
  if (verdict.type === 'refused' && verdict.failure?.record.request?.rejection?.obstacle)
    return { event: verdict.failure, object: undefined, until: verdict.command.endedAt }
  if (verdict.type !== 'waiting') return undefined
  const { object, standing: own } = verdict.entry
  // A Deployment waits for what its ReplicaSet waits for.
  const holds = (event: StoryEvent): boolean =>
    event.act.type === 'decided' &&
    event.act.decision.type === 'waits' &&
    familyOf(event.about[0]!) === object &&
    (own.mark === 'failed' ? event.failed : openDecisions.some((each) => each === event))
  return { event: verdict.wait ?? events.findLast(holds), object }
}

/** The events of a story's chapters. */
interface Path {
  readonly sectionOf: ReadonlyMap<StoryEvent, Section>
  /** The event that carries each chapter's number. */
  readonly heads: ReadonlyMap<Section, StoryEvent>
  readonly isHead: (event: StoryEvent) => boolean
  readonly all: readonly StoryEvent[]
  /** Those that the picture shows. */
  readonly events: readonly StoryEvent[]
}

/** The time that a picture covers. */
interface Extent {
  readonly until: number
  readonly open: OpenWait | undefined
  /** What later commands changed within that time. */
  readonly later: readonly LaterChange[]
}

function pathOf({ chapters, folded, outcome }: BoardInput): Path {
  const sectionOf = new Map<StoryEvent, Section>()
  const heads = new Map<Section, StoryEvent>()
  for (const [key, { section, told }] of folded) {
    const isFailed = chapters.some((chapter) => chapter.key === key && chapter.failed)
    for (const part of section.parts) for (const event of part.events) sectionOf.set(event, section)
    if (!section.isRepetition) heads.set(section, headOf(section, told, isFailed))
  }
  const isHead = (event: StoryEvent): boolean => heads.get(sectionOf.get(event)!) === event
  const all = outcome.events.filter((event) => sectionOf.has(event))
  return { sectionOf, heads, isHead, all, events: all.filter((event) => isDrawn(event) || isHead(event)) }
}

/**
 * Draws a story up to its last event, or up to now if it still waits. If a later command changes a row after the last
 * event, the picture ends just before that. One that changes a row earlier is named in a row of its own.
 */
export function boardOf(input: BoardInput, store: RecordStore, reader: VersionReader): Storyboard {
  const { outcome, start, now, isOfObject } = input
  const path = pathOf(input)
  const open = openWaitOf(outcome, path.events)
  const last = path.all.reduce((latest, { time }) => Math.max(latest, time), start)
  const until = Math.min(now, open || isOfObject ? (open?.until ?? now) : last + settleMs)
  const whole = draw(input, path, { until, open, later: [] }, store, reader)
  if (!outcome.command) return whole

  const past = pastOf(reader, outcome.events, { from: start, until })
  const changes = laterChangesIn(whole.rows, outcome.command, store, past)
  if (changes.length === 0) return whole
  const lastStored = path.all.reduce((latest, event) => Math.max(latest, past.timeOf(event)), last)
  const later = changes.filter(({ time }) => time <= lastStored)
  const takeover = changes.find(({ time }) => time > lastStored)
  if (!takeover) return draw(input, path, { until, open, later }, store, reader)

  const end = Math.max(lastStored, takeover.time - 1)
  if (!open) return draw(input, path, { until: end, open, later }, store, reader)
  const requests = input.requests.map((course) => courseUntil(course, end))
  const extent = { until: end, open: { ...open, until: end }, later }
  return { ...draw({ ...input, requests }, path, extent, store, reader), end }
}

function draw(input: BoardInput, path: Path, extent: Extent, store: RecordStore, reader: VersionReader): Storyboard {
  const { outcome, start, requests, isOfObject, diagnoses } = input
  const { sectionOf, heads, isHead, all, events } = path
  const { until, open } = extent
  const past = pastOf(reader, outcome.events, { from: start, until })
  const numbered = new Map([...heads.values()].map((head) => [head, past.timeOf(head)]))

  const succession = successionOf(outcome, past, until)
  const sides = [
    ...heartbeatRows(events, past),
    ...balancerRows(events, past),
    ...orphanRows(events, past),
    ...succession.sides,
    ...laterCommandRows(extent.later),
  ]
  const placeKeyOf = (event: StoryEvent): string => succession.placed.get(event) ?? keyOfPlace(placeOf(event))
  const placed = groupBy(events, (event) => [placeKeyOf(event)])
  const fromEvents = (key: string): BoardRow['states'] =>
    statesOfEvents(
      placed.get(key) ?? [],
      [...heads.values()].map(({ time }) => time),
      diagnoses,
    )
  const excluded = new Set(succession.rows.map(({ key }) => key))
  const eventRows = [...placed]
    .flatMap(([key, own]) => {
      const place = placeOf(own[0]!)
      return 'row' in place && !excluded.has(key) ? { key, labels: place.labels, own } : []
    })
    .filter(({ own }, index) => own.some(isHead) || index < eventRowsMax)
    .map(({ key, labels, own: [first] }): BoardRow => {
      const states = fromEvents(key)
      return {
        key,
        labels,
        isChild: false,
        states: first!.act.type === 'noted' ? withFaultEnd(states, first!, { outcome, store, until }) : states,
      }
    })

  const waits = diagnoses ? events.filter((event) => (isHead(event) && waitOf(event)) || event.failed) : []
  const named = new Set([...waits, ...(diagnoses && open?.event ? [open.event] : [])].flatMap(shownAwaited))
  const awaited = [...(open?.object ? [open.object] : []), ...named]
  const candidates = rowCandidatesOf({ events, numbered, awaited, excluded }, store)
  const wanted = new Map(candidates.map(({ key, pointedAt }) => [key, pointedAt]))
  const others = [...eventRows, ...succession.rows, ...sides, ...requests, ...alsoRows(input)]
  const objects = rowsOf(
    candidates,
    {
      versionsOf: (key) => past.versionsOf(key, wanted.get(key)),
      slicesOf: (key) => past.slicesOf(key, wanted.get(key)),
    },
    rowsMax - others.length,
  )
  function statesOf({ key, states }: BoardRow): BoardRow['states'] {
    if (states.length === 0) return past.isKnown && named.has(key as ObjectKey) ? [absent] : fromEvents(key)
    // A pod that a Service takes in or leaves out may show nothing else.
    const noted =
      placed.get(key)?.filter((event) => isNoted(event, isHead(event))) ??
      events.filter((event) => routedBy(event).includes(key as ObjectKey))
    return withNotes(states, noted, events, diagnoses)
  }
  const objectRows = objects.rows.map((row) => ({ ...row, states: statesOf(row) }))

  // A row of events stands first if the story begins on it, and otherwise before what it waits for.
  const own = [...objectRows]
  for (const row of eventRows) {
    const [awaits] = placed.get(row.key)!.flatMap(shownAwaited)
    const index = row.key === placeKeyOf(events[0]!) ? 0 : own.findIndex(({ key }) => key === awaits)
    own.splice(index < 0 ? own.length : index, 0, row)
  }
  const rows = withSideRows(
    [...own, ...succession.rows].filter(({ states }) => states.length > 0),
    [...sides, ...requestRows(requests, objectRows), ...alsoRows(input)],
  )
  const rowsByKey = new Map(rows.map((row) => [row.key, row]))
  const rowOf = (key: string): BoardRow | undefined => rowsByKey.get(objects.rowKeys.get(key as ObjectKey) ?? key)
  const fromVersions = new Set(objects.rows.flatMap(({ key, states }) => (states.length > 0 ? key : [])))
  function pointOf(event: StoryEvent): BoardPoint | undefined {
    const key = placeKeyOf(event)
    const row = (event.act.type === 'cloud' && rowOf(balancerKey(key as ObjectKey))) || rowOf(key)
    const isJoined = row && fromVersions.has(row.key) && (objects.isRead(key as ObjectKey) || isHead(event))
    return row && { row: row.key, time: isJoined ? past.timeOf(event) : event.time }
  }

  const { marks, repetitions } = marksOf(input, { heads, sectionOf, rowOf, pointOf })
  const edges = new Set(rows.flatMap(({ states }) => states.flatMap(({ from, until }) => [from, until])))
  const timed = all
    .filter((event) => isDrawn(event) || isHead(event) || event.act.type === 'phase')
    .map((event) => {
      const time = pointOf(event)?.time ?? event.time
      return { event, time, isSeen: edges.has(time) || isHead(event) }
    })
    .sort((a, b) => a.time - b.time)
  const first = marks[0]?.time ?? start
  return {
    start: isOfObject ? start : first,
    rows: rows.map((row) => withStale(row, events, open?.object, pointOf)),
    marks,
    spans: [
      ...repetitions,
      ...waitsOf(
        {
          events: timed,
          path: all,
          start: first,
          open,
          election: outcome.election,
          repetitions,
          withCauses: diagnoses,
        },
        store,
      ),
    ],
  }
}
