/** One issuance of a Certificate: a private key, a CertificateRequest, then the Secret. */
import type { ControllerContext } from '../../api/client/controller.ts'
import type { Secret } from '../../api/generated/types.ts'
import { secretKind } from '../../api/kinds/core/config/secret.ts'
import { encodeBase64Text } from '../../api/machinery/codec/base64.ts'
import { conditionOf, hasCondition, withCondition, withoutCondition } from '../../api/machinery/conditions.ts'
import { controllerReference, isControlledBy, keyOf } from '../../api/machinery/object.ts'
import { formatTime, timeOr0 } from '../../api/machinery/time.ts'
import { certificatesOf } from '../../api/machinery/x509/certificate.ts'
import { isKeyPair, parsePrivateKey, privateKeyPem, type PrivateKey } from '../../api/machinery/x509/keys.ts'
import { code, prose, type Prose } from '../../text/marked-text.ts'
import { applySecret, managedLabel } from './certificate-secret.ts'
import {
  annotationOf,
  apiVersion,
  certificateKind,
  prefixed,
  record,
  requestKind,
  type Certificate,
  type CertificateRequest,
  type CertificateStatus,
  type Report,
} from './kinds.ts'
import { requestMismatches } from './policies.ts'
import { encodeKey, keyMismatch, newKey } from './private-keys.ts'
import { decode, getLive, remove, textOf } from './secrets.ts'
import { csrFor, csrOf } from './signing.ts'
import { anyKind } from '../../api/client/reconcile-record.ts'

export const nextKeyLabel = 'cert-manager.io/next-private-key'
export const revisionOf = (request: CertificateRequest): number => Number(annotationOf(request, 'certificate-revision'))
const nextRevision = ({ status }: Certificate): number => (status?.revision ?? 0) + 1

export function writeStatus(
  { client }: ControllerContext,
  certificate: Certificate,
  changes: CertificateStatus,
): Promise<Certificate> {
  const status = { ...certificate.status, ...changes }
  return client.update(certificateKind, { ...certificate, status }, { subresource: 'status' })
}

export function conditionsWith(
  { metadata, status }: Certificate,
  type: string,
  isTrue: boolean,
  [reason, message]: Report,
  now: number,
): CertificateStatus['conditions'] {
  const condition = {
    type,
    status: isTrue ? 'True' : 'False',
    reason,
    message,
    observedGeneration: metadata.generation,
  }
  return withCondition(status?.conditions, condition, formatTime(now))
}

/**
 * Performs the next step of an issuance. The resulting write, or the issuer's, triggers the reconcile for the following
 * step.
 */
export async function advanceIssuance(
  context: ControllerContext,
  certificate: Certificate,
  secret: Secret | undefined,
  ownsSecret: boolean,
): Promise<void> {
  const { client, events, process } = context
  const { spec, status, metadata } = certificate
  const because = (reason: Prose): void => context.because(keyOf(certificate), anyKind, () => reason)
  const keyName = status?.nextPrivateKeySecretName
  const keySecret = keyName ? await getLive(client, secretKind, keyName, metadata.namespace) : undefined
  const key = parsePrivateKey(textOf(keySecret, 'tls.key'))
  because(prose`Certificate ${code(metadata.name)} needs a private key for its next certificate`)
  if (!key || keyMismatch(key, spec)) return storeNextKey(context, certificate, secret)

  const request = await getLive(client, requestKind, requestName(certificate), metadata.namespace)
  because(
    prose`the private key is ready, and issuer ${code(spec.issuerRef.name)} has not signed a certificate for it yet`,
  )
  if (!request) return createRequest(context, certificate, key)
  const failure = failureOf(request)
  const startedAt = timeOr0(conditionOf(status?.conditions, 'Issuing')?.lastTransitionTime)
  const isStale =
    !isControlledBy(request, certificate) ||
    requestMismatches(request, spec).length > 0 ||
    !isKeyPair(key, csrOf(request)?.publicKey) ||
    (failure && timeOr0(request.metadata.creationTimestamp) < startedAt)
  if (isStale) {
    await remove(client, requestKind, request)
    return createRequest(context, certificate, key)
  }
  because(prose`CertificateRequest ${code(request.metadata.name)} ${failure ? 'has failed' : 'is signed'}`)
  if (failure) return fail(context, certificate, failure)
  if (!hasCondition(request.status?.conditions, 'Ready')) return

  const issued = { certificate: decode(request.status?.certificate), ca: decode(request.status?.ca) }
  if (!isKeyPair(key, certificatesOf(issued.certificate)[0]?.publicKey))
    return fail(context, certificate, [
      'InvalidCertificate',
      'Issuer returned a certificate that does not match the CSR',
    ])
  await applySecret(client, certificate, secret, { ...issued, key: encodeKey(key, spec) }, ownsSecret)
  await writeStatus(context, certificate, {
    conditions: withoutCondition(status?.conditions, 'Issuing'),
    revision: nextRevision(certificate),
    nextPrivateKeySecretName: undefined,
    lastFailureTime: undefined,
    failedIssuanceAttempts: undefined,
  })
  events.event(certificate, 'Normal', 'Issuing', 'The certificate has been successfully issued')
  process.journal.info('Certificate issued', { certificate: `${metadata.namespace}/${metadata.name}` })
}

function requestName(certificate: Certificate): string {
  const { name, uid = '' } = certificate.metadata
  const base = name.length > 233 ? `${name.slice(0, 224)}${uid.slice(0, 8)}` : name
  return `${base}-${nextRevision(certificate)}`
}

function failureOf({ status }: CertificateRequest): Report | undefined {
  const failed = status?.conditions?.find(({ type, status, reason }) =>
    type === 'Ready' ? reason === 'Failed' : (type === 'Denied' || type === 'InvalidRequest') && status === 'True',
  )
  return failed && [failed.reason ?? 'Failed', failed.message ?? '']
}

async function fail(context: ControllerContext, certificate: Certificate, [reason, cause]: Report): Promise<void> {
  const now = context.process.clock.now()
  const report: Report = [reason, `The certificate request has failed to complete and will be retried: ${cause}`]
  await writeStatus(context, certificate, {
    conditions: conditionsWith(certificate, 'Issuing', false, report, now),
    nextPrivateKeySecretName: undefined,
    lastFailureTime: formatTime(now),
    failedIssuanceAttempts: (certificate.status?.failedIssuanceAttempts ?? 0) + 1,
  })
  record(context.events, certificate, false, report)
}

async function storeNextKey(
  { client, events, process }: ControllerContext,
  certificate: Certificate,
  secret: Secret | undefined,
): Promise<void> {
  const { spec, metadata } = certificate
  const kept = spec.privateKey?.rotationPolicy === 'Never' ? parsePrivateKey(textOf(secret, 'tls.key')) : undefined
  const mismatch = kept && keyMismatch(kept, spec)
  if (mismatch) {
    const message =
      `User intervention required: existing private key in Secret "${spec.secretName}" does not match requirements ` +
      `on Certificate resource, mismatching fields: [${mismatch}], but the rotation policy is Never`
    return events.event(certificate, 'Warning', 'CannotRegenerateKey', message)
  }
  const key = kept ?? (await newKey(process, spec))
  const name = `${metadata.name.slice(0, 57).replace(/\.$/, '')}-${process.random.suffix(5)}`
  await client.create(secretKind, {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: {
      name,
      namespace: metadata.namespace,
      labels: { [nextKeyLabel]: 'true', ...managedLabel },
      ownerReferences: [controllerReference(certificate)],
    },
    data: { 'tls.key': encodeBase64Text(privateKeyPem(key)) },
  })
  // A patch, because an edit during key generation would make an update conflict.
  const patch = { status: { nextPrivateKeySecretName: name } }
  await client.patch(certificateKind, metadata.name, metadata.namespace, 'merge', patch, { subresource: 'status' })
  const report: Report = kept
    ? ['Reused', `Reusing private key stored in existing Secret resource "${spec.secretName}"`]
    : ['Generated', `Stored new private key in temporary Secret resource "${name}"`]
  record(events, certificate, true, report)
}

async function createRequest(
  { client, events }: ControllerContext,
  certificate: Certificate,
  key: PrivateKey,
): Promise<void> {
  const { spec, metadata, status } = certificate
  const name = requestName(certificate)
  const copied = Object.entries(metadata.annotations ?? {}).filter(
    ([annotation]) => !/^(kubectl\.kubernetes\.io|fluxcd\.io|argocd\.argoproj\.io)\//.test(annotation),
  )
  const own = prefixed({
    'certificate-name': metadata.name,
    'certificate-revision': String(nextRevision(certificate)),
    'private-key-secret-name': status!.nextPrivateKeySecretName!,
  })
  const { issuerRef, duration, isCA, usages } = spec
  try {
    await client.create(requestKind, {
      apiVersion,
      kind: 'CertificateRequest',
      metadata: {
        name,
        namespace: metadata.namespace,
        labels: metadata.labels,
        annotations: { ...Object.fromEntries(copied), ...own },
        ownerReferences: [controllerReference(certificate)],
      },
      spec: { request: encodeBase64Text(csrFor(spec, key)), issuerRef, duration, isCA, usages },
    })
  } catch (error) {
    const message = `Failed to create CertificateRequest: ${(error as Error).message}`
    events.event(certificate, 'Warning', 'RequestFailed', message)
    throw error
  }
  events.event(certificate, 'Normal', 'Requested', `Created new CertificateRequest resource "${name}"`)
}
