import type { ComponentDecision } from '../../../preload/contract/topics/decisions.ts'
import type { ObjectKey, RecordEvent, RecordKind } from '../../../preload/contract/topics/records.ts'
import type { Kernel } from '../../kernel/kernel.ts'
import type { Trace } from '../../kernel/trace.ts'

/** `key` is `namespace/name`, or the name of a cluster-scoped object. */
export const objectKey = (kind: string, key: string): ObjectKey => `${kind}/${key.includes('/') ? key : `/${key}`}`

export const objectKeyOf = (
  kind: string,
  { metadata }: { readonly metadata: { readonly namespace?: string | undefined; readonly name: string } },
): ObjectKey => `${kind}/${metadata.namespace ?? ''}/${metadata.name}`

/** A decision before the component adds its name. */
export type OwnDecision = Omit<ComponentDecision, 'actor'>
export const kindOfKey = (key: ObjectKey): string => key.slice(0, key.indexOf('/'))
export const namespaceOfKey = (key: ObjectKey): string => key.split('/', 2)[1]!
export const nameOfKey = (key: ObjectKey): string => key.split('/').slice(2).join('/')

/**
 * Adds a record to the history that the window reads. It must not decide behaviour. Check `trace.keepsHistory` before
 * building one that is costly.
 */
export function emitRecord<K extends RecordKind>(
  trace: Trace,
  record: Omit<RecordEvent<K>, 'name'>,
  spanId = trace.current,
): void {
  if (!trace.keepsHistory) return
  const event: RecordEvent<K> = { name: 'component-record', ...record }
  trace.emit(spanId, event)
}

/** Names a wait for the stories' pictures, which otherwise give only its length. By default, it ends now. */
export function emitWait(
  { id, kernel }: { readonly id: string; readonly kernel: Kernel },
  object: ObjectKey,
  name: string,
  from: number,
  until = kernel.now(),
): void {
  // No picture draws a shorter one.
  if (until - from < 1_000) return
  emitRecord(kernel.trace, {
    kind: 'wait',
    key: object,
    process: id,
    objects: [object],
    facts: { name, from, until },
    bytes: 100,
  })
}

/** A tool's account of what it has done to its machine, which no request shows. */
export interface ReportEvent {
  readonly name: 'command-report'
  readonly sentence: string
}

/** The span event of `emitDecision`. */
export interface DecisionEvent {
  readonly name: 'component-decision'
  /** `process@machine`. */
  readonly process: string
  readonly decision: ComponentDecision
}

/** Tells the stories of a decision. The history drops a repetition, so a loop may call it on every pass. */
export function emitDecision(trace: Trace, process: string, decision: ComponentDecision, spanId = trace.current): void {
  if (!trace.keepsHistory) return
  const event: DecisionEvent = { name: 'component-decision', process, decision }
  trace.emit(spanId, event)
}
