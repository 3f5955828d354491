import { factsOf, type StoredRecord } from '../../observer/history/record-store.ts'
import type { RequestFacts } from '../../observer/history/request-facts.ts'
import type { Selection } from '../../observer/history/selection.ts'
import { isRemoval, type WriteFacts } from '../../observer/history/write-facts.ts'

/** Finds the reconcile or the scheduling decision behind a write. */
export interface WorkRecords {
  recordBehind(request: StoredRecord, write: WriteFacts): StoredRecord | undefined
  controllerOf(request: RequestFacts): string | undefined
}

export function workRecords({ records }: Selection): WorkRecords {
  const bySpan = new Map<number, StoredRecord>()
  const byObject = new Map<string, StoredRecord[]>()
  for (const record of records) {
    if (record.kind !== 'reconcile' && record.kind !== 'decision') continue
    bySpan.set(record.spanId, record)
    for (const object of record.objects) if (!byObject.get(object)?.push(record)) byObject.set(object, [record])
  }
  return {
    recordBehind({ request, order }, { object, effect }) {
      if (request?.work) return bySpan.get(request.work.id)
      if (request?.span.attributes.user === 'system:kube-scheduler' && isRemoval(effect.type))
        return byObject
          .get(object)
          ?.findLast((each) => each.kind === 'decision' && each.objects[0] !== object && each.order < order)
      // The span of long work has left the trace before its last writes.
      const kind = effect.type === 'bound' ? 'decision' : 'reconcile'
      if (effect.type !== 'bound' && effect.type !== 'created') return undefined
      return byObject.get(object)?.find((each) => each.kind === kind && each.spanId < order && each.order > order)
    },
    controllerOf({ work }) {
      const record = work && bySpan.get(work.id)
      return record?.kind === 'reconcile' ? factsOf(record as StoredRecord<'reconcile'>).controller : undefined
    },
  }
}
