/** Problems' Assumed list. */
import { assumptionKinds, assumptionText, isOfImitation, type Assumption } from '../../../api/machinery/assumption.ts'
import { proseList } from '../../../api/machinery/prose-list.ts'
import { recordsOf } from '../../diagnosis/placeholders.ts'
import type { Problem } from '../../diagnosis/problems.ts'
import { maskOf } from '../../diagnosis/secret-masking.ts'
import type { Snapshot } from '../../diagnosis/snapshot.ts'
import { groupBy } from '../../objects/group-by.ts'
import { keyOf } from '../../objects/object.ts'
import { counted } from '../../../text/number.ts'
import { callAssumptions } from './of-calls.ts'
import { podAssumptions } from './of-pods.ts'
import { asSentence } from '../../../../preload/contract/letter-case.ts'

/** Released: `AssumedEntry` in main/lab/library-types.d.ts documents each field. */
export interface AssumedEntry {
  readonly object: Assumption['object']
  readonly application?: string
  readonly field?: string
  readonly text: string
  readonly onRealCluster?: string
  readonly assumptions: readonly Assumption[]
}

export const mayBeMistake = ({ kind }: Assumption): boolean => assumptionKinds[kind].otherwise !== undefined

/** Shortens an image by its registry and digest, which the inspector shows. */
const imageName = ({ image }: Assumption): string => image.replace(/^[^/]*[.:][^/]*\/|@.*/g, '')

export const placeholderSentence = (record: Assumption): string =>
  `${imageName(record)} runs as a placeholder, so ${assumptionText(record)}.`

/** Names an entry's image, and counts its other fields. The text follows the entry's first field. */
export function originText({ assumptions: [first, ...others] }: AssumedEntry): string {
  return `${others.length > 0 ? `and ${others.length} more ` : ''}(${imageName(first!)})`
}

function ownEntry(assumptions: readonly Assumption[]): AssumedEntry {
  const [first] = assumptions as [Assumption]
  const { text, otherwise } = assumptionKinds[first.kind]
  return {
    object: first.object,
    field: first.field,
    text: asSentence(text(first.detail, 'the placeholder')),
    onRealCluster: `On a real cluster, ${otherwise}.`,
    assumptions,
  }
}

const namedMax = 6

const workloadIn = ({ object, usedBy = object }: Assumption): Assumption['object'] => usedBy
const listed = (names: readonly string[]): string => proseList([...new Set(names)], namedMax, 'and')

/** Names a workload's Helm release or the whole that it is part of. A namespace's other workloads are one application. */
function applicationOf(workload: Assumption['object'], snapshot: Snapshot): string {
  const { labels, annotations } = snapshot.find(workload)?.metadata ?? {}
  const name = annotations?.['meta.helm.sh/release-name'] ?? labels?.['app.kubernetes.io/part-of']
  return name ? `Application ${name} in ${workload.namespace}` : `Namespace ${workload.namespace}`
}

function placeholdersText(assumptions: readonly Assumption[], isAlone: boolean): string[] {
  const names = [...new Set(assumptions.filter(({ kind }) => kind === 'image').map(({ object }) => object.name))]
  const unchecked = assumptions
    .filter((each) => each.kind !== 'unset' && each.kind !== 'image' && !isOfImitation(each))
    .map((each) => (each.usedBy ? each.object.kind : each.field.replace(/.*\./, '')))
  const placeholders = isAlone
    ? 'It runs as a placeholder.'
    : `${names.length > 1 ? 'Placeholders' : 'Placeholder'}: ${listed(names)}.`
  return [
    ...(names.length > 0 ? [placeholders] : []),
    ...(unchecked.length > 0 ? [`Not checked: ${listed(unchecked)}.`] : []),
  ]
}

function foldedEntry(assumptions: readonly Assumption[], application: string): AssumedEntry {
  const object = workloadIn(assumptions[0]!)
  const isAlone = assumptions.every((each) => keyOf(workloadIn(each)) === keyOf(object))
  const labelled = groupBy(assumptions, ({ kind }) => (isOfImitation({ kind }) ? [assumptionKinds[kind].label!] : []))
  const gaps = [...labelled].map(([label, all]) => {
    const names = all.map((each) => {
      if (each.kind === 'tag') return imageName(each)
      return isAlone || each.kind === 'imitation' ? each.detail : `${each.detail} (${each.object.name})`
    })
    return `${label}: ${listed(names)}.`
  })
  const text = [...placeholdersText(assumptions, isAlone), ...gaps].join(' ')
  return { object, ...(!isAlone && { application }), text, assumptions }
}

/** Lists an entry's assumptions, and joins the fields that have the same object and the same text. */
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
  return [...unique.values()].map((each) => ({
    ...each,
    detail: mask(each.detail),
    ...(each.instead && { instead: mask(each.instead) }),
  }))
}

/** Lists an entry for each assumption that may hide a mistake, and then an entry for each application. */
export function assumedEntries(snapshot: Snapshot, problems: readonly Problem[]): AssumedEntry[] {
  if (!snapshot.sources.lab() || snapshot.sources.hidesDiagnoses()) return []
  const all = assumptionsOf(snapshot, problems)
  const own = groupBy(all.filter(mayBeMistake), ({ kind, object, image, detail }) => [
    `${object.namespace} ${kind} ${image} ${detail}`,
  ])
  const ordinary = all.filter((each) => !mayBeMistake(each))
  const byWorkload = groupBy(ordinary, (each) => [keyOf(workloadIn(each))])
  const sorted = <T>(groups: ReadonlyMap<string, T[]>): [string, T[]][] =>
    [...groups].sort(([a], [b]) => (a < b ? -1 : 1))
  const folded = groupBy(sorted(byWorkload), ([, [first]]) => [applicationOf(workloadIn(first!), snapshot)])
  return [
    ...sorted(own).map(([, each]) => ownEntry(each)),
    ...sorted(folded).map(([application, workloads]) =>
      foldedEntry(
        workloads.flatMap(([, each]) => each),
        application,
      ),
    ),
  ]
}

/** Counts the containers that are placeholders. Replicas count once. */
export const placeholderCount = (entries: readonly AssumedEntry[]): number =>
  entries.flatMap(({ assumptions }) => assumptions).filter(({ kind }) => kind === 'image').length

/** Sums up the entries in one sentence. Returns undefined if there is nothing to count. */
export function assumedSummary(entries: readonly AssumedEntry[]): string | undefined {
  const doubtful = entries.filter(({ onRealCluster }) => onRealCluster).length
  const count = placeholderCount(entries)
  const all = entries.flatMap(({ assumptions }) => assumptions)
  // A placeholder is counted once, whatever else is assumed of its image.
  const placeholders = new Set(all.flatMap(({ kind, image }) => (kind === 'image' ? image : [])))
  const gaps = all.filter((each) => isOfImitation(each) && !placeholders.has(each.image)).length
  const parts = [
    count > 0 && `${counted(count, 'placeholder')} could not be checked`,
    gaps > 0 && `${counted(gaps, 'limit')} of the simulation may change a result`,
    doubtful > 0 && `${counted(doubtful, 'assumption')} may hide a mistake`,
  ].filter(Boolean)
  return parts.length > 0
    ? `${[parts.slice(0, -1).join(', '), parts.at(-1)].filter(Boolean).join(', and ')}.`
    : undefined
}
