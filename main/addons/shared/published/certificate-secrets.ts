/** What the certificate Jobs of Envoy Gateway and NGINX Gateway Fabric share. */
import type { ApiClient } from '../../../api/client/contract.ts'
import type { Secret } from '../../../api/generated/types.ts'
import { secretKind } from '../../../api/kinds/core/config/secret.ts'
import { isNotFound } from '../../../api/machinery/status-error.ts'
import { p256 } from '../../../api/machinery/x509/ecdsa.ts'
import { issueFiles, newSerial } from '../../../api/machinery/x509/issue-files.ts'
import { extendedUse, selfSigned } from '../../../api/machinery/x509/issue.ts'
import { generateKey } from '../../../api/machinery/x509/keys.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'

const yearMs = 365 * 24 * 3_600_000

/** Creates a CA. Returns a function that issues a certificate from it, as a TLS Secret. */
export function newAuthority(
  { random, clock }: ProcessContext,
  commonName: string,
  years: number,
): (namespace: string, name: string, dnsNames: readonly string[]) => Secret {
  const now = clock.now()
  const validMs = years * yearMs
  const subject = [{ type: 'CN', value: commonName }]
  const key = generateKey(random, { curve: p256 })
  const ca = selfSigned(key, { subject, serial: newSerial(random), now, validMs, isAuthority: true })
  const authority = { certificate: { subject, notBefore: now, notAfter: now + validMs }, key }
  return (namespace, name, dnsNames) => {
    const files = issueFiles(authority, random, now, {
      subject: [{ type: 'CN', value: name }],
      uses: [extendedUse.server, extendedUse.client],
      names: { dnsNames: [...dnsNames] },
      validMs,
    })
    const data = { 'ca.crt': btoa(ca), 'tls.crt': btoa(files.certificate), 'tls.key': btoa(files.key) }
    return { apiVersion: 'v1', kind: 'Secret', metadata: { namespace, name }, type: 'kubernetes.io/tls', data }
  }
}

/** Returns false if the Secret exists and is left as it is. */
export async function storeSecret(client: ApiClient, secret: Secret, overwrites: boolean): Promise<boolean> {
  try {
    await client.get(secretKind, secret.metadata.name, secret.metadata.namespace)
  } catch (error) {
    if (!isNotFound(error)) throw error
    await client.create(secretKind, secret)
    return true
  }
  if (overwrites) await client.update(secretKind, secret)
  return overwrites
}
