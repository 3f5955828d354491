import { counted } from '../../../api/client/loop/wording.ts'
import type { Job, JobCondition, JobStatus } from '../../../api/generated/types.ts'
import { totalOf } from '../../../api/kinds/batch/index-ranges.ts'
import type { JobView } from '../../../api/workloads/job/plan.ts'
import { podCountReason } from '../framework/pod-count-reason.ts'
import type { Reason } from '../../../api/client/reconcile-record.ts'
import { code, prose, type Prose } from '../../../text/marked-text.ts'

export function activeReason({ job, active, succeeded, failed }: JobView, wanted: number): Reason {
  const owner = prose`Job ${code(job.metadata.name)}`
  if (job.spec?.suspend) return prose`${owner} is suspended`
  const ended = [succeeded > 0 && `${succeeded} succeeded`, failed > 0 && `${failed} failed`].filter(Boolean)
  const { parallelism = 1, completions = 1 } = job.spec ?? {}
  const limits = completions > 1 ? ` (parallelism ${parallelism}, completions ${completions})` : ''
  const counts = { desired: wanted, actual: active.length, succeeded, failed, parallelism, completions }
  return {
    clause: prose`${podCountReason(owner, wanted, active.length)}${ended.length > 0 ? `, after ${ended.join(' and ')}` : limits}`,
    values: { type: 'job-pod-count', job: job.metadata.name, ...counts },
  }
}

/** Gives the reason for the status that ends a Job. */
export function endStatusReason(view: JobView, end: JobCondition): Reason {
  const clause = endReason(view, end)
  if (end.reason !== 'CompletionsReached') return clause
  const { job, succeeded } = view
  return {
    clause,
    values: { type: 'job-complete', job: job.metadata.name, succeeded, completions: job.spec?.completions ?? 1 },
  }
}

export function endReason({ job, succeeded, failedIndexes }: JobView, { reason }: JobCondition): Prose {
  const {
    backoffLimit = 6,
    activeDeadlineSeconds,
    completions = 1,
    backoffLimitPerIndex,
    maxFailedIndexes,
  } = job.spec ?? {}
  const owner = prose`Job ${code(job.metadata.name)}`
  if (reason === 'BackoffLimitExceeded')
    return prose`${owner} has used up the retries that its ${code('backoffLimit')} of ${backoffLimit} allows`
  if (reason === 'DeadlineExceeded') return prose`${owner} ran past its deadline of ${activeDeadlineSeconds} s`
  if (reason === 'CompletionsReached') return prose`${owner} has ${succeeded} of ${counted(completions, 'completion')}`
  if (reason === 'PodFailurePolicy')
    return 'a pod’s failure matches a FailJob rule of the `podFailurePolicy`, which allows no retry'
  if (reason === 'SuccessPolicy')
    return prose`${owner} has met its ${code('successPolicy')}, with ${succeeded} of ${counted(completions, 'completion')}`
  if (failedIndexes && totalOf(failedIndexes) > 0) {
    const rest =
      reason === 'MaxFailedIndexesExceeded'
        ? prose`which is more than the Job’s ${code('maxFailedIndexes')} of ${maxFailedIndexes}`
        : `while ${succeeded} succeeded`
    return prose`${totalOf(failedIndexes)} of ${completions} indexes have failed and used up their retries (${code('backoffLimitPerIndex')} is ${backoffLimitPerIndex}), ${rest}`
  }
  return prose`${owner} ends with the reason ${reason}`
}

export const countsReason = ({ metadata }: Job, { active = 0 }: JobStatus, { succeeded, failed }: JobView): Prose =>
  prose`Job ${code(metadata.name)} has ${counted(active, 'active pod')}, ${succeeded} succeeded and ${failed} failed`
