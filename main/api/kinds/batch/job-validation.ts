import type { Job, JobSpec, PodTemplateSpec } from '../../generated/types.ts'
import { hasCondition } from '../../machinery/conditions.ts'
import { decodedEqual } from '../../machinery/equality.ts'
import {
  fieldInvalid,
  fieldIsImmutable,
  fieldNotSupported,
  fieldPath,
  fieldRequired,
  fieldTooLong,
} from '../../machinery/field-error.ts'
import type { FieldError, FieldPath } from '../../machinery/field-error.ts'
import { internalForm } from '../../machinery/internal-form.ts'
import { matchesSelector, selectorOf, sortedLabels } from '../../machinery/labels.ts'
import { isDns1123Label } from '../../machinery/names.ts'
import { validateLabelSelector } from '../core/fields/label-validation.ts'
import { nonNegative } from '../core/fields/number-validation.ts'
import { validatePodTemplate } from '../core/pod-template/pod-template-validation.ts'
import { podFailurePolicyErrors, successPolicyErrors } from './job-policy-validation.ts'
import { isGateOn } from '../serving-release.ts'
import { domainPathErrors } from '../../machinery/domain-path.ts'

const specPath = fieldPath('spec')
const indexedParallelismMax = 100_000
const failedIndexesMax = 100_000
const manyCompletions = 100_000
const failedIndexesMaxOfMany = 10_000
const parallelismMaxOfMany = 10_000
const managedByLengthMax = 63

/** The labels that a Job adds to its pods, with and without the batch.kubernetes.io prefix. */
export function generatedLabels(job: Job): Record<string, string> {
  const uid = job.metadata.uid ?? ''
  const { name } = job.metadata
  return {
    'batch.kubernetes.io/controller-uid': uid,
    'batch.kubernetes.io/job-name': name,
    'controller-uid': uid,
    'job-name': name,
  }
}

export function validateJob(job: Job): FieldError[] {
  const spec = job.spec ?? { template: {} }
  return [...generatedSelectorErrors(job, spec), ...ownSpecErrors(spec), ...hostnameErrors(job, spec)]
}

function ownSpecErrors(spec: JobSpec): FieldError[] {
  return [...validateJobSpec(spec, specPath), ...selectorErrors(spec)]
}

function generatedSelectorErrors(job: Job, spec: JobSpec): FieldError[] {
  if (spec.manualSelector || !spec.selector) return []
  const at = specPath.child('template', 'metadata', 'labels')
  const labels = spec.template.metadata?.labels
  const expected = generatedLabels(job)
  const errors: FieldError[] = []
  for (const key of [
    'controller-uid',
    'job-name',
    'batch.kubernetes.io/controller-uid',
    'batch.kubernetes.io/job-name',
  ]) {
    const value = labels?.[key]
    const detail = `must be '${expected[key]}'`
    if (value === undefined) errors.push(fieldRequired(at.key(key), detail))
    else if (value !== expected[key]) errors.push(fieldInvalid(at.key(key), sortedLabels(labels!), detail))
  }
  if (!safelyMatches(spec, expected))
    errors.push(fieldInvalid(specPath.child('selector'), spec.selector, '`selector` not auto-generated'))
  return errors
}

/** A malformed selector is reported elsewhere. */
function safelyMatches(spec: JobSpec, labels: Record<string, string> | undefined): boolean {
  try {
    return matchesSelector(selectorOf(spec.selector), labels)
  } catch {
    return true
  }
}

function selectorErrors(spec: JobSpec): FieldError[] {
  const errors = spec.selector
    ? validateLabelSelector(spec.selector, specPath.child('selector'))
    : [fieldRequired(specPath.child('selector'))]
  const labels = spec.template.metadata?.labels
  if (!safelyMatches(spec, labels))
    errors.push(
      fieldInvalid(
        specPath.child('template', 'metadata', 'labels'),
        labels ? sortedLabels(labels) : null,
        '`selector` does not match template `labels`',
      ),
    )
  return errors
}

/** Each pod of an Indexed Job has `<name>-<index>` for its host name. */
function hostnameErrors(job: Job, spec: JobSpec): FieldError[] {
  if (spec.completionMode !== 'Indexed' || !spec.completions || spec.completions < 0) return []
  const longest = `${job.metadata.name}-${spec.completions - 1}`
  return isDns1123Label(longest).length === 0
    ? []
    : [
        fieldInvalid(
          fieldPath('metadata', 'name'),
          job.metadata.name,
          `will not able to create pod with invalid DNS label: ${longest}`,
        ),
      ]
}

/** Validation shared by a Job's spec and a CronJob's jobTemplate. */
export function validateJobSpec(spec: JobSpec, at: FieldPath): FieldError[] {
  const errors: FieldError[] = []
  for (const field of [
    'parallelism',
    'completions',
    'activeDeadlineSeconds',
    'backoffLimit',
    'ttlSecondsAfterFinished',
    'backoffLimitPerIndex',
    'maxFailedIndexes',
  ] as const) {
    const value = spec[field]
    if (value !== undefined) errors.push(...nonNegative(value, at.child(field)))
  }
  if (spec.maxFailedIndexes !== undefined && spec.backoffLimitPerIndex === undefined)
    errors.push(fieldRequired(at.child('backoffLimitPerIndex'), 'when maxFailedIndexes is specified'))
  errors.push(...managedByErrors(spec.managedBy, at.child('managedBy')), ...completionModeErrors(spec, at))
  if (spec.podFailurePolicy) errors.push(...podFailurePolicyErrors(spec, at.child('podFailurePolicy')))
  if (spec.successPolicy)
    errors.push(
      ...(spec.completionMode === 'Indexed'
        ? successPolicyErrors(spec, at.child('successPolicy'))
        : [
            fieldInvalid(
              at.child('successPolicy'),
              internalForm(spec.successPolicy, 'batch.SuccessPolicy'),
              'requires indexed completion mode',
            ),
          ]),
    )
  const replacements = spec.podFailurePolicy ? ['Failed'] : ['Failed', 'TerminatingOrFailed']
  if (spec.podReplacementPolicy !== undefined && !replacements.includes(spec.podReplacementPolicy))
    errors.push(fieldNotSupported(at.child('podReplacementPolicy'), spec.podReplacementPolicy, replacements))
  errors.push(...validatePodTemplate(spec.template, at.child('template')))
  return [...errors, ...restartPolicyErrors(spec, at.child('template', 'spec', 'restartPolicy'))]
}

function managedByErrors(managedBy: string | undefined, at: FieldPath): FieldError[] {
  if (managedBy === undefined) return []
  const errors = domainPathErrors(managedBy, at)
  if (managedBy.length > managedByLengthMax) errors.push(fieldTooLong(at, managedByLengthMax))
  return errors
}

function completionModeErrors(spec: JobSpec, at: FieldPath): FieldError[] {
  const { completionMode, completions, parallelism = 0, maxFailedIndexes, backoffLimitPerIndex } = spec
  const errors: FieldError[] = []
  if (completionMode !== undefined && completionMode !== 'NonIndexed' && completionMode !== 'Indexed')
    errors.push(fieldNotSupported(at.child('completionMode'), completionMode, ['NonIndexed', 'Indexed']))
  if (completionMode === undefined || completionMode === 'NonIndexed') {
    for (const field of ['backoffLimitPerIndex', 'maxFailedIndexes'] as const)
      if (spec[field] !== undefined)
        errors.push(fieldInvalid(at.child(field), spec[field], 'requires indexed completion mode'))
  }
  if (completionMode !== 'Indexed') return errors
  if (completions === undefined) errors.push(fieldRequired(at.child('completions'), 'when completion mode is Indexed'))
  if (parallelism > indexedParallelismMax)
    errors.push(
      fieldInvalid(
        at.child('parallelism'),
        parallelism,
        `must be less than or equal to ${indexedParallelismMax} when completion mode is Indexed`,
      ),
    )
  const most = (field: 'parallelism' | 'maxFailedIndexes', value: number, max: number, when = ''): void => {
    if (value > max) errors.push(fieldInvalid(at.child(field), value, `must be less than or equal to ${max}${when}`))
  }
  if (maxFailedIndexes !== undefined) {
    if (completions !== undefined && maxFailedIndexes > completions)
      errors.push(
        fieldInvalid(at.child('maxFailedIndexes'), maxFailedIndexes, 'must be less than or equal to completions'),
      )
    most('maxFailedIndexes', maxFailedIndexes, failedIndexesMax)
  }
  if (backoffLimitPerIndex !== undefined && completions !== undefined && completions > manyCompletions) {
    const when = ` when completions are above ${manyCompletions} and used with backoff limit per index`
    if (maxFailedIndexes === undefined)
      errors.push(
        fieldRequired(at.child('maxFailedIndexes'), `must be specified when completions is above ${manyCompletions}`),
      )
    else most('maxFailedIndexes', maxFailedIndexes, failedIndexesMaxOfMany, when)
    most('parallelism', parallelism, parallelismMaxOfMany, when)
  }
  return errors
}

function restartPolicyErrors(spec: JobSpec, at: FieldPath): FieldError[] {
  const policy = spec.template.spec?.restartPolicy ?? ''
  if (policy === '' || policy === 'Always') return [fieldRequired(at, 'valid values: "OnFailure", "Never"')]
  if (policy !== 'OnFailure' && policy !== 'Never') return [fieldNotSupported(at, policy, ['OnFailure', 'Never'])]
  return spec.podFailurePolicy && policy !== 'Never'
    ? [fieldInvalid(at, policy, 'only "Never" is supported when podFailurePolicy is specified')]
    : []
}

const shown: { readonly [field in keyof JobSpec]?: string } = {
  template: 'core.PodTemplateSpec',
  podFailurePolicy: '*batch.PodFailurePolicy',
  successPolicy: '*batch.SuccessPolicy',
}

export function validateJobUpdate(job: Job, old: Job): FieldError[] {
  const spec = job.spec ?? { template: {} }
  const was = old.spec ?? { template: {} }
  // Upstream validates the spec twice, so errors are duplicated.
  const errors = [...validateJob(job), ...ownSpecErrors(spec), ...completionsErrors(spec, was)]
  const fixed = (field: keyof JobSpec, compared: unknown = was[field]): void => {
    if (!decodedEqual(spec[field], compared))
      errors.push(
        fieldInvalid(
          specPath.child(field),
          shown[field] ? internalForm(spec[field], shown[field]) : (spec[field] ?? null),
          fieldIsImmutable,
        ),
      )
  }
  fixed('selector')
  const template = comparedTemplate(job, old)
  if (!hasMutableTemplate(old) || !isGateOn('MutablePodResourcesForSuspendedJobs')) fixed('template', template)
  else if (!decodedEqual(spec.template.spec, template.spec))
    errors.push(
      fieldInvalid(
        specPath.child('template', 'spec'),
        internalForm(spec.template.spec, 'core.PodSpec'),
        fieldIsImmutable,
      ),
    )
  for (const field of [
    'completionMode',
    'podFailurePolicy',
    'backoffLimitPerIndex',
    'managedBy',
    'successPolicy',
  ] as const)
    fixed(field)
  return errors
}

/** completions can change only on an Indexed Job, together with parallelism (elastic Indexed Jobs). */
function completionsErrors(spec: JobSpec, was: JobSpec): FieldError[] {
  const at = specPath.child('completions')
  if (spec.completions === was.completions) return []
  if (spec.completionMode !== 'Indexed') return [fieldInvalid(at, spec.completions ?? null, fieldIsImmutable)]
  return spec.completions === undefined || spec.completions === spec.parallelism
    ? []
    : [fieldInvalid(at, spec.completions, 'can only be modified in tandem with spec.parallelism')]
}

/** Scheduling directives and resources are mutable while the Job is suspended and has no active pods. */
function hasMutableTemplate({ spec, status }: Job): boolean {
  if (!spec?.suspend) return false
  const isNew = status?.startTime === undefined
  if (!isGateOn('MutableSchedulingDirectivesForSuspendedJobs')) return isNew
  return (isNew || hasCondition(status.conditions, 'Suspended')) && !status?.active
}

/** The old template with the mutable fields copied from the new one. */
function comparedTemplate(job: Job, old: Job): PodTemplateSpec {
  const was = old.spec?.template ?? {}
  const is = job.spec?.template ?? {}
  if (!hasMutableTemplate(old) || !was.spec || !is.spec) return was
  const { nodeSelector, tolerations, schedulingGates } = is.spec
  const affinity = { ...was.spec.affinity, nodeAffinity: is.spec.affinity?.nodeAffinity }
  const resources = (field: 'containers' | 'initContainers') =>
    isGateOn('MutablePodResourcesForSuspendedJobs')
      ? was.spec![field]?.map((container, index) => ({ ...container, resources: is.spec?.[field]?.[index]?.resources }))
      : was.spec![field]
  const { labels, annotations } = is.metadata ?? {}
  return {
    ...was,
    metadata: { ...was.metadata, labels, annotations },
    spec: {
      ...was.spec,
      nodeSelector,
      tolerations,
      schedulingGates,
      affinity: is.spec.affinity || Object.values(affinity).some((each) => each !== undefined) ? affinity : undefined,
      containers: resources('containers') ?? [],
      initContainers: resources('initContainers'),
    },
  } as PodTemplateSpec
}
