import type { Job } from '../../../../../../main/api/generated/types.ts'
import { ageSince } from '../../../../../../main/text/time.ts'
import { condition } from '../../../../../../main/explain/diagnosis/diagnosis.ts'
import { facts } from '../../../../parts/section.ts'
import { progress, words } from '../../../../parts/value.ts'
import { defineOverview } from '../../overview.ts'
import { seconds } from '../../../../parts/sections/amounts.ts'
import { podSpecSections, selectorFact } from '../../sections/pod-spec.ts'

export const overview = defineOverview<Job>('Job.batch', (job, context) => {
  const { active = 0, ready = 0, succeeded = 0, failed = 0, startTime, completionTime } = job.status ?? {}
  const { completions = 1, activeDeadlineSeconds, ttlSecondsAfterFinished } = job.spec ?? {}
  const end = completionTime ?? condition(job, 'Failed', 'True')?.lastTransitionTime
  return [
    facts('', job, {
      Completions: ['spec.completions', progress(succeeded, completions, `${succeeded} of ${completions} succeeded`)],
      Pods: ['status.active', words(`${active} active · ${ready} ready · ${failed} failed`)],
      Started: 'status.startTime',
      Completed: 'status.completionTime',
      Duration: ['', end ? ageSince(startTime ?? undefined, Date.parse(end)) : undefined],
      'Completed indexes': 'status.completedIndexes',
      'Failed indexes': 'status.failedIndexes',
      ...selectorFact(job),
    }),
    facts(
      'Policy',
      job.spec,
      {
        Parallelism: 'parallelism',
        'Completion mode': 'completionMode',
        Suspended: 'suspend',
        'Backoff limit': 'backoffLimit',
        'Backoff per index': 'backoffLimitPerIndex',
        'Active deadline': ['activeDeadlineSeconds', seconds(activeDeadlineSeconds)],
        'TTL after finishing': ['ttlSecondsAfterFinished', seconds(ttlSecondsAfterFinished)],
        'Pod failure policy': 'podFailurePolicy.rules',
        'Success policy': 'successPolicy.rules',
      },
      { field: 'spec' },
    ),
    ...podSpecSections(job, context),
  ]
})
