import type { CertificateSigningRequest, ConfigMap } from '../../../../main/api/generated/types.ts'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { typeOf } from '../../../../main/explain/objects/relations/object-reader.ts'

export const pemHeader = '-----BEGIN CERTIFICATE-----'
export const isSigningRequest = (object: ApiObject): boolean =>
  typeOf(object) === 'CertificateSigningRequest.certificates.k8s.io'

export interface CertificateSource {
  readonly key: string
  readonly text: string
  readonly isBase64: boolean
}

/** The fields that should hold certificates, with a TLS Secret's own first. */
export function certificateSources(object: ApiObject): CertificateSource[] {
  if (isSigningRequest(object)) {
    const text = (object as CertificateSigningRequest).status?.certificate
    return text ? [{ key: 'status.certificate', text, isBase64: true }] : []
  }
  const isBase64 = typeOf(object) === 'Secret'
  if (!isBase64 && typeOf(object) !== 'ConfigMap') return []
  return Object.entries((object as ConfigMap).data ?? {})
    .filter(([key, text]) => key.endsWith('.crt') || text.startsWith(isBase64 ? btoa(pemHeader) : pemHeader))
    .sort(([a], [b]) => Number(b === 'tls.crt') - Number(a === 'tls.crt'))
    .map(([key, text]) => ({ key, text, isBase64 }))
}

export const hasCertificates = (object: ApiObject): boolean =>
  isSigningRequest(object) || certificateSources(object).length > 0
