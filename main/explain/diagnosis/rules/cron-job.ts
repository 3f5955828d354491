import { parseCronSchedule } from '../../../api/kinds/batch/cron-schedule.ts'
import { timeOr0 } from '../../../api/machinery/time.ts'
import { fieldAt } from '../../objects/field-path.ts'
import { referenceTo, sameReference } from '../../objects/object.ts'
import { causedBy, code, evidence, kubectl, type Context, type RuleResult } from '../diagnosis.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { fieldOf } from '../suspects.ts'
import { titleOf } from '../wording.ts'
import { failedCreate } from './refusal.ts'

type CronJob = Stored<'CronJob'>

export function diagnoseCronJob(cronJob: CronJob, context: Context): RuleResult {
  const jobs = context.snapshot.ownedBy('Job', cronJob)
  const [latest] = jobs.toSorted(
    (a, b) => timeOr0(b.metadata.creationTimestamp) - timeOr0(a.metadata.creationTimestamp),
  )
  return (
    failedCreate(cronJob, context) ??
    causedBy(context, [latest], 'The latest Job has not succeeded.') ??
    suspended(cronJob, context.snapshot)
  )
}

function hasMissedRun(cronJob: CronJob, snapshot: Snapshot): boolean {
  const { metadata, spec, status } = cronJob
  // A run that was due before the suspension was held back by something else.
  const suspension = snapshot.sources
    .writes()
    .findLast(
      ({ object, before }) => sameReference(object, referenceTo(cronJob)) && !fieldAt(before, ['spec', 'suspend']),
    )
  const last = Math.max(timeOr0(status?.lastScheduleTime ?? metadata.creationTimestamp), suspension?.time ?? 0)
  try {
    return (parseCronSchedule(spec.schedule, spec.timeZone).next(last) ?? Infinity) <= snapshot.now()
  } catch {
    // A manifest under review has not been validated.
    return false
  }
}

/** A suspension may be intended, so it is only a warning, and only once it has cost a run. */
function suspended(cronJob: CronJob, snapshot: Snapshot): RuleResult {
  if (!cronJob.spec.suspend || !hasMissedRun(cronJob, snapshot)) return undefined
  return {
    code: 'suspended',
    reason: 'Suspended',
    warning: true,
    cause: `${titleOf(cronJob)} is suspended, so it has not started the run that is due. It starts no Job while ${code('spec.suspend')} is ${code('true')}.`,
    suspects: [fieldOf(cronJob, 'spec.suspend')],
    evidence: [
      ...evidence('spec.schedule', cronJob.spec.schedule),
      ...evidence('status.lastScheduleTime', cronJob.status?.lastScheduleTime),
    ],
    next: kubectl('edit', cronJob, 'If it should run, set suspend to false'),
  }
}
