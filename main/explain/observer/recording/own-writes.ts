import { machineOf } from '../../../../preload/contract/process-id.ts'
import type { ObjectChange } from '../../../api/contracts/object-change.ts'
import type { Span } from '../../../kernel/trace.ts'
import { objectText } from '../history/causes.ts'
import type { History } from '../history/history.ts'
import type { StoredRecord } from '../history/record-store.ts'
import { gone } from '../history/standing.ts'
import { writeFacts } from '../history/write-facts.ts'

const ownKinds = /^(CustomResourceDefinition|APIService)$/

/** The API server's own controllers write without a request. A story gets the write that decides its outcome. */
export function addOwnWrite(history: History, span: Span | undefined, change: ObjectChange): void {
  const isRestored = !change.before && change.key === '/registry/services/specs/default/kubernetes'
  if (!isRestored && !ownKinds.test((change.after ?? change.before)?.kind ?? '')) return
  const write = writeFacts(change, 'status')
  // The aggregator's periodic check has no span.
  const spanId = span?.id ?? 0
  const command = history.causes.of(spanId, write.object)
  if (!command) return
  // The aggregator also tends the APIServices that the story did not write.
  const isTarget = (record: StoredRecord): boolean => record.command === command && !!record.request?.userRoot
  const target = [...history.store.naming(write.object)].find(isTarget)
  const where = span?.where ?? target?.process
  if (!where || (write.kind !== 'CustomResourceDefinition' && !target)) return
  history.causes.wrote(write, command, false)
  const { standing, object, kind, revision } = write
  if (!standing || standing.mark === 'terminating' || standing.mark === 'pending') return
  const attributes = {
    step: `${kind} ${standing === gone ? 'deleted' : 'checked'}`,
    sentence: isRestored
      ? 'The API server maintains Service kubernetes itself, so it creates it again.'
      : standing === gone
        ? `The API server has cleaned up after ${objectText(object)}, and deletes it.`
        : `The API server checks ${objectText(object)}, and reports: ${standing.sentence}.`,
    failed: !standing.isSettled,
  }
  const process = `kube-apiserver@${machineOf(where)}`
  const facts = { name: 'own write', attributes }
  const record = { kind: 'span', key: `revision ${revision}`, process, objects: [object], facts, bytes: 300 } as const
  history.add(record, spanId, { command, standing })
}
