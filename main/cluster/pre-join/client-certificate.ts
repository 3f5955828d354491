import type { CertificateFiles } from '../../api/machinery/x509/issue-files.ts'
import { p256 } from '../../api/machinery/x509/ecdsa.ts'
import { generateKey, publicKeyInfo, traditionalKeyPem } from '../../api/machinery/x509/keys.ts'
import {
  issueFor,
  type CertificateAuthority,
} from '../../control-plane/controllers/certificate-signing-request/certificate.ts'
import type { Random } from '../../kernel/random.ts'
import { nodeSubject } from '../../node/kubelet/certificates/certificate-manager.ts'

/** The default of --cluster-signing-duration. */
const ttlMs = 365 * 24 * 3_600_000

/** A new key, and the certificate that the controller manager would sign for a kubelet's request with it. */
export function issueKubeletClient(
  authority: CertificateAuthority,
  nodeName: string,
  random: Random,
  now: number,
): CertificateFiles {
  const key = generateKey(random, { curve: p256 })
  const certificate = issueFor(
    authority,
    { subject: nodeSubject(nodeName), publicKey: publicKeyInfo(key) },
    {
      usages: ['digital signature', 'client auth'],
      ttlMs,
      now,
      serial: Uint8Array.from({ length: 16 }, () => random.below(256)),
    },
  )
  return { certificate, key: traditionalKeyPem(key) }
}
