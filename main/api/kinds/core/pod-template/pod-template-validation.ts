/** Validation of workloads' pod templates. */
import type { PodTemplateSpec } from '../../../generated/types.ts'
import { fieldForbidden, fieldNotSupported, fieldRequired } from '../../../machinery/field-error.ts'
import type { FieldError, FieldPath } from '../../../machinery/field-error.ts'
import { validateAnnotations, validateLabels } from '../fields/label-validation.ts'
import { validatePodSpec } from '../pod/pod-spec-validation.ts'
import { podAnnotationErrors } from '../pod/annotation-validation.ts'
import { profileMismatchErrors } from '../pod/profile-annotations.ts'

export function validatePodTemplate(template: PodTemplateSpec, at: FieldPath): FieldError[] {
  const { metadata, spec = { containers: [] } } = template
  const path = at.child('spec')
  const errors = [
    ...templateLabelAndAnnotationErrors(template, at),
    ...validatePodSpec(spec, path),
    ...profileMismatchErrors(metadata?.annotations, spec, path),
  ]
  if (spec.ephemeralContainers?.length)
    errors.push(fieldForbidden(path.child('ephemeralContainers'), 'ephemeral containers not allowed in pod template'))
  return errors
}

export function templateLabelAndAnnotationErrors({ metadata, spec }: PodTemplateSpec, at: FieldPath): FieldError[] {
  return [
    ...validateLabels(metadata?.labels, at.child('labels')),
    ...validateAnnotations(metadata?.annotations, at.child('annotations')),
    ...podAnnotationErrors(metadata?.annotations, spec ?? { containers: [] }, at.child('annotations')),
  ]
}

/** Validates the template of a controller for long-running pods. */
export function validateControllerTemplate(
  template: PodTemplateSpec | undefined,
  at: FieldPath,
  owner: string,
): FieldError[] {
  return template
    ? [...validatePodTemplate(template, at), ...longRunningErrors(template, at, owner)]
    : [fieldRequired(at)]
}

/** Long-running pods need restartPolicy Always and no activeDeadlineSeconds. */
export function longRunningErrors({ spec }: PodTemplateSpec, at: FieldPath, owner: string): FieldError[] {
  const errors: FieldError[] = []
  if (spec?.restartPolicy !== 'Always')
    errors.push(fieldNotSupported(at.child('spec', 'restartPolicy'), spec?.restartPolicy ?? '', ['Always']))
  if (spec?.activeDeadlineSeconds !== undefined)
    errors.push(
      fieldForbidden(at.child('spec', 'activeDeadlineSeconds'), `activeDeadlineSeconds in ${owner} is not Supported`),
    )
  return errors
}
