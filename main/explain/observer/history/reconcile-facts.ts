import type {
  ObservedReconcile,
  ObservedWrite,
  WokenLoop,
  WriteGroup,
} from '../../../../preload/contract/dashboards.ts'
import type { ObjectKey, RecordEvent } from '../../../../preload/contract/topics/records.ts'
import type { ReconcileRecord } from '../../../api/client/reconcile-record.ts'
import { objectKey } from '../../../api/machinery/component-record.ts'
import type { Span } from '../../../kernel/trace.ts'
import type { StoredRecord } from './record-store.ts'
import type { WriteEffect, WriteFacts } from './write-facts.ts'
import { withFields } from '../../../kernel/with-fields.ts'
import type { Prose } from '../../../text/marked-text.ts'

/** The ReplicaSet controller's largest burst. */
const objectsMax = 500
const wakersMax = 8

type Change = Pick<WriteGroup, 'action' | 'replicas'>

interface Group extends Change {
  readonly group: string
  readonly kind: string
  readonly reason: Prose | undefined
  readonly objects: ObjectKey[]
  /** In the order of `objects`, and only for pods. */
  readonly uids: (string | undefined)[]
  readonly spanIds: number[]
  /** For each of the first writes, the loops that it woke. They wake just after the write is recorded. */
  readonly woken: (readonly WokenLoop[])[]
  count: number
}

export function changeOf(effect: WriteEffect): Change {
  switch (effect.type) {
    case 'created':
      return { action: 'create' }
    case 'deleted':
    case 'terminating':
      return { action: 'delete' }
    case 'scaled':
      return { action: 'scale', replicas: [effect.from, effect.to] }
    case 'updated':
    case 'adopted':
    case 'released':
    case 'finalizer added':
    case 'finalizer removed':
    case 'bound':
    case 'cordoned':
    case 'uncordoned':
    case 'tainted':
    case 'untainted':
      return { action: 'update' }
    default:
      return { action: 'status' }
  }
}

/** Whether admission made the write while it handled a request for another resource. */
export function isSideEffect({ attributes }: Span, etcdKey: string): boolean {
  return attributes.resource !== 'resourcequotas' && etcdKey.startsWith('/registry/resourcequotas/')
}

/** Collects one reconcile's writes, and gives the versions of its record. */
export class ReconcileFacts {
  writeCount = 0
  /** It changed more than a status. */
  corrects = false
  readonly #span: Span
  readonly #record: ReconcileRecord
  readonly #trigger: ObservedWrite | undefined
  readonly #groups: Group[] = []
  readonly #objects = new Set<ObjectKey>()

  constructor(span: Span, record: ReconcileRecord, trigger: ObservedWrite | undefined) {
    this.#span = span
    this.#record = record
    this.#trigger = trigger
    if (record.kind) this.#objects.add(objectKey(record.kind, record.key))
  }

  /** `unlisted` counts the objects of a collection's deletion that the request's record leaves out. */
  add(
    { spanId, objects }: StoredRecord,
    writes: readonly WriteFacts[],
    unlisted: number,
    woken: readonly WokenLoop[],
  ): void {
    let group: Group | undefined
    for (const { kind, object, effect, reason, change: written } of writes) {
      const change = changeOf(effect)
      group = this.#groups.find((each) => each.action === change.action && each.kind === kind && each.reason === reason)
      if (!group) {
        const apiGroup = (written?.after ?? written?.before)?.apiVersion?.replace(/\/?[^/]*$/, '') ?? ''
        this.#groups.push(
          (group = withFields(change, {
            group: apiGroup,
            kind,
            reason,
            objects: [],
            uids: [],
            spanIds: [],
            woken: [],
            count: 0,
          })),
        )
      }
      this.corrects ||= change.action !== 'status'
      this.writeCount++
      if (group.spanIds.length < objectsMax && group.spanIds.at(-1) !== spanId) group.spanIds.push(spanId)
      if (group.woken.length < wakersMax) group.woken.push(woken)
      if (change.action !== 'create' && group.objects.includes(object)) continue
      if (group.count++ >= objectsMax) continue
      group.objects.push(object)
      if (kind === 'Pod') group.uids.push((written?.after ?? written?.before)?.metadata.uid)
    }
    if (group) group.count += unlisted
    for (const object of objects) if (this.#objects.size <= 2 * objectsMax) this.#objects.add(object)
  }

  version(isRunning: boolean, error: string): Pick<RecordEvent<'reconcile'>, 'objects' | 'facts' | 'bytes'> {
    const { controller, key, kind, stepped, comparison } = this.#record
    const { id: spanId, start: time } = this.#span
    const head = { spanId, time, controller, key, kind, trigger: this.#trigger, stepped, comparison, isRunning, error }
    const groups = isRunning
      ? this.#groups.map((group) => ({ ...group, objects: [...group.objects], spanIds: [...group.spanIds] }))
      : this.#groups
    const bytes = 500 + error.length + 500 * groups.length + 8 * (comparison?.pods?.length ?? 0)
    return { objects: [...this.#objects], facts: reader(head, groups), bytes: bytes + 68 * this.#objects.size }
  }
}

const reader = (head: Omit<ObservedReconcile, 'writes'>, groups: readonly Group[]) => (): ObservedReconcile => ({
  ...head,
  writes: groups.map(({ woken, uids, ...group }) => ({
    ...group,
    ...(uids.length > 0 && { podUids: Object.fromEntries(group.objects.map((object, at) => [object, uids[at]])) }),
    woke: woken.flat().filter(({ name }, at, all) => all.findIndex((each) => each.name === name) === at),
  })),
})
