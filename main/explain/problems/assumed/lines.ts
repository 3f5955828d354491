/** Problems' Assumed list. */
import { assumptionKinds, type Assumption } from '../../../api/machinery/assumption.ts'
import type { Problem } from '../../diagnosis/problems.ts'
import { maskOf } from '../../diagnosis/secret-masking.ts'
import type { Snapshot } from '../../diagnosis/snapshot.ts'
import { groupBy } from '../../objects/group-by.ts'
import { keyOf } from '../../objects/object.ts'
import { counted } from '../../../text/number.ts'
import { callAssumptions } from './of-calls.ts'
import { podAssumptions, recordsOf } from './of-pods.ts'
import { capitalized } from '../../../../preload/contract/letter-case.ts'

/** Released: `AssumedEntry` in main/lab/library-types.d.ts documents each field. */
export interface AssumedEntry {
  readonly object: Assumption['object']
  readonly field?: string
  readonly text: string
  readonly onRealCluster?: string
  readonly assumptions: readonly Assumption[]
}

export const mayBeMistake = ({ kind }: Assumption): boolean => assumptionKinds[kind].otherwise !== undefined

export const assumptionText = ({ kind, detail }: Assumption): string => assumptionKinds[kind].text(detail, 'it')

/** Without its registry and digest, which the inspector shows. */
const imageName = ({ image }: Assumption): string => image.replace(/^[^/]*[.:][^/]*\/|@.*/g, '')

export const placeholderSentence = (record: Assumption): string =>
  `${imageName(record)} runs as a placeholder, so ${assumptionText(record)}.`

/** Follows the field of an entry that has one. */
export function originText({ assumptions: [first, ...others] }: AssumedEntry): string {
  return `${others.length > 0 ? `and ${others.length} more ` : ''}(${imageName(first!)})`
}

function ownEntry(assumptions: readonly Assumption[]): AssumedEntry {
  const [first] = assumptions as [Assumption]
  const { text, otherwise } = assumptionKinds[first.kind]
  return {
    object: first.object,
    field: first.field,
    text: `${capitalized(text(first.detail, 'the placeholder'))}.`,
    onRealCluster: `On a real cluster, ${otherwise}.`,
    assumptions,
  }
}

const namedMax = 6

function foldedEntry(assumptions: readonly Assumption[]): AssumedEntry {
  const [{ object, usedBy = object }] = assumptions as [Assumption]
  const set = assumptions.filter(({ kind }) => kind !== 'unset')
  const names = [...new Set(set.map((each) => (each.usedBy ? each.object.kind : each.field.replace(/.*\./, ''))))]
  const more = names.length > namedMax ? ` and ${names.length - namedMax} more` : ''
  return { object: usedBy, text: `Not checked: ${names.slice(0, namedMax).join(', ')}${more}.`, assumptions }
}

/** What an entry holds, with the fields of one object and excuse together. */
export function detailsOf({
  assumptions,
}: AssumedEntry): { object: Assumption['object']; fields: string; text: string }[] {
  const parentOf = ({ field }: Assumption): string => /^.*ontainers\[\d+\]\.|^(?:\w+\.)*spec\./.exec(field)?.[0] ?? ''
  const groups = groupBy(assumptions, (each) => [`${keyOf(each.object)} ${parentOf(each)} ${assumptionText(each)}`])
  return [...groups.values()].map(([first, ...others]) => ({
    object: first!.object,
    fields: [first!.field, ...others.map((each) => each.field.slice(parentOf(each).length))].join(', '),
    text: first!.kind === 'image' ? `${first!.image} does not run` : assumptionText(first!),
  }))
}

function assumptionsOf(snapshot: Snapshot, problems: readonly Problem[]): Assumption[] {
  // Replicas with the same records have the same assumptions.
  const alike = groupBy(snapshot.list('Pod'), (pod) => {
    const { ownerReferences, uid, labels, deletionTimestamp } = pod.metadata
    const records = recordsOf(pod, snapshot).map(({ kind, container, detail }) => [kind, container, detail])
    return deletionTimestamp
      ? []
      : [[ownerReferences?.[0]?.uid ?? uid, labels?.['controller-revision-hash'], records].join()]
  })
  const ofPods = [...alike.values()].flatMap(([pod]) => podAssumptions(pod!, snapshot))
  if (ofPods.length === 0) return []
  const reported = new Set(
    problems.flatMap(({ diagnosis: { suspects: [first] = [] } }) =>
      first && 'kind' in first.target ? `${keyOf(first.target)} ${first.field}` : [],
    ),
  )
  const ofCalls = callAssumptions(snapshot).filter(({ object, field }) => !reported.has(`${keyOf(object)} ${field}`))
  const mask = maskOf(snapshot)
  const all = [...ofPods, ...ofCalls, ...problems.flatMap(({ diagnosis }) => diagnosis.assumption ?? [])]
  const unique = new Map(all.map((each) => [JSON.stringify(each), each]))
  return [...unique.values()].map((each) => ({ ...each, detail: mask(each.detail) }))
}

/** An entry for each assumption that a mistake would explain too, then one for each workload. */
export function assumedEntries(snapshot: Snapshot, problems: readonly Problem[]): AssumedEntry[] {
  if (!snapshot.sources.lab() || snapshot.sources.hidesDiagnoses()) return []
  const all = assumptionsOf(snapshot, problems)
  const own = groupBy(all.filter(mayBeMistake), ({ kind, object, image, detail }) => [
    `${object.namespace} ${kind} ${image} ${detail}`,
  ])
  const folded = groupBy(
    all.filter((each) => !mayBeMistake(each)),
    (each) => [keyOf(each.usedBy ?? each.object)],
  )
  const sorted = (groups: ReadonlyMap<string, Assumption[]>): Assumption[][] =>
    [...groups.keys()].sort().map((key) => groups.get(key)!)
  return [...sorted(own).map(ownEntry), ...sorted(folded).map(foldedEntry)]
}

/** The containers that are placeholders. Replicas count once. */
export const placeholderCount = (entries: readonly AssumedEntry[]): number =>
  entries.flatMap(({ assumptions }) => assumptions).filter(({ kind }) => kind === 'image').length

/** Undefined if nothing was assumed. */
export function assumedSummary(entries: readonly AssumedEntry[]): string | undefined {
  const doubtful = entries.filter(({ onRealCluster }) => onRealCluster).length
  const count = placeholderCount(entries)
  const placeholders = `${counted(count, 'placeholder')}${count > 0 ? ' could not be checked' : ''}`
  if (entries.length === 0) return undefined
  return doubtful > 0
    ? `${placeholders}, and ${counted(doubtful, 'assumption')} may hide a mistake.`
    : `${placeholders}.`
}
