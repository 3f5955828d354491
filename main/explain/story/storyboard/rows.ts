/** Chooses a picture's rows. Like things fold into one row with a count, and a failing one stays. */
import { capitalized } from '../../../../preload/contract/letter-case.ts'
import type { BoardRow, BoardState, Texts } from '../../../../preload/contract/storyboard.ts'
import type { ObjectKey } from '../../../../preload/contract/topics/object-key.ts'
import { kindOfKey, nameOfKey } from '../../../api/machinery/component-record.ts'
import { groupBy } from '../../objects/group-by.ts'
import { briefOf } from '../../objects/kinds.ts'
import type { ApiObject } from '../../objects/object.ts'
import { shortKind } from '../../objects/short-kind.ts'
import { plural } from '../../../text/plural.ts'
import { objectChanges, serviceChanges, statesOf, tally, type Change, type Version } from './states.ts'

/** An object that may get a row. */
export interface Thing {
  readonly key: ObjectKey
  /** Another of the things. */
  readonly owner?: ObjectKey | undefined
  readonly isFailing?: boolean | undefined
  /** When something that the picture points at was done to it. Such a thing folds last. */
  readonly pointedAt?: readonly number[] | undefined
}

export interface VersionSource {
  /** Within the picture's time. It is asked only for the things that are drawn. */
  versionsOf(key: ObjectKey): readonly Version[]
  /** Of each EndpointSlice of a Service. */
  slicesOf(service: ObjectKey): readonly (readonly Version[])[]
}

export interface Rows {
  readonly rows: readonly BoardRow[]
  /** The key of the row that stands for each thing. */
  readonly rowKeys: ReadonlyMap<ObjectKey, string>
  /** Whether a thing's own versions are in its row. */
  isRead(key: ObjectKey): boolean
}

/** More do not fit a laptop's window, so like objects fold into a row with a count. */
export const rowsMax = 12
/** The states of more things are not read one by one. An owner's status counts its own, so it takes over sooner. */
const talliedMax = { owned: 40, unowned: 200 }

/** One thing, or several that are folded. */
interface Line {
  readonly things: readonly Thing[]
  /** What these own, and has no row. */
  readonly hidden: readonly Thing[]
  readonly owner: Thing | undefined
  readonly isRest: boolean
}

interface Detail {
  /** Of like things under one owner, and of like things without one. */
  readonly owned: number
  readonly unowned: number
  /** Only those that fail or are pointed at keep a row under an owner. */
  readonly isSparse?: true
  /** Things of different kinds fold too. */
  readonly mixes?: true
}

const talliedOf = ({ owner }: Line): number => talliedMax[owner ? 'owned' : 'unowned']

const details: readonly Detail[] = [
  { owned: 6, unowned: 6 },
  { owned: 4, unowned: 6 },
  { owned: 3, unowned: 4 },
  { owned: 2, unowned: 3 },
  { owned: 2, unowned: 3, isSparse: true },
  { owned: 1, unowned: 1, isSparse: true },
  { owned: 1, unowned: 5, isSparse: true, mixes: true },
  { owned: 1, unowned: 3, isSparse: true, mixes: true },
]

/** Who owns whom, which is the same at each level of detail. */
interface Tree {
  readonly children: ReadonlyMap<string, readonly Thing[]>
  readonly below: (thing: Thing) => readonly Thing[]
  readonly weightOf: (thing: Thing) => number
}

function treeOf(things: readonly Thing[]): Tree {
  const children = groupBy(things, ({ owner }) => [owner ?? ''])
  const below = (thing: Thing): Thing[] => children.get(thing.key)?.flatMap((each) => [each, ...below(each)]) ?? []
  const weigh = ({ isFailing, pointedAt }: Thing): number => (isFailing ? 2 : 0) + (pointedAt?.length ? 1 : 0)
  const weightOf = (thing: Thing): number =>
    children.get(thing.key)?.reduce((most, each) => Math.max(most, weightOf(each)), weigh(thing)) ?? weigh(thing)
  return { children, below, weightOf }
}

function linesOf({ children, below, weightOf }: Tree, { owned, unowned, isSparse, mixes }: Detail): Line[] {
  function linesUnder(owner: Thing | undefined): Line[] {
    const all = (children.get(owner?.key ?? '') ?? []).filter((each) => !owner || !isSparse || weightOf(each) > 0)
    const limit = owner ? owned : unowned
    const groups = groupBy(all, ({ key }) => [mixes && !owner ? '' : kindOfKey(key)])
    const rests = new Map<Thing, Thing[]>()
    for (const group of groups.values()) {
      const ranked = group.filter((each) => weightOf(each) > 0).sort((a, b) => weightOf(b) - weightOf(a))
      const kept = ranked.slice(0, Math.max(1, limit - 1))
      const rest = group.filter((each) => !kept.includes(each))
      if (group.length > limit && rest.length > 1) for (const each of rest) rests.set(each, rest)
    }
    return all.flatMap((thing): Line[] => {
      const rest = rests.get(thing)
      if (rest && thing !== rest.at(-1)) return []
      const isRest =
        rest !== undefined && all.some((each) => !rests.has(each) && kindOfKey(each.key) === kindOfKey(thing.key))
      if (rest) return [{ things: rest, hidden: rest.flatMap(below), owner, isRest }]
      const hidden = isSparse ? (children.get(thing.key) ?? []).filter((each) => weightOf(each) === 0) : []
      return [
        { things: [thing], hidden: hidden.flatMap((each) => [each, ...below(each)]), owner, isRest },
        ...linesUnder(thing),
      ]
    })
  }
  return linesUnder(undefined)
}

function labelsOf({ things, owner, isRest }: Line): Texts {
  const kinds = new Set(things.map(({ key }) => kindOfKey(key)))
  const [kind = ''] = kinds
  const short = capitalized(shortKind(kind))
  if (things.length > 1) {
    const nouns = kinds.size > 1 ? ['objects'] : [plural(shortKind(kind)), 'objects']
    return nouns.map((noun) => `${things.length}${isRest || kinds.size > 1 ? ' more' : ''} ${noun}`)
  }
  const name = nameOfKey(things[0]!.key)
  const stem = owner && nameOfKey(owner.key)
  const tail = stem && name.startsWith(`${stem}-`) && name.length > 12 ? `…${name.slice(name.lastIndexOf('-'))}` : name
  const starts = [18, 14].filter((length) => length < name.length).map((length) => `${short} ${name.slice(0, length)}…`)
  const ends = [14, 9, 5].filter((length) => length < name.length).map((length) => `${short} …${name.slice(-length)}`)
  return [
    ...new Set([...(owner ? [] : [`${short} ${name}`]), `${short} ${tail}`, ...(owner ? [] : starts), ...ends, short]),
  ]
}

const templateOf = ({ metadata: { labels } }: ApiObject): string | undefined =>
  labels?.['pod-template-hash'] ?? labels?.['controller-revision-hash']

/** `things` are in the order in which they should stand. `room` is the number of rows that they may take. */
export function rowsOf(things: readonly Thing[], source: VersionSource, room = rowsMax): Rows {
  let lines: Line[] = []
  const tree = treeOf(things)
  for (const detail of details) if ((lines = linesOf(tree, detail)).length <= room) break
  const byKey = new Map(things.map((thing) => [thing.key, thing]))
  const rootOf = (thing: Thing): Thing => (thing.owner ? rootOf(byKey.get(thing.owner)!) : thing)
  const read = new Map(
    lines
      .flatMap((line) => (line.things.length > talliedOf(line) ? line.things.slice(-1) : line.things))
      .map((thing) => [thing, source.versionsOf(thing.key)]),
  )

  // Each workload's newest template is the one that appeared last.
  const newest = new Map<Thing, { readonly template: string; readonly time: number }>()
  for (const [thing, versions] of read)
    for (const [index, { time, object }] of versions.entries()) {
      const template = object?.kind === 'Pod' && !versions[index - 1]?.object ? templateOf(object) : undefined
      if (template && time !== undefined && time > (newest.get(rootOf(thing))?.time ?? -1))
        newest.set(rootOf(thing), { template, time })
    }

  function changesOf(thing: Thing): Change[] {
    const versions = read.get(thing)!
    if (kindOfKey(thing.key) === 'Service') return serviceChanges(versions, source.slicesOf(thing.key))
    const template = newest.get(rootOf(thing))?.template
    return objectChanges(versions).map(({ time, status }, index) => {
      const own = status?.tone === 'good' && template && templateOf(versions[index]!.object!)
      return { time, status: own && own !== template ? { ...status, tone: 'old' } : status }
    })
  }

  function statesOfLine(line: Line): BoardState[] {
    const { things: own, owner } = line
    const kept = own.flatMap(({ pointedAt = [] }) => pointedAt)
    if (own.length === 1) return statesOf(changesOf(own[0]!), kept)
    if (own.length <= talliedOf(line)) return statesOf(tally(own.map(changesOf)), kept)
    if (!owner) return [{ tone: 'plain', texts: ['too many to follow', '…'] }]
    const counts = read.get(owner)!.map(({ time, object }) => ({
      time,
      status: object && briefOf(object),
    }))
    return statesOf(counts, kept)
  }

  /** A Deployment's ReplicaSets are known by their age. */
  function ageOf(thing: Thing): string | undefined {
    const revisionOf = (each: Thing): number =>
      Number(read.get(each)?.at(-1)?.object?.metadata.annotations?.['deployment.kubernetes.io/revision'] ?? 0)
    const siblings = thing.owner ? [...read.keys()].filter(({ owner }) => owner === thing.owner) : []
    if (siblings.length !== 2 || !siblings.every(revisionOf)) return undefined
    const isNew = (each: Thing): boolean => read.get(each)![0]?.time !== undefined
    if (siblings.filter(isNew).length === 1) return isNew(thing) ? 'new' : 'old'
    return siblings.some((each) => revisionOf(each) > revisionOf(thing)) ? 'previous' : 'current'
  }

  const rowKeys = new Map<ObjectKey, string>()
  const rows = lines.map((line): BoardRow => {
    const [first] = line.things as [Thing]
    const isOne = line.things.length === 1
    const key = isOne ? first.key : `${line.owner?.key ?? ''} ${kindOfKey(first.key)}`
    for (const thing of [...line.things, ...line.hidden]) rowKeys.set(thing.key, key)
    const apiVersion = isOne ? read.get(first)!.find(({ object }) => object)?.object?.apiVersion : undefined
    const object = apiVersion === undefined ? undefined : { key: first.key, apiVersion }
    const isChild = line.owner !== undefined && kindOfKey(first.key) === 'Pod'
    const age = isOne ? ageOf(first) : undefined
    const labels = age ? [`ReplicaSet, ${age}`] : labelsOf(line)
    return { key, object, labels, isChild, states: statesOfLine(line) }
  })
  return { rows, rowKeys, isRead: (key) => read.has(byKey.get(key)!) }
}
