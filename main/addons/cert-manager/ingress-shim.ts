import type { ControllerDefinition } from '../../api/client/controller.ts'
import type { Ingress } from '../../api/generated/types.ts'
import { ingressKind } from '../../api/kinds/networking/ingress.ts'
import { fieldErrorsText } from '../../api/machinery/field-error.ts'
import { canonicalJson } from '../../api/machinery/hash.ts'
import { parseIp } from '../../api/machinery/ip.ts'
import { controllerReference, isBeingDeleted, isControlledBy, splitKey } from '../../api/machinery/object.ts'
import {
  annotationOf,
  apiVersion,
  certificateKind,
  group,
  type CertificateSpec,
  type IssuerReference,
} from './kinds.ts'
import { code, prose } from '../../text/marked-text.ts'
import { getLive, remove } from './secrets.ts'
import { defaultUsages, subjectFields } from './signing.ts'
import { validateCertificate } from './validation.ts'
import { enqueueOn, ownerKeys } from './watches.ts'

/** Creates a Certificate for each TLS block of an annotated Ingress. */
export function ingressShim(defaultIssuer: IssuerReference): ControllerDefinition {
  return {
    name: 'cert-manager-ingress-shim',
    noun: 'ingress',
    setUp({ informers, client, events, because }, queue) {
      const ingresses = informers.of(ingressKind)
      const certificates = informers.of(certificateKind)
      enqueueOn(queue, ingresses)
      enqueueOn(queue, certificates, (certificate) => ownerKeys('Ingress', certificate))
      return async (key) => {
        const { namespace, name: ingressName } = splitKey(key)
        const ingress = ingresses.get(namespace, ingressName)
        if (!ingress || isBeingDeleted(ingress) || !wantsCertificates(ingress)) return undefined
        const warn = (message: string): undefined => void events.event(ingress, 'Warning', 'BadConfig', message)
        const wanted = specsFor(ingress, defaultIssuer, warn)
        const { labels } = ingress.metadata
        for (const spec of wanted) {
          const name = spec.secretName
          because(
            key,
            `Certificate/${name}`,
            () =>
              prose`Ingress ${code(ingressName)} asks issuer ${code(spec.issuerRef.name)} for a certificate in Secret ${code(name)}`,
          )
          const existing = await getLive(client, certificateKind, name, namespace)
          if (!existing) {
            const metadata = { name, namespace, labels, ownerReferences: [controllerReference(ingress)] }
            await client.create(certificateKind, { apiVersion, kind: 'Certificate', metadata, spec })
            events.event(ingress, 'Normal', 'CreateCertificate', `Successfully created Certificate "${name}"`)
          } else if (
            isControlledBy(existing, ingress) &&
            canonicalJson([existing.spec, existing.metadata.labels ?? {}]) !== canonicalJson([spec, labels ?? {}])
          ) {
            await client.update(certificateKind, { ...existing, metadata: { ...existing.metadata, labels }, spec })
            events.event(ingress, 'Normal', 'UpdateCertificate', `Successfully updated Certificate "${name}"`)
          }
        }
        for (const each of certificates.list(namespace).filter((each) => isControlledBy(each, ingress))) {
          if (ingress.spec?.tls?.some(({ secretName }) => secretName === each.spec.secretName)) continue
          because(
            key,
            'Certificate',
            () => prose`Ingress ${code(ingressName)} no longer names Secret ${code(each.spec.secretName)}`,
          )
          await remove(client, certificateKind, each)
          const message = `Successfully deleted unrequired Certificate "${each.metadata.name}"`
          events.event(ingress, 'Normal', 'DeleteCertificate', message)
        }
        return undefined
      }
    },
  }
}

function wantsCertificates(ingress: Ingress): boolean {
  const named = annotationOf(ingress, 'issuer') ?? annotationOf(ingress, 'cluster-issuer')
  return named !== undefined || ingress.metadata.annotations?.['kubernetes.io/tls-acme'] === 'true'
}

function specsFor(ingress: Ingress, defaultIssuer: IssuerReference, warn: (text: string) => void): CertificateSpec[] {
  let shared: Omit<CertificateSpec, 'secretName'>
  try {
    shared = { issuerRef: issuerOf(ingress, defaultIssuer), ...annotatedFields(ingress) }
  } catch (error) {
    warn(`Could not use the annotations of the Ingress: ${(error as Error).message}`)
    return []
  }
  const blocks = ingress.spec?.tls ?? []
  return blocks.flatMap(({ hosts = [], secretName = '' }, index) => {
    const all = [...new Set([...hosts, ...(shared.dnsNames ?? []), ...(shared.ipAddresses ?? [])])]
    const names = { dnsNames: all.filter((host) => !parseIp(host)), ipAddresses: all.filter((host) => parseIp(host)) }
    const spec = { ...shared, ...withoutEmpty(names), secretName }
    const errors = validateCertificate(spec)
    const path = `spec.tls[${index}]`
    const problem =
      (hosts.length === 0 && `${path}.hosts: Required value`) ||
      (!secretName && `${path}.secretName: Required value`) ||
      (blocks.findIndex((each) => each.secretName === secretName) < index &&
        `${path}.secretName: this secret name must only appear in a single TLS entry`) ||
      (errors.length > 0 && fieldErrorsText(errors))
    if (problem) warn(`Skipped a TLS block: ${problem}`)
    return problem ? [] : [spec]
  })
}

function issuerOf(ingress: Ingress, fallback: IssuerReference): IssuerReference {
  const [name, cluster, kind, ownGroup] = ['issuer', 'cluster-issuer', 'issuer-kind', 'issuer-group'].map((each) =>
    annotationOf(ingress, each),
  )
  if (cluster && (name || kind || ownGroup))
    throw new Error(
      `"${group}/cluster-issuer" cannot be combined with the issuer, issuer-kind or issuer-group annotation`,
    )
  if (cluster) return { name: cluster, kind: 'ClusterIssuer', group }
  if (!name && !fallback.name) throw new Error('failed to determine issuer name to be used for ingress resource')
  return {
    name: name || fallback.name,
    kind: kind ?? (name ? 'Issuer' : fallback.kind),
    group: ownGroup ?? fallback.group,
  }
}

/** Drops unset fields, so that a spec equals its stored form. */
function withoutEmpty<T extends object>(fields: T): Partial<T> {
  const isSet = (value: unknown) =>
    value && typeof value === 'object' ? Object.keys(value).length > 0 : value !== undefined
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => isSet(value))) as Partial<T>
}

function annotatedFields(ingress: Ingress): Partial<CertificateSpec> {
  const text = (name: string) => annotationOf(ingress, name) || undefined
  const list = (name: string) =>
    text(name)
      ?.split(',')
      .map((each) => each.trim())
  const matching = (name: string, pattern: RegExp) => {
    const value = text(name)
    if (value !== undefined && !pattern.test(value)) throw new Error(`invalid "${group}/${name}": "${value}"`)
    return value
  }
  const count = (name: string) => Number(matching(name, /^[1-9]\d{0,8}$/)) || undefined
  const subject = Object.keys(subjectFields).flatMap((field) => {
    const value = (field === 'serialNumber' ? text : list)(`subject-${field.toLowerCase()}`)
    return value && field !== 'commonName' ? [[field, value] as const] : []
  })
  const template = JSON.parse(text('secret-template') ?? '{}') as CertificateSpec['secretTemplate']
  return withoutEmpty({
    commonName: text('common-name'),
    dnsNames: list('alt-names'),
    ipAddresses: list('ip-sans'),
    uris: list('uri-sans'),
    emailAddresses: list('email-sans'),
    subject: Object.fromEntries(subject),
    duration: text('duration'),
    renewBefore: text('renew-before'),
    renewBeforePercentage: count('renew-before-percentage'),
    usages: list('usages') ?? defaultUsages,
    revisionHistoryLimit: count('revision-history-limit'),
    privateKey: withoutEmpty({
      algorithm: matching('private-key-algorithm', /^(RSA|ECDSA|Ed25519)$/),
      size: count('private-key-size'),
      encoding: matching('private-key-encoding', /^PKCS[18]$/),
      rotationPolicy: matching('private-key-rotation-policy', /^(Never|Always)$/),
    }),
    secretTemplate: withoutEmpty({ labels: template?.labels, annotations: template?.annotations }),
  })
}
