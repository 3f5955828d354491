import type { ControllerContext, ControllerDefinition, Outcome } from '../../api/client/controller.ts'
import type { Secret } from '../../api/generated/types.ts'
import { secretKind } from '../../api/kinds/core/config/secret.ts'
import { conditionOf, hasCondition, withoutCondition } from '../../api/machinery/conditions.ts'
import { isBeingDeleted, isControlledBy, keyOf, splitKey } from '../../api/machinery/object.ts'
import { formatTime, timeOr0 } from '../../api/machinery/time.ts'
import { certificatesOf } from '../../api/machinery/x509/certificate.ts'
import { code, literal, prose } from '../../text/marked-text.ts'
import { applySecret } from './certificate-secret.ts'
import { advanceIssuance, conditionsWith, nextKeyLabel, revisionOf, writeStatus } from './issuance.ts'
import {
  certificateKind,
  record,
  requestKind,
  type Certificate,
  type CertificateRequest,
  type CertificateStatus,
  type Report,
} from './kinds.ts'
import { renewalTimeOf, secretProblem, unsimulatedFields } from './policies.ts'
import { getLive, remove, textOf } from './secrets.ts'
import { hourMs } from './signing.ts'
import { enqueueOn, ownerKeys } from './watches.ts'
import { anyKind } from '../../api/client/reconcile-record.ts'

interface Observed {
  readonly certificate: Certificate
  readonly secret: Secret | undefined
  /** The CertificateRequest of the current revision. */
  readonly request: CertificateRequest | undefined
  /** An older Certificate names the same Secret. */
  readonly isDuplicate: boolean
}

/** Keeps each Certificate's Secret issued and renewed. `ownsSecrets` is --enable-certificate-owner-ref. */
export function certificatesController(ownsSecrets: boolean): ControllerDefinition {
  return {
    name: 'cert-manager-certificates',
    noun: 'certificate',
    setUp(context, queue) {
      const { informers, client } = context
      const certificates = informers.of(certificateKind)
      const requests = informers.of(requestKind)
      const secrets = informers.of(secretKind)
      const users = (namespace: string | undefined, name: string) =>
        certificates.list(namespace).filter(({ spec }) => spec.secretName === name)
      enqueueOn(queue, certificates, (each) =>
        [each, ...users(each.metadata.namespace, each.spec.secretName)].map(keyOf),
      )
      enqueueOn(queue, requests, (request) => ownerKeys('Certificate', request))
      enqueueOn(queue, secrets, (secret) => [
        ...users(secret.metadata.namespace, secret.metadata.name).map(keyOf),
        ...ownerKeys('Certificate', secret),
      ])

      return async (key) => {
        const { namespace, name } = splitKey(key)
        const certificate =
          certificates.get(namespace, name) && (await getLive(client, certificateKind, name, namespace))
        if (!certificate || isBeingDeleted(certificate)) return undefined
        const { spec, status } = certificate
        const own = requests.list(namespace).filter((each) => isControlledBy(each, certificate))
        const unusedKeys = secrets
          .list(namespace)
          .filter((each) => each.metadata.labels?.[nextKeyLabel] && isControlledBy(each, certificate))
          .filter(({ metadata }) => metadata.name !== status?.nextPrivateKeySecretName)
        context.because(key, anyKind, () => prose`Certificate ${code(name)} no longer needs the object`)
        for (const each of unusedKeys) await remove(client, secretKind, each)
        const oldestKept = (status?.revision ?? 0) - (spec.revisionHistoryLimit ?? 1) + 1
        for (const each of own) if (revisionOf(each) < oldestKept) await remove(client, requestKind, each)
        const age = ({ metadata }: Certificate) => `${metadata.creationTimestamp} ${metadata.name}`
        const observed = {
          certificate,
          secret: await getLive(client, secretKind, spec.secretName, namespace),
          request: own.find((each) => revisionOf(each) === status?.revision),
          isDuplicate: users(namespace, spec.secretName).some((each) => age(each) < age(certificate)),
        }
        return reconcile(context, observed, ownsSecrets)
      }
    },
  }
}

async function reconcile(context: ControllerContext, observed: Observed, ownsSecret: boolean): Promise<Outcome> {
  const { certificate, secret, request } = observed
  const { spec, status } = certificate
  const { clock } = context.process
  const now = clock.now()
  const unsimulated = unsimulatedFields(spec)
  if (unsimulated.length > 0) return refuse(context, certificate, unsimulated)

  const pem = textOf(secret, 'tls.crt')
  const [leaf] = certificatesOf(pem)
  const renewAt = leaf && renewalTimeOf(spec, leaf)
  const mismatch = secretProblem(certificate, secret, request)
  const problem: Report | undefined =
    mismatch ??
    (leaf && now >= leaf.notAfter
      ? ['Expired', `Certificate expired on ${new Date(leaf.notAfter).toUTCString().replace('GMT', 'UTC')}`]
      : undefined)
  const ready = problem ?? ['Ready', 'Certificate is up to date and has not expired']
  const [notBefore, notAfter, renewalTime] = [leaf?.notBefore, leaf?.notAfter, renewAt].map((time) =>
    time === undefined ? undefined : formatTime(time),
  )
  const conditions = conditionsWith(certificate, 'Ready', !problem, ready, now)
  const readiness: CertificateStatus = { conditions, notBefore, notAfter, renewalTime }

  const isIssuing = hasCondition(conditions, 'Issuing')
  const retryAt = retryTimeOf(certificate)
  context.because(keyOf(certificate), anyKind, () =>
    problem
      ? prose`Secret ${code(spec.secretName)} has no valid certificate (${literal(problem[1])})`
      : prose`Secret ${code(spec.secretName)} has a certificate that is valid until ${notAfter}`,
  )
  const trigger: Report | undefined =
    mismatch ??
    (renewAt !== undefined && now >= renewAt
      ? ['Renewing', `Renewing certificate as renewal was scheduled at ${renewalTime}`]
      : undefined)
  if (trigger && !isIssuing && now >= retryAt && !observed.isDuplicate) {
    if (!problem)
      context.because(keyOf(certificate), anyKind, () => `the certificate was due for renewal at ${renewalTime}`)
    const issuing = conditionsWith({ ...certificate, status: readiness }, 'Issuing', true, trigger, now)
    await writeStatus(context, certificate, { ...readiness, conditions: issuing })
    context.events.event(certificate, 'Normal', 'Issuing', trigger[1])
  } else if (Object.entries(readiness).some(([field, value]) => status?.[field as keyof CertificateStatus] !== value)) {
    await writeStatus(context, certificate, readiness)
  } else if (isIssuing) {
    await advanceIssuance(context, certificate, secret, ownsSecret)
  } else if (!mismatch) {
    const issued = { certificate: pem, key: textOf(secret, 'tls.key'), ca: textOf(secret, 'ca.crt') }
    await applySecret(context.client, certificate, secret, issued, ownsSecret)
  }
  const next = Math.min(...[renewAt ?? 0, leaf?.notAfter ?? 0, retryAt].filter((time) => time > now))
  return Number.isFinite(next) ? { requeueAfterMs: next - clock.now() } : undefined
}

/** The back-off after a failure is 1 hour, doubling up to 32. A changed spec is retried at once. */
function retryTimeOf({ metadata, status }: Certificate): number {
  const issuing = conditionOf(status?.conditions, 'Issuing')
  if (!status?.lastFailureTime || issuing?.observedGeneration !== metadata.generation) return 0
  return timeOr0(status.lastFailureTime) + hourMs * 2 ** Math.min((status.failedIssuanceAttempts ?? 1) - 1, 5)
}

async function refuse(context: ControllerContext, certificate: Certificate, fields: string[]): Promise<undefined> {
  context.because(keyOf(certificate), anyKind, () => `${fields.join(', ')} is not simulated`)
  const report: Report = ['NotSimulated', `${fields.join(', ')}: not simulated, so no certificate is issued`]
  const ready = conditionsWith(certificate, 'Ready', false, report, context.process.clock.now())
  const conditions = withoutCondition(ready, 'Issuing')
  if (conditions === certificate.status?.conditions) return
  await writeStatus(context, certificate, { conditions, nextPrivateKeySecretName: undefined })
  record(context.events, certificate, false, report)
}
