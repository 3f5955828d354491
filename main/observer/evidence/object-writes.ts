import type { ObjectWrite } from '../../../preload/contract/evidence.ts'
import type { ObjectChange } from '../../api/contracts/object-change.ts'
import type { KubeObject } from '../../api/machinery/object.ts'
import { marksForDeletion } from '../../api/machinery/deletion.ts'
import { Queue } from '../../kernel/queue.ts'
import { programOf, type WatchedRequest } from './api-calls.ts'
import type { Sender } from '../../kernel/sender.ts'

// These limits are stated in docs/limits.md.
const editsMax = 200
const creationsMax = 500
const editBytesMax = 128 * 1024
const bytesMax = 2 * 1024 * 1024

/** Kubernetes' own components only follow from what users and operators write. */
const systemUser = /^system:(?!serviceaccount:(?!kube-system:))/
const derivedResources = new Set(['events', 'leases', 'endpointslices', 'endpoints'])

export const isSystemWrite = ({ record, userRoot }: WatchedRequest): boolean =>
  !record.sender && !userRoot && systemUser.test(record.attributes?.user.name ?? '')

/** Whether it writes what an object declares. */
export const isRecordable = ({ record: { attributes } }: WatchedRequest): boolean =>
  (attributes?.subresource === '' || attributes?.subresource === 'scale') && !derivedResources.has(attributes.resource)

interface Entry {
  readonly order: number
  readonly write: ObjectWrite
  readonly bytes: number
}

/** The recent writes of users and operators, with the versions before and after. */
export class ObjectWrites {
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

  /** Returns whether it was kept. */
  record(request: WatchedRequest, { before, after, bytes }: ObjectChange, time: number): boolean {
    const { record, userRoot } = request
    const { attributes, sender } = record
    const object = after ?? before
    if (!attributes || !object || isSystemWrite(request) || !isRecordable(request)) return false
    const verb = verbOf(before, after)
    const { name, namespace = '' } = object.metadata
    const hasVersions = verb !== 'created' && bytes <= editBytesMax
    const write: ObjectWrite = {
      object: { group: attributes.group, kind: object.kind ?? '', namespace, name },
      verb,
      time,
      user: attributes.user.name,
      program: String(userRoot?.attributes.command ?? programOf(record)),
      ...(sender?.actor === 'workload' && { workload: workloadOf(sender) }),
      ...(hasVersions && { before, after: verb === 'changed' ? after : undefined }),
    }
    const entry = { order: this.#count++, write, bytes: hasVersions ? bytes : 0 }
    ;(write.workload ? this.#ofWorkloads : verb === 'created' ? this.#creations : this.#edits).push(entry)
    this.#bytes += entry.bytes
    if (this.#creations.length > creationsMax) this.#creations.shift()
    while (this.#ofWorkloads.length > editsMax || (this.#bytes > bytesMax && this.#ofWorkloads.length > 0))
      this.#bytes -= this.#ofWorkloads.shift()?.bytes ?? 0
    while (this.#edits.length > editsMax || this.#bytes > bytesMax) this.#bytes -= this.#edits.shift()?.bytes ?? 0
    return true
  }
}

const workloadOf = ({ pod }: Sender): string => (pod ? `Pod ${pod.namespace}/${pod.name}` : 'a process on a node')

function verbOf(before: KubeObject | undefined, after: KubeObject | undefined): ObjectWrite['verb'] {
  if (!before) return 'created'
  return !after || marksForDeletion(before, after) ? 'deleted' : 'changed'
}

function withoutStatus(object: object | undefined): object | undefined {
  if (!object) return undefined
  const { metadata } = object as KubeObject
  return { ...object, status: undefined, metadata: { ...metadata, managedFields: undefined } }
}
