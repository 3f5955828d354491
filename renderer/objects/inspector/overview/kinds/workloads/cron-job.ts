import type { CronJob } from '../../../../../../main/api/generated/types.ts'
import { facts } from '../../../../parts/section.ts'
import { time, words } from '../../../../parts/value.ts'
import { defineOverview } from '../../overview.ts'
import { seconds } from '../../../../parts/sections/amounts.ts'
import { podSpecSections } from '../../sections/pod-spec.ts'

export const overview = defineOverview<CronJob>('CronJob.batch', (cronJob, context) => [
  facts('', cronJob, {
    Schedule: 'spec.schedule',
    'Time zone': 'spec.timeZone',
    Suspended: 'spec.suspend',
    'Last scheduled': [
      'status.lastScheduleTime',
      time(cronJob.status?.lastScheduleTime) ??
        words(cronJob.status?.lastSuccessfulTime ? 'Never. It has only been run by hand.' : 'Never'),
    ],
    'Last succeeded': 'status.lastSuccessfulTime',
    'Active Jobs': ['status.active', cronJob.status?.active?.length ?? 0],
    Concurrency: 'spec.concurrencyPolicy',
    'Starting deadline': ['spec.startingDeadlineSeconds', seconds(cronJob.spec?.startingDeadlineSeconds)],
    'Successes kept': 'spec.successfulJobsHistoryLimit',
    'Failures kept': 'spec.failedJobsHistoryLimit',
  }),
  ...podSpecSections(cronJob, context),
])
