/** Validation of projected volumes, whose sources must not have conflicting paths. */
import type { VolumeProjection } from '../../../generated/types.ts'
import { fieldForbidden, fieldInvalid, fieldRequired } from '../../../machinery/field-error.ts'
import type { FieldError, FieldPath } from '../../../machinery/field-error.ts'
import { plainPathErrors } from '../fields/path-validation.ts'
import { downwardErrors, itemErrors } from './volume-file-validation.ts'
import {
  certificatePathFields,
  podCertificateProjectionErrors,
  trustBundleProjectionErrors,
} from './certificate-projection-validation.ts'

/** `at` is the projected volume's path. */
export function projectedErrors(sources: readonly VolumeProjection[] | undefined, at: FieldPath): FieldError[] {
  const errors: FieldError[] = []
  const taken = new Set<string>()
  const take = (path: string | undefined, reportedValue: string): void => {
    if (!path) return
    if (taken.has(path)) errors.push(fieldInvalid(at, reportedValue, 'conflicting duplicate paths'))
    taken.add(path)
  }
  for (const [index, source] of (sources ?? []).entries()) {
    const place = at.child('sources').index(index)
    for (const field of ['secret', 'configMap'] as const) {
      const one = source[field]
      if (!one) continue
      if (!one.name) errors.push(fieldRequired(place.child(field, 'name')))
      errors.push(...itemErrors(one.items, place.child(field, 'items')))
      for (const item of one.items ?? []) take(item.path, one.name ?? '')
    }
    for (const file of source.downwardAPI?.items ?? []) {
      errors.push(...downwardErrors(file, place.child('downwardAPI')))
      take(file.path, file.path)
    }
    if (source.serviceAccountToken)
      errors.push(...tokenErrors(source.serviceAccountToken, place.child('serviceAccountToken'), at.child('path')))
    const { clusterTrustBundle: bundle, podCertificate: certificate } = source
    if (bundle) errors.push(...trustBundleProjectionErrors(bundle, place.child('clusterTrustBundle')))
    if (certificate) errors.push(...podCertificateProjectionErrors(certificate, place.child('podCertificate')))
    for (const path of [bundle?.path, ...certificatePathFields.map((field) => certificate?.[field])])
      take(path, path ?? '')
    if (Object.values(source).filter((one) => one != null).length > 1)
      errors.push(fieldForbidden(place, 'may not specify more than 1 volume type per source'))
  }
  return errors
}

const secondsMin = 600
const secondsMax = 2 ** 32

function tokenErrors(
  { expirationSeconds = 0, path }: NonNullable<VolumeProjection['serviceAccountToken']>,
  at: FieldPath,
  pathAt: FieldPath,
): FieldError[] {
  const errors: FieldError[] = []
  if (expirationSeconds < secondsMin)
    errors.push(
      fieldInvalid(at.child('expirationSeconds'), expirationSeconds, 'may not specify a duration less than 10 minutes'),
    )
  if (expirationSeconds > secondsMax)
    errors.push(
      fieldInvalid(
        at.child('expirationSeconds'),
        expirationSeconds,
        'may not specify a duration larger than 2^32 seconds',
      ),
    )
  return path ? [...errors, ...plainPathErrors(path, pathAt)] : [...errors, fieldRequired(pathAt)]
}
