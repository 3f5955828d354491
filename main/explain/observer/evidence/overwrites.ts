import type { Overwrite, Writer } from '../../../../preload/contract/evidence.ts'
import type { ObjectChange } from '../../../api/contracts/object-change.ts'
import { jsonEqual } from '../../../api/machinery/equality.ts'
import { shortText } from '../../../kernel/short-text.ts'
import { editsBetween, type Edit } from '../../diagnosis/history/edits.ts'
import { fieldAt, pathText } from '../../objects/field-path.ts'
import { isRecordable, isSystemWrite, programOf, type WatchedRequest } from './api-calls.ts'
import type { PodIdentities } from './pod-identities.ts'

/** Beyond this, the oldest is forgotten. */
const overwritesMax = 20
const objectsMax = 100
const objectBytesMax = 128 * 1024
/** A later write is a decision of its own, and no answer to the first. */
const answerMs = 2 * 60_000
/** After a longer pause, the count starts again. */
const pauseMs = 15 * 60_000
const valueMax = 80

interface Pending {
  readonly writer: Writer
  readonly time: number
  readonly change: Pick<ObjectChange, 'before' | 'after'>
  /** Computed only once another writer follows. */
  edits?: readonly Edit[]
}

const nameOf = ({ workload, user }: Writer): string => workload ?? user

/** Annotations and finalizers are how controllers hand work to each other. */
const isDeclared = ({ path }: Edit): boolean => path[0] !== 'metadata' || path[1] === 'labels'

/** The fields that a user or a workload sets, and that something else soon sets back. No object shows that. */
export class Overwrites {
  readonly #pods: PodIdentities
  /** The last such write of each object, by its storage key. */
  readonly #pending = new Map<string, Pending>()
  readonly #overwrites = new Map<string, Overwrite>()

  constructor(pods: PodIdentities) {
    this.#pods = pods
  }

  list(): Overwrite[] {
    return [...this.#overwrites.values()]
  }

  /** Returns whether the list changed. */
  record(request: WatchedRequest, change: ObjectChange, time: number): boolean {
    const { key, before, after, bytes } = change
    const last = this.#pending.get(key)
    const isSystem = isSystemWrite(request)
    if ((!last && isSystem) || !isRecordable(request)) return false
    if (!before || !after || bytes > objectBytesMax) {
      this.#pending.delete(key)
      return false
    }
    const writer = this.#writerOf(request, isSystem)
    const answers = last && time - last.time <= answerMs && !writer.isUser && nameOf(writer) !== nameOf(last.writer)
    const edit = answers ? takenBack(last, change) : undefined
    if (edit || !isSystem || (last && time - last.time > answerMs)) this.#pending.delete(key)
    if (!isSystem) this.#pending.set(key, { writer, time, change: { before, after } })
    if (this.#pending.size > objectsMax) this.#pending.delete(this.#pending.keys().next().value!)
    if (!edit || !last) return false

    const known = this.#overwrites.get(key)
    const field = pathText(edit.path)
    const earlier = known?.field === field && time - known.lastAt <= pauseMs ? known : undefined
    const { kind = '', metadata } = after
    const textOf = (value: unknown): string | undefined =>
      value === undefined || kind === 'Secret'
        ? undefined
        : shortText(typeof value === 'string' ? value : JSON.stringify(value), valueMax)
    const group = request.record.attributes?.group ?? ''
    this.#overwrites.delete(key)
    this.#overwrites.set(key, {
      object: { group, kind, namespace: metadata.namespace ?? '', name: metadata.name },
      field,
      first: { ...last.writer, value: textOf(edit.after) },
      second: { ...writer, value: textOf(fieldAt(after, edit.path)) },
      count: (earlier?.count ?? 0) + 1,
      since: earlier?.since ?? last.time,
      lastAt: time,
    })
    if (this.#overwrites.size > overwritesMax) this.#overwrites.delete(this.#overwrites.keys().next().value!)
    return true
  }

  #writerOf({ record, userRoot }: WatchedRequest, isSystem: boolean): Writer {
    const { sender, attributes } = record
    const user = attributes?.user.name ?? ''
    const isWorkload = sender?.actor === 'workload'
    return {
      user,
      program: String(userRoot?.attributes.command ?? programOf(record)),
      isUser: !isSystem && !isWorkload && (!!sender || !!userRoot || !user.startsWith('system:')),
      workload: isWorkload && sender.pod ? this.#pods.named(sender.pod)?.workload : undefined,
    }
  }
}

/** The edit that a write takes back. A replica count is taken back by any step in the other direction. */
function takenBack(last: Pending, { before, after }: ObjectChange): Edit | undefined {
  last.edits ??= editsBetween(last.change.before, last.change.after).filter(isDeclared)
  return last.edits.find((edit) => {
    const [from, to] = [fieldAt(before, edit.path), fieldAt(after, edit.path)]
    if (!jsonEqual(from, edit.after) || jsonEqual(from, to)) return false
    if (edit.path.at(-1) !== 'replicas') return jsonEqual(to, edit.before)
    return Math.sign(Number(to) - Number(from)) === Math.sign(Number(edit.before) - Number(edit.after))
  })
}
