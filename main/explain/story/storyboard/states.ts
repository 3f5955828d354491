/** Turns an object's versions into the states of its row. */
import type { BoardState, Texts } from '../../../../preload/contract/storyboard.ts'
import { readyBrief } from '../../../api/kinds/apps/replicas-health.ts'
import type { Brief } from '../../../api/kinds/kind.ts'
import { kindFor } from '../../../api/kinds/registry.ts'
import { changesOf, sideTexts } from '../../objects/change-words.ts'
import { fieldAt } from '../../objects/field-path.ts'
import { briefOf } from '../../objects/kinds.ts'
import { groupOf, type ApiObject } from '../../objects/object.ts'
import { isLasting } from './drawing.ts'
import { endpointsBrief, readyEndpoints } from './endpoints.ts'

export type Status = Pick<BoardState, 'texts' | 'tone'> & Pick<Brief, 'count'>

/** Oldest first. The first has no time if it is older than the picture. */
export interface Version {
  readonly time: number | undefined
  /** Undefined once it is deleted. */
  readonly object: ApiObject | undefined
}

/** A status from `time` on. Without one, the row is empty. */
export interface Change {
  readonly time: number | undefined
  readonly status: Status | undefined
}

/** In a row with more, a run of short states is drawn as one. */
const statesMax = 7

/** What users edit. Where the cluster writes the rest of the spec, the status says the same. */
function contentOf({ apiVersion, kind, metadata: { labels = {} }, status: _status, ...rest }: ApiObject): object {
  const fields = kindFor(groupOf(apiVersion), kind)?.editedFields
  if (!fields) return { metadata: { labels }, ...rest }
  return { metadata: { labels }, spec: Object.fromEntries(fields.map((key) => [key, fieldAt(rest, ['spec', key])])) }
}

/** A pod's node, or a node's cloud instance. The write that sets it also copies labels such as the region. */
const placeOf = ({ spec }: ApiObject): unknown => fieldAt(spec, ['nodeName']) ?? fieldAt(spec, ['providerID'])

/** For each version, the value of the field that was edited last, or that will be edited first. */
function editTexts(versions: readonly Version[]): (Texts | undefined)[] {
  const texts: (Texts | undefined)[] = []
  for (const [index, { object }] of versions.entries()) {
    const before = versions[index - 1]?.object
    const isSame = object && before && before.metadata.uid === object.metadata.uid
    const changes = isSame && placeOf(before) === placeOf(object) ? changesOf(contentOf(before), contentOf(object)) : []
    // A label's change often only accompanies one of the spec.
    const own = changes.filter(({ path }) => !path.includes('labels'))
    const [first, second] = (own.length > 0 ? own : changes)
      .slice(0, 2)
      .map((change) => sideTexts(change, object!.kind))
    const both = (side: 'before' | 'after'): Texts => [
      ...(second ? [`${first![side][0]}, ${second[side][0]}`] : []),
      ...first![side],
    ]
    const sides = first && { before: both('before'), after: both('after') }
    if (sides && !texts[index - 1]) texts.fill(sides.before)
    texts.push(sides?.after ?? (isSame ? texts[index - 1] : undefined))
  }
  return texts
}

/** What a new workload is to run. */
function wishOf(object: ApiObject): Texts | undefined {
  const image = fieldAt(object, ['spec', 'template', 'spec', 'containers', 0, 'image'])
  const replicas = fieldAt(object, ['spec', 'replicas'])
  if (typeof replicas !== 'number' || typeof image !== 'string') return undefined
  return [
    ...(object.metadata.ownerReferences ? [] : [`wants ${replicas} of ${image}`]),
    `wants ${replicas}`,
    String(replicas),
  ]
}

const joined = (a: Texts, b: Texts): Texts => [`${a[0]}, ${b[0]}`, `${a.at(-1)}, ${b[0]}`, a.at(-1)!]

/** A workload's row shows what is wanted of it, if that changes. Its pods show how far it has got. */
export function objectChanges(versions: readonly Version[]): Change[] {
  const edits = editTexts(versions)
  const isNew = versions[0]?.time !== undefined
  return versions.map(({ time, object }, index) => {
    if (!object) return { time, status: undefined }
    const own = briefOf(object)
    const edit = edits[index] ?? (isNew ? wishOf(object) : undefined)
    if (!edit) return { time, status: own ?? { tone: 'plain', texts: [isNew ? 'created' : 'exists'] } }
    const isAlone = !own || own.count !== undefined
    return {
      time,
      status: isAlone
        ? { tone: 'plain', texts: edit, count: own?.count }
        : {
            ...own,
            texts: own.tone === 'failed' ? [`${edit[0]}, ${own.texts[0]}`, ...own.texts] : joined(edit, own.texts),
          },
    }
  })
}

const timeOf = ({ time }: Pick<Change, 'time'>): number => time ?? -Infinity

/** Combines several histories into one, by what each of them last said. */
export function combined<T extends Pick<Change, 'time'>>(
  histories: readonly (readonly T[])[],
  statusOfAll: (latest: readonly (T | undefined)[]) => Status | undefined,
): Change[] {
  const latest: (T | undefined)[] = histories.map(() => undefined)
  const all = histories.flatMap((history, index) => history.map((entry) => ({ entry, index })))
  return all
    .sort((a, b) => (a.entry.time === b.entry.time ? 0 : timeOf(a.entry) - timeOf(b.entry)))
    .map(({ entry, index }) => {
      latest[index] = entry
      return { time: entry.time, status: statusOfAll(latest) }
    })
}

/** A Service's row has the ready endpoints of its EndpointSlices. */
export function serviceChanges(versions: readonly Version[], slices: readonly (readonly Version[])[]): Change[] {
  const edits = editTexts(versions)
  const changes = combined([versions, ...slices], ([own, ...others]) => {
    if (!own?.object) return undefined
    if (own.object.metadata.deletionTimestamp) return briefOf(own.object)
    const edit = edits[versions.indexOf(own)]
    // A Service that selects pods has no endpoints once its last slice is deleted.
    const selects = fieldAt(own.object, ['spec', 'selector']) !== undefined && edit === undefined
    const hasSlices = others.some((slice) => slice && (slice.object || selects))
    if (!hasSlices) return { tone: 'plain', texts: edit ?? [own.time === undefined ? 'exists' : 'created'] }
    const endpoints = endpointsBrief(new Set(others.flatMap((slice) => readyEndpoints(slice?.object))).size)
    return edit ? { ...endpoints, texts: joined(edit, endpoints.texts) } : endpoints
  })
  // A new Service is empty at first, which is no fault.
  const hasEndpoints = ({ time }: Change): boolean =>
    slices.some((slice) => slice.some((each) => each.time === time && readyEndpoints(each.object).length > 0))
  const filled = versions[0]?.time === undefined ? -1 : changes.findIndex(hasEndpoints)
  return changes.map(({ time, status }, index) => ({
    time,
    status: status && index < filled ? { ...status, tone: 'pending' } : status,
  }))
}

/** Several objects' counts as one, if they all count the same thing. */
function sumOf(statuses: readonly Status[]): Texts | undefined {
  const [first, ...others] = statuses.map(({ count }) => count)
  if (!first || others.some((count) => count?.unit !== first.unit)) return undefined
  const sum = (part: 'has' | 'wants'): number => statuses.reduce((all, { count }) => all + count![part], 0)
  return (first.unit === 'ready' ? readyBrief(sum('has'), sum('wants')) : endpointsBrief(sum('has'))).texts
}

/** How many of several like objects are in each state. */
export function tally(histories: readonly (readonly Change[])[]): Change[] {
  return combined(histories, (latest) => {
    const statuses = latest.flatMap((each) => each?.status ?? [])
    const counts = new Map<string, number>()
    for (const { texts } of statuses) {
      const text = texts.findLast((each) => /[a-z]/i.test(each)) ?? texts[0]!
      counts.set(text, (counts.get(text) ?? 0) + 1)
    }
    if (counts.size === 0) return undefined
    const failing = statuses.filter((each) => each.tone === 'failed').length
    const tone = failing > 0 ? 'failed' : counts.size === 1 ? statuses[0]!.tone : 'plain'
    const sum = failing > 0 ? undefined : sumOf(statuses)
    if (sum) return { tone, texts: sum }
    const parts = [...counts].map(([text, count]) => (/\d/.test(text) ? `${count} × ${text}` : `${count} ${text}`))
    const all = statuses.length
    const brief = failing > 0 ? [`${failing} of ${all} failing`, `${failing} failing`] : [`${all} in all`, `${all}`]
    return { tone, texts: [...(parts.length <= 3 ? [parts.join(', ')] : []), ...brief] }
  })
}

/**
 * Beyond seven states, a run of them is told as one. It ends at each of the `kept` times, and at the first of each kind
 * of state that fails or lasts.
 */
export function statesOf(changes: readonly Change[], kept: readonly number[] = []): BoardState[] {
  const distinct = changes
    .filter(({ time }, index) => index === changes.length - 1 || changes[index + 1]!.time !== time)
    .filter(({ status }, index, all) => index === 0 || status?.texts[0] !== all[index - 1]!.status?.texts[0])
  const states = distinct.flatMap(({ time, status }, index) =>
    status ? { from: time, until: distinct[index + 1]?.time, tone: status.tone, texts: status.texts } : [],
  )
  if (states.length <= statesMax) return states
  const kindOf = ({ texts }: BoardState): string => texts[0]!.replace(/\d+/g, '')
  const notable = states.filter((state) => state.tone === 'failed' || isLasting(state))
  const firsts = new Set<BoardState>(new Map(notable.toReversed().map((state) => [kindOf(state), state])).values())
  const isKept = (state: BoardState, index: number): boolean =>
    index === 0 || index === states.length - 1 || firsts.has(state) || kept.includes(state.from!)
  const runs: BoardState[][] = []
  for (const [index, state] of states.entries())
    if (isKept(state, index) || isKept(states[index - 1]!, index - 1)) runs.push([state])
    else runs.at(-1)!.push(state)
  return runs.map((run) => {
    const [first, last] = [run[0]!, run.at(-1)!]
    if (run.length === 1) return first
    const tone = run.some((state) => state.tone === 'failed') ? 'failed' : 'plain'
    const texts = [...new Set([0, -1].map((at) => `${first.texts.at(at)} … ${last.texts.at(at)}`)), '…']
    return { from: first.from, until: last.until, tone, texts }
  })
}
