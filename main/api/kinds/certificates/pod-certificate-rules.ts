/** The rules that PodCertificateRequests share with podCertificate volume sources. */
import { domainPathErrors } from '../../machinery/domain-path.ts'
import { fieldTooLong, type FieldError, type FieldPath } from '../../machinery/field-error.ts'
import { byteLength } from '../../machinery/go-text.ts'

export const lifetimeSecondsMin = 3600
const annotationBytesMax = 256 * 1024

/** A day for the project's own signers, and 91 days for others. */
export const lifetimeSecondsMax = (signerName: string): number =>
  /^([^/]*\.)?kubernetes\.io(\/|$)/.test(signerName) ? 86_400 : 91 * 86_400

export function userAnnotationErrors(annotations: Readonly<Record<string, string>> = {}, at: FieldPath): FieldError[] {
  const errors = Object.keys(annotations).flatMap((key) => domainPathErrors(key.toLowerCase(), at))
  if (byteLength(Object.entries(annotations).flat().join('')) > annotationBytesMax)
    errors.push(fieldTooLong(at, annotationBytesMax))
  return errors
}
