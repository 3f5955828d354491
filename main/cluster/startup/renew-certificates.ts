import { certificatesOf } from '../../api/machinery/x509/certificate.ts'
import type { Authority } from '../../api/machinery/x509/issue-files.ts'
import { issueCertificate, signerOf } from '../../api/machinery/x509/issue.ts'
import { base64Bytes } from '../../api/machinery/x509/pem.ts'
import { sha256Bytes } from '../../api/machinery/sha256.ts'
import type { FileSystem } from '../../node/runtime/files/file-system.ts'
import { runtimeState } from '../../node/runtime/state.ts'
import type { ClusterOptions } from '../spec/cluster-options.ts'
import { kubeadmAuthorities, kubeadmCertificates, readAuthority } from '../../node-commands/kubeadm/certificates.ts'
import type { StartingCluster } from './starting-cluster.ts'

const dayMs = 86_400_000
const renewWithinMs = 30 * dayMs
/** Shorter-lived certificates are the user's own experiments, and are left to expire. */
const lifetimeMinMs = 300 * dayMs
const pkiFolder = '/etc/kubernetes/pki'
const paths = [
  ...kubeadmCertificates.map(({ file }) => `${pkiFolder}/${file}.crt`),
  ...['admin', 'super-admin', 'kubelet', 'controller-manager', 'scheduler'].map((n) => `/etc/kubernetes/${n}.conf`),
  '/root/.kube/config',
  '/var/lib/kubelet/pki/kubelet-client-current.pem',
  '/var/lib/kubelet/pki/kubelet-server-current.pem',
]

type KeyPairs = ClusterOptions['keyPairs']

const isOld = ({ ca }: KeyPairs, now: number): boolean =>
  certificatesOf(ca.certificate).some(({ notBefore }) => now - notBefore > lifetimeMinMs)

/** Renews the API server's and the administrator's certificate when they are about to expire. */
export function renewKeyPairs<T extends KeyPairs>(pairs: T, now: number): T {
  const authority = isOld(pairs, now) && readAuthority(pairs.ca)
  if (!authority) return pairs
  return {
    ...pairs,
    server: { ...pairs.server, certificate: renewPem(pairs.server.certificate, [authority], now) },
    admin: { ...pairs.admin, certificate: renewPem(pairs.admin.certificate, [authority], now) },
  }
}

/** Renews kubeadm's and the kubelets' certificates, which nothing rotates while a lab is closed. Call before boot. */
export function renewNodeCertificates({ options: { keyPairs, epoch }, nodes }: StartingCluster): void {
  if (!isOld(keyPairs, epoch)) return
  const systems = [...nodes.values()].map(({ machine }) => runtimeState(machine).files)
  const read = (files: FileSystem, path: string): string =>
    files.find(path)?.kind === 'file' ? files.readText(path) : ''
  // A worker's certificates come from a CA whose key is on a control-plane node.
  const pairs = systems.flatMap((files) =>
    Object.keys(kubeadmAuthorities).map((name) => ({
      certificate: read(files, `${pkiFolder}/${name}.crt`),
      key: read(files, `${pkiFolder}/${name}.key`),
    })),
  )
  const distinct = new Map([keyPairs.ca, ...pairs].map((pair) => [pair.certificate + pair.key, pair]))
  const authorities = [...distinct.values()].flatMap((pair) => readAuthority(pair) ?? [])
  for (const files of systems) {
    for (const path of paths) {
      const text = read(files, path)
      const renewed = renewPem(text, authorities, epoch).replace(/(?<=client-certificate-data: )\S+/g, (data) =>
        base64Bytes(data) ? btoa(renewPem(atob(data), authorities, epoch)) : data,
      )
      if (renewed !== text) files.write(path, renewed)
    }
  }
}

function renewPem(text: string, authorities: readonly Authority[], now: number): string {
  return text.replace(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g, (pem) => {
    const [old] = certificatesOf(pem)
    if (!old?.authorityKeyId || old.notAfter > now + renewWithinMs) return pem
    const issuer = authorities.find(
      ({ certificate }) => String(certificate.subjectKeyId) === String(old.authorityKeyId),
    )
    if (!issuer || old.notAfter - old.notBefore < lifetimeMinMs) return pem
    // notBefore stays, so that the certificate is valid by both the lab's clock and the host's.
    const serial = Uint8Array.of(0x40, ...sha256Bytes(old.der).subarray(0, 7))
    const facts = { ...old, serial, notAfter: now + 365 * dayMs }
    return issueCertificate(facts, signerOf(issuer.key), old.issuer).trimEnd()
  })
}
