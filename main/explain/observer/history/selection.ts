import type { RecordList, RecordQuery, Subject } from '../../../../preload/contract/history.ts'
import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import { isSystemNamespace } from '../../../api/machinery/system-namespace.ts'
import { machineOf } from '../../../../preload/contract/process-id.ts'
import { nodeKey } from './causes.ts'
import type { Command } from './command.ts'
import type { History } from './history.ts'
import { viewOf, type RecordStore, type StoredRecord } from './record-store.ts'
import { isRemoval } from './write-facts.ts'

const causesMax = 200

/** The records of a subject up to some time. */
export interface Selection {
  readonly subject: Subject
  /** Oldest first, with every version. */
  readonly records: readonly StoredRecord[]
  /** The pod that stands for the subject, so that every picture shows the same one. */
  readonly lead: ObjectKey | undefined
  readonly partial: boolean
}

const byOrder = (a: StoredRecord, b: StoredRecord): number => a.order - b.order
const isPod = (key: ObjectKey): boolean => key.startsWith('Pod/')
export const isSystemPod = (key: ObjectKey): boolean => isPod(key) && isSystemNamespace(key.split('/')[1]!)
const isUsersPod = (key: ObjectKey): boolean => isPod(key) && !isSystemPod(key)
const isOn = ({ process }: StoredRecord, machine: string): boolean => process.endsWith(`@${machine}`)

/** Lists the commands that a subject stands for, oldest first. An object has none. */
export function commandsOf({ commands }: History, subject: Subject): Command[] {
  if (subject.type !== 'command') return []
  const command = commands.get(subject.id)
  if (!command) return []
  return subject.withLine ? commands.lineOf(command) : [command]
}

/** A dashboard asks for one subject several times: for its story, and for each kind of record. */
const lastSelections = new WeakMap<History, { readonly key: string; readonly selection: Selection }>()

/** It stays the same object while other subjects get records, so what is derived from it can be kept with it. */
export function select(history: History, subject: Subject, at = Infinity): Selection {
  const isPartial = commandsOf(history, subject).some(({ partial }) => partial)
  const key = JSON.stringify([history.store.version, subject, at, isPartial])
  const last = lastSelections.get(history)
  if (last?.key === key) return last.selection
  const fresh = computeSelection(history, subject, at)
  const selection = last && isSame(last.selection, fresh) ? last.selection : fresh
  lastSelections.set(history, { key, selection })
  return selection
}

const isSame = (a: Selection, b: Selection): boolean =>
  a.partial === b.partial &&
  a.lead === b.lead &&
  a.records.length === b.records.length &&
  JSON.stringify(a.subject) === JSON.stringify(b.subject) &&
  a.records.every((record, index) => record === b.records[index])

function computeSelection(history: History, subject: Subject, at: number): Selection {
  const { store } = history
  const until = (records: Iterable<StoredRecord>): StoredRecord[] =>
    [...records].filter(({ time }) => time <= at).sort(byOrder)
  if (subject.type === 'command') {
    const commands = commandsOf(history, subject)
    const records = until(commands.flatMap((command) => [...store.ofCommand(command)]))
    const partial = commands.length === 0 || commands.some((command) => command.partial)
    return { subject, records, lead: leadOf(records), partial }
  }
  const found = store.ofObject(subject.key)
  const turns = [...found].filter((record) => turnsOf(record, subject.key).length > 0)
  for (const turn of turns) for (const cause of causesOf(store, turn, subject.key)) found.add(cause)
  const records = until(found)
  const creation = turns.find((record) => turnsOf(record, subject.key).includes('created'))
  const newest = records.findLast(({ command }) => command)?.command
  return {
    subject,
    records,
    lead: isPod(subject.key) ? subject.key : leadOf(records.filter(({ command }) => command === newest)),
    partial: !creation || creation.time <= store.droppedUntil,
  }
}

/** The effects by which a request began or ended an object's life. */
function turnsOf({ request }: StoredRecord, object: ObjectKey): string[] {
  return (request?.writes ?? [])
    .filter((write) => write.object === object)
    .map(({ effect }) => effect.type)
    .filter((type) => type === 'created' || type === 'terminating')
}

/** The writes that led to a record: the user's request, changes of the object's owners, and the loss of a sibling. */
function causesOf(store: RecordStore, record: StoredRecord, object: ObjectKey): StoredRecord[] {
  const owners = store.ownersOf(object)
  const causes: StoredRecord[] = []
  let at: StoredRecord | undefined = record
  for (let count = 0; at?.request?.cause && count < causesMax; count++) {
    at = store.latest('request', String(at.request.cause.spanId))
    const isCause = at?.request?.writes.some(({ object: written, effect: { type } }) =>
      owners.includes(written) ? type !== 'status' : count === 0 && isRemoval(type),
    )
    if (at && (isCause || at.request?.userRoot)) causes.push(at)
  }
  // The same write as etcd saw it.
  const writes = causes.flatMap(({ objects, spanId }) =>
    objects.flatMap((key) =>
      [...store.naming(key)].filter((each) => each.kind !== 'request' && each.spanId === spanId),
    ),
  )
  const reconciles = causes.flatMap(({ request }) => store.latest('reconcile', String(request?.work?.id)) ?? [])
  return [...causes, ...writes, ...reconciles]
}

/** The first pod that was created, or else the first that is named. The user's pods come before the system's. */
function leadOf(records: readonly StoredRecord[]): ObjectKey | undefined {
  for (const { request } of records)
    for (const { object, effect } of request?.writes ?? [])
      if (effect.type === 'created' && isUsersPod(object)) return object
  const pods = records.flatMap(({ objects }) => objects.filter(isPod))
  return pods.find(isUsersPod) ?? pods[0]
}

export function queryRecords(history: History, query: RecordQuery): RecordList {
  const { kinds, subject, machine, at = Infinity, step, pick, limit } = query
  const selection = subject && select(history, subject, at)
  const all = (): StoredRecord[] => kinds.flatMap((kind) => [...history.store.ofKind(kind)])
  let versions = [...(selection?.records ?? all())]
  // What a node's own components did concerns the node too.
  const node = subject?.type === 'object' && subject.key.startsWith('Node//') ? subject.key.slice('Node//'.length) : ''
  if (node)
    versions = [...new Set([...versions, ...all().filter((record) => isNodeWork(record) && isOn(record, node))])]
  versions = versions
    .filter((record) => kinds.includes(record.kind) && record.time <= at && (!machine || isOn(record, machine)))
    .filter(({ spanId }) => query.spanIds?.includes(spanId) ?? true)
    .sort(byOrder)

  const records = newestVersions(versions)
  const ofSpans = versions.filter(({ kind, spanId }) => !podKinds.includes(kind) && step?.spanIds.includes(spanId))
  // Reconciles that only write a status share a key, so the newest version may be another reconcile.
  let focus = newestVersions(ofSpans).map((record) =>
    record.kind === 'reconcile'
      ? record
      : (records.find(({ kind, key }) => kind === record.kind && key === record.key) ?? record),
  )
  if (focus.length === 0 && step) {
    const named = versions.filter(({ objects }) => objects.some((object) => step.objects.includes(object)))
    const then = named.filter(({ time }) => time <= (step.time ?? Infinity))
    const earlier = then.length > 0 || step.time === undefined ? then : podStates(all(), step.objects, step.time)
    focus = newestVersions(earlier.length > 0 ? earlier : named)
  }
  if (focus.length === 0) focus = records
  const lead = selection?.lead
  if (lead && focus.some(({ objects }) => objects.includes(lead)))
    focus = focus.filter(({ objects }) => objects.includes(lead))
  const picked =
    pick &&
    versions.findLast(
      ({ kind, key, serial }) => kind === pick.kind && key === pick.key && serial === (pick.serial ?? serial),
    )
  if (picked) focus = [picked]
  return {
    records: records.slice(-limit).map(viewOf),
    focus: focus.slice(-limit).map(viewOf),
    total: records.length,
    partial: selection?.partial ?? history.store.droppedUntil > 0,
  }
}

/** Their versions are a pod's states, so a step's object and time choose one, and not the span that happened to emit it. */
const podKinds: readonly string[] = ['pod-lane', 'cri-call']

/** The states of these pods, or of the pods on these nodes. A state can be older than the story that shows it. */
function podStates(records: readonly StoredRecord[], objects: readonly ObjectKey[], time: number): StoredRecord[] {
  const isNamed = (record: StoredRecord): boolean =>
    [...record.objects, nodeKey(machineOf(record.process))].some((object) => objects.includes(object))
  return records.filter((record) => podKinds.includes(record.kind) && record.time <= time && isNamed(record))
}

const isNodeWork = ({ process }: StoredRecord): boolean => !/^(etcd|kube-(?!proxy)|cloud-)/.test(process)

/** In the order of those versions. */
function newestVersions(versions: readonly StoredRecord[]): StoredRecord[] {
  return [...new Map(versions.map((record) => [`${record.kind} ${record.key}`, record])).values()].sort(byOrder)
}
