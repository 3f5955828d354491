import type { DaemonSet, DaemonSetUpdateStrategy } from '../../generated/types.ts'
import {
  fieldInvalid,
  fieldIsImmutable,
  fieldNotSupported,
  fieldPath,
  fieldRequired,
} from '../../machinery/field-error.ts'
import type { FieldError, FieldPath } from '../../machinery/field-error.ts'
import { decodedEqual } from '../../machinery/equality.ts'
import { internalForm } from '../../machinery/internal-form.ts'
import { validateLabelSelector } from '../core/fields/label-validation.ts'
import {
  isZero,
  nonNegative,
  nonNegativeIntOrPercent,
  notMoreThan100Percent,
} from '../core/fields/number-validation.ts'
import { validateControllerTemplate } from '../core/pod-template/pod-template-validation.ts'
import { isEmptySelector, matchErrors } from './selector-validation.ts'

export function validateDaemonSet(set: DaemonSet): FieldError[] {
  const spec = set.spec ?? { selector: {}, template: {} }
  const at = fieldPath('spec')
  const { selector } = spec
  const errors = validateLabelSelector(selector, at.child('selector'))
  if (errors.length === 0) errors.push(...matchErrors(selector, spec.template, at))
  if (selector && isEmptySelector(selector))
    errors.push(fieldInvalid(at.child('selector'), selector, 'empty selector is invalid for daemonset'))
  errors.push(...validateControllerTemplate(spec.template, at.child('template'), 'DaemonSet'))
  errors.push(...nonNegative(spec.minReadySeconds ?? 0, at.child('minReadySeconds')))
  errors.push(...strategyErrors(spec.updateStrategy ?? {}, at.child('updateStrategy')))
  if (spec.revisionHistoryLimit !== undefined)
    errors.push(...nonNegative(spec.revisionHistoryLimit, at.child('revisionHistoryLimit')))
  return errors
}

function strategyErrors(strategy: DaemonSetUpdateStrategy, at: FieldPath): FieldError[] {
  if (strategy.type === 'OnDelete') return []
  if (strategy.type !== 'RollingUpdate')
    return [
      fieldNotSupported(at, internalForm(strategy, 'apps.DaemonSetUpdateStrategy'), ['RollingUpdate', 'OnDelete']),
    ]
  const update = strategy.rollingUpdate
  const path = at.child('rollingUpdate')
  if (!update) return [fieldRequired(path)]
  const errors: FieldError[] = []
  for (const check of [nonNegativeIntOrPercent, notMoreThan100Percent]) {
    for (const field of ['maxUnavailable', 'maxSurge'] as const) errors.push(...check(update[field], path.child(field)))
  }
  const takes = !isZero(update.maxUnavailable)
  const adds = !isZero(update.maxSurge)
  if (takes && adds)
    errors.push(fieldInvalid(path.child('maxSurge'), update.maxSurge, 'may not be set when maxUnavailable is non-zero'))
  if (!takes && !adds) errors.push(fieldRequired(path.child('maxUnavailable'), 'cannot be 0 when maxSurge is 0'))
  return errors
}

export function validateDaemonSetUpdate(set: DaemonSet, old: DaemonSet): FieldError[] {
  const selector = decodedEqual(set.spec?.selector, old.spec?.selector)
    ? []
    : [fieldInvalid(fieldPath('spec', 'selector'), set.spec?.selector, fieldIsImmutable)]
  return [...selector, ...validateDaemonSet(set)]
}

export function validateDaemonSetStatusUpdate(set: DaemonSet, old: DaemonSet): FieldError[] {
  const status = set.status
  const at = fieldPath('status')
  const fields = [
    'currentNumberScheduled',
    'numberMisscheduled',
    'desiredNumberScheduled',
    'numberReady',
    'observedGeneration',
    'updatedNumberScheduled',
    'numberAvailable',
    'numberUnavailable',
    'collisionCount',
  ] as const
  const errors = fields.flatMap((field) => nonNegative(status?.[field] ?? 0, at.child(field)))
  if (old.status?.collisionCount !== undefined && (status?.collisionCount ?? -1) < old.status.collisionCount)
    errors.push(fieldInvalid(at.child('collisionCount'), status?.collisionCount ?? 0, 'cannot be decremented'))
  return errors
}
