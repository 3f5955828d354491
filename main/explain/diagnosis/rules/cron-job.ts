import type { ObjectWrite } from '../../../../preload/contract/evidence.ts'
import { parseCronSchedule, type CronSchedule } from '../../../api/kinds/batch/cron-schedule.ts'
import { timeOr0 } from '../../../api/machinery/time.ts'
import { runsBetween } from '../../../api/workloads/cron-job/missed-runs.ts'
import { prose } from '../../../text/marked-text.ts'
import { fieldAt } from '../../objects/field-path.ts'
import { referenceTo, sameReference } from '../../objects/object.ts'
import { causedBy, code, evidence, kubectl, type Context, type Evidence, type RuleResult } from '../diagnosis.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { fieldOf } from '../suspects.ts'
import { titleOf } from '../wording.ts'
import { failedCreate } from './refusal.ts'

type CronJob = Stored<'CronJob'>

/** The controller may need this long to start a run, so a shorter deadline can skip every run. */
const reliableDeadlineSeconds = 10

export function diagnoseCronJob(cronJob: CronJob, context: Context): RuleResult {
  const { snapshot } = context
  const jobs = snapshot.ownedBy('Job', cronJob)
  const [latest] = jobs.toSorted(
    (a, b) => timeOr0(b.metadata.creationTimestamp) - timeOr0(a.metadata.creationTimestamp),
  )
  return (
    failedCreate(cronJob, context) ??
    causedBy(context, [latest], 'The latest Job has not succeeded.') ??
    (cronJob.spec.suspend ? suspended(cronJob, snapshot) : withoutRuns(cronJob, snapshot))
  )
}

/** Undefined for an invalid schedule, which a manifest under review can have. */
function scheduleOf({ spec }: CronJob): CronSchedule | undefined {
  try {
    return parseCronSchedule(spec.schedule, spec.timeZone)
  } catch {
    return undefined
  }
}

/** Lists the schedule times that have passed without a Job, since the last run or the last write that `isTurn` accepts. */
function runsNotStarted(cronJob: CronJob, snapshot: Snapshot, isTurn: (write: ObjectWrite) => boolean): number[] {
  const { metadata, status } = cronJob
  const turn = snapshot.sources
    .writes()
    .findLast((write) => sameReference(write.object, referenceTo(cronJob)) && isTurn(write))
  const from = Math.max(timeOr0(status?.lastScheduleTime ?? metadata.creationTimestamp), turn?.time ?? 0)
  const schedule = scheduleOf(cronJob)
  return schedule ? runsBetween(schedule, from, snapshot.now() + 1) : []
}

const scheduleEvidence = ({ spec, status }: CronJob): Evidence[] => [
  ...evidence('spec.schedule', spec.schedule),
  ...evidence('status.lastScheduleTime', status?.lastScheduleTime),
]

/** A suspension may be intended, so it is only a warning, and only once it has cost a run. */
function suspended(cronJob: CronJob, snapshot: Snapshot): RuleResult {
  // A run that was due before the suspension was held back by something else.
  if (runsNotStarted(cronJob, snapshot, ({ before }) => !fieldAt(before, ['spec', 'suspend'])).length === 0)
    return undefined
  return {
    code: 'suspended',
    reason: 'Suspended',
    warning: true,
    cause: prose`${titleOf(cronJob)} is suspended, so it has not started the run that is due. It starts no Job while ${code('spec.suspend')} is ${code('true')}.`,
    suspects: [fieldOf(cronJob, 'spec.suspend')],
    evidence: scheduleEvidence(cronJob),
    next: kubectl('edit', cronJob, prose`If the CronJob should run, set ${code('suspend')} to ${code('false')}`),
  }
}

/** Warns of a CronJob that keeps skipping its runs. A single late or skipped run is normal, and only a story tells it. */
function withoutRuns(cronJob: CronJob, snapshot: Snapshot): RuleResult {
  const { concurrencyPolicy, startingDeadlineSeconds: deadline } = cronJob.spec
  const common = { code: 'runs-skipped', warning: true, evidence: scheduleEvidence(cronJob) } as const
  const [active] = cronJob.status?.active ?? []
  const job = active && snapshot.get('Job', active.name ?? '', cronJob.metadata.namespace)
  const isForbidden = job !== undefined && concurrencyPolicy === 'Forbid'
  const isDeadlineShort = deadline !== undefined && deadline < reliableDeadlineSeconds
  if (!isForbidden && !isDeadlineShort) return undefined
  // An edit may have changed the schedule or resumed the CronJob, so only the runs after it count.
  const runs = runsNotStarted(cronJob, snapshot, () => true)
  if (isForbidden) {
    if (runs.length < 2) return undefined
    return {
      ...common,
      reason: 'Runs blocked',
      cause: prose`${titleOf(cronJob)} skips its runs, because ${titleOf(job)} is still active. With ${code('concurrencyPolicy: Forbid')}, no new Job starts until that Job ends.`,
      next: kubectl(
        'describe',
        job,
        prose`Check why the Job takes so long. To limit later Jobs, set ${code('activeDeadlineSeconds')} in the CronJob's ${code('jobTemplate')}`,
      ),
    }
  }
  if (runs[0] === undefined || snapshot.now() - runs[0] < reliableDeadlineSeconds * 1_000) return undefined
  return {
    ...common,
    reason: 'Deadline too short',
    cause: prose`${titleOf(cronJob)} skips its runs, because ${code('startingDeadlineSeconds')} is ${deadline}. The controller drops a run that it cannot start within that many seconds.`,
    suspects: [fieldOf(cronJob, 'spec.startingDeadlineSeconds')],
    next: kubectl(
      'edit',
      cronJob,
      prose`Raise ${code('startingDeadlineSeconds')} to at least ${reliableDeadlineSeconds}, or remove the field`,
    ),
  }
}
