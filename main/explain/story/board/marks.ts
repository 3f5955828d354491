/** Places the chapters' numbers, with an arrow from each one's recorded cause. */
import type { BoardMark, BoardPoint, BoardRow, BoardSpan, Texts } from '../../../../preload/contract/storyboard.ts'
import { nodeKey } from '../../observer/history/causes.ts'
import { awaitedPodOf, isHelmRecord, isUsers, type StoryEvent } from '../acts/event.ts'
import { who } from '../acts/phrases.ts'
import { isDiagnosis, sawOf } from '../acts/table.ts'
import type { Section } from '../fold/outline.ts'
import { mainEvents } from '../fold/parts.ts'
import { unmarked } from '../../../text/marked-text.ts'
import { shownAwaited } from './awaited.ts'
import type { BoardInput } from './input.ts'
import { keyOfPlace, placeOf } from './places.ts'
import { heartbeatKey } from './side-rows.ts'

const searchedMax = 200
/** The layout makes room between two numbers only if their times differ. */
const apartMs = 0.001

/** The rows, once they are chosen. */
export interface Placing {
  /** The event that carries each chapter's number. */
  readonly heads: ReadonlyMap<Section, StoryEvent>
  readonly sectionOf: ReadonlyMap<StoryEvent, Section>
  /** The row that stands for a key. */
  rowOf(key: string): BoardRow | undefined
  pointOf(event: StoryEvent): BoardPoint | undefined
}

/** Finds the event that carries a chapter's number: the first on the object that its text names first, or that failed. */
export function headOf({ parts }: Section, told: readonly StoryEvent[], isFailed: boolean): StoryEvent {
  const all = parts.flatMap(mainEvents)
  const failures = isFailed ? told.filter(({ failed }) => failed) : []
  // Helm stores its record beside the work that a chapter tells. A decision about the release is that work.
  const isSubject = (event: StoryEvent): boolean => !isHelmRecord(event) || event.act.type === 'decided'
  const named = [...failures, ...told, ...all].find(isSubject) ?? all[0] ?? parts[0]!.events[0]!
  return all.find((event) => keyOfPlace(placeOf(event)) === keyOfPlace(placeOf(named))) ?? named
}

/** The last main event among its causes, and theirs. What the user asks for has none: it only comes after the last request. */
function causeOf(event: StoryEvent, isEarlier: (cause: StoryEvent) => boolean): StoryEvent | undefined {
  // A decision's causes are whatever last happened to its objects.
  const causesOf = (each: StoryEvent): readonly StoryEvent[] =>
    each.act.type === 'decided'
      ? each.causes.filter((cause) => isUsers(cause) || cause.act.type === 'noted')
      : each.causes
  // A pod's endpoints change beside what the kubelet does with it, and are not its cause.
  const isBeside = ({ act }: StoryEvent): boolean => act.type === 'endpoints' && event.actor === 'kubelet'
  const seen = new Set(isUsers(event) ? [] : causesOf(event))
  let last: StoryEvent | undefined
  for (const cause of seen)
    if (cause.weight === 'main' && cause.act.type !== 'decided' && !isBeside(cause) && isEarlier(cause))
      last = last && last.order > cause.order ? last : cause
    else if (seen.size < searchedMax) for (const earlier of causesOf(cause)) seen.add(earlier)
  // A controller's earlier write to another object is seldom what it saw.
  const own = event.predecessors.find((each) => each.about[0] === event.about[0] && isEarlier(each))
  return last?.actor === event.actor && own?.actor === event.actor ? own : last
}

/** The key of the row whose state the actor read, where the event names it. */
function sourceOf(event: StoryEvent, chapter: readonly StoryEvent[], withCauses: boolean): string | undefined {
  const { act, actor, about, write } = event
  if (act.type === 'node' && act.state === 'Unknown') return heartbeatKey(about[0]!)
  if (act.type === 'decided' && act.decision.type === 'elected') return act.decision.object
  if (act.type === 'requested') return undefined
  if (write?.node && (actor === 'node lifecycle controller' || actor === 'taint eviction controller'))
    return nodeKey(write.node)
  // A warning and the decision that it reports are two events.
  const alike = event.failed ? chapter.filter((each) => each.failed && each.about[0] === about[0]) : []
  return withCauses ? [event, ...alike].flatMap(shownAwaited)[0] : undefined
}

function sawTexts(event: StoryEvent, withCauses: boolean): Texts {
  const saw = withCauses || !isDiagnosis(event) ? unmarked(sawOf(event) ?? '') : undefined
  if (isUsers(event) || event.act.type === 'noted') return []
  return [...(saw ? [`${who(event.actor)}: ${saw}`, `because ${saw}`] : []), who(event.actor)]
}

export function marksOf(
  { chapters, folded, diagnoses }: BoardInput,
  { heads, sectionOf, rowOf, pointOf }: Placing,
): { marks: BoardMark[]; repetitions: BoardSpan[] } {
  const marks: BoardMark[] = []
  const repetitions: BoardSpan[] = []
  // Work that overlaps is told part by part, and the numbers keep that order.
  let earliest = -Infinity
  for (const [index, { key, title, failed }] of chapters.entries()) {
    const section = folded.get(key)?.section
    const numbered = { chapter: key, number: index + 1, title }
    const own = section?.parts.flatMap(mainEvents) ?? []
    if (section?.isRepetition) {
      const times = own.map((event) => pointOf(event)?.time ?? event.time).sort((a, b) => a - b)
      const from = Math.max(times[0]!, repetitions.at(-1)?.until ?? 0, earliest)
      earliest = from + apartMs
      repetitions.push({ from, until: Math.max(from + 1, times.at(-1)!), texts: [title, 'again'], repeats: numbered })
    }
    const head = section && heads.get(section)
    const acted = head && pointOf(head)
    if (!acted) continue
    const time = Math.max(acted.time, earliest)
    earliest = time + apartMs
    const source = rowOf(sourceOf(head, own, diagnoses) ?? '')
    const isShown = source?.states.some(({ from = -Infinity }) => from <= time)
    // The sentence of a wait for a pod begins with that pod, so the arrow leads from the number to the workload.
    const isHeld = isShown && awaitedPodOf(head) !== undefined
    const point = { row: isHeld ? source!.key : acted.row, time }
    const cause = isShown ? undefined : causeOf(head, (each) => sectionOf.has(each) && sectionOf.get(each) !== section)
    // What its own event did not lead to only happened in the same chapter.
    const effect = own.find((event) => event.causes.includes(head) && pointOf(event)?.row !== point.row)
    const target = isHeld ? { row: acted.row, time } : effect && pointOf(effect)
    marks.push({
      ...numbered,
      ...point,
      failed,
      cause: isShown && !isHeld ? { row: source!.key, time } : cause && pointOf(cause),
      saw: sawTexts(head, diagnoses),
      effects: target && target.time >= point.time ? [target] : [],
    })
  }
  return { marks, repetitions }
}
