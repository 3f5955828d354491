/** Validation of a pod on create. */
import type { Pod, PodSpec } from '../../../generated/types.ts'
import { fieldForbidden, fieldInvalid, fieldPath } from '../../../machinery/field-error.ts'
import type { FieldError } from '../../../machinery/field-error.ts'
import { validatePodSpec } from './pod-spec-validation.ts'

const specPath = fieldPath('spec')

/** The checks shared by create and update. */
export function validatePodMetadataAndSpec(pod: Pod): FieldError[] {
  const { spec = { containers: [] }, metadata } = pod
  const errors = annotationErrors(metadata.annotations, spec)
  errors.push(...validatePodSpec(spec, specPath, { isPod: true, podName: metadata.name }))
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
  return errors
}

const mirror = 'kubernetes.io/config.mirror'
const deletionCost = 'controller.kubernetes.io/pod-deletion-cost'

/** Validates the annotations that the server interprets. */
function annotationErrors(annotations: Readonly<Record<string, string>> | undefined, spec: PodSpec): FieldError[] {
  const at = fieldPath('metadata', 'annotations')
  const errors: FieldError[] = []
  const ofMirror = annotations?.[mirror]
  if (ofMirror !== undefined && !spec.nodeName)
    errors.push(fieldInvalid(at.key(mirror), ofMirror, 'must set spec.nodeName if mirror pod annotation is set'))
  const cost = annotations?.[deletionCost]
  if (cost !== undefined && (!/^(?:0|-?[1-9]\d*)$/.test(cost) || Number(cost) !== (Number(cost) | 0)))
    errors.push(fieldInvalid(at.key(deletionCost), cost, 'must be a 32bit integer'))
  return errors
}

export function validatePod(pod: Pod): FieldError[] {
  const errors = validatePodMetadataAndSpec(pod)
  const containers = [...(pod.spec?.containers ?? []).entries()]
  for (const [index, { image = '' }] of containers) {
    if (image !== image.trim())
      errors.push(
        fieldInvalid(
          specPath.child('containers').index(index).child('image'),
          image,
          'must not have leading or trailing whitespace',
        ),
      )
  }
  if (pod.spec?.ephemeralContainers?.length)
    errors.push(fieldForbidden(specPath.child('ephemeralContainers'), 'cannot be set on create'))
  if (pod.spec?.nodeName && pod.spec.schedulingGates?.length)
    errors.push(fieldForbidden(specPath.child('nodeName'), 'cannot be set until all schedulingGates have been cleared'))
  return errors
}
