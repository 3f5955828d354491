/** Groups a chapter's events into steps, and puts each step into words. */
import type { ObjectDelta } from '../../../../../preload/contract/object-delta.ts'
import { machineOf } from '../../../../../preload/contract/process-id.ts'
import type { Hop, StoryStep, StoryWrite } from '../../../../../preload/contract/story.ts'
import type { ObjectKey } from '../../../../../preload/contract/topics/records.ts'
import { plural } from '../../../../text/plural.ts'
import { groupBy } from '../../../objects/group-by.ts'
import { shortened } from '../../../observer/recording/shorten.ts'
import type { StoryEvent } from '../../acts/event.ts'
import { titleOf, type Group, type Words } from '../../acts/phrases.ts'
import { isDiagnosis, variantOf, wordsOf } from '../../acts/table.ts'
import { isOneOf } from '../../outcome/rule.ts'

const objectsMax = 30
const aboutMax = 300

export interface StepOptions {
  /** The pod that stands for the subject. */
  readonly lead: ObjectKey | undefined
  /** When the story began. */
  readonly start: number
}

/** A step, with what its chapter needs to know. */
export interface WordedStep {
  readonly step: StoryStep
  readonly group: Group
  readonly words: Words
}

export const hasEvent = ({ group }: WordedStep, matches: (event: StoryEvent) => boolean): boolean =>
  group.events.some(matches)
export const isMain = (step: WordedStep): boolean => hasEvent(step, ({ weight }) => weight === 'main')
export const isCited = (step: WordedStep, cited: ReadonlySet<StoryEvent>): boolean =>
  hasEvent(step, (event) => cited.has(event))

const isStart = (event: StoryEvent): boolean => event.act.type === 'called' && variantOf(event) === 'StartContainer'

/** Makes one step of the events that share a `stepKey`. `prefix` makes the keys unique in the story. */
export function stepsOf(events: readonly StoryEvent[], prefix: string, options: StepOptions): WordedStep[] {
  const groups = groupBy(events, ({ weight, stepKey }) => (weight === 'link' ? [] : [stepKey]))
  const placeOf = (group: readonly StoryEvent[]): StoryEvent => (group[0]!.settles ? group.at(-1)! : group[0]!)
  // Each pod's first start.
  const started = new Map(
    events
      .filter(isStart)
      .reverse()
      .map(({ about, order }) => [about[0], order]),
  )
  // A pod whose node has the image starts before the others' pulls end, and one step covers all the starts.
  const firstStart = events.find(isStart)?.order ?? Infinity
  const isNeededPull = (event: StoryEvent): boolean =>
    variantOf(event) === 'PullImage' && !event.failed && (started.get(event.about[0]) ?? 0) > event.order
  const orderOf = (group: readonly StoryEvent[]): number =>
    Math.min(placeOf(group).order, group.some(isNeededPull) ? firstStart - 0.001 : Infinity)
  return [...groups]
    .sort(([, a], [, b]) => orderOf(a) - orderOf(b))
    .map(([key, group]) => stepOf(`${prefix}/${key}`, group, placeOf(group), started, options))
}

export function distinctHops(all: readonly Hop[]): Hop[] {
  const hops = new Map<string, Hop>()
  for (const hop of all)
    if (hop.from !== hop.to && !hops.has(`${hop.from}>${hop.to}`)) hops.set(`${hop.from}>${hop.to}`, hop)
  return [...hops.values()]
}

/** Finds the event about the lead pod. Of several nodes' Service rules, it prefers those on that pod's own node. */
function shownOf(ordered: readonly StoryEvent[], lead: ObjectKey | undefined): StoryEvent | undefined {
  const named = ordered.filter(({ record }) => lead && record.objects.includes(lead))
  const isHome = ({ act, record }: StoryEvent): boolean =>
    act.type === 'rules' &&
    [...act.change.added, ...act.change.removed].some(
      ({ owner }) => `Pod/${owner?.pod}` === lead && owner?.machine === machineOf(record.process),
    )
  return named.find(isHome) ?? named[0]
}

/** Writes "3 Pods scheduled". A title without a noun gets its count in brackets. */
function countedTitle(words: Words, count: number): string {
  if (count <= 1) return titleOf(words)
  if (!words.noun) return `${words.title} (${count})`
  return `${count} ${plural(words.noun)} ${words.title}`
}

function stepOf(
  key: string,
  events: readonly StoryEvent[],
  placed: StoryEvent,
  started: ReadonlyMap<ObjectKey | undefined, number>,
  options: StepOptions,
): WordedStep {
  const { lead, start } = options
  const ordered = placed.settles ? events.toReversed() : events
  // A chapter that starts pods is about those, whichever others are scheduled or become Ready beside them.
  const own = ordered.filter(({ about }) => started.has(about[0]))
  const shown = shownOf(own.length > 0 ? own : ordered, lead) ?? own[0] ?? placed
  const { act, picture, record, time } = shown
  const isOfObject = act.type !== 'requested' && act.type !== 'committed'
  const count = new Set(events.map(({ subject, write }) => (isOfObject && write?.object) || subject)).size
  const group: Group = { events, shown, count }
  const words = wordsOf(group)
  const step: StoryStep = {
    key,
    type: act.type,
    variant: variantOf(shown),
    actor: shown.actor,
    component: picture.component,
    process: picture.process ?? record.process,
    about: [...new Set(events.flatMap(({ about }) => about))].slice(0, aboutMax),
    title: countedTitle(words, count),
    sentence: words.sentence,
    ...(act.type === 'rejected' && act.rejection.nearestRule && { nearestRule: act.rejection.nearestRule }),
    failed: placed.failed,
    isDiagnosis: isDiagnosis(placed),
    time,
    until: events.at(-1)!.time,
    offsetMs: Math.max(0, placed.time - start),
    spanId: record.spanId,
    focus: { spanIds: picture.spanIds ?? [], objects: record.objects.slice(0, objectsMax), time: picture.time ?? time },
    hops: distinctHops(ordered.flatMap((event) => event.picture.hops ?? [])),
    facts: picture.facts?.filter(([, value]) => value !== '') ?? [],
    deltas: [],
    deltasDropped: false,
  }
  return { step, group, words }
}

/** A request and etcd's commit have the write too, but another event tells it. A warning only writes an Event. */
const isStoring = ({ act }: StoryEvent): boolean => !isOneOf(act.type, 'requested', 'committed', 'warning')

export const writesOf = (events: readonly StoryEvent[]): StoryWrite[] =>
  events
    .filter(isStoring)
    .flatMap(({ write, time }) => (write ? { key: write.etcdKey, revision: write.revision, time } : []))

/** Adds the net change of each object that the step wrote, starting with the shown one. */
export function withDeltas({ step, group: { shown, events: all } }: WordedStep): StoryStep {
  if (!isStoring(shown)) return step
  const first = [shown, ...all]
  const keys = [...new Set(first.flatMap(({ write }) => write?.etcdKey ?? []))].slice(0, objectsMax)
  const deltas: ObjectDelta[] = []
  for (const key of keys) {
    const writes = all.filter(({ write }) => write?.etcdKey === key)
    const [oldest, newest] = [writes[0]?.write?.change, writes.at(-1)?.write?.change]
    if (oldest && newest) deltas.push({ before: oldest.before, after: newest.after })
  }
  return { ...step, writes: writesOf(all), deltas: shortened(deltas), deltasDropped: deltas.length < keys.length }
}
