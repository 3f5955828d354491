import type { EventRecorder } from '../../api/client/contract.ts'
import { defineKind, type Kind } from '../../api/kinds/kind.ts'
import type { ConditionLike } from '../../api/machinery/conditions.ts'
import { isDns1123Subdomain } from '../../api/machinery/names.ts'
import type { KubeObject } from '../../api/machinery/object.ts'

export const group = 'cert-manager.io'

export interface Condition extends ConditionLike {
  observedGeneration?: number
}

export interface IssuerReference {
  readonly name: string
  readonly kind?: string
  readonly group?: string
}

export interface CaIssuer {
  readonly secretName: string
  readonly crlDistributionPoints?: readonly string[]
  readonly ocspServers?: readonly string[]
  readonly issuingCertificateURLs?: readonly string[]
}

export interface Issuer extends KubeObject {
  readonly spec: {
    readonly selfSigned?: Pick<CaIssuer, 'crlDistributionPoints'>
    readonly ca?: CaIssuer
  }
  readonly status?: { readonly conditions?: readonly Condition[] }
}

export interface CertificateSpec {
  readonly secretName: string
  readonly issuerRef: IssuerReference
  readonly commonName?: string
  readonly subject?: Readonly<Record<string, string | readonly string[]>>
  readonly dnsNames?: readonly string[]
  readonly ipAddresses?: readonly string[]
  readonly uris?: readonly string[]
  readonly emailAddresses?: readonly string[]
  readonly duration?: string
  readonly renewBefore?: string
  readonly renewBeforePercentage?: number
  readonly renewal?: { readonly policy?: string; readonly windows?: readonly unknown[] }
  readonly isCA?: boolean
  readonly usages?: readonly string[]
  readonly encodeUsagesInRequest?: boolean
  readonly privateKey?: {
    readonly algorithm?: string
    readonly size?: number
    readonly encoding?: string
    readonly rotationPolicy?: string
  }
  readonly signatureAlgorithm?: string
  readonly secretTemplate?: { readonly labels?: Record<string, string>; readonly annotations?: Record<string, string> }
  readonly additionalOutputFormats?: readonly { readonly type: string }[]
  readonly revisionHistoryLimit?: number
  readonly literalSubject?: string
  readonly otherNames?: readonly unknown[]
  readonly nameConstraints?: object
  readonly keystores?: Readonly<Record<string, { readonly create?: boolean }>>
}

export interface CertificateStatus {
  readonly conditions?: readonly Condition[]
  readonly revision?: number
  readonly notBefore?: string
  readonly notAfter?: string
  readonly renewalTime?: string
  readonly nextPrivateKeySecretName?: string
  readonly lastFailureTime?: string
  readonly failedIssuanceAttempts?: number
}

export interface Certificate extends KubeObject {
  readonly spec: CertificateSpec
  readonly status?: CertificateStatus
}

export interface CertificateRequest extends KubeObject {
  readonly spec: Pick<CertificateSpec, 'issuerRef' | 'duration' | 'isCA' | 'usages'> & {
    /** Base64-encoded PEM, like `certificate` and `ca`. */
    readonly request: string
    readonly username?: string
  }
  readonly status?: {
    readonly conditions?: readonly Condition[]
    readonly certificate?: string
    readonly ca?: string
    readonly failureTime?: string
  }
}

function customKind<T extends KubeObject>(kind: string, namespaced = true): Kind<T> {
  const strategy = { validateName: isDns1123Subdomain }
  return defineKind<T>({
    group,
    version: 'v1',
    kind,
    plural: `${kind.toLowerCase()}s`,
    namespaced,
    schema: '',
    strategy,
  })
}

export const issuerKind = customKind<Issuer>('Issuer')
export const clusterIssuerKind = customKind<Issuer>('ClusterIssuer', false)
export const certificateKind = customKind<Certificate>('Certificate')
export const requestKind = customKind<CertificateRequest>('CertificateRequest')
export const apiVersion = `${group}/v1`

/** Reads the annotation `cert-manager.io/NAME`. */
export function annotationOf({ metadata }: KubeObject, name: string): string | undefined {
  return metadata.annotations?.[`${group}/${name}`]
}

export function prefixed(annotations: Readonly<Record<string, string>>): Record<string, string> {
  return Object.fromEntries(Object.entries(annotations).map(([name, value]) => [`${group}/${name}`, value]))
}

/** For example `Issuer.cert-manager.io/ca`. */
export function issuerText(reference: IssuerReference): string {
  return `${reference.kind || 'Issuer'}.${reference.group || group}/${reference.name}`
}

export type Report = readonly [reason: string, message: string]

export function record(events: EventRecorder, object: KubeObject, isNormal: boolean, report: Report): void {
  events.event(object, isNormal ? 'Normal' : 'Warning', ...report)
}
