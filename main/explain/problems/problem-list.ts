/** A report as plain data: what `orrery problems --json` prints and `startLab().problems()` returns. */
import type { BisectResult, OtherChange, UserChange } from '../../../preload/contract/bisect.ts'
import type { Change, ObjectId, Suspect } from '../../../preload/contract/finding.ts'
import type { Prose } from '../../text/marked-text.ts'
import {
  effectOf,
  errorsFirst,
  findingId,
  fixOf,
  historyText,
  remedyText,
  victimsOf,
  type Fix,
} from '../diagnosis/brief.ts'
import type { Evidence, Finding } from '../diagnosis/diagnosis.ts'
import { referenceTo } from '../objects/object.ts'
import { listedCommands, type ListedCommands } from '../diagnosis/offered-commands.ts'
import type { Problem } from '../diagnosis/problems.ts'
import type { Report } from './report.ts'
import { placeholderCount, type AssumedEntry } from './assumed/lines.ts'

/** Released: `Problem` in main/lab/library-types.d.ts documents each field. */
export interface ListedProblem {
  readonly id: string
  readonly severity: 'error' | 'warning'
  readonly reason: string
  readonly cause: Prose
  readonly symptom?: Prose | undefined
  readonly effect?: Prose | undefined
  readonly remedy?: Prose | undefined
  readonly fix: Pick<Fix, 'type' | 'purpose'> & ListedCommands
  readonly culprit?: Suspect | undefined
  readonly otherEnds: readonly Suspect[]
  readonly object?: ObjectId | undefined
  readonly affected: readonly ObjectId[]
  readonly checked?: readonly Prose[] | undefined
  readonly isSymptom?: true | undefined
  readonly history?: string | undefined
  readonly change?: Omit<Change, 'undo'> | undefined
  readonly nearbyChange?: Omit<Change, 'undo'> | undefined
  readonly evidence: readonly Evidence[]
  readonly bisect?: ListedSearch | undefined
}

export interface ListedSearch {
  readonly state: BisectResult['state']
  readonly verdict: string
  readonly detail: Prose
  readonly change?: Omit<UserChange, 'story'> | undefined
  readonly otherChange?: Omit<OtherChange, 'story'> | undefined
  readonly undo?: ({ readonly faults: readonly string[] } & ListedCommands) | undefined
}

export interface ProblemList {
  /** Undefined for all namespaces. */
  readonly namespace?: string | undefined
  readonly errors: number
  readonly warnings: number
  /** The denials that the user has marked as expected. They are not listed. */
  readonly expected: number
  readonly problems: readonly ListedProblem[]
  readonly assumed: readonly AssumedEntry[]
  /** The containers that are placeholders. Replicas count once. */
  readonly placeholders: number
  /** What could not be read. It may be broken. */
  readonly unchecked: readonly { readonly resource: string; readonly message: string }[]
  /** Set if a read failed or a namespace is hidden, so that no errors proves nothing. A forbidden kind does not count. */
  readonly incomplete?: true | undefined
}

export interface ListOptions {
  /** Leaves out the problems that concern only other namespaces. */
  readonly namespace?: string | undefined
  readonly showSecrets?: boolean | undefined
}

/** The cluster thread's service, which only the lab can call. Null if the namespace does not exist. */
export interface ProblemsBridge {
  call(
    name: 'problems.list',
    options: ListOptions & { expectedDenials: readonly string[] },
  ): Promise<ProblemList | null>
}

const withoutUndo = (change: Change | undefined): ListedProblem['change'] =>
  change && {
    target: change.target,
    verb: change.verb,
    time: change.time,
    author: change.author,
    fields: change.fields,
  }

function listed(finding: Finding, problem: Problem | undefined, showSecrets: boolean): ListedProblem {
  const shown = <T extends Finding>(each: T): T => (showSecrets ? { ...each, ...each.revealed } : each)
  const { reason, warning, checked, history, cause, evidence, suspects: [culprit, ...otherEnds] = [] } = shown(finding)
  const members = problem?.members.map((member) => ({ ...member, diagnosis: shown(member.diagnosis) })) ?? []
  const { type, purpose, commands } = fixOf(finding)
  return {
    id: findingId(finding),
    severity: warning ? 'warning' : 'error',
    reason,
    cause,
    symptom: shown(finding).symptom,
    effect: effectOf(shown(finding), problem && { ...problem, members }),
    remedy: remedyText(finding),
    fix: { type, purpose, ...listedCommands(commands, showSecrets) },
    culprit,
    otherEnds,
    object: problem && referenceTo(problem.diagnosis.origin),
    affected: problem ? victimsOf(problem).map(referenceTo) : [],
    checked,
    isSymptom: (checked && finding.isSymptom) || undefined,
    history: (history && historyText(history)) || undefined,
    change: withoutUndo(history?.change),
    nearbyChange: withoutUndo(history?.nearby),
    evidence: evidence.map(({ source, text }) => ({ source, text })),
  }
}

/** Checks whether a problem concerns a namespace. A broken node or component concerns every namespace. */
function concerns(namespace: string | undefined, { diagnosis, affected }: Problem): boolean {
  const target = diagnosis.suspects?.[0]?.target
  const namespaces = [diagnosis.origin, ...affected].map(({ metadata }) => metadata.namespace ?? '')
  if (target && 'kind' in target && target.namespace) namespaces.push(target.namespace)
  const isComponent = !!diagnosis.instance || [diagnosis.origin, ...affected].some(({ kind }) => kind === 'Lease')
  return !namespace || isComponent || namespaces[0] === '' || namespaces.includes(namespace)
}

export function problemList(
  { others, problems, expected, assumed }: Report,
  { namespace, showSecrets = false }: ListOptions = {},
  gaps: readonly { readonly plural: string; readonly message: string; readonly isFailure: boolean }[] = [],
): ProblemList {
  const all = [
    ...others.map((finding) => ({ finding, problem: undefined })),
    ...problems.filter((each) => concerns(namespace, each)).map((problem) => ({ finding: problem.diagnosis, problem })),
  ]
    .sort((a, b) => errorsFirst(a.finding, b.finding))
    .map(({ finding, problem }) => listed(finding, problem, showSecrets))
  const errors = all.filter(({ severity }) => severity === 'error').length
  const inScope = assumed.filter(({ object }) => !namespace || [namespace, ''].includes(object.namespace))
  return {
    namespace: namespace || undefined,
    errors,
    warnings: all.length - errors,
    expected: expected.filter((each) => concerns(namespace, each)).length,
    problems: all,
    assumed: inScope,
    placeholders: placeholderCount(inScope),
    unchecked: gaps.map(({ plural, message }) => ({ resource: plural, message })),
    incomplete: gaps.some(({ isFailure }) => isFailure) || undefined,
  }
}
