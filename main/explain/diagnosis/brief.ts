/** The short form of a finding, which the window's card and `orrery problems` share. */
import type { Change, History, ShownFinding, Suspect } from '../../../preload/contract/finding.ts'
import { code, type Diagnosis, type Finding, type NextStep } from './diagnosis.ts'
import { firstSentence, prose, type Prose } from '../../text/marked-text.ts'
import { counted } from '../../text/number.ts'
import { clockText } from '../../text/time.ts'
import { referenceTo, sameReference, type ApiObject } from '../objects/object.ts'
import { problemId, type Problem } from './problems.ts'
import { templatePathOf } from '../objects/relations/pod-template.ts'
import { lineHasSecrets, offered, type OfferedCommand } from './offered-commands.ts'

export interface Fix {
  /** `undo` and `repair` run unattended, so they can be tried. The user makes an `edit`, and a `check` only reads. */
  readonly type: 'undo' | 'repair' | 'edit' | 'check'
  readonly purpose: Prose
  /** To run in order. */
  readonly commands: readonly OfferedCommand[]
}

const nouns: Readonly<Record<Change['verb'], string>> = { created: 'creation', changed: 'change', deleted: 'deletion' }

const hasOrigin = (finding: Finding): finding is Diagnosis => 'origin' in finding

/** Stays the same while the fault lasts, in the lab and in its branches. */
export function findingId(finding: Finding): string {
  if (hasOrigin(finding)) return problemId(finding)
  const { forbiddenUser, instance, reason } = finding
  if (forbiddenUser !== undefined) return `forbidden ${forbiddenUser}`
  return instance ? `${instance.component}@${instance.name}` : reason
}

/** Returns the culprit, or else the object that shows the symptom. */
export function subjectOf(finding: Finding): Suspect | undefined {
  return finding.suspects?.[0] ?? (hasOrigin(finding) ? { target: referenceTo(finding.origin) } : undefined)
}

/** Sorts errors before warnings, and keeps the order within each. */
export const errorsFirst = (a: Finding, b: Finding): number => Number(a.warning ?? false) - Number(b.warning ?? false)

/** Reduces a finding to what a view shows of it. */
export function shownFinding(finding: Finding): ShownFinding {
  const { code: causeCode, reason, warning = false, cause, suspects } = finding
  return { code: causeCode, reason, warning, culprit: suspects?.[0], sentence: firstSentence(cause), cause }
}

/** Lists the objects that a problem affects, other than its subject. */
export function victimsOf({ diagnosis, affected }: Problem): ApiObject[] {
  const { target } = subjectOf(diagnosis)!
  return [diagnosis.origin, ...affected].filter(
    (each) => !('kind' in target && sameReference(target, referenceTo(each))),
  )
}

/** Says in one sentence what the fault breaks. Undefined if it is known to break nothing but its subject. */
export function effectOf(finding: Finding, problem?: Problem): Prose | undefined {
  if (finding.consequence || !problem) return finding.consequence
  // What happens to pods and Services says more than their controllers' replica counts.
  const member =
    problem.members.find(({ object, diagnosis }) => diagnosis.effect && !templatePathOf(object)) ??
    problem.members.find(({ diagnosis }) => diagnosis.blocksController)
  if (member) return member.diagnosis.effect
  const victims = victimsOf(problem).filter(({ kind }) => kind !== 'ReplicaSet')
  const [first, ...others] = victims.filter(({ kind }) => kind !== 'Pod')
  if (!first) return victims.length > 0 ? `It affects ${counted(victims.length, 'pod')}.` : undefined
  const rest = counted(victims.length - 1, others.length > 0 ? 'other object' : 'pod')
  return prose`It affects ${first.kind} ${code(first.metadata.name)}${victims.length > 1 ? ` and ${rest}` : ''}.`
}

/** Says what the lab lacks, unless the cause already does, and then what Orrery offers. */
export const remedyText = ({ remedy }: Finding): Prose | undefined =>
  remedy && (remedy.lack ? prose`${remedy.lack} ${remedy.offer}` : remedy.offer)

/** Says whether the subject ever worked. Empty if nothing observed that. */
export function historyText(history: History): string {
  const injected = history.injected ? ` Then this fault was injected: ${history.injected}.` : ''
  if (history.worked) return `It worked until ${clockText(history.until)}.${injected}`
  if (history.worked === undefined) return ''
  if (history.since === undefined) return 'It has never worked.'
  return `It has not worked since the lab started at ${clockText(history.since)}. Orrery has no record of earlier changes.`
}

export function adviceOf({ type, purpose, command: line, hasSecrets = lineHasSecrets(line) }: NextStep): Fix {
  return { type: type ?? 'check', purpose, commands: [{ line, hasSecrets }] }
}

/** Names what a change was made to, as in "to Deployment `web`" or "of Secret `login`". */
function objectPhrase({ verb, target }: Change): Prose {
  const title = 'kind' in target ? prose`${target.kind} ${code(target.name)}` : code(target.path)
  return verb === 'changed' ? prose`made to ${title}` : prose`of ${title}`
}

/** Returns the undo of the change that caused the finding, or else the rule's advice. */
export function fixOf({ history, next }: Finding): Fix {
  const change = history?.change
  if (!change?.undo) return adviceOf(next)
  return {
    type: 'undo',
    purpose: prose`Undo the ${nouns[change.verb]} ${objectPhrase(change)} at ${clockText(change.time)}`,
    commands: change.undo.map(offered),
  }
}

/** Names the unknown part of a finding without a suspect. If the cause is known, only the field to edit is unknown. */
export const unknownPart = ({ isSymptom }: Pick<Finding, 'isSymptom'>): string => (isSymptom ? 'cause' : 'culprit')
