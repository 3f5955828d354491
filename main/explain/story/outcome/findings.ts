/** Asks the diagnosis about the objects and components that a story touched. */
import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import type { SentTraffic } from '../../../../preload/contract/traffic.ts'
import { builtInKinds } from '../../../api/kinds/registry.ts'
import { kindOfKey, nameOfKey, namespaceOfKey, objectKeyOf } from '../../../api/machinery/component-record.ts'
import type { CallTrace } from '../../../kernel/network/call-trace.ts'
import { createDiagnoser } from '../../diagnosis/diagnose.ts'
import type { Diagnosis, Finding as ProblemFinding } from '../../diagnosis/diagnosis.ts'
import { findingsOf as diagnosedIn } from '../../diagnosis/findings.ts'
import { lazy } from '../../diagnosis/lazy.ts'
import { findProblems } from '../../diagnosis/problems.ts'
import type { Snapshot } from '../../diagnosis/snapshot.ts'
import { groupOf, type ObjectReference } from '../../objects/object.ts'
import type { Command } from '../../observer/history/command.ts'
import { isCausedBy } from '../../observer/history/command-log.ts'
import type { RecordStore } from '../../observer/history/record-store.ts'
import type { Period, VersionReader } from '../storyboard/version-reader.ts'
import { isUsers, type StoryEvent } from '../acts/event.ts'
import { memo, perObject } from '../../objects/memo.ts'

/** The objects of one story that are diagnosed. */
const diagnosedMax = 40
/** In a larger cluster, a story does not search all problems for those that its command caused. See docs/limits.md. */
export const searchedPodsMax = 300
/** Problems and the history take a write's time at different moments. */
const slackMs = 1_000

/** The cluster's objects, as Problems would diagnose them and as they changed. */
export interface Snapshots {
  present(): Snapshot
  /** Undefined if the timeline no longer reaches back to the command's start. */
  before(command: Pick<Command, 'startedAt' | 'failing'>): Snapshot | undefined
  /** The same for a call's start, with the failures that the call met. */
  atCall(call: CallTrace): Snapshot | undefined
  /** The story of the change or the fault that a finding blames. */
  blamedFor(finding: ProblemFinding): Command | undefined
  /** A component's problem that this fault caused, in its last state. */
  endedProblem(story: Command): ProblemFinding | undefined
  readonly versions: VersionReader
  /** The results of each run of live traffic. */
  traffic(period: Period): readonly SentTraffic[]
}

export interface Finding {
  /** Absent for a component's problem, whose diagnosis names the instance. */
  readonly object: ObjectKey | undefined
  readonly diagnosis: ProblemFinding & Partial<Pick<Diagnosis, 'origin'>>
  /** It held when the story ended, and no longer does. */
  readonly hasEnded?: boolean
}

export interface Touched {
  /** The most important first. */
  readonly objects: readonly ObjectKey[]
  /** Those that the story still waits for. */
  readonly open: ReadonlySet<ObjectKey>
  readonly events: readonly StoryEvent[]
  readonly command: Command | undefined
  /** For a finished story: the next command, which it does not look beyond. */
  readonly next: Command | undefined
}

export const builtInGroup = (kind: string): string => builtInKinds.find((each) => each.kind === kind)?.group ?? ''

/** A key has no API group, so that comes from the story's writes. */
export const referencesOf = perObject((events: readonly StoryEvent[]): ((object: ObjectKey) => ObjectReference) => {
  const versions = new Map(
    events.flatMap(({ write }) => (write && write.kind !== 'Event' ? [[write.object, write.apiVersion] as const] : [])),
  )
  return (object) => {
    const [kind, version] = [kindOfKey(object), versions.get(object)]
    const group = version ? groupOf(version) : builtInGroup(kind)
    return { group, kind, namespace: namespaceOfKey(object), name: nameOfKey(object) }
  }
})

/**
 * A finished story's findings, as the next command found the cluster. The timeline drops that moment before the history
 * drops the story, and a finding that has ended must stay ended.
 */
const finalFindings = memo<{ findings: Finding[] } | undefined>()

/** Returns the findings about a story's objects, and those that Problems blames on its command. Errors come first. */
export function findingsOf(snapshots: Snapshots, present: Snapshot, store: RecordStore, touched: Touched): Finding[] {
  return [...ofObjects(snapshots, present, store, touched), ...ofComponents(present, snapshots, touched.command)].sort(
    (a, b) => Number(a.diagnosis.warning ?? 0) - Number(b.diagnosis.warning ?? 0),
  )
}

function ofObjects(snapshots: Snapshots, present: Snapshot, store: RecordStore, touched: Touched): Finding[] {
  const { command, next, events } = touched
  if (!command || !next) return findingsIn(present, snapshots, store, touched)
  const final = finalFindings(command, [next], () => {
    const snapshot = snapshots.before(next)
    return snapshot && { findings: findingsIn(snapshot, snapshots, store, touched) }
  })
  if (!final) return findingsIn(present, snapshots, store, touched)
  const diagnose = createDiagnoser(present)
  // The same fault, made again later, belongs to the later story.
  const holds = ({ object, diagnosis }: Finding): boolean => {
    const now = diagnose((object && present.find(referencesOf(events)(object))) ?? undefined)
    return now?.code === diagnosis.code && (snapshots.blamedFor(now)?.startedAt ?? 0) < next.startedAt
  }
  final.findings = final.findings.map((each) => (each.hasEnded || holds(each) ? each : { ...each, hasEnded: true }))
  return final.findings
}

function findingsIn(
  snapshot: Snapshot,
  snapshots: Snapshots,
  store: RecordStore,
  { objects, open, events, command }: Touched,
): Finding[] {
  const diagnose = createDiagnoser(snapshot)
  const { findingFor } = diagnosedIn(snapshot, { diagnose })
  const referenceOf = referencesOf(events)
  const earlier = lazy(() => command && snapshots.before(command))
  const diagnoseEarlier = lazy(() => earlier() && createDiagnoser(earlier()!))
  const writes = events.filter((event) => isUsers(event) && event.write)
  const own = objects.slice(0, diagnosedMax).flatMap((object): Finding[] => {
    const stored = snapshot.find(referenceOf(object)) ?? undefined
    const diagnosis = diagnose(stored) && findingFor(stored)
    if (!diagnosis || open.has(object)) return diagnosis ? [{ object, diagnosis }] : []
    // A warning that it already had is no part of this story. An error may have hidden it.
    const old = diagnosis.warning ? diagnoseEarlier()?.(earlier()?.find(referenceOf(object)) ?? undefined) : undefined
    const isOld = old && (old.code === diagnosis.code || !writes.some(({ write }) => write!.object === object))
    return isOld || isLater(diagnosis, object, store, command, snapshot.now()) ? [] : [{ object, diagnosis }]
  })
  const isSearched = command && open.size === 0 && writes.length > 0 && snapshot.list('Pod').length <= searchedPodsMax
  const blamed = (isSearched ? findProblems(snapshot, diagnose) : [])
    .filter(({ diagnosis }) => snapshots.blamedFor(diagnosis) === command)
    .map(({ diagnosis }): Finding => ({ object: objectKeyOf(diagnosis.origin.kind, diagnosis.origin), diagnosis }))
  return [...own, ...blamed]
}

/** Finds the components that a fault or an edit of a file broke. */
function ofComponents(snapshot: Snapshot, snapshots: Snapshots, command: Command | undefined): Finding[] {
  if (command?.origin !== 'fault') return []
  const own = snapshot.sources.componentProblems().filter(({ fault }) => isCausedBy(fault, command))
  const ended = own.length === 0 && snapshots.endedProblem(command)
  if (ended) return [{ object: undefined, diagnosis: ended, hasEnded: true }]
  return own.map(({ fault }) => ({ object: undefined, diagnosis: fault }))
}

/** Tests whether the fault arose after the story had left the object healthy. */
function isLater(
  { history }: Diagnosis,
  object: ObjectKey,
  store: RecordStore,
  command: Command | undefined,
  now: number,
): boolean {
  if (!command) return false
  if ((history?.change?.time ?? 0) > Math.max(command.lastRequestAt, command.endedAt, command.startedAt) + slackMs)
    return true
  return [...store.ofObject(object)].some(
    ({ command: other, time, request }) =>
      other && other.startedAt > command.startedAt && time < now && request?.writes.length,
  )
}
