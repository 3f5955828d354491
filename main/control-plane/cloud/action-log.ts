import type { CloudAction } from '../../../preload/contract/topics/cloud.ts'
import { emitRecord, objectKey } from '../../api/machinery/component-record.ts'
import type { Process } from '../../kernel/machine.ts'
import { shortText } from '../../kernel/short-text.ts'
import { literal } from '../../text/marked-text.ts'

type Answer = Pick<CloudAction, 'result' | 'resource'>

/** Records a call in the history, and returns the same promise. A route's call names its `node`. */
export type TrackAction = <T>(
  action: Pick<CloudAction, 'kind' | 'key' | 'operation' | 'reason' | 'isUpdate'> & { readonly node?: string },
  call: Promise<T>,
  describe: (value: T) => Answer,
) => Promise<T>

export const untracked: TrackAction = (_, call) => call

const failuresMax = 200
const actionBytes = 500

export function actionLog(process: Process): TrackAction {
  const { trace } = process.kernel
  /** The calls whose last attempt failed. A retry continues the action, which stays failed until it succeeds. */
  const failures = new Map<string, { readonly key: string; readonly error: string }>()
  let count = 0
  return ({ node, ...action }, call, describe) => {
    const name = `${action.operation} ${action.key}`
    const failure = failures.get(name)
    const key = failure?.key ?? `${process.id} ${process.clock.now()} ${++count}`
    const object = objectKey(action.kind === 'service' ? 'Service' : 'Node', node ?? action.key)
    const spanId = trace.current
    const record = (state: CloudAction['state'], answer: Answer): void => {
      const facts = { ...action, ...answer, state, isRetry: failure !== undefined }
      emitRecord(
        trace,
        { kind: 'cloud-call', key, process: process.id, objects: [object], facts, bytes: actionBytes, continues: true },
        spanId,
      )
    }
    if (!failure) record('pending', { result: '' })
    call.then(
      (value) => {
        failures.delete(name)
        record('done', describe(value))
      },
      ({ message }: Error) => {
        const error = shortText(message, 300)
        if (error !== failure?.error) record('failed', { result: literal(error) })
        if (failures.size >= failuresMax) failures.clear()
        failures.set(name, { key, error })
      },
    )
    return call
  }
}
