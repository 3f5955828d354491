import type { Job, Pod } from '../../../../main/api/generated/types.ts'
import { deadlineRemainingMs, viewJob } from '../../../../main/api/workloads/job/plan.ts'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { counted } from '../../../../main/text/number.ts'
import { condition } from '../../../../main/explain/diagnosis/diagnosis.ts'
import { dependentsOf } from '../../relations/ownership.ts'
import { instantText, sentences, type Effect } from '../frame/effects.ts'
import type { OutlookOf } from './subject.ts'

function removalText({ metadata, spec }: Job, endedAt: number | undefined, now: () => number): string {
  const ttl = spec?.ttlSecondsAfterFinished
  if (ttl !== undefined)
    return `It is deleted with its pods ${endedAt ? instantText(endedAt + ttl * 1_000, now()) : `${ttl}s after it finishes`}, by ttlSecondsAfterFinished.`
  const owner = metadata.ownerReferences?.find(({ kind, controller }) => controller && kind === 'CronJob')
  return owner
    ? `CronJob ${owner.name} deletes it when newer Jobs exceed its history limit.`
    : 'Nothing removes it, because it has no ttlSecondsAfterFinished.'
}

function failureText({ spec, status }: Job, reason: string | undefined, message: string | undefined): string {
  const limit = `its backoffLimit of ${spec?.backoffLimit ?? 6}`
  if (reason === 'DeadlineExceeded')
    return `it ran longer than its activeDeadlineSeconds of ${spec?.activeDeadlineSeconds}`
  if (reason !== 'BackoffLimitExceeded') return `of ${reason ?? 'an unknown reason'}${message ? ` (${message})` : ''}`
  const failed = status?.failed ?? 0
  return failed > (spec?.backoffLimit ?? 6)
    ? `${counted(failed, 'pod')} failed, which exceeds ${limit}`
    : `the restarts of its containers reached ${limit}`
}

/** `next` is the end of the controller's back-off. */
function retryText(job: Job, pods: readonly Pod[], next: number | undefined, now: () => number): string {
  const { backoffLimit = 6, backoffLimitPerIndex, podFailurePolicy, template } = job.spec!
  if (backoffLimitPerIndex !== undefined)
    return `Yes: each index is retried up to ${counted(backoffLimitPerIndex, 'time')} (backoffLimitPerIndex).`
  if (backoffLimit === 0) return 'No: its backoffLimit is 0, so the first failure fails the Job.'
  if (template.spec?.restartPolicy === 'OnFailure')
    return `Yes: the kubelet restarts a failed container in the same pod, until the restarts reach its backoffLimit of ${backoffLimit}.`
  const { failed, active } = viewJob(job, pods, new Set())
  const isBackingOff = failed > 0 && active.length === 0
  return sentences(
    `${failed < backoffLimit || isBackingOff ? 'Yes' : 'Not again'}: ${counted(failed, 'pod has', 'pods have')} failed, and it gives up at ${backoffLimit + 1}, one more than its backoffLimit.`,
    isBackingOff &&
      (next === undefined
        ? 'The delay before the next pod doubles from 10s.'
        : `The next pod is due ${instantText(next, now())}, since the delay doubles from 10s.`),
    podFailurePolicy && 'Its podFailurePolicy may ignore a failure, or end it sooner.',
  )
}

export const ofJob: OutlookOf<Job> = (job, reader, now, dueAt) => {
  if (!job.spec) return { verdict: 'It has no spec.', effects: [] }
  const pods = dependentsOf(job, ['Pod'], reader) as (ApiObject & Pod)[]
  const failedPods = pods.filter(({ status }) => status?.phase === 'Failed')
  const effects: Effect[] = failedPods.length > 0 ? [{ label: 'Failed pods', text: '', objects: failedPods }] : []
  const end = condition(job, 'Failed', 'True') ?? condition(job, 'Complete', 'True')
  const removal = removalText(job, Date.parse(end?.lastTransitionTime ?? '') || undefined, now)
  if (end?.type === 'Complete') return { verdict: `It is complete, and never runs again. ${removal}`, effects }
  const failure = end ?? condition(job, 'FailureTarget', 'True')
  if (failure)
    return {
      verdict: `No. It failed for good, because ${failureText(job, failure.reason, failure.message)}. ${removal}`,
      mark: 'failed',
      effects: [
        ...effects,
        { label: 'To run it again', text: 'Create a new Job. Changing this one does not restart it.' },
      ],
      suspect: failure.reason === 'DeadlineExceeded' ? undefined : job,
    }
  effects.push({ label: 'Removal', text: removal })
  if (job.spec.suspend) return { verdict: 'It creates no pods while spec.suspend is true.', effects }
  const left =
    job.spec.activeDeadlineSeconds === undefined ? undefined : deadlineRemainingMs(viewJob(job, pods, new Set()), now())
  return {
    verdict: sentences(
      retryText(job, pods, dueAt?.(job, 'retries'), now),
      left !== undefined && `Its activeDeadlineSeconds ends it ${instantText(now() + left, now())}.`,
    ),
    effects,
    suspect: job,
  }
}
