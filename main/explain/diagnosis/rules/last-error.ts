/** The last thing that went wrong with an object, for a finding that knows no cause. */
import type { Failures } from '../../../../preload/contract/object-failure.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { reportEvidence, type Diagnosis } from '../diagnosis.ts'
import { lastSeen, sortEvents } from '../../objects/events.ts'
import { groupBy } from '../../objects/group-by.ts'
import { perObject } from '../../objects/memo.ts'
import type { ApiObject } from '../../objects/object.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { failureOf } from './failures.ts'
import { errorsIn, isAboutDownload, quoted } from './log-causes.ts'

function exitOf({ log }: Pick<Diagnosis, 'log'>, snapshot: Snapshot): Failures['exit'] | undefined {
  const object = log && snapshot.get('Pod', log.pod, log.namespace)
  return object && failureOf({ object, snapshot, container: log.container }, 'exit')
}

/** Lists the errors in the last output of the container that a finding is about, last first. */
export const errorsOf = (finding: Pick<Diagnosis, 'log'>, snapshot: Snapshot): string[] =>
  errorsIn(exitOf(finding, snapshot)?.lines ?? [])

export const isRefusedDownload = (note: string): boolean =>
  /\bdownloads? from http/.test(note) && !note.includes(' is not simulated: ')

/** Finds the note about a refused download, unless an unrelated error follows it. A script may print more as it gives up. */
function refusedDownloadIn(lines: readonly string[]): string | undefined {
  const at = lines.findLastIndex((line) => line.startsWith('orrery: ') && isRefusedDownload(line))
  const [error] = errorsIn(lines.slice(at + 1))
  return !error || isAboutDownload(error) ? lines[at] : undefined
}

/** Returns Orrery's note about a limit or a refused download, as a clause, if the container ended with that. */
export function lastLimitOf(finding: Pick<Diagnosis, 'log'>, snapshot: Snapshot): string | undefined {
  const { lines, fatalNote } = exitOf(finding, snapshot) ?? {}
  const last = (refusedDownloadIn(lines ?? []) ?? lines?.at(-1))?.trim() ?? ''
  if (last.includes(' is not simulated: ') && !fatalNote?.startsWith(last)) return undefined
  return /^orrery: (.+?)\.?$/.exec(last)?.[1]
}

export function lastWarning(object: ApiObject, snapshot: Snapshot): string | undefined {
  // A node without a network has a finding of its own while that lasts.
  return snapshot.events(object, /^(?!NetworkNotReady)/).find(({ type }) => type === 'Warning')?.message
}

/**
 * Groups the pods' warnings by controller. A pod's name is its controller's name, followed by a suffix without a
 * hyphen.
 */
const podWarnings = perObject((events: readonly Stored<'Event'>[]) =>
  groupBy(events, ({ type, reason, involvedObject: { kind, name = '' } }) =>
    kind === 'Pod' && type === 'Warning' && reason !== 'BackOff' ? [name.replace(/-[^-]*$/, '')] : [],
  ),
)

/**
 * Finds the last warning about a controller's deleted pods. It skips messages that only repeat a reason, such as
 * "Error: ErrImagePull".
 */
export function lastWarningOfPods({ metadata }: ApiObject, snapshot: Snapshot): string | undefined {
  const events = podWarnings(snapshot.list('Event', metadata.namespace)).get(metadata.name) ?? []
  return (sortEvents(events) as Stored<'Event'>[]).find(
    (event) =>
      (lastSeen(event) ?? '') >= (metadata.creationTimestamp ?? '') && !/^Error: \w+$/.test(event.message ?? ''),
  )?.message
}

const recentSeconds = 300
const warningsMax = 3

/** Adds to a symptom what Kubernetes has recently reported about the objects on its path. */
export function withWarnings(diagnosis: Diagnosis, snapshot: Snapshot): Diagnosis {
  const { checked, origin, path = [], evidence: own, instance } = diagnosis
  if (!checked || instance) return diagnosis
  const reported = [...new Set([origin, ...path])].flatMap((object) => {
    const event = snapshot.events(object, /^(?!BackOff$)/).find(({ type }) => type === 'Warning')
    if (!event?.message || snapshot.secondsSince(event.lastTimestamp ?? event.eventTime) > recentSeconds) return []
    return reportEvidence(`Event ${event.reason} of ${object.kind} ${object.metadata.name}`, event.message)
  })
  const added = reported.filter(({ text }) => !own.some((each) => each.text === text)).slice(0, warningsMax)
  return added.length > 0 ? { ...diagnosis, evidence: [...own, ...added] } : diagnosis
}

/** Quotes an error in a sentence. The text is empty or starts with a space. */
export const lastErrorText = (error: string | undefined): Prose =>
  error ? prose` The last error was ${quoted(error)}.` : ''
