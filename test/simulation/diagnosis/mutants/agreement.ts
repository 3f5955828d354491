/** Asks every view about every fault, and compares the finding that it shows with the entry in Problems. */
import type { Cluster } from '../../../../main/cluster/cluster.ts'
import { shownFinding } from '../../../../main/explain/diagnosis/brief.ts'
import { findProblems, type Member, type Problem } from '../../../../main/explain/diagnosis/problems.ts'
import { keyOf, referenceTo } from '../../../../main/explain/objects/object.ts'
import type { ShownFinding } from '../../../../preload/contract/finding.ts'
import { readLabSnapshot } from '../read-snapshot.ts'
import { callViews } from './views/call-views.ts'
import { commandViews } from './views/command-views.ts'
import { objectViews } from './views/object-views.ts'
import type { Fault, View } from './views/view.ts'

export const views: readonly View[] = [...objectViews, ...callViews, ...commandViews]

/** What one view shows of one fault, beside the entry in Problems. */
export interface Comparison {
  readonly view: string
  /** `excused` is a silence that the view lists with its reason. */
  readonly result: 'agrees' | 'differs' | 'silent' | 'excused'
  readonly shown: ShownFinding | undefined
  readonly text: string
}

export const isFailure = ({ result }: Comparison): boolean => result === 'differs' || result === 'silent'

function factsOf({ code, warning, culprit }: ShownFinding): string {
  const { target, field = '' } = culprit ?? {}
  const name = target && ('kind' in target ? keyOf(target) : `${target.machine}:${target.path}`)
  return `${warning ? 'warning' : 'error'} ${code} ${name ?? 'no culprit'} ${field}`.trim()
}

const subjectOf = ({ object, call }: Pick<Member, 'object' | 'call'>): string =>
  call ? `call ${call.id}` : keyOf(referenceTo(object))

/** The faults by their subject. A pod can be in several entries, such as one for each of its calls. */
async function faultsOf(cluster: Cluster): Promise<Map<string, Fault[]>> {
  const snapshot = await readLabSnapshot({ cluster })
  const problems: readonly Problem[] = findProblems(snapshot)
  const faults = new Map<string, Fault[]>()
  for (const { diagnosis: entry, members } of problems)
    for (const { object, call } of members) {
      const subject = subjectOf({ object, ...(call && { call }) })
      faults.set(subject, [...(faults.get(subject) ?? []), { cluster, snapshot, problems, object, call, entry }])
    }
  // An object that has only warnings of its own shows the error of which it is the culprit.
  for (const { diagnosis: entry, culprit } of problems) {
    const own = culprit && faults.get(subjectOf({ object: culprit }))
    if (!entry.warning && own?.every((each) => each.entry.warning || each.isCulprit))
      own.push({ ...own[0], entry, isCulprit: true })
  }
  return faults
}

function compare(view: View, shown: ShownFinding | undefined, faults: readonly Fault[]): Comparison {
  const [fault] = faults
  const entries = faults.map(({ entry }) => shownFinding(entry))
  const about = `${subjectOf(fault)}. Problems: ${factsOf(entries[0])}: ${entries[0].sentence}`
  if (!shown) {
    const silence = view.silences?.find((each) => each.applies(fault))
    return { view: view.name, result: silence ? 'excused' : 'silent', shown, text: silence?.reason ?? about }
  }
  const agrees = entries.some((entry) => factsOf(entry) === factsOf(shown))
  const text = `${about} The view: ${factsOf(shown)}: ${shown.sentence}`
  return { view: view.name, result: agrees ? 'agrees' : 'differs', shown, text }
}

/** Replicas fail alike, so each view is asked about one object of each kind in an entry. */
function samplesFor(view: View, faults: ReadonlyMap<string, readonly Fault[]>): string[] {
  const samples = new Map<unknown, Map<string, string>>()
  for (const [subject, [fault]] of faults) {
    if (!view.covers(fault)) continue
    const byKind = samples.get(fault.entry) ?? new Map<string, string>()
    samples.set(fault.entry, byKind.set(fault.call?.failure.type ?? fault.object.kind, subject))
  }
  return [...samples.values()].flatMap((byKind) => [...byKind.values()])
}

/** Some views run commands, so the clock moves on, and their calls become evidence. */
export async function compareViews(cluster: Cluster, asked: readonly View[] = views): Promise<Comparison[]> {
  const comparisons: Comparison[] = []
  let faults = await faultsOf(cluster)
  for (const view of asked)
    for (const subject of samplesFor(view, faults)) {
      const fault = faults.get(subject)?.[0]
      if (!fault || !view.covers(fault)) continue
      const askedAt = cluster.kernel.now()
      const shown = await view.ask(fault)
      if (cluster.kernel.now() !== askedAt) faults = await faultsOf(cluster)
      // A fault that has ended in the meantime has no entry to compare with.
      const now = faults.get(subject)
      if (now) comparisons.push(compare(view, shown, now))
    }
  return comparisons
}

/** A line for the summary, followed by each disagreement and each reason for a silence. */
export function agreementLines(comparisons: readonly Comparison[]): string[] {
  const counts = views.map(({ name }) => {
    const own = comparisons.filter(({ view, result }) => view === name && result !== 'excused')
    return `${name} ${own.filter((each) => !isFailure(each)).length}/${own.length}`
  })
  const others = comparisons
    .filter(({ result }) => result !== 'agrees')
    .map(({ view, result, text }) => `  ${view}, ${result}: ${text}`)
  const counted = [...new Set(others)].map((line) => `${line} (${others.filter((each) => each === line).length})`)
  return [`The same code, culprit and severity as Problems: ${counts.join(', ')}`, ...counted]
}
