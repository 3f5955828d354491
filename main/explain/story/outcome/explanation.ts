/** Chooses the event that best explains a story's outcome. */
import { kindOfKey } from '../../../api/machinery/component-record.ts'
import { relevanceOf, relevance } from '../acts/deciding.ts'
import { isEviction, isOf, isUsers, type StoryEvent } from '../acts/event.ts'
import { firstResult, isOneOf, type StoryRule } from './rule.ts'
import type { StoryOutcome } from './story-outcome.ts'

/** A shorter wait is not why a command took long. */
const notableMs = 7_000
/** Of two waits that differ by less than this, the first counts as the longer. */
const jitterMs = 1_500

export const isPodDeletion = (event: StoryEvent): boolean =>
  isUsers(event) &&
  event.write?.kind === 'Pod' &&
  isOneOf(event.act.type, 'terminating', 'deleted') &&
  !isEviction(event.record)

export const isReplacement = ({ act, stage }: StoryEvent): boolean => act.type === 'created' && stage === 'pods'

/** Finds the first event with the highest relevance, if that is at least `relevanceMin`. */
export function mostRelevant(events: readonly StoryEvent[], relevanceMin: number): StoryEvent | undefined {
  const best = events.reduce((most, event) => Math.max(most, relevanceOf(event)), relevanceMin)
  return events.find((event) => relevanceOf(event) === best)
}

interface Candidates {
  readonly events: readonly StoryEvent[]
  readonly outcome: StoryOutcome
}

function failedConnection({ events }: Candidates): StoryEvent | undefined {
  const last = events.findLast(({ act }) => isOneOf(act.type, 'blocked', 'arrived'))
  if (last?.act.type !== 'blocked') return undefined
  const { dialed } = last.act.connection
  const later = events.slice(events.indexOf(last)).filter(isOf('connected'))
  return later.some(({ act }) => act.connection.dialed === dialed) ? undefined : last
}

function componentsDecision({ events, outcome: { edits, familyOf } }: Candidates): StoryEvent | undefined {
  const written = new Set(edits.map(({ object }) => object))
  // A pod's node matters only if the user asked for that pod.
  const matters = ({ act, about }: StoryEvent): boolean => act.type !== 'bound' || written.has(familyOf(about[0]!))
  return mostRelevant(events.filter(matters), relevance.rule)
}

function effectOfPodDeletion({ events }: Candidates): StoryEvent | undefined {
  if (!events.some(isPodDeletion)) return undefined
  return events.find(isReplacement) ?? events.filter(isOf('called')).find(({ act }) => act.call.stop?.killed)
}

function joinOfExistingService({ events, outcome: { edits, services } }: Candidates): StoryEvent | undefined {
  const hadEndpoints = services.some(({ before }) => before > 0)
  return edits[0]?.effect.type === 'created' && hadEndpoints ? events.find(isOf('endpoints')) : undefined
}

function scaleDownBeforeOutage({ events, outcome }: Candidates): StoryEvent | undefined {
  const { edits, services, podChanges } = outcome
  const hadOutage =
    services.some(({ emptyMs }) => emptyMs > 0) ||
    [...podChanges.values()].some(({ ready, started }) => started.size > 0 && ready[0] && ready.includes(0))
  if (!hadOutage || edits[0]?.effect.type !== 'updated') return undefined
  return events.filter(isOf('scaled')).find(({ act }) => act.to < act.from)
}

export const decidingEventRules: readonly StoryRule<Candidates, StoryEvent>[] = [
  failedConnection,
  componentsDecision,
  effectOfPodDeletion,
  joinOfExistingService,
  scaleDownBeforeOutage,
]

export const decidingEvent = (events: readonly StoryEvent[], outcome: StoryOutcome): StoryEvent | undefined =>
  firstResult(decidingEventRules, { events, outcome })

export interface EndedWait {
  /** The decision to wait. */
  readonly event: StoryEvent
  readonly ms: number
}

/** Finds the waits that their actor has ended, in the order of their ends. */
function endedWaits(events: readonly StoryEvent[]): EndedWait[] {
  const open = new Map<string, StoryEvent>()
  const ended: EndedWait[] = []
  for (const event of events) {
    const { act, actor, write, weight, time, about, failed } = event
    if (weight === 'minor' || weight === 'link') continue
    for (const object of [about[0], write?.owner]) {
      const wait = open.get(`${actor} ${object}`)
      if (wait) ended.push({ event: wait, ms: time - wait.time })
      open.delete(`${actor} ${object}`)
    }
    const isWait = act.type === 'decided' && !failed && isOneOf(act.decision.type, 'waits', 'keeps')
    if (isWait && kindOfKey(about[0]!) !== 'Node') open.set(`${actor} ${about[0]}`, event)
  }
  return ended
}

/** Finds the decisions that began a long wait, which has ended. */
export const longWaits = (events: readonly StoryEvent[]): Set<StoryEvent> =>
  new Set(endedWaits(events).flatMap(({ event, ms }) => (ms > notableMs + jitterMs ? event : [])))

/** Finds the longest wait that has ended, unless even that one was short. */
export function longestWait(events: readonly StoryEvent[]): EndedWait | undefined {
  let longest: EndedWait | undefined
  for (const wait of endedWaits(events)) if (wait.ms > (longest?.ms ?? notableMs) + jitterMs) longest = wait
  return longest
}
