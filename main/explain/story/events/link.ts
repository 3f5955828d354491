import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import type { WriteFacts } from '../../observer/history/write-facts.ts'
import { contextOf } from './context.ts'
import { isOf, isUsers, waitMs, type Ages, type Observation, type EventRole, type StoryEvent } from '../acts/event.ts'
import { roleOf } from '../acts/table.ts'

/**
 * Orders observations, and gives each its role and its causes: the write that woke its actor, the earlier events of its
 * request or command, and the last event on each object that it acted on or needed.
 */
export function linked(observations: readonly Observation[]): StoryEvent[] {
  const ordered = observations.toSorted((a, b) => a.order - b.order || a.record.time - b.record.time)
  const inContext = contextOf(ordered)
  const latest = new Map<string | number | undefined, StoryEvent>()
  const latestMain = new Map<ObjectKey, StoryEvent>()
  let previous: StoryEvent | undefined
  const events = ordered.map((each) => {
    const { record, act, about, time, write } = each
    const { request, command } = record
    const isDecision = act.type === 'decided'
    const isOfCommand = act.type === 'requested' || (isDecision && command?.start?.argv[0] === each.actor)
    const own = [request && record.spanId, isOfCommand ? command?.id : undefined]
    // Rules follow from endpoints, whatever else has happened to the pods.
    const routed =
      act.type === 'rules' || act.type === 'endpoints' ? about.slice(1).map((pod) => `endpoint ${pod}`) : []
    const isRouted = act.type === 'rules' && routed.length > 0
    const needed = isRouted ? [] : [...about, ...(act.type === 'bound' ? act.claims : [])]
    // A controller creates and deletes because of what its owner wants.
    const owner =
      (act.type === 'created' || act.type === 'terminating') && write?.owner && !isUsers(each) ? [write.owner] : []
    const predecessors = [...needed, ...owner].flatMap((key) => latestMain.get(key) ?? [])
    const wakers = [request?.cause?.spanId, ...own, ...needed, ...(isRouted ? routed : [])].flatMap(
      (key) => latest.get(key) ?? [],
    )
    const causes = [...new Set([...wakers, ...predecessors])]
    // A decision names no write that woke it, so it stands after all that has happened.
    const before = isDecision ? previous : latest.get(request?.work?.id)
    const after = before ? [before] : []
    const role = inContext(each, roleOf(each))
    const isFirstReaction =
      isDecision && [...causes, ...after].every((cause) => isBeginning(cause) || time - cause.time > waitMs)
    const weight = role.weight === 'follows' && isFirstReaction ? 'main' : role.weight
    const event = eventOf(each, { ...role, weight }, { causes, after, predecessors })
    // A decision only looks at the other objects that it names.
    const touched = isDecision || isRouted ? about.slice(0, weight === 'main' ? 1 : 0) : about
    for (const key of [...own, request?.work?.id, ...touched, ...(isRouted ? [] : routed)])
      if (key !== undefined) latest.set(key, event)
    if (weight !== 'main') return event
    for (const key of touched) latestMain.set(key, event)
    return (previous = event)
  })
  const ages = agesOf(events)
  for (const event of events) if (event.write) event.ages = ages
  return events
}

/** Finds the revisions of a story's only rollout. */
function agesOf(events: readonly StoryEvent[]): Ages | undefined {
  const writesOf = (type: 'created' | 'scaled'): WriteFacts[] =>
    events.filter(isOf(type)).flatMap(({ write, stage }) => (stage === 'scale' ? write! : []))
  const [created, ...otherCreated] = writesOf('created')
  const [old, ...rest] = writesOf('scaled').filter(({ object }) => object !== created?.object)
  if (!created || !old || otherCreated.length > 0 || old.owner !== created.owner) return undefined
  if (rest.some(({ object }) => object !== old.object)) return undefined
  return new Map([
    [created.object, 'new'],
    [old.object, 'old'],
  ])
}

type Links = Pick<StoryEvent, 'causes' | 'after' | 'predecessors'>

/** Without a spread, so that all events have one shape. A large story is then told twice as fast. */
function eventOf(observation: Observation, role: EventRole, { causes, after, predecessors }: Links): StoryEvent {
  const { record, order, time, actor, act, subject, about, saw, rules, write, picture } = observation
  const { weight, stepKey, stage, isRoutine, failed, continues, settles } = role
  return {
    record,
    order,
    time,
    actor,
    act,
    subject,
    about,
    saw,
    rules,
    write,
    picture,
    weight,
    stepKey,
    stage,
    isRoutine,
    failed,
    continues,
    settles,
    causes,
    after,
    predecessors,
    ages: undefined,
  }
}

/** The user's request or fault. A component's reaction to it has a chapter of its own. */
const isBeginning = (event: StoryEvent): boolean =>
  isUsers(event) || event.act.type === 'noted' || event.act.type === 'resumed'
