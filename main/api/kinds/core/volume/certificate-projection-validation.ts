/** Validation of the clusterTrustBundle and podCertificate sources of a projected volume. */
import type { ClusterTrustBundleProjection, PodCertificateProjection } from '../../../generated/types.ts'
import { fieldInvalid, fieldNotSupported, fieldRequired } from '../../../machinery/field-error.ts'
import type { FieldError, FieldPath } from '../../../machinery/field-error.ts'
import {
  lifetimeSecondsMax,
  lifetimeSecondsMin,
  userAnnotationErrors,
} from '../../certificates/pod-certificate-rules.ts'
import { signerNameErrors } from '../../certificates/signer-name.ts'
import { trustBundleNameErrors } from '../../certificates/trust-bundle-name.ts'
import { validateLabelSelector } from '../fields/label-validation.ts'
import { plainPathErrors } from '../fields/path-validation.ts'

const keyTypes = ['RSA3072', 'RSA4096', 'ECDSAP256', 'ECDSAP384', 'ECDSAP521', 'ED25519']
export const certificatePathFields = ['credentialBundlePath', 'keyPath', 'certificateChainPath'] as const

export function trustBundleProjectionErrors(source: ClusterTrustBundleProjection, at: FieldPath): FieldError[] {
  const { name, signerName, labelSelector, path } = source
  const errors: FieldError[] = []
  if (name !== undefined && signerName !== undefined)
    errors.push(fieldInvalid(at, source, 'only one of name and signerName may be used'))
  else if (name !== undefined) {
    if (name === '') errors.push(fieldRequired(at.child('name'), 'must be a valid object name'))
    const signer = name.slice(0, Math.max(0, name.lastIndexOf(':'))).replaceAll(':', '/')
    for (const message of trustBundleNameErrors(name, signer))
      errors.push(fieldInvalid(at.child('name'), name, `not a valid clustertrustbundlename: ${message}`))
    if (labelSelector)
      errors.push(
        fieldInvalid(at.child('labelSelector'), labelSelector, 'labelSelector must be unset if name is specified'),
      )
  } else if (signerName !== undefined)
    errors.push(
      ...signerNameErrors(signerName, at.child('signerName')),
      ...validateLabelSelector(labelSelector, at.child('labelSelector')),
    )
  else errors.push(fieldRequired(at, 'either name or signerName must be specified'))
  return [...errors, ...(path ? plainPathErrors(path, at.child('path')) : [fieldRequired(at.child('path'))])]
}

export function podCertificateProjectionErrors(source: PodCertificateProjection, at: FieldPath): FieldError[] {
  const { signerName = '', keyType = '', maxExpirationSeconds: seconds } = source
  const errors = [
    ...signerNameErrors(signerName, at.child('signerName')),
    ...userAnnotationErrors(source.userAnnotations, at.child('userAnnotations')),
  ]
  if (!keyTypes.includes(keyType)) errors.push(fieldNotSupported(at.child('keyType'), keyType, keyTypes))
  const outside = (bound: string): FieldError =>
    fieldInvalid(at.child('maxExpirationSeconds'), seconds, `if provided, maxExpirationSeconds must be ${bound}`)
  if (seconds !== undefined && seconds < lifetimeSecondsMin) errors.push(outside(`>= ${lifetimeSecondsMin}`))
  if (seconds !== undefined && seconds > lifetimeSecondsMax(signerName))
    errors.push(outside(`<= ${lifetimeSecondsMax(signerName)}`))
  const fields = certificatePathFields.filter((field) => source[field])
  for (const field of fields) errors.push(...plainPathErrors(source[field]!, at.child(field)))
  if (fields.length === 0)
    errors.push(fieldRequired(at, 'specify at least one of credentialBundlePath, keyPath, and certificateChainPath'))
  return errors
}
