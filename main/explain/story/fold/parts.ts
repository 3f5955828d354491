import { slowMs, waitMs, type StoryEvent } from '../acts/event.ts'

/** Events this close in time were under way together. */
const togetherMs = 500
/** Alike events this close in time are one burst. No pod starts or stops in between. */
const burstMs = 20

/** These stages are one chapter, unless every step is asked for. */
const joinedStages: Readonly<Record<string, string>> = {
  scheduling: 'launch',
  start: 'launch',
  ready: 'launch',
  'routing in': 'launch',
  'routing out': 'stop',
}

export const joinedStage = ({ stage }: StoryEvent): string =>
  stage.replace(/^[^:]+/, (own) => (Object.hasOwn(joinedStages, own) ? joinedStages[own]! : own))

/** Main events of one stage that happened side by side, and the lesser events that they caused. */
export interface Part {
  readonly stage: string
  /** In an object's story, the command that it belongs to. */
  readonly episode: string
  /** Oldest first. The first is a main event, unless the story has none before it. */
  readonly events: StoryEvent[]
  readonly causes: Set<Part>
  index: number
}

export const startOf = ({ events }: Part): number => events[0]!.time
export const mainEvents = ({ events }: Part): StoryEvent[] => events.filter(({ weight }) => weight === 'main')
const latest = (parts: readonly Part[]): Part | undefined =>
  parts.reduce<Part | undefined>((last, part) => (last && last.index > part.index ? last : part), undefined)

/** Folds events, oldest first, so that each stands in or after the parts of all its causes. */
export function partsOf(
  events: readonly StoryEvent[],
  stageOf: (event: StoryEvent) => string,
  episodeOf: (event: StoryEvent) => string,
): Part[] {
  const parts: Part[] = []
  const partOf = new Map<StoryEvent, Part>()
  const lastTimes = new Map<string, number>()
  for (const event of events) {
    const { time, weight, stepKey } = event
    // An actor that works through a queue has not waited.
    const continues = event.continues || time - (lastTimes.get(stepKey) ?? -Infinity) < waitMs
    lastTimes.set(stepKey, time)
    const earlier = event.after.length > 0 ? [...event.causes, ...event.after] : event.causes
    const causes = earlier.flatMap((cause) => partOf.get(cause) ?? [])
    // After a wait, it comes after what happened meanwhile.
    const hasWaited = earlier.every((cause) => time - cause.time > waitMs)
    if (causes.length === 0 || (hasWaited && !continues)) {
      const before = parts.findLast((part) => startOf(part) < time - togetherMs)
      if (before) causes.push(before)
    }
    const host = weight === 'main' ? undefined : (latest(causes) ?? parts.at(-1))
    if (!host && weight === 'link') continue
    const part = host ?? place(parts, event, { stage: stageOf(event), episode: episodeOf(event) }, causes, partOf)
    part.events.push(event)
    partOf.set(event, part)
    if (event.act.type === 'called' && event.act.isRestart) takePull(part, event, partOf)
    for (const cause of causes) if (cause.index < part.index) part.causes.add(cause)
  }
  return parts
}

/** Moves the pull that a restart waited for into the restart's part, away from whatever else happened meanwhile. */
function takePull(part: Part, { causes }: StoryEvent, partOf: Map<StoryEvent, Part>): void {
  const pull = causes.find(({ act }) => act.type === 'called' && act.call.method === 'PullImage')
  const host = pull && partOf.get(pull)
  if (!host || host.index >= part.index || pull.weight === 'main' || host.events[0] === pull) return
  part.events.push(...host.events.splice(host.events.indexOf(pull), 1))
  partOf.set(pull, part)
}

const isLate = ({ stage, time, predecessors }: StoryEvent): boolean =>
  /^(ready|start)\b/.test(stage) &&
  predecessors.some((each) => each.act.type === 'called' && time - each.time >= slowMs)

/** The first part of the event's stage that can stand after all its causes, or else a new one. */
function place(
  parts: Part[],
  event: StoryEvent,
  { stage, episode }: Pick<Part, 'stage' | 'episode'>,
  causes: readonly Part[],
  partOf: ReadonlyMap<StoryEvent, Part>,
): Part {
  const { time } = event
  const floor = latest(causes)?.index ?? 0
  const alike = parts.filter((part) => part.stage === stage && part.episode === episode)
  const later = alike.find((part) => part.index >= floor + Number(isLate(event) && !isLate(part.events[0]!)))
  if (later) return later
  const last = alike.at(-1)
  if (last && time - startOf(last) < togetherMs && moveAfter(parts, last, causes, floor)) return last
  if (last && continuesBurst(last, event, partOf)) return last
  const part = { stage, episode, events: [], causes: new Set<Part>(), index: parts.length }
  parts.push(part)
  return part
}

/**
 * A controller in the middle of a burst is also woken by the effects of its first writes, which are not why it goes on.
 * Only the main events on the event's own objects then have to stand before it.
 */
function continuesBurst(part: Part, event: StoryEvent, partOf: ReadonlyMap<StoryEvent, Part>): boolean {
  const previous = part.events.findLast(({ weight }) => weight === 'main')
  const isBefore = (cause: StoryEvent): boolean => partOf.get(cause)!.index <= part.index
  return (
    previous?.stepKey === event.stepKey && event.time - previous.time < burstMs && event.predecessors.every(isBefore)
  )
}

/** Moves a part and its effects behind the part at `floor`, unless one of `causes` is among those effects. */
function moveAfter(parts: Part[], part: Part, causes: readonly Part[], floor: number): boolean {
  const between = parts.slice(part.index, floor + 1)
  const moved = new Set([part])
  for (const each of between) if ([...each.causes].some((cause) => moved.has(cause))) moved.add(each)
  if (causes.some((cause) => cause !== part && moved.has(cause))) return false
  parts.splice(part.index, between.length, ...between.filter((each) => !moved.has(each)), ...moved)
  for (const [index, each] of parts.entries()) each.index = index
  return true
}
