/** Validation of a pod on create. */
import type { Pod } from '../../../generated/types.ts'
import { fieldForbidden, fieldPath } from '../../../machinery/field-error.ts'
import type { FieldError } from '../../../machinery/field-error.ts'
import { isMirrorPod } from '../../../machinery/pod.ts'
import { validatePodSpec } from './pod-spec-validation.ts'
import { imageSpaceErrors } from '../container/container-validation.ts'
import { podAnnotationErrors } from './annotation-validation.ts'
import { profileMismatchErrors } from './profile-annotations.ts'

const specPath = fieldPath('spec')

/** The checks shared by create and update. */
export function validatePodMetadataAndSpec(pod: Pod): FieldError[] {
  const { spec = { containers: [] }, metadata } = pod
  const errors = podAnnotationErrors(metadata.annotations, spec, fieldPath('metadata', 'annotations'))
  errors.push(...validatePodSpec(spec, specPath, { isPod: true, podName: metadata.name, isMirror: isMirrorPod(pod) }))
  if (!spec.serviceAccountName) {
    for (const [index, { projected }] of (spec.volumes ?? []).entries()) {
      for (const [i, source] of (projected?.sources ?? []).entries()) {
        if (source.serviceAccountToken)
          errors.push(
            fieldForbidden(
              specPath
                .child('volumes')
                .index(index)
                .child('projected', 'sources')
                .index(i)
                .child('serviceAccountToken'),
              'must not be specified when serviceAccountName is not set',
            ),
          )
      }
    }
  }
  for (const list of ['containers', 'initContainers'] as const)
    for (const [index, container] of (spec[list] ?? []).entries())
      errors.push(...imageSpaceErrors(container, specPath.child(list).index(index)))
  return errors
}

export function validatePod(pod: Pod): FieldError[] {
  const errors = validatePodMetadataAndSpec(pod)
  if (pod.spec?.ephemeralContainers?.length)
    errors.push(fieldForbidden(specPath.child('ephemeralContainers'), 'cannot be set on create'))
  if (pod.spec?.nodeName && pod.spec.schedulingGates?.length)
    errors.push(fieldForbidden(specPath.child('nodeName'), 'cannot be set until all schedulingGates have been cleared'))
  return [...errors, ...profileMismatchErrors(pod.metadata.annotations, pod.spec ?? { containers: [] }, specPath)]
}
