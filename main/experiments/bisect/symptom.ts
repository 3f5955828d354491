/** Turns a problem into a test of what it breaks, which holds whatever cause the rules give. */
import type { FailingCall } from '../../../preload/contract/evidence.ts'
import { findingId } from '../../explain/diagnosis/brief.ts'
import type { Finding } from '../../explain/diagnosis/diagnosis.ts'
import { present } from '../../explain/diagnosis/present.ts'
import type { Problem } from '../../explain/diagnosis/problems.ts'
import type { Report } from '../../explain/problems/report.ts'
import { isKind, type Snapshot } from '../../explain/diagnosis/snapshot.ts'
import { workloadOf } from '../../explain/diagnosis/suspects.ts'
import { timeOr0 } from '../../api/machinery/time.ts'
import { fieldAt } from '../../explain/objects/field-path.ts'
import { conditionsOf } from '../../explain/objects/health.ts'
import { healthOf } from '../../explain/objects/kinds.ts'
import { keyOf, referenceTo, type ApiObject } from '../../explain/objects/object.ts'
import { podOf } from '../../explain/objects/relations/pod-template.ts'
import type { Reading, Symptom, Victim } from './bridge.ts'

export interface Entry {
  readonly id: string
  readonly finding: Finding
  readonly members: Problem['members']
}

const victimsMax = 50
const periodMaxMs = 10 * 60_000

export const entriesOf = ({ others, problems }: Report): Entry[] => [
  ...others.map((finding) => ({ id: findingId(finding), finding, members: [] })),
  ...problems.map(({ id, diagnosis, members }) => ({ id, finding: diagnosis, members })),
]

const callsOf = ({ members }: Entry): FailingCall[] => [
  ...new Set(members.flatMap(({ call, diagnosis }) => present(call, diagnosis.call))),
]
/** Nothing repeats it unless the user does. */
const isUsers = ({ caller }: FailingCall): boolean =>
  caller.type === 'pod' ? caller.isSession : caller.type === 'client' && !caller.user.startsWith('system:')
const sufferersOf = ({ members }: Entry, snapshot: Snapshot): ApiObject[] => [
  ...new Set(
    members.flatMap(({ object, diagnosis }) => [object, diagnosis.origin]).map((each) => workloadOf(each, snapshot)),
  ),
]
const statusesOf = (workloads: readonly ApiObject[], snapshot: Snapshot) =>
  workloads
    .flatMap((each) => snapshot.podsOfWorkload(each))
    .flatMap(({ status }) => [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])])

function sinceOf(entry: Entry): number | undefined {
  const { history } = entry.finding
  const unready = entry.members.flatMap(({ object }) =>
    conditionsOf(object).filter(({ type, status }) => type === 'Ready' && status !== 'True'),
  )
  const times = [
    ...(history?.worked ? [history.until] : []),
    ...callsOf(entry).map(({ since }) => since),
    ...(history?.worked ? [] : unready.map(({ lastTransitionTime }) => timeOr0(lastTransitionTime))),
  ]
  return times.length > 0 ? Math.min(...times) : undefined
}

function periodOf(entry: Entry, sufferers: readonly ApiObject[], snapshot: Snapshot): number {
  const lives = statusesOf(sufferers, snapshot).flatMap(({ lastState: { terminated } = {} }) =>
    terminated?.startedAt ? timeOr0(terminated.finishedAt) - timeOr0(terminated.startedAt) : [],
  )
  const gaps = callsOf(entry).map(({ since, lastAt, count }) => (lastAt - since) / Math.max(count - 1, 1))
  return Math.min(2 * Math.max(0, ...lives, ...gaps), periodMaxMs)
}

/** `commandAt` gives the user's command line that ran at a time. */
export function symptomOf(
  entry: Entry,
  all: readonly Entry[],
  snapshot: Snapshot,
  commandAt: (time: number) => string | undefined,
): Symptom {
  const { id, finding, members } = entry
  const calls = callsOf(entry)
  const callers = members.flatMap(({ object, diagnosis, call = diagnosis.call }) =>
    call?.caller.type === 'pod' && isKind(object, 'Pod') ? workloadOf(object, snapshot) : [],
  )
  const sufferers = sufferersOf(entry, snapshot).slice(0, victimsMax)
  const essential = [callers, sufferers.filter(podOf), sufferers].find(({ length }) => length > 0) ?? []
  const refused = (snapshot.sources.evidence()?.refusedWrites ?? []).filter(({ object }) =>
    sufferers.some((each) => keyOf(referenceTo(each)) === keyOf(object)),
  )
  const triedAt = calls.every(isUsers) ? [...calls.map(({ lastAt }) => lastAt), ...refused.map(({ time }) => time)] : []
  return {
    findingId: id,
    code: finding.code,
    isWarning: finding.warning === true,
    victims: sufferers.map((each) => ({
      ...referenceTo(each),
      isEssential: essential.includes(each),
      isLeaving: Boolean(each.metadata.deletionTimestamp),
    })),
    calls: calls.map((call) => call.id),
    instance: finding.instance,
    others: all.flatMap((each) => (each === entry ? [] : each.id)),
    retry: triedAt.length > 0 ? commandAt(Math.max(...triedAt)) : undefined,
    since: sinceOf(entry),
    periodMs: periodOf(entry, sufferers, snapshot),
  }
}

/** Other kinds have no health that tells a wait from a fault, and are judged by the findings about them. */
const isUnhealthy = (object: ApiObject, now: number): boolean =>
  (podOf(object) !== undefined || object.kind === 'Node') &&
  !['running', 'completed'].includes(healthOf(object, now).mark)

export function readSymptom(symptom: Symptom, since: number, entries: readonly Entry[], snapshot: Snapshot): Reading {
  const time = snapshot.now()
  const objectOf = (victim: Victim): ApiObject | undefined => {
    const object = snapshot.find(victim) ?? undefined
    return object && fieldAt(object, ['spec', 'replicas']) === 0 ? undefined : object
  }
  const existing = symptom.victims.flatMap((victim) => objectOf(victim) ?? [])
  const keys = new Set(symptom.victims.map(keyOf))
  const { calls = [], refusedWrites = [] } = snapshot.sources.evidence() ?? {}
  const failed = calls.filter(({ lastAt }) => lastAt > since)

  const concerns = (entry: Entry): boolean => {
    const { warning, instance } = entry.finding
    // A component's warning, such as of an edit that it has not read yet, has the ID of its error.
    if (warning && !symptom.isWarning) return false
    if (entry.id === symptom.findingId) return true
    if (symptom.others.includes(entry.id)) return false
    if (instance && instance.component === symptom.instance?.component && instance.name === symptom.instance.name)
      return true
    return sufferersOf(entry, snapshot).some((each) => keys.has(keyOf(referenceTo(each))))
  }
  const listed = entries.filter(concerns)
  const isSame =
    failed.some(({ id }) => symptom.calls.includes(id)) ||
    listed.some(({ id, finding }) => id === symptom.findingId || finding.code === symptom.code)
  const needed = symptom.victims.filter(({ isEssential }) => isEssential)
  const isAbsent = needed.length > 0 && needed.every((each) => !each.isLeaving && !objectOf(each))
  // Without an API server, no object can be read.
  const isBlind = snapshot.list('Namespace').length === 0
  const fails = isSame || isBlind || listed.length > 0 || existing.some((each) => isUnhealthy(each, time))
  return {
    time,
    state:
      isAbsent && !isBlind && !listed.some(({ id }) => id === symptom.findingId) ? 'absent' : fails ? 'fails' : 'works',
    isSame,
    restarts: statusesOf(existing, snapshot).reduce((sum, { restartCount }) => sum + restartCount, 0),
    wasRefused: failed.some(isUsers) || refusedWrites.some((write) => write.time > since),
  }
}
