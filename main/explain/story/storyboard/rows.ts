/** Makes a picture's rows from objects and their versions. */
import type { BoardRow, BoardState, Texts } from '../../../../preload/contract/storyboard.ts'
import type { ObjectKey } from '../../../../preload/contract/topics/object-key.ts'
import { kindOfKey } from '../../../api/machinery/component-record.ts'
import { isMirrorPod } from '../../../api/machinery/pod.ts'
import { briefOf } from '../../objects/kinds.ts'
import type { ApiObject } from '../../objects/object.ts'
import { objectChanges } from './object-changes.ts'
import { rowGroupsOf, type RowCandidate, type RowGroup } from './row-groups.ts'
import { foldedLabels, objectLabels, replicaSetLabels } from './row-labels.ts'
import { serviceChanges } from './service-changes.ts'
import { statesOf, type Change, type Version } from './states.ts'
import { tally } from './tally.ts'

export interface VersionSource {
  /** Reads an object's versions within the picture's time. It is called only for the objects that are drawn. */
  versionsOf(key: ObjectKey): readonly Version[]
  /** Reads the versions of each EndpointSlice of a Service. */
  slicesOf(service: ObjectKey): readonly (readonly Version[])[]
}

export interface Rows {
  readonly rows: readonly BoardRow[]
  /** The key of the row that stands for each object. */
  readonly rowKeys: ReadonlyMap<ObjectKey, string>
  /** Tells whether an object's own versions were read for its row. */
  isRead(key: ObjectKey): boolean
}

/** More rows do not fit a laptop's window. */
export const rowsMax = 12
/** The most objects of a row that are read one by one. The limit is lower where an owner's status counts them. */
const talliedMax = { owned: 40, unowned: 200 }

/** What has been read about the drawn objects. */
interface DrawnObjects {
  readonly candidates: ReadonlyMap<ObjectKey, RowCandidate>
  readonly versions: ReadonlyMap<ObjectKey, readonly Version[]>
  /** By workload, the hash of the pod template that appeared last. */
  readonly newestTemplates: ReadonlyMap<ObjectKey, string>
  readonly slicesOf: VersionSource['slicesOf']
}

const isTallied = ({ members, owner }: RowGroup): boolean =>
  members.length <= (owner ? talliedMax.owned : talliedMax.unowned)

const templateOf = ({ metadata: { labels } }: ApiObject): string | undefined =>
  labels?.['pod-template-hash'] ?? labels?.['controller-revision-hash']

function topOwnerOf(key: ObjectKey, candidates: DrawnObjects['candidates']): ObjectKey {
  const { owner } = candidates.get(key)!
  return owner ? topOwnerOf(owner, candidates) : key
}

function newestTemplatesOf(
  versions: DrawnObjects['versions'],
  candidates: DrawnObjects['candidates'],
): DrawnObjects['newestTemplates'] {
  const newest = new Map<ObjectKey, { readonly template: string; readonly time: number }>()
  for (const [key, history] of versions) {
    const workload = topOwnerOf(key, candidates)
    for (const [index, { time, object }] of history.entries()) {
      const isNewPod = object?.kind === 'Pod' && time !== undefined && !history[index - 1]?.object
      const template = isNewPod && templateOf(object)
      if (template && time > (newest.get(workload)?.time ?? -1)) newest.set(workload, { template, time })
    }
  }
  return new Map([...newest].map(([workload, { template }]) => [workload, template]))
}

/** Makes one object's changes. A healthy pod of an earlier template gets the tone `old`. */
function changesOf(key: ObjectKey, drawn: DrawnObjects): Change[] {
  const versions = drawn.versions.get(key)!
  if (kindOfKey(key) === 'Service') return serviceChanges(versions, drawn.slicesOf(key))
  const newest = drawn.newestTemplates.get(topOwnerOf(key, drawn.candidates))
  return objectChanges(versions).map(({ time, status }, index) => {
    if (!newest || status?.tone !== 'good') return { time, status }
    const template = templateOf(versions[index]!.object!) ?? newest
    return { time, status: template === newest ? status : { ...status, tone: 'old' } }
  })
}

/** Makes a row's states: those of its one object, or else a tally, or else its owner's count. */
function statesOfGroup(group: RowGroup, drawn: DrawnObjects): BoardState[] {
  const { members, owner } = group
  const keptTimes = members.flatMap(({ pointedAt = [] }) => pointedAt)
  if (members.length === 1) return statesOf(changesOf(members[0]!.key, drawn), keptTimes)
  if (isTallied(group)) return statesOf(tally(members.map(({ key }) => changesOf(key, drawn))), keptTimes)
  if (!owner) return [{ tone: 'plain', texts: ['too many to show one by one', '…'] }]
  const counts = drawn.versions.get(owner.key)!.map(({ time, object }) => ({ time, status: object && briefOf(object) }))
  return statesOf(counts, keptTimes)
}

function labelsOf(group: RowGroup, { candidates, versions }: DrawnObjects): Texts {
  if (group.members.length > 1) return foldedLabels(group)
  const { key, owner } = group.members[0]!
  const siblings = [...versions.keys()].filter((other) => other !== key && candidates.get(other)!.owner === owner)
  const isOneOfTwo = owner !== undefined && siblings.length === 1
  const byAge = isOneOfTwo ? replicaSetLabels(versions.get(key)!, versions.get(siblings[0]!)!) : undefined
  const isStaticPod = versions.get(key)?.some(({ object }) => object && isMirrorPod(object))
  return byAge ?? objectLabels(key, owner, isStaticPod)
}

function rowKeyOf({ members, owner }: RowGroup): string {
  const { key } = members[0]!
  return members.length === 1 ? key : `${owner?.key ?? ''} ${kindOfKey(key)}`
}

function objectOf({ members }: RowGroup, { versions }: DrawnObjects): BoardRow['object'] {
  if (members.length > 1) return undefined
  const { key } = members[0]!
  const object = versions.get(key)!.find((version) => version.object)?.object
  return object && { key, apiVersion: object.apiVersion }
}

/** Makes at most `room` rows, in the order of the candidates. */
export function rowsOf(all: readonly RowCandidate[], source: VersionSource, room = rowsMax): Rows {
  const groups = rowGroupsOf(all, room)
  const candidates = new Map(all.map((candidate) => [candidate.key, candidate]))
  const read = groups.flatMap((group) => (isTallied(group) ? group.members : group.members.slice(-1)))
  const versions = new Map(read.map(({ key }) => [key, source.versionsOf(key)]))
  const drawn: DrawnObjects = {
    candidates,
    versions,
    newestTemplates: newestTemplatesOf(versions, candidates),
    slicesOf: (service) => source.slicesOf(service),
  }
  const rows = groups.map((group): BoardRow => ({
    key: rowKeyOf(group),
    object: objectOf(group, drawn),
    members: group.members.length > 1 && isTallied(group) ? group.members.map(({ key }) => key) : undefined,
    labels: labelsOf(group, drawn),
    isChild: group.owner !== undefined && kindOfKey(group.members[0]!.key) === 'Pod',
    states: statesOfGroup(group, drawn),
  }))
  const rowKeys = new Map(
    groups.flatMap((group) => [...group.members, ...group.hidden].map(({ key }) => [key, rowKeyOf(group)])),
  )
  return { rows, rowKeys, isRead: (key) => versions.has(key) }
}
