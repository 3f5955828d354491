/**
 * Validation of a Job's status. Upstream applies most checks only to changed fields, because the status may lag behind
 * the spec.
 */
import type { Job, JobStatus } from '../../generated/types.ts'
import { hasCondition } from '../../machinery/conditions.ts'
import { decodedEqual } from '../../machinery/equality.ts'
import {
  fieldDuplicate,
  fieldInvalid,
  fieldInvalidWhole,
  fieldIsImmutable,
  fieldPath,
  fieldRequired,
} from '../../machinery/field-error.ts'
import type { FieldError } from '../../machinery/field-error.ts'
import { parseTime } from '../../machinery/time.ts'
import { nonNegative } from '../core/fields/number-validation.ts'
import { countIndexes, firstCommonIndex } from './index-ranges.ts'

const at = fieldPath('status')
const conditionsPath = at.child('conditions')

type Condition = 'Complete' | 'Failed' | 'FailureTarget' | 'SuccessCriteriaMet' | 'Suspended'

const has = ({ status }: Job, type: Condition): boolean => hasCondition(status?.conditions, type)
const isFinished = (job: Job): boolean => has(job, 'Complete') || has(job, 'Failed')

export function validateJobStatusUpdate(job: Job, old: Job): FieldError[] {
  const status = job.status ?? {}
  const was = old.status ?? {}
  const differs = (...fields: (keyof JobStatus)[]): boolean =>
    fields.some((field) => !decodedEqual(status[field], was[field]))
  const turned = (...types: Condition[]): boolean => types.some((type) => has(job, type) !== has(old, type))
  const finishes = isFinished(job) !== isFinished(old)
  return [
    ...countErrors(status),
    ...conditionErrors(job, turned),
    ...timeErrors(job, {
      times: differs('startTime', 'completionTime'),
      completes: turned('Complete') || differs('completionTime'),
      starts: finishes || differs('startTime'),
    }),
    ...(isFinished(job)
      ? finishedErrors(status, {
          active: finishes || differs('active'),
          uncounted: finishes || differs('uncountedTerminatedPods'),
          terminating: finishes || differs('terminating'),
        })
      : []),
    ...indexErrors(job, differs('completedIndexes'), differs('failedIndexes')),
    ...(differs('ready', 'active') && status.ready !== undefined && status.ready > (status.active ?? 0)
      ? [fieldInvalid(at.child('ready'), status.ready, 'cannot set more ready pods than active')]
      : []),
    ...successErrors(job),
    ...changeErrors(job, old),
  ]
}

function countErrors(status: JobStatus): FieldError[] {
  const errors: FieldError[] = []
  for (const field of ['active', 'succeeded', 'failed', 'ready', 'terminating'] as const)
    if (status[field] !== undefined) errors.push(...nonNegative(status[field], at.child(field)))
  const seen = new Set<string>()
  for (const field of ['succeeded', 'failed'] as const) {
    for (const [index, uid] of (status.uncountedTerminatedPods?.[field] ?? []).entries()) {
      const path = at.child('uncountedTerminatedPods', field).index(index)
      if (uid === '') errors.push(fieldInvalid(path, uid, 'must not be empty'))
      else if (seen.has(uid)) errors.push(fieldDuplicate(path, uid))
      seen.add(uid)
    }
  }
  return errors
}

function conditionErrors(job: Job, turned: (...types: Condition[]) => boolean): FieldError[] {
  const errors: FieldError[] = []
  const refuse = (isWrong: boolean, detail: string): void => {
    if (isWrong) errors.push(fieldInvalidWhole(conditionsPath, detail))
  }
  refuse(
    turned('Complete', 'Failed') && has(job, 'Complete') && has(job, 'Failed'),
    'cannot set Complete=True and Failed=true conditions',
  )
  refuse(
    turned('Complete', 'FailureTarget') && has(job, 'Complete') && has(job, 'FailureTarget'),
    'cannot set Complete=True and FailureTarget=true conditions',
  )
  refuse(
    turned('Failed') && has(job, 'Failed') && !has(job, 'FailureTarget'),
    'cannot set Failed=True condition without the FailureTarget=true condition',
  )
  refuse(
    turned('Complete', 'SuccessCriteriaMet') && has(job, 'Complete') && !has(job, 'SuccessCriteriaMet'),
    'cannot set Complete=True condition without the SuccessCriteriaMet=true condition',
  )
  return errors
}

function timeErrors(
  job: Job,
  changed: { readonly times: boolean; readonly completes: boolean; readonly starts: boolean },
): FieldError[] {
  const { startTime, completionTime } = job.status ?? {}
  const errors: FieldError[] = []
  const path = at.child('completionTime')
  if (changed.completes && completionTime !== undefined && !has(job, 'Complete'))
    errors.push(
      fieldInvalid(path, completionTime, 'cannot set completionTime when there is no Complete=True condition'),
    )
  if (changed.completes && completionTime === undefined && has(job, 'Complete'))
    errors.push(fieldRequired(path, 'completionTime is required for Complete jobs'))
  if (
    changed.times &&
    startTime !== undefined &&
    completionTime !== undefined &&
    parseTime(completionTime)! < parseTime(startTime)!
  )
    errors.push(fieldInvalid(path, completionTime, 'must be equal to or after `startTime`'))
  // A suspended Job with 0 completions may finish without a startTime.
  const neverStarts = job.spec?.suspend === true && job.spec.completions === 0
  if (changed.starts && !neverStarts && startTime === undefined && isFinished(job))
    errors.push(fieldRequired(at.child('startTime'), 'startTime is required for finished job'))
  return errors
}

function finishedErrors(
  { active = 0, terminating = 0, uncountedTerminatedPods }: JobStatus,
  changed: { readonly active: boolean; readonly uncounted: boolean; readonly terminating: boolean },
): FieldError[] {
  const uncounted = (uncountedTerminatedPods?.failed?.length ?? 0) + (uncountedTerminatedPods?.succeeded?.length ?? 0)
  return [
    ...(changed.active && active > 0
      ? [fieldInvalid(at.child('active'), active, 'active>0 is invalid for finished job')]
      : []),
    ...(changed.uncounted && uncounted > 0
      ? [
          fieldInvalid(
            at.child('uncountedTerminatedPods'),
            { Succeeded: uncountedTerminatedPods?.succeeded ?? null, Failed: uncountedTerminatedPods?.failed ?? null },
            'must be empty for finished job',
          ),
        ]
      : []),
    ...(changed.terminating && terminating > 0
      ? [fieldInvalid(at.child('terminating'), terminating, 'terminating>0 is invalid for finished job')]
      : []),
  ]
}

/** completedIndexes and failedIndexes must be well formed and disjoint, and are allowed only on indexed Jobs. */
function indexErrors({ spec, status = {} }: Job, completedChanged: boolean, failedChanged: boolean): FieldError[] {
  const { completedIndexes = '', failedIndexes } = status
  const { completions, backoffLimitPerIndex, completionMode } = spec ?? { template: {} }
  const errors: FieldError[] = []
  const read = (field: 'completedIndexes' | 'failedIndexes', text: string): void => {
    try {
      countIndexes(text, completions ?? 0)
    } catch (error) {
      errors.push(fieldInvalid(at.child(field), text, `error parsing ${field}: ${(error as Error).message}`))
    }
  }
  if (completedChanged && completions !== undefined) read('completedIndexes', completedIndexes)
  if (failedChanged && completions !== undefined && backoffLimitPerIndex !== undefined && failedIndexes !== undefined)
    read('failedIndexes', failedIndexes)
  if (completedChanged && completedIndexes !== '' && completionMode !== 'Indexed')
    errors.push(
      fieldInvalid(
        at.child('completedIndexes'),
        completedIndexes,
        'cannot set non-empty completedIndexes when non-indexed completion mode',
      ),
    )
  if (failedChanged && backoffLimitPerIndex === undefined && failedIndexes !== undefined)
    errors.push(
      fieldInvalid(
        at.child('failedIndexes'),
        failedIndexes,
        'cannot set non-null failedIndexes when backoffLimitPerIndex is null',
      ),
    )
  if ((failedChanged || completedChanged) && completions !== undefined && failedIndexes) {
    const common = firstCommonIndex(completedIndexes, failedIndexes, completions)
    if (common !== undefined)
      errors.push(
        fieldInvalid(
          at.child('failedIndexes'),
          failedIndexes,
          `failedIndexes and completedIndexes overlap at index: ${common}`,
        ),
      )
  }
  return errors
}

function successErrors(job: Job): FieldError[] {
  const met = has(job, 'SuccessCriteriaMet')
  return [
    ...(met && has(job, 'Failed')
      ? [fieldInvalidWhole(conditionsPath, 'cannot set SuccessCriteriaMet=True and Failed=true conditions')]
      : []),
    ...(met && has(job, 'FailureTarget')
      ? [fieldInvalidWhole(conditionsPath, 'cannot set SuccessCriteriaMet=True and FailureTarget=true conditions')]
      : []),
    ...(job.spec?.successPolicy && !met && has(job, 'Complete')
      ? [
          fieldInvalidWhole(
            conditionsPath,
            'cannot set Complete=True for Job with SuccessPolicy unless SuccessCriteriaMet=True',
          ),
        ]
      : []),
  ]
}

/** Terminal conditions cannot be removed, and counters cannot decrease. */
function changeErrors(job: Job, old: Job): FieldError[] {
  const [status, was, spec] = [job.status ?? {}, old.status ?? {}, job.spec ?? { template: {} }]
  const errors: FieldError[] = []
  for (const type of ['Failed', 'Complete', 'FailureTarget'] as const)
    if (has(old, type) && !has(job, type))
      errors.push(fieldInvalidWhole(conditionsPath, `cannot disable the terminal ${type}=True condition`))
  if ((status.failed ?? 0) < (was.failed ?? 0))
    errors.push(fieldInvalid(at.child('failed'), status.failed ?? 0, 'cannot decrease the failed counter'))
  const isElastic = spec.completionMode === 'Indexed' && spec.completions === spec.parallelism
  if (!isElastic && (status.succeeded ?? 0) < (was.succeeded ?? 0))
    errors.push(fieldInvalid(at.child('succeeded'), status.succeeded ?? 0, 'cannot decrease the succeeded counter'))
  if (
    status.completionTime !== undefined &&
    was.completionTime !== undefined &&
    status.completionTime !== was.completionTime
  )
    errors.push(fieldInvalid(at.child('completionTime'), status.completionTime, fieldIsImmutable))
  const resumes =
    has(old, 'Suspended') &&
    (status.conditions ?? []).some(({ type, status: is }) => type === 'Suspended' && is === 'False')
  if (!resumes && was.startTime !== undefined && status.startTime !== was.startTime && !spec.suspend)
    errors.push(
      fieldInvalid(at.child('startTime'), status.startTime ?? null, 'field is immutable for unsuspended job once set'),
    )
  if (has(old, 'SuccessCriteriaMet') && !has(job, 'SuccessCriteriaMet'))
    errors.push(fieldInvalidWhole(conditionsPath, 'cannot disable the SuccessCriteriaMet=True condition'))
  if (has(old, 'Complete') && !has(old, 'SuccessCriteriaMet') && has(job, 'SuccessCriteriaMet'))
    errors.push(
      fieldInvalidWhole(
        conditionsPath,
        'cannot set SuccessCriteriaMet=True for Job already has Complete=true conditions',
      ),
    )
  return errors
}
