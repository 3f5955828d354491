import { certificatesOf, keyUsageBit } from '../../api/machinery/x509/certificate.ts'
import type { CertificateFiles } from '../../api/machinery/x509/issue-files.ts'
import { extendedUse, extension, issueCertificate, signerOf } from '../../api/machinery/x509/issue.ts'
import { sha256Bytes } from '../../api/machinery/sha256.ts'
import { readAuthority } from '../../node-commands/kubeadm/certificates.ts'

/**
 * Signs the port's CA with the cluster's, so that one serving certificate verifies against either. Returns '' if they
 * are the same, or the cluster's has no key.
 */
export function crossCertificate(portCa: string, clusterCa: CertificateFiles): string {
  const [subject] = certificatesOf(portCa)
  if (!subject || portCa.trim() === clusterCa.certificate.trim()) return ''
  const issuer = readAuthority(clusterCa)
  if (!issuer) return ''
  const { subjectKeyId } = issuer.certificate
  return issueCertificate(
    {
      subject: subject.subject,
      publicKeyInfo: subject.publicKeyInfo,
      serial: Uint8Array.of(1, ...sha256Bytes(subject.der).subarray(0, 8)),
      notBefore: subject.notBefore,
      notAfter: subject.notAfter,
      extensions: [
        extension.keyUsage(keyUsageBit.certificateSign),
        extension.extendedKeyUsage(extendedUse.server),
        extension.authority(true),
        extension.subjectKeyId(subject.publicKeyInfo),
        ...(subjectKeyId ? [extension.authorityKeyId(subjectKeyId)] : []),
      ],
    },
    signerOf(issuer.key),
    issuer.certificate.subject,
  )
}
