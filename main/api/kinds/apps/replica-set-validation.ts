import type { ReplicaSet } from '../../generated/types.ts'
import { fieldInvalid, fieldIsImmutable, fieldPath } from '../../machinery/field-error.ts'
import type { FieldError } from '../../machinery/field-error.ts'
import { decodedEqual } from '../../machinery/equality.ts'
import { countErrors, nonNegative } from '../core/fields/number-validation.ts'
import { validateControllerTemplate } from '../core/pod-template/pod-template-validation.ts'
import { selectorTexts } from './deployment-validation.ts'
import { selectedTemplateErrors } from './selector-validation.ts'

export function validateReplicaSet(set: ReplicaSet): FieldError[] {
  const spec = set.spec ?? { selector: {} }
  const at = fieldPath('spec')
  return [
    ...nonNegative(spec.replicas ?? 0, at.child('replicas')),
    ...nonNegative(spec.minReadySeconds ?? 0, at.child('minReadySeconds')),
    ...selectedTemplateErrors(spec, at, selectorTexts, () =>
      validateControllerTemplate(spec.template, at.child('template'), 'ReplicaSet'),
    ),
  ]
}

export function validateReplicaSetUpdate(set: ReplicaSet, old: ReplicaSet): FieldError[] {
  const errors = validateReplicaSet(set)
  if (!decodedEqual(set.spec?.selector, old.spec?.selector))
    errors.push(fieldInvalid(fieldPath('spec', 'selector'), set.spec?.selector, fieldIsImmutable))
  return errors
}

export function validateReplicaSetStatusUpdate(set: ReplicaSet): FieldError[] {
  return countErrors(set.status ?? {})
}
