/** What to suspect when no rule finds why a call fails. Nothing here is proof, so no suspect has an undo. */
import type { FailingCall } from '../../../../preload/contract/evidence.ts'
import type { Suspect } from '../../../../preload/contract/finding.ts'
import { joined, prose } from '../../../text/marked-text.ts'
import { referenceTo, sameReference } from '../../objects/object.ts'
import { kubectl, listStep, type Diagnosis } from '../diagnosis.ts'
import { differenceOf, sidesOf, type Sides } from '../judges/difference.ts'
import { failingSetting } from '../judges/failing-setting.ts'
import { pathOf, startedAt, type PathRole, type Step } from '../judges/path.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { titleOf } from '../wording.ts'
import type { Edit } from './edits.ts'
import { roundingMs, takesEffectMs, type KnownGood } from './known-good.ts'
import { createdAt } from './observation.ts'
import { without, type Revision } from './revisions.ts'
import { overlaps } from '../../objects/field-path.ts'
import { present } from '../present.ts'

export interface PathChange {
  readonly step: Step
  /** With only the edits that the call read. */
  readonly revision: Revision
  /** Set if the failing pods started on this side of the change, and the working ones on the other. */
  readonly failingStarted: 'before' | 'after' | undefined
}

/** The kubelet updates the Corefile, CoreDNS reloads it, and its cache expires. */
const dnsSettlesMs = 2 * takesEffectMs
const othersMax = 2
/** Each builds the path again. */
const undoneMax = 24

const roles: Readonly<Record<PathRole, string>> = {
  caller: 'makes the call',
  'caller-input': 'the caller reads',
  dns: "is part of the cluster's DNS",
  route: 'configures the proxy',
  certificate: "holds the proxy's certificate",
  policy: 'filters the call',
  service: 'routes the call to the server',
  server: 'serves the call',
  'server-input': 'the server reads',
}

function failingStarted({ role }: Step, { time }: Revision, sides: Sides | undefined): PathChange['failingStarted'] {
  if (!sides || !role.startsWith(sides.end)) return undefined
  const has = (pod: Stored<'Pod'>): boolean =>
    ((role === sides.end ? undefined : startedAt(pod)) ?? createdAt(pod)) + roundingMs >= time
  if (sides.failing.every(has) && !sides.working.some(has)) return 'after'
  return sides.working.every(has) && !sides.failing.some(has) ? 'before' : undefined
}

/** A proxy reads only its controller's annotations. */
const isNote = ({ path: [, section, key] }: Edit): boolean =>
  section === 'annotations' && typeof key === 'string' && !/ingress|gateway/.test(key)

/** Lists what changed on the path between the calls that worked and the first that failed, the likeliest first. */
export function changesOnPath(
  call: FailingCall,
  revisions: readonly Revision[],
  known: KnownGood,
  snapshot: Snapshot,
): PathChange[] {
  const { workedAt, since } = call
  if (workedAt === undefined) return []
  const sides = sidesOf(call, snapshot)
  const path = pathOf(call, snapshot)
  const earlier = revisions.filter(({ time }) => time <= since)
  const isOf = (step: Step, { object }: Revision): boolean => sameReference(referenceTo(step.object), object)
  const onPath = path.flatMap((step) => earlier.flatMap((revision) => (isOf(step, revision) ? { step, revision } : [])))
  // A deletion, or a new host or selector, takes an object off the path.
  const takenOff = earlier
    .filter(
      ({ verb, edits, object }) =>
        object.kind !== 'Pod' && (verb === 'deleted' || edits.some((edit) => edit.path[0] === 'spec')),
    )
    .filter((revision) => !path.some((step) => isOf(step, revision)))
    .slice(0, undoneMax)
    .flatMap((revision) =>
      pathOf(call, without(revision, snapshot)).flatMap((step) => (isOf(step, revision) ? { step, revision } : [])),
    )
  const changes = [...takenOff, ...onPath].flatMap(({ step, revision }): PathChange[] => {
    const { role, fields, readAt = Infinity } = step
    const { time, verb } = revision
    const edits = revision.edits.filter((edit) => !isNote(edit) && fields.some((field) => overlaps(field, edit.path)))
    if (verb === 'changed' && edits.length === 0) return []
    const change = { step, revision: { ...revision, edits }, failingStarted: failingStarted(step, revision, sides) }
    if (change.failingStarted) return [change]
    if (time > readAt + roundingMs || (verb === 'created' && time < workedAt - roundingMs)) return []
    // The pods that work have it too.
    if (sides && role.startsWith(sides.end)) return []
    return (role === 'dns' ? time + dnsSettlesMs <= workedAt : known.workedWith(revision, edits)) ? [] : [change]
  })
  // A new key or variable rarely breaks anything.
  const isAddition = ({ revision: { verb, edits } }: PathChange): boolean =>
    verb === 'changed' &&
    edits.every(({ path, before }) => before === undefined && (path[0] === 'data' || path.includes('env')))
  return changes.sort(
    (a, b) => Number(!a.failingStarted) - Number(!b.failingStarted) || Number(isAddition(a)) - Number(isAddition(b)),
  )
}

/** `suspect` is the field that the first of the changes wrote. */
export function withSuspectedChange(
  { cause, symptom = cause }: Diagnosis,
  suspect: Suspect,
  [{ step, revision, failingStarted: started }, ...rest]: readonly [PathChange, ...PathChange[]],
): Partial<Diagnosis> {
  const { kind, namespace } = revision.object
  const isGone = revision.verb === 'deleted'
  const title = titleOf(step.object)
  const others = [...new Set(rest.map((each) => titleOf(each.step.object)))].filter((each) => each !== title)
  const sentences = present(
    symptom,
    prose`The cause may be ${title}, which ${isGone ? "was on the call's path" : roles[step.role]}. It was ${revision.verb} before the failures began.`,
    started && `The call fails only for the pods that started ${started} that change.`,
    others.length > 0 && prose`On the call's path, ${joined(others.slice(0, othersMax), ' and ')} also changed.`,
  )
  return {
    cause: joined(sentences, ' '),
    symptom,
    suspects: [suspect],
    isSuspected: true,
    next: isGone
      ? listStep(kind.toLowerCase(), namespace, 'Check whether the deletion was intended')
      : kubectl('describe', step.object, 'Check whether the change was intended'),
  }
}

/** For a call that no change explains. A setting that has worked is no suspect, unless the answer itself points to it. */
export function withSuspectedSetting(diagnosis: Diagnosis, call: FailingCall, snapshot: Snapshot): Partial<Diagnosis> {
  const { cause, symptom = cause, checked } = diagnosis
  const sides = checked && sidesOf(call, snapshot)
  if (sides) {
    const { suspect, text } = differenceOf(sides, snapshot)
    return { cause: prose`${symptom} ${text}`, symptom, suspects: [suspect], isSuspected: true }
  }
  const { failure, workedAt } = call
  const isKnown =
    failure.type === 'login'
      ? failure.reason === 'no-password'
      : 'proxied' in failure && !!failure.proxied?.route && !!failure.proxied.reason
  const setting = (workedAt === undefined || isKnown) && failingSetting(call, snapshot)
  return setting ? { suspects: [setting], isSuspected: true, checked: checked ?? ['this call has never worked'] } : {}
}
