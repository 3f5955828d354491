import type { ObjectWrite } from '../../../../preload/contract/evidence.ts'
import type { ObjectChange } from '../../../api/contracts/object-change.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { marksForDeletion } from '../../../api/machinery/deletion.ts'
import { Queue } from '../../../kernel/queue.ts'
import { isRecordable, isSystemWrite, programOf, type WatchedRequest } from '../evidence/api-calls.ts'
import type { Sender } from '../../../kernel/sender.ts'

/** Stated in docs/limits.md. Past either count or `bytesMax`, the oldest writes go first. */
const editsMax = 200
const creationsMax = 500
/** Of both versions together. A larger edit is kept without them, so Problems cannot show it. */
const editBytesMax = 128 * 1024
const bytesMax = 2 * 1024 * 1024

export interface LoggedWrite extends ObjectWrite {
  readonly apiVersion: string
  readonly before?: KubeObject | undefined
  /** Absent for a creation and a deletion. */
  readonly after?: KubeObject | undefined
}

/** Undefined for a component's write, and for one of a status or another subresource. */
export function writeOf(request: WatchedRequest, change: ObjectChange, time: number): LoggedWrite | undefined {
  const { record, userRoot } = request
  const { attributes, sender } = record
  const { before, after } = change
  const object = after ?? before
  if (!attributes || !object || isSystemWrite(request) || !['', 'scale'].includes(attributes.subresource))
    return undefined
  const verb = !before ? 'created' : !after || marksForDeletion(before, after) ? 'deleted' : 'changed'
  const { name, namespace = '' } = object.metadata
  return {
    object: { group: attributes.group, kind: object.kind ?? '', namespace, name },
    apiVersion: object.apiVersion ?? '',
    verb,
    time,
    user: attributes.user.name,
    program: String(userRoot?.attributes.command ?? programOf(record)),
    ...(sender?.actor === 'workload' && { workload: workloadOf(sender) }),
    before,
    after: verb === 'changed' ? after : undefined,
  }
}

interface Entry {
  readonly order: number
  readonly write: ObjectWrite
  readonly bytes: number
}

/** The recent writes of users and operators, for Problems. */
export class ObjectWrites {
  readonly listeners = new Set<() => void>()
  // Separate, so that installing a large chart does not evict the edit that broke something.
  readonly #creations = new Queue<Entry>()
  readonly #edits = new Queue<Entry>()
  // A workload can write in a loop.
  readonly #ofWorkloads = new Queue<Entry>()
  #bytes = 0
  #count = 0

  list(): ObjectWrite[] {
    return [...this.#creations, ...this.#edits, ...this.#ofWorkloads]
      .sort((a, b) => a.order - b.order)
      .map(({ write }) => ({ ...write, before: withoutStatus(write.before), after: withoutStatus(write.after) }))
  }

  add(request: WatchedRequest, { apiVersion: _, before, after, ...write }: LoggedWrite, bytes: number): void {
    if (!isRecordable(request)) return
    const hasVersions = before !== undefined && bytes <= editBytesMax
    const kept = hasVersions ? { write: { ...write, before, after }, bytes } : { write, bytes: 0 }
    const entry = { order: this.#count++, ...kept }
    ;(write.workload ? this.#ofWorkloads : !before ? this.#creations : this.#edits).push(entry)
    this.#bytes += entry.bytes
    if (this.#creations.length > creationsMax) this.#creations.shift()
    while (this.#ofWorkloads.length > editsMax || (this.#bytes > bytesMax && this.#ofWorkloads.length > 0))
      this.#bytes -= this.#ofWorkloads.shift()?.bytes ?? 0
    while (this.#edits.length > editsMax || this.#bytes > bytesMax) this.#bytes -= this.#edits.shift()?.bytes ?? 0
    for (const listener of this.listeners) listener()
  }
}

const workloadOf = ({ pod }: Sender): string => (pod ? `Pod ${pod.namespace}/${pod.name}` : 'a process on a node')

function withoutStatus(object: object | undefined): object | undefined {
  if (!object) return undefined
  const { metadata } = object as KubeObject
  return { ...object, status: undefined, metadata: { ...metadata, managedFields: undefined } }
}
