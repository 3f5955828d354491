import type { RequestDetail } from '../../../../preload/contract/dashboards.ts'
import type { ObjectChange } from '../../../api/contracts/object-change.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import type { Mutation } from '../history/request-facts.ts'
import type { WriteFacts } from '../history/write-facts.ts'
import { requestDetail, type ObservedRequest } from './request-stages.ts'

const noDiff = { before: '{}', after: '{}' }

/** One version of a request in the history, and the object versions that it retains until they are dropped. */
export class KeptRequest {
  readonly bytes: number
  readonly #writes: readonly WriteFacts[]
  #request: ObservedRequest
  #hasDiffs = true

  constructor(request: ObservedRequest, writes: readonly WriteFacts[]) {
    this.#request = request
    this.#writes = writes
    this.bytes = request.changes.reduce((sum, { bytes }) => sum + bytes, 0)
    for (const { change } of request.record.admission) if (change) this.bytes += change.after.length
  }

  /** A picture draws no diff, so the record's facts carry none. */
  readonly facts = (): RequestDetail => {
    const { endpoints } = this.#writes[0] ?? {}
    return {
      ...requestDetail(this.#request, false),
      endpoints: endpoints && { added: endpoints.added, removed: endpoints.removed },
    }
  }

  detail(): RequestDetail {
    return this.#hasDiffs ? requestDetail(this.#request) : { ...this.facts(), diffsDropped: true }
  }

  mutations(): Mutation[] {
    const { admission } = this.#request.record
    return admission.flatMap(({ plugin, change }) => (change && change !== noDiff ? { plugin, change } : []))
  }

  /** Keeps the request as it is now, without an end. */
  freezeOpen(request: ObservedRequest): void {
    const { span, record } = request
    const { code: _code, ...attributes } = span.attributes
    const admission = admissionWithoutDiffs(request)
    // Before its response begins, a request has no error.
    const error = record.streamStatus ? record.error : ''
    this.#request = {
      ...request,
      span: { ...span, end: undefined, attributes },
      record: { ...record, admission, error },
      changes: [],
      changeCount: 0,
      watchers: [],
    }
  }

  dropDiffs(): void {
    const { record, changes } = this.#request
    // A full history does this at every request, so a record without admission diffs is not copied.
    const isMutated = record.admission.some(({ change }) => change)
    this.#request = {
      ...this.#request,
      record: isMutated ? { ...record, admission: admissionWithoutDiffs(this.#request) } : record,
      changes: changes.map(withoutContent),
    }
    for (const write of this.#writes) write.change = undefined
    this.#hasDiffs = false
  }
}

function admissionWithoutDiffs({ record }: ObservedRequest): ObservedRequest['record']['admission'] {
  return record.admission.map((step) => (step.change ? { ...step, change: noDiff } : step))
}

function withoutContent(change: ObjectChange): ObjectChange {
  const named = (object: KubeObject | undefined): KubeObject | undefined => {
    if (!object) return undefined
    const { apiVersion, kind, metadata } = object
    const { namespace, name, deletionTimestamp } = metadata
    return { apiVersion, kind, metadata: { namespace, name, deletionTimestamp } }
  }
  return { ...change, before: named(change.before), after: named(change.after) }
}
