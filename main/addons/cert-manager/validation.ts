/** The webhook's validation, in addition to the CRD schemas. */
import { parseCertificateRequest } from '../../api/kinds/certificates/certificate-request.ts'
import { hasCondition } from '../../api/machinery/conditions.ts'
import { jsonEqual } from '../../api/machinery/equality.ts'
import {
  fieldForbidden,
  fieldInvalid,
  fieldInvalidWhole,
  fieldNotSupported,
  fieldRequired,
  fieldTooLong,
  type FieldError,
} from '../../api/machinery/field-error.ts'
import { parseIp } from '../../api/machinery/ip.ts'
import { isDns1123Subdomain } from '../../api/machinery/names.ts'
import { formatDuration, parseDuration } from '../../api/machinery/time.ts'
import { parsePublicKey, verifies } from '../../api/machinery/x509/keys.ts'
import { group, type CertificateRequest, type CertificateSpec, type Issuer, type IssuerReference } from './kinds.ts'
import { keyParameters } from './private-keys.ts'
import { durationOf, hourMs, isUsage, nameFields } from './signing.ts'

const renewBeforeMinMs = 300_000

export function validateCertificate(spec: CertificateSpec): FieldError[] {
  const errors = [...referenceErrors(spec.issuerRef), ...lifetimeErrors(spec), ...keyErrors(spec)]
  if (!spec.secretName) errors.push(fieldRequired('spec.secretName', 'must be specified'))
  else
    errors.push(
      ...isDns1123Subdomain(spec.secretName).map((text) => fieldInvalid('spec.secretName', spec.secretName, text)),
    )
  if (
    !spec.commonName &&
    !spec.literalSubject &&
    !spec.otherNames?.length &&
    !nameFields.some((each) => spec[each]?.length)
  ) {
    const detail =
      'at least one of commonName (from the commonName field or from a literalSubject), dnsNames, emailSANs, ' +
      'ipAddresses, otherNames, or uriSANs must be set'
    errors.push(fieldInvalid('spec', '', detail))
  }
  if ((spec.commonName?.length ?? 0) > 64) errors.push(fieldTooLong('spec.commonName', 64))
  const checkEach = (
    field: 'ipAddresses' | 'emailAddresses' | 'usages',
    test: (value: string) => unknown,
    detail: string,
  ) =>
    spec[field]?.forEach((value, index) => {
      if (!test(value)) errors.push(fieldInvalid(`spec.${field}[${index}]`, value, detail))
    })
  checkEach('ipAddresses', parseIp, 'invalid IP address')
  checkEach('emailAddresses', (value) => /^[^@\s<>]+@[^@\s<>]+$/.test(value), 'invalid email address')
  checkEach('usages', isUsage, 'unknown keyusage')
  if ((spec.revisionHistoryLimit ?? 1) < 1)
    errors.push(fieldInvalid('spec.revisionHistoryLimit', spec.revisionHistoryLimit, 'must not be less than 1'))
  for (const name of Object.keys(spec.secretTemplate?.annotations ?? {}))
    if (name.startsWith(`${group}/`) && name !== `${group}/allow-direct-injection`)
      errors.push(fieldInvalid('spec.secretTemplate.annotations', name, `${group}/* annotations are not allowed`))
  return errors
}

function referenceErrors({ name, kind, group: own }: IssuerReference): FieldError[] {
  if (!name) return [fieldRequired('spec.issuerRef.name', 'must be specified')]
  if ((own || group) !== group || !kind || kind === 'Issuer' || kind === 'ClusterIssuer') return []
  return [fieldInvalid('spec.issuerRef.kind', kind, 'must be one of Issuer or ClusterIssuer')]
}

function lifetimeErrors(spec: CertificateSpec): FieldError[] {
  const invalid = (field: 'duration' | 'renewBefore' | 'renewBeforePercentage', detail: string) => [
    fieldInvalid(`spec.${field}`, spec[field], detail),
  ]
  for (const field of ['duration', 'renewBefore'] as const)
    if (spec[field] !== undefined && parseDuration(spec[field]) === undefined)
      return invalid(field, 'must be a duration such as 2160h; the units are h, m and s')
  const duration = durationOf(spec)
  if (duration < hourMs) return invalid('duration', 'certificate duration must be greater than 1h0m0s')
  const percentage = spec.renewBeforePercentage
  if (spec.renewBefore && percentage !== undefined)
    return invalid('renewBefore', 'renewBefore and renewBeforePercentage are mutually exclusive and cannot both be set')
  const field = percentage === undefined ? 'renewBefore' : 'renewBeforePercentage'
  const before = percentage === undefined ? parseDuration(spec.renewBefore ?? '') : (duration * percentage) / 100
  if (before === undefined) return []
  if (before < renewBeforeMinMs) return invalid(field, 'certificate renewBefore must be greater than 5m0s')
  if (before < duration) return []
  return invalid(
    field,
    `certificate duration ${formatDuration(duration)} must be greater than renewBefore ${formatDuration(before)}`,
  )
}

function keyErrors(spec: CertificateSpec): FieldError[] {
  const { algorithm, size } = keyParameters(spec)
  const signature = spec.signatureAlgorithm
  if (algorithm === 'RSA' && (size < 2048 || size > 8192))
    return [fieldInvalid('spec.privateKey.size', size, 'must be between 2048 and 8192 for rsa keyAlgorithm')]
  if (algorithm === 'ECDSA' && ![256, 384, 521].includes(size))
    return [fieldNotSupported('spec.privateKey.size', size, ['256', '384', '521'])]
  if (signature && !signature.includes(algorithm))
    return [fieldInvalid('spec.signatureAlgorithm', signature, `does not suit the key algorithm ${algorithm}`)]
  return []
}

export function validateIssuer({ spec }: Issuer): FieldError[] {
  const [first, second] = Object.keys(spec)
  if (!first) return [fieldRequired('spec', 'at least one issuer must be configured')]
  if (second) return [fieldForbidden(`spec.${second}`, 'may not specify more than one issuer type')]
  return spec.ca && !spec.ca.secretName ? [fieldRequired('spec.ca.secretName')] : []
}

/** Undefined if the request has a type of key that cannot be checked here. */
export function validateRequest(
  { spec, status }: CertificateRequest,
  old: CertificateRequest | undefined,
): FieldError[] | undefined {
  if (hasCondition(status?.conditions, 'Approved') && hasCondition(status?.conditions, 'Denied'))
    return [fieldForbidden('status.conditions', "both 'Denied' and 'Approved' conditions cannot coexist")]
  if (old) return jsonEqual(old.spec, spec) ? [] : [fieldForbidden('spec', 'cannot change spec after creation')]
  try {
    const { publicKey, algorithm, signed, signature } = parseCertificateRequest(spec.request)
    const key = parsePublicKey(publicKey)
    if (!key) return undefined
    if (!verifies(key, algorithm, signed, signature)) throw new Error('the signature is invalid')
  } catch (error) {
    return [fieldInvalidWhole('spec.request', `error decoding certificate request: ${(error as Error).message}`)]
  }
  return referenceErrors(spec.issuerRef)
}
