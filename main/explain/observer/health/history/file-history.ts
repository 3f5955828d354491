/** Which edit of a node's file broke a component, and the commands that take it back. */
import type { Change, History, ShellCommand, Suspect } from '../../../../../preload/contract/finding.ts'
import type { FileEdit } from '../../../../node/runtime/files/edit-log.ts'
import type { ComponentRun } from '../../recording/component-runs.ts'
import { onNode } from '../facts/commands.ts'
import { isSecret, shown } from '../facts/file-secrets.ts'
import { editsOf, findFile, readFile } from '../facts/files.ts'
import { isPlaced, processIdOf, runningProcess, type Instance, type PlacedInstance } from '../facts/instances.ts'
import { isNodeFile, nodeFile, sourcesOf } from '../facts/sources.ts'
import { code, withCause, type HealthContext, type Fault } from '../faults/fault.ts'
import { titleOf } from '../faults/places.ts'
import { readerOf, rereadCommands } from '../faults/reread.ts'
import { changesOf, hunksOf, type Hunk } from './line-edits.ts'
import { revertingScript } from './reverting-script.ts'
import { namesChange } from '../../../../api/machinery/changed-words.ts'
import { prose } from '../../../../text/marked-text.ts'

const fieldsMax = 20
const restoredMax = 8_192

/** An edit, with the part of it that concerns a fault. */
interface Step extends FileEdit {
  readonly after: string | undefined
  readonly hunks: readonly Hunk[]
}

const fieldsOf = ({ hunks, before = '', after = '' }: Step): Change['fields'] =>
  hunks.flatMap((hunk) => changesOf(hunk, before, after))

/** The edits of a file, or of the files in a folder, that changed more than comments. Oldest first. */
function stepsAt({ node }: PlacedInstance, path: string): Step[] {
  const edits = editsOf(node).filter((edit) => edit.path === path || edit.path.startsWith(`${path}/`))
  return edits.flatMap((edit, index) => {
    const isSameFile = (each: FileEdit): boolean => each.path === edit.path
    const next = edits.slice(index + 1).find(isSameFile)
    // Moving a file away and back, as one does to restart a static pod, is one edit.
    if (next && next.before === undefined) return []
    const before = edit.before ?? edits.slice(0, index).findLast(isSameFile)?.before
    const after = next ? next.before : readFile(node, edit.path)
    const hunks = hunksOf(before ?? '', after ?? '').filter(
      (hunk) => changesOf(hunk, before ?? '', after ?? '').length > 0,
    )
    return hunks.length > 0 ? { ...edit, before, after, hunks } : []
  })
}

function stepsOf(instance: PlacedInstance, { target, field, value }: Suspect): Step[] {
  if (!isNodeFile(target)) return []
  const steps = stepsAt(instance, target.path)
  if (field === undefined) return steps
  if (field.startsWith('line ')) {
    const adds = ({ added }: Hunk): boolean => added.some((line) => line.trim() === value)
    // A parser may notice a mistake only on a later line, which no edit wrote.
    const own = steps.flatMap((step) => (step.hunks.some(adds) ? { ...step, hunks: step.hunks.filter(adds) } : []))
    return own.length > 0 ? own : steps
  }
  const concerns = (path: string): boolean =>
    path === field || (value === undefined && (path.startsWith(`${field}.`) || path.startsWith(`${field}[`)))
  return steps.flatMap((step) => {
    const hunks = step.hunks.filter((hunk) => fieldsOf({ ...step, hunks: [hunk] }).some(({ path }) => concerns(path)))
    return hunks.length > 0 ? { ...step, hunks } : []
  })
}

const runsOf = ({ cluster }: HealthContext, instance: Instance): ComponentRun[] =>
  cluster.goodRuns(processIdOf(instance), runningProcess(instance))

/** The edits since the reader last worked with the file. Empty if it never did. */
function breakingSteps(
  steps: readonly Step[],
  runs: readonly ComponentRun[],
  { field }: Partial<Suspect>,
  wanted?: string,
): Step[] {
  const isGoodBefore = (step: Step, index: number): boolean => {
    if (wanted !== undefined) return fieldsOf(step).some(({ before }) => before === wanted)
    const from = steps[index - 1]?.time ?? 0
    return runs.some(({ startedAt }) => startedAt >= from && startedAt <= step.time)
  }
  const first = steps.findLastIndex(isGoodBefore)
  if (first < 0) return []
  if (field !== undefined && !field.startsWith('line ')) return steps.slice(first)
  // For a whole file, an edit after the reader stopped working is not the cause.
  const stoppedAt = runs.at(-1)?.until ?? 0
  const lasting = withoutUndone(steps.slice(first))
  const broke = lasting.filter((step) => step.time <= stoppedAt || step.after === undefined)
  return broke.length > 0 ? broke : lasting
}

/** Leaves out each change that a later one took back, and that later one. */
function withoutUndone(steps: readonly Step[]): Step[] {
  const takesBack = (a: Hunk, b: Hunk): boolean =>
    a.added.join('\n') === b.removed.join('\n') && a.removed.join('\n') === b.added.join('\n')
  const kept = steps.map((step) => ({ ...step, hunks: [...step.hunks] }))
  for (const [index, step] of kept.entries())
    step.hunks = step.hunks.filter((hunk) => {
      const earlier = kept
        .slice(0, index)
        .findLast((each) => each.path === step.path && each.hunks.some((it) => takesBack(hunk, it)))
      earlier?.hunks.splice(
        earlier.hunks.findIndex((it) => takesBack(hunk, it)),
        1,
      )
      return !earlier
    })
  return kept.filter(({ hunks }) => hunks.length > 0)
}

function restoring({ node }: PlacedInstance, steps: readonly Step[]): ShellCommand[] | undefined {
  const [{ path, before, move }] = steps as [Step]
  const now = readFile(node, path)
  if (before === undefined) return [onNode(node, 'rm', path)]
  if (!now) {
    const moved = move && readFile(node, move.to + path.slice(move.from.length))
    if (move && moved === before && !findFile(node, move.from)) return [onNode(node, 'mv', move.to, move.from)]
    if (isSecret(before) || before.length > restoredMax || !findFile(node, path.replace(/\/[^/]*$/, '')))
      return undefined
    const escaped = before.replaceAll('\\', '\\\\').replaceAll('\n', '\\n')
    return [editing(path, hunksOf(before, ''), onNode(node, 'sh', '-c', 'printf %b "$1" > "$2"', 'sh', escaped, path))]
  }
  const touched = new Set(steps.flatMap(({ hunks }) => hunks.flatMap(({ removed, added }) => [...removed, ...added])))
  const hunks = hunksOf(before, now).filter(({ removed, added }) =>
    [...removed, ...added].some((line) => touched.has(line)),
  )
  const restored = hunks.flatMap(({ removed }) => removed).join('\n')
  if (hunks.length === 0 || isSecret(restored, before) || restored.length > restoredMax) return undefined
  return [editing(path, hunks, onNode(node, 'sed', '-i', ...revertingScript(hunks), path))]
}

export function editing(path: string, hunks: readonly Hunk[], command: ShellCommand): ShellCommand {
  const splices = hunks.map(({ afterStart, added, removed }) => ({
    start: afterStart,
    count: added.length,
    lines: removed,
  }))
  return { ...command, edit: { path, splices } }
}

export function verbOf(before: unknown, after: unknown): Change['verb'] {
  if (before === undefined) return 'created'
  return after === undefined ? 'deleted' : 'changed'
}

function changeOf(context: HealthContext, reader: PlacedInstance, steps: readonly Step[], fault: Fault): Change {
  const last = steps.at(-1)!
  const { path, time, author, before = '', after = '' } = last
  const verb = verbOf(last.before, last.after)
  const byFile = [...new Set(steps.map((step) => step.path))].map((file) =>
    restoring(
      reader,
      steps.filter((step) => step.path === file),
    ),
  )
  const reread = fault.reread ? fault.reread(time) : rereadCommands(context, reader, path)
  const commands = new Map(byFile.flatMap((each) => each ?? []).map((command) => [JSON.stringify(command), command]))
  return {
    target: nodeFile(reader.node, path),
    verb,
    time,
    author,
    fields:
      verb === 'changed'
        ? fieldsOf(last)
            .slice(0, fieldsMax)
            .map((change) => shown(change, before + after))
        : [],
    undo: reread && !fault.needsMore && byFile.every(Boolean) ? [...commands.values(), ...reread] : undefined,
  }
}

/** The edit before which the file was last sound, or did not exist. */
function triedSteps(reader: PlacedInstance, { target }: Suspect, isSound: (text: string) => boolean): Step[] {
  const steps = isNodeFile(target) ? stepsAt(reader, target.path) : []
  return steps.filter(({ before }) => before === undefined || isSound(before)).slice(-1)
}

/** Of the two ends of a mismatch, the one that was edited last is the culprit. */
function withSuspectsChange(context: HealthContext, instance: PlacedInstance, fault: Fault): Fault | undefined {
  const [found] = (fault.suspects ?? [])
    .flatMap((suspect, index) => {
      const reader = readerOf(context, instance, suspect)
      const wanted = index === 0 ? fault.wanted : undefined
      if (!reader) return []
      const steps = fault.isSound
        ? triedSteps(reader, suspect, fault.isSound)
        : breakingSteps(stepsOf(reader, suspect), runsOf(context, reader), suspect, wanted)
      const last = steps.at(-1)
      return last ? { suspect, reader, steps, time: last.time } : []
    })
    .sort((a, b) => b.time - a.time)
  if (!found) return undefined
  const { suspect, reader, steps } = found
  const change = changeOf(context, reader, steps, fault)
  const until = Math.max(steps[0]?.time ?? 0, Math.min(fault.since, runsOf(context, instance).at(-1)?.until ?? 0))
  // The evidence names only the file, and any of these edits, or none, may be the cause.
  const isProven = fault.isSound ?? (!fault.checked && (steps.length === 1 || isOneField(steps)))
  if (!isProven) return withOwnChange(context, instance, fault, steps) ?? { ...fault, history: nearby(until, change) }
  return {
    ...fault,
    suspects: [suspect, ...(fault.suspects ?? []).filter((each) => each !== suspect)],
    // That the runtime ran does not show that a file which it reads for each pod worked.
    history: fault.reread ? { change } : { worked: true, until, change },
  }
}

const nearby = (until: number, change: Change): History => ({
  worked: true,
  until,
  nearby: { ...change, undo: undefined },
})

const isOneField = (steps: readonly Step[]): boolean =>
  new Set(steps.flatMap(fieldsOf).map(({ path }) => path)).size === 1

/** Whether the fault names what a step changed: a field, or a word that came or went. */
function isNamedIn({ error, quote, suspects = [], values = [], wanted }: Fault, step: Step): boolean {
  const blamed = suspects.flatMap(({ target, field, value }) => [isNodeFile(target) ? target.path : '', field, value])
  const named = [error ?? quote?.error, wanted, ...values, ...blamed].join(' ')
  return fieldsOf(step).some(
    ({ path, before = '', after = '' }) =>
      namesChange(named, before, after) || named.includes(path.replace(/^.*\.|\[\d+\]$/g, '')),
  )
}

/** The instance worked until it restarted with an edited file. An edit is the cause only if the fault names it. */
function withOwnChange(
  context: HealthContext,
  instance: PlacedInstance,
  fault: Fault,
  given?: readonly Step[],
): Fault | undefined {
  const run = runsOf(context, instance).at(-1)
  const culprit = fault.suspects?.[0]?.target
  if (!run || !(fault.checked ?? culprit) || run.startedAt === runningProcess(instance)?.startedAt) return undefined
  const steps =
    given ??
    withoutUndone(
      sourcesOf(context.cluster, instance)
        .flatMap(({ target }) => (isNodeFile(target) ? stepsAt(instance, target.path) : []))
        .filter(({ time }) => time >= run.startedAt)
        .sort((a, b) => a.time - b.time),
    ).filter(({ time }) => time <= run.until)
  if (steps.length === 0) return undefined
  const named = steps.filter((step) => isNamedIn(fault, step))
  const inCulprit = steps.filter(({ path }) => culprit && isNodeFile(culprit) && path === culprit.path)
  // A setting that the fault misses is gone or misspelled, which no addition does.
  const removing = inCulprit.filter((step) => fieldsOf(step).some(({ before }) => before !== undefined))
  const proven = [named, removing].find(({ length }) => length === 1)
  if (!proven) return { ...fault, history: nearby(run.until, changeOf(context, instance, steps, fault)) }
  const change = changeOf(context, instance, proven, fault)
  const history = { worked: true, until: run.until, change } as const
  const [only, another] = change.fields
  if (culprit || !only || another) return { ...fault, history }
  return {
    ...withCause(
      fault,
      prose`${code(only.path)} was changed in ${titleOf(change)}, and the component has not worked since then.`,
    ),
    suspects: [{ target: change.target, field: only.path, value: only.after }],
    history,
  }
}

/** The window fills in the history of API objects. */
export function withHistory(context: HealthContext, instance: Instance, fault: Fault): Fault {
  const [culprit] = fault.suspects ?? []
  if (!isPlaced(instance) || fault.forbiddenUser || (culprit && !isNodeFile(culprit.target))) return fault
  const changed = withSuspectsChange(context, instance, fault) ?? withOwnChange(context, instance, fault)
  if (changed) return changed
  if (instance.component === 'dns' || fault.reread) return fault
  const run = runsOf(context, instance).findLast(({ startedAt }) => startedAt < fault.since)
  const { recordsSince, isNew } = context.cluster
  const history: History = run
    ? { worked: true, until: Math.min(run.until, fault.since) }
    : { worked: false, since: isNew ? undefined : recordsSince }
  return { ...fault, history }
}
