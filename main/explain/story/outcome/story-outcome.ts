/** Collects the facts about how a story ended. `words/` turns them into its heading and reasons. */
import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import type { Assumption } from '../../../api/machinery/assumption.ts'
import { kindOfKey, namespaceOfKey } from '../../../api/machinery/component-record.ts'
import type { Command } from '../../observer/history/command.ts'
import type { History } from '../../observer/history/history.ts'
import type { RecordStore } from '../../observer/history/record-store.ts'
import { isSystemPod, type Selection } from '../../observer/history/selection.ts'
import { gone } from '../../observer/history/standing.ts'
import type { WriteFacts } from '../../observer/history/write-facts.ts'
import { isHelmRecord, isOf, isUsers, type StoryEvent } from '../acts/event.ts'
import { assumptionsIn } from './assumptions.ts'
import { serviceCourses, type ServiceCourse } from './clients.ts'
import {
  followed,
  isFailed,
  isForceDeleted,
  isNode,
  isResult,
  isSystemObject,
  kindRank,
  lastEntries,
  type Entry,
} from './entries.ts'
import { findingsOf, type Finding, type Snapshots } from './findings.ts'
import { isAboutCronJobRun, openDecisionsOf, type OpenDecision } from './open-decisions.ts'
import { otherCommands, type OtherCommands } from './others.ts'
import { isBystander, outageOf, type Outage } from './outage.ts'
import { podChangesOf, type PodChanges } from './pod-changes.ts'
import { repairOf, type Repair } from './repairs.ts'
import { reversalOf } from './reversal.ts'
import { unaffectedText } from './unaffected.ts'
import { stuckFamilies, stuckObject, unrelatedTest, type StuckInput } from './unrelated.ts'
import { verdictOf, type StoryVerdict } from './verdict.ts'

const watchedMax = 300
const diagnosedUnsettledMax = 10
/** Commands that follow a story sooner than this may complete its work, as a Deployment does for its Service. */
const quietMs = 10_000

/** How a story ended, or what the cluster is still waiting for. It has values and no sentence. */
export interface StoryOutcome extends Outage {
  readonly verdict: StoryVerdict
  readonly command: Command | undefined
  readonly events: readonly StoryEvent[]
  /** What Problems says. With the verdict `done`, it is a warning or has ended. */
  readonly finding: Finding | undefined
  /** What Orrery assumed of the pods that the story created. */
  readonly assumptions: readonly Assumption[]
  /** An error that Problems had before the story. */
  readonly repair: Repair | undefined
  /** The later story that took over one of its objects. */
  readonly later: Command | undefined
  /** A pod that was still Terminating in this story, until a later command deleted it by force. */
  readonly forceDeleted: Entry | undefined
  readonly others: OtherCommands
  /** What the user changed, and the workloads that it affected. */
  readonly results: readonly Entry[]
  /** What the user wrote, whatever its kind, and what waited for that. */
  readonly targets: readonly Entry[]
  /** The user's writes, oldest first, without Helm's records. */
  readonly edits: readonly WriteFacts[]
  /** What the last of them leaves as it is, by its kind's declaration. */
  readonly unaffected: () => string | undefined
  /** By workload, or by pod if it has none. */
  readonly podChanges: ReadonlyMap<ObjectKey, PodChanges>
  readonly services: readonly ServiceCourse[]
  /** The decisions to keep something or to wait that still hold. */
  readonly openDecisions: readonly OpenDecision[]
  /** A component took the user's write back. */
  readonly reversal: StoryEvent | undefined
  /** The objects whose countdowns say what comes next. */
  readonly watched: readonly ObjectKey[]
  /** The object's topmost owner, or itself. */
  readonly familyOf: (object: ObjectKey) => ObjectKey
  /** Whether the result does not depend on the object. */
  readonly isUnrelated: (object: ObjectKey) => boolean
  /** Whether what a decision saw ended right after it, in another story. */
  readonly isOvertaken: (event: StoryEvent) => boolean
}

export interface OutcomeInput {
  readonly history: History
  readonly selection: Selection
  readonly events: readonly StoryEvent[]
  readonly command: Command | undefined
  readonly at: number
  readonly snapshots: Snapshots | undefined
  /** False in the past, and where diagnoses are hidden. */
  readonly isDiagnosed: boolean
}

/** The last state of a story's objects. */
interface ObjectStates {
  readonly entries: readonly Entry[]
  /** The most important comes first. */
  readonly unsettled: readonly Entry[]
  /** Those that still exist and have no owner. */
  readonly remaining: readonly Entry[]
  /** The first that a later story took over. */
  readonly continued: Entry | undefined
  readonly forceDeleted: Entry | undefined
}

const objectsOf = (entries: readonly Entry[]): ObjectKey[] => entries.map(({ object }) => object)

const isInLeadsNamespace = (object: ObjectKey, { lead }: Selection): boolean =>
  !!lead && namespaceOfKey(object) === namespaceOfKey(lead)

const quietTime = (events: readonly StoryEvent[]): number =>
  (events.findLast(({ weight }) => weight === 'main')?.time ?? 0) + quietMs

function familyLookup(store: RecordStore): (object: ObjectKey) => ObjectKey {
  const cache = new Map<ObjectKey, ObjectKey>()
  return (object) => {
    if (!cache.has(object)) cache.set(object, store.ownersOf(object).findLast((each) => !isNode(each)) ?? object)
    return cache.get(object)!
  }
}

function objectStates({ history, selection, command, at }: OutcomeInput, outage: Outage): ObjectStates {
  // The user's own objects come before those of other namespaces.
  const isUsersOwn = ({ object, isTarget }: Entry): boolean => isTarget || isInLeadsNamespace(object, selection)
  const { subject } = selection
  const inStory = lastEntries(selection.records)
    .map((entry) => (subject.type === 'object' && entry.object === subject.key ? { ...entry, isTarget: true } : entry))
    .filter(({ object }) => !isBystander(object, outage))
    .toSorted((a, b) => Number(isUsersOwn(b)) - Number(isUsersOwn(a)))
  const entries = inStory.map((entry) => followed(entry, history.store, at))
  // An object's story holds every command that touched it, so no command continues it.
  const isTakenOver = ({ record }: Entry, index: number): boolean =>
    !!command && record !== inStory[index]!.record && (record.command?.startedAt ?? 0) > command.startedAt
  return {
    entries,
    unsettled: entries
      .filter(({ standing }) => !standing.isSettled)
      .sort((a, b) => kindRank(a) - kindRank(b) || Number(isFailed(b)) - Number(isFailed(a))),
    remaining: entries.filter(({ isOwned, standing }) => !isOwned && standing !== gone),
    continued: entries.find(isTakenOver),
    forceDeleted: entries.find(
      (entry, index) =>
        isTakenOver(entry, index) && inStory[index]!.standing.mark === 'terminating' && isForceDeleted(entry),
    ),
  }
}

/** Finds the user's Services whose endpoints changed, and that still exist. */
function usersServices({ history, selection, events, at }: OutcomeInput): ServiceCourse[] {
  const deleted = new Set(events.filter(isOf('deleted')).map(({ write }) => write!.object))
  return serviceCourses(events, history.store, at).filter(
    ({ service }) => !deleted.has(service) && (!isSystemObject(service) || isInLeadsNamespace(service, selection)),
  )
}

/** Finds the first command after a finished story. The story is diagnosed as that command found the cluster. */
function nextCommand({ history, events, command }: OutcomeInput, states: ObjectStates): Command | undefined {
  if (!command || command.origin === 'cluster' || states.unsettled.length > 0) return undefined
  const finishedAt = Math.max(quietTime(events), states.continued ? states.continued.record.time + quietMs : 0)
  return history.commands.find(({ startedAt, failing }) => startedAt > finishedAt && failing !== undefined)
}

/** Lists the objects to diagnose, the most important first. */
function objectsToDiagnose(
  { unsettled, remaining }: ObjectStates,
  services: readonly ServiceCourse[],
  events: readonly StoryEvent[],
): ObjectKey[] {
  const warnings = events.filter(({ act, failed }) => act.type === 'warning' && failed)
  return [
    ...new Set(objectsOf([...unsettled.slice(0, diagnosedUnsettledMax), ...remaining])),
    ...services.map(({ service }) => service),
    ...new Set(warnings.flatMap(({ about }) => about.slice(0, 1))),
  ]
}

/** A Service that is created together with its workload gets its endpoints in that workload's story. */
function overtakenTest({ history, events, at }: OutcomeInput): (event: StoryEvent) => boolean {
  const until = Math.min(at, quietTime(events))
  return ({ act, about: [object], order: decided }) =>
    act.type === 'decided' &&
    kindOfKey(object!) === 'Service' &&
    [...history.store.ofObject(object!)].some(
      ({ time, order, request }) => order > decided && time <= until && request?.writes[0]?.endpoints?.added.length,
    )
}

/** Leaves out CronJobs while another object is stuck, because their next run is not what that object waits for. */
function watchedObjects({ unsettled, remaining }: ObjectStates, stuck: ReadonlySet<ObjectKey>): ObjectKey[] {
  return [...new Set(objectsOf([...unsettled, ...remaining]))]
    .filter((object) => kindOfKey(object) !== 'CronJob' || stuck.size === 0 || stuck.has(object))
    .slice(0, watchedMax)
}

/** The fix for another workload's problem would not let a blocked command go on. */
function findingOf(findings: readonly Finding[], input: StuckInput): Finding | undefined {
  const { verdict, familyOf } = input
  if (verdict.type === 'blocked') {
    const blocking = stuckFamilies(input)
    return findings.find(({ object }) => object && blocking.has(familyOf(object)))
  }
  const stuck = stuckObject(verdict)
  return findings.find(({ object }) => stuck && object === stuck) ?? findings[0]
}

export function storyOutcomeOf(input: OutcomeInput): StoryOutcome {
  const { history, events, command, at, snapshots } = input
  const familyOf = familyLookup(history.store)
  const outage = outageOf(events)
  const states = objectStates(input, outage)
  const results = states.entries.filter(isResult)
  const targets = states.entries.filter(({ isTarget }) => isTarget)
  const services = usersServices(input)
  const podChanges = podChangesOf(events, familyOf)
  const writes = events.filter((event) => isUsers(event) && event.write?.effect === event.act && !isHelmRecord(event))
  const edits = writes.map(({ write }) => write!)
  const later = states.continued?.record.command
  const isRunning = command?.start !== undefined && (command.exitCode === undefined || command.endedAt > at)

  const diagnosable = input.isDiagnosed ? snapshots : undefined
  const present = events.length > 0 ? diagnosable?.present() : undefined
  const objects = objectsToDiagnose(states, services, events)
  const open = new Set(objectsOf(states.unsettled))
  const touched = { objects, open, events, command, next: isRunning ? undefined : nextCommand(input, states) }
  const allFindings = diagnosable && present ? findingsOf(diagnosable, present, history.store, touched) : []
  // The cluster's own recovery explains more than the problem that it ended.
  const findings = allFindings.filter(({ hasEnded }) => !hasEnded || !(outage.restart ?? outage.election))

  const verdict = verdictOf({ ...states, command, isRunning, events, findings, snapshots: diagnosable })
  const finding = findingOf(findings, { verdict, events, familyOf })
  const healthy = [...objects, ...objectsOf(results).filter(isSystemPod)].filter(
    (object) => !open.has(object) && !findings.some((each) => each.object === object),
  )
  const mayHaveRepaired = diagnosable && present && command && verdict.type !== 'refused' && !later

  const scope = { verdict, command, events, writes, results, targets, finding, outage, familyOf }
  const isUnrelated = unrelatedTest(scope)
  const isOvertaken = overtakenTest(input)
  const lastEdit = edits.at(-1)
  return {
    ...outage,
    verdict,
    command,
    events,
    finding,
    assumptions: present ? assumptionsIn(podChanges, present) : [],
    repair: mayHaveRepaired ? repairOf(diagnosable, command, healthy, events) : undefined,
    later,
    forceDeleted: states.forceDeleted,
    others: otherCommands(events, command, history.store, at),
    results,
    targets,
    edits,
    unaffected: () => lastEdit && command && snapshots && unaffectedText(lastEdit, command, snapshots),
    podChanges,
    services: services.filter(({ service }) => !isUnrelated(service)),
    openDecisions: openDecisionsOf(events)
      .filter((event) => !isUnrelated(event.about[0]!) && !isAboutCronJobRun(event, familyOf) && !isOvertaken(event))
      .filter(({ act }) => !act.decision.awaits?.some((object) => object === states.forceDeleted?.object)),
    reversal: reversalOf(events, writes),
    watched: watchedObjects(states, stuckFamilies(scope)),
    familyOf,
    isUnrelated,
    isOvertaken,
  }
}
