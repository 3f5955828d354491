/** Why the CronJob controller starts no Job. */
import { counted } from '../../../api/client/loop/wording.ts'
import type { CronJob, ObjectReference } from '../../../api/generated/types.ts'
import { objectKeyOf, type OwnDecision } from '../../../api/machinery/component-record.ts'
import { formatTime } from '../../../api/machinery/time.ts'
import { countedRunsMax } from '../../../api/workloads/cron-job/missed-runs.ts'
import { code, prose } from '../../../text/marked-text.ts'

export const scheduleTimeText = (at: number): string => `${formatTime(at).slice(11, 16)} UTC`

export function staysSuspended(cronJob: CronJob): OwnDecision {
  const object = objectKeyOf('CronJob', cronJob)
  return {
    type: 'waits',
    object,
    saw: prose`CronJob ${code(cronJob.metadata.name)} is suspended`,
    action: 'starts no Jobs until the CronJob is resumed',
    awaits: [object],
  }
}

export function isNeverDue(cronJob: CronJob): OwnDecision {
  const { schedule } = cronJob.spec
  return {
    type: 'keeps',
    object: objectKeyOf('CronJob', cronJob),
    saw: prose`no date matches the schedule ${code(schedule)}`,
    action: 'never starts a Job',
    values: { type: 'never-due', schedule },
  }
}

export function waitsForActiveJobs(cronJob: CronJob, active: readonly ObjectReference[]): OwnDecision {
  const job = active[0]!.name!
  return {
    type: 'waits',
    object: objectKeyOf('CronJob', cronJob),
    saw: prose`a run is due, but Job ${code(job)} is still active and ${code('concurrencyPolicy')} is ${code('Forbid')}`,
    label: 'holds a run back',
    action: 'starts no other Job while one is active',
    awaits: active.map(({ namespace, name }) => `Job/${namespace}/${name}` as const),
    values: {
      type: 'run-forbidden',
      cronJob: cronJob.metadata.name,
      job,
      deadlineSeconds: cronJob.spec.startingDeadlineSeconds,
    },
  }
}

/** `times` are the schedule times that will never get a Job, oldest first. */
export function skipsRuns(cronJob: CronJob, times: readonly number[], now: number): OwnDecision {
  const deadline = cronJob.spec.startingDeadlineSeconds
  const isLate = deadline !== undefined && times.at(-1)! + deadline * 1000 <= now
  const [dueAt, count] = [times[0]!, times.length]
  const hasMore = count === countedRunsMax
  const limit = isLate ? prose`within ${deadline} s (${code('startingDeadlineSeconds')})` : 'before a newer run was due'
  return {
    type: 'gives-up',
    object: objectKeyOf('CronJob', cronJob),
    saw: prose`the run that was due at ${scheduleTimeText(dueAt)} did not start ${limit}`,
    action: `skips ${hasMore ? 'at least ' : ''}${counted(count, 'run')}`,
    label: count > 1 ? 'skips runs' : 'skips a run',
    values: { type: 'runs-skipped', count, hasMore, dueAt, deadlineSeconds: isLate ? deadline : undefined },
  }
}
