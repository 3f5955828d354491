import { counted, seconds } from '../../../api/client/loop/wording.ts'
import type { Job, JobCondition } from '../../../api/generated/types.ts'
import { objectKeyOf, type OwnDecision } from '../../../api/machinery/component-record.ts'
import { isPodTerminal } from '../../../api/machinery/pod.ts'
import { remainingMs } from '../../../api/workloads/job/backoff.ts'
import type { JobView } from '../../../api/workloads/job/plan.ts'
import { code, prose } from '../../../text/marked-text.ts'
import { endReason } from './reason.ts'

export function backsOff({ job, failed, backoff, failedIndexes }: JobView): OwnDecision {
  const delay = failedIndexes ? '' : ` ${seconds(remainingMs(backoff, backoff.lastFailureAt))}`
  const retries = job.spec?.backoffLimit ?? 6
  const limit = failedIndexes
    ? ''
    : prose`, and its ${code('backoffLimit')} allows ${retries} ${retries === 1 ? 'retry' : 'retries'}`
  return {
    type: 'waits',
    object: objectKeyOf('Job', job),
    saw: prose`Job ${code(job.metadata.name)} has ${counted(failed, 'failed pod')}${limit}`,
    action: `waits${delay} before it creates another pod (back-off)`,
  }
}

export const waitsWhileSuspended = (job: Job): OwnDecision => ({
  type: 'waits',
  object: objectKeyOf('Job', job),
  saw: prose`Job ${code(job.metadata.name)} is suspended`,
  action: 'runs no pods until the Job is resumed',
  awaits: [objectKeyOf('Job', job)],
})

/** For a Job that has just finished. */
export function endsJob(view: JobView, end: JobCondition): OwnDecision | undefined {
  const object = objectKeyOf('Job', view.job)
  if (end.type !== 'SuccessCriteriaMet')
    return {
      type: 'gives-up',
      object,
      saw: endReason(view, end),
      action: 'gives up and creates no more pods',
      isFault: true,
    }
  const kept = view.pods.filter((pod) => isPodTerminal(pod) && !pod.metadata.deletionTimestamp)
  if (kept.length === 0) return undefined
  const ttl = view.spec.ttlSecondsAfterFinished
  return {
    type: 'keeps',
    object,
    isMinor: true,
    saw: prose`Job ${code(view.job.metadata.name)} is complete`,
    action: prose`keeps ${counted(kept.length, 'finished pod')}, with the logs, ${ttl === undefined ? 'until the Job is deleted' : prose`for ${ttl} s (${code('ttlSecondsAfterFinished')})`}`,
    others: kept.map((pod) => objectKeyOf('Pod', pod)),
  }
}
