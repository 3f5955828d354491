import type { Change, Suspect } from '../../../preload/contract/finding.ts'
import { readableCommandMax } from '../../../preload/contract/fixes.ts'
import { counted } from '../../text/number.ts'
import { chained } from '../../text/shell-command.ts'
import { clockText } from '../../text/time.ts'
import { groupBy } from '../../explain/objects/group-by.ts'
import type { ListedCommands } from '../../explain/diagnosis/offered-commands.ts'
import type { ListedProblem, ListedSearch, ProblemList } from '../../explain/problems/problem-list.ts'
import { printable } from '../rehearsal/reports/printable.ts'
import { assumedSummary, detailsOf, originText, type AssumedEntry } from '../../explain/problems/assumed/lines.ts'
import { unknownPart } from '../../explain/diagnosis/brief.ts'
import { prose, withMarks, type Prose } from '../../text/marked-text.ts'

export interface TextOptions {
  readonly isVerbose?: boolean | undefined
  /** Even if verbose, since a chart's details take hundreds of lines. */
  readonly foldsAssumed?: boolean
  /** A withheld command names `--show-secrets`, so that prints it whatever its length. */
  readonly showSecrets?: boolean | undefined
}

const labelWidth = 10
const affectedMax = 12

/** Later lines are indented too, so that text from the cluster cannot pass for another finding. */
const row = (label: string, ...texts: readonly (Prose | undefined)[]): string[] =>
  texts
    .flatMap((text) => (text === undefined ? [] : withMarks(text).split('\n')))
    .map((line, index) => `  ${(index === 0 ? label : '').padEnd(labelWidth)}${line}`.trimEnd())

function suspectText({ target, field, value }: Suspect): string {
  const name =
    'kind' in target
      ? `${target.kind} ${target.name}${target.namespace && ` in ${target.namespace}`}`
      : `${target.path} on ${target.machine}`
  return field ? `${name}, ${field}${value === undefined ? '' : `: ${value}`}` : name
}

const fieldLines = (fields: Change['fields']): string[] =>
  fields.map(({ path, before = '(not set)', after = '(not set)' }) => `${path}: ${before} → ${after}`)

function changeLines(change: Omit<Change, 'undo'> | undefined, remark = ''): string[] {
  if (!change) return []
  const { target, verb, time, author, fields } = change
  return [`At ${clockText(time)}, ${suspectText({ target })} was ${verb} by ${author}.${remark}`, ...fieldLines(fields)]
}

function evidenceRows({
  history,
  change,
  nearbyChange,
  checked = [],
  otherEnds,
  evidence,
  affected,
}: ListedProblem): string[] {
  const names = affected.slice(0, affectedMax).map(({ kind, name }) => `${kind} ${name}`)
  if (affected.length > affectedMax) names.push(`and ${affected.length - affectedMax} more`)
  return [
    ...row('History', history, ...changeLines(change), ...changeLines(nearbyChange, ' No evidence leads to it.')),
    ...row('Checked', ...checked),
    ...row('Other end', ...otherEnds.map(suspectText)),
    ...row('Evidence', ...evidence.map(({ source, text }) => `${source}: ${text}`)),
    ...row('Affected', names.join(', ') || undefined),
  ]
}

/** One command, or none of its steps. */
function commandText(
  { commands, withheld }: ListedCommands,
  { isVerbose, showSecrets }: TextOptions,
): string | undefined {
  if (commands.length === 0) return withheld && `(${withheld})`
  if (isVerbose || showSecrets || commands.every(({ length }) => length <= readableCommandMax))
    return `$ ${chained(commands, '\n  ')}`
  return `(a command of ${counted(chained(commands).length, 'character')}; --verbose prints it)`
}

function searchRows({ verdict, detail, change, otherChange, undo }: ListedSearch, options: TextOptions): string[] {
  const effects = [change, otherChange]
    .flatMap((each) => each?.effects ?? [])
    .flatMap(({ target, verb, fields }) => [
      `${suspectText({ target })} was ${verb}.`,
      ...(options.isVerbose ? fieldLines(fields) : []),
    ])
  return [
    ...row('Bisect', `${verdict}.`, detail, ...effects),
    ...(undo ? row('Tested', ...undo.faults, commandText(undo, options)) : []),
  ]
}

function problemLines(problem: ListedProblem, options: TextOptions): string[] {
  const { severity, reason, cause, effect, culprit, object, checked, fix, bisect } = problem
  return [
    `${severity}: ${reason}`,
    ...row('Cause', cause),
    ...(culprit
      ? row(checked ? 'Suspect' : 'Culprit', suspectText(culprit))
      : row(
          'Object',
          object && `${suspectText({ target: object })}${checked ? ` (${unknownPart(problem)} not known)` : ''}`,
        )),
    ...row('Effect', effect),
    ...row('Remedy', problem.remedy),
    ...row(fix.type === 'check' ? 'Next' : 'Fix', prose`${fix.purpose}:`, commandText(fix, options)),
    ...(bisect ? searchRows(bisect, options) : []),
    ...(options.isVerbose ? evidenceRows(problem) : []),
    '',
  ]
}

function assumedLines(entries: readonly AssumedEntry[], { isVerbose, foldsAssumed }: TextOptions): string[] {
  const lines = entries.flatMap((entry) => {
    const { object, application, field, text, onRealCluster, assumptions } = entry
    const subject = application ?? suspectText({ target: object, field })
    const details = isVerbose && !foldsAssumed && (assumptions.length > 1 || !onRealCluster) ? detailsOf(entry) : []
    return [
      ...(onRealCluster
        ? [`? ${subject} ${originText(entry)}`, `  ${text}`, `  ${onRealCluster}`]
        : [`- ${subject}. ${text}`]),
      ...details.map(
        (each) => `    ${each.object.kind} ${each.object.name}, ${each.fields}${onRealCluster ? '' : `: ${each.text}`}`,
      ),
    ]
  })
  return lines.length > 0 ? ['Assumed', ...lines.map((line) => `  ${line}`), ''] : []
}

function summaryLines({ namespace, errors, warnings, expected, unchecked, incomplete }: ProblemList): string[] {
  const scope = namespace ? `namespace ${namespace}` : 'all namespaces'
  const clean = incomplete
    ? `The check of ${scope} is incomplete.`
    : unchecked.length > 0
      ? `No problems in what could be read of ${scope}.`
      : `No problems found in ${scope}.`
  const byReason = groupBy(unchecked, ({ message }) => [/ is forbidden: /.test(message) ? 'forbidden' : message])
  return [
    errors + warnings > 0 ? `${counted(errors, 'error')} and ${counted(warnings, 'warning')} in ${scope}.` : clean,
    ...(expected > 0 ? [`Not listed: ${expected} marked as expected.`] : []),
    ...[...byReason].map(
      ([reason, all]) => `Not checked: ${all.map(({ resource }) => resource).join(', ')} (${reason})`,
    ),
  ]
}

/** For a terminal: no control character of the cluster's passes through. */
export function problemsText(list: ProblemList, options: TextOptions = {}): string {
  // A lab of an earlier release sends no assumptions.
  const { problems, assumed = [] } = list
  const summary = assumedSummary(assumed)
  return printable([
    ...problems.flatMap((each) => problemLines(each, options)),
    ...assumedLines(assumed, options),
    ...summaryLines(list),
    ...(summary ? [summary] : []),
  ])
}
