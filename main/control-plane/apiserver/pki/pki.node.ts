import { randomBytes } from 'node:crypto'
import { certificatesOf, keyUsageBit } from '../../../api/machinery/x509/certificate.ts'
import {
  extendedUse,
  extension,
  issueCertificate,
  type ExtensionToWrite,
  signerOf as repeatableSigner,
  type Signer,
} from '../../../api/machinery/x509/issue.ts'
import { p256 } from '../../../api/machinery/x509/ecdsa.ts'
import { generateKey, parsePrivateKey, privateKeyPem } from '../../../api/machinery/x509/keys.ts'
import type { DistinguishedName } from '../../../api/machinery/x509/name.ts'
import type { Random } from '../../../kernel/random.ts'
import { generateHostKey, hostSigner, infoOf } from './host-keys.node.ts'

/** A certificate and its private key, in PEM. */
export interface KeyPair {
  readonly certificate: string
  readonly key: string
}

/** A lab's persisted PKI, as plain JSON. */
export interface Pki {
  readonly ca: KeyPair
  /** The API server's serving certificate, for real and simulated clients. */
  readonly server: KeyPair
  /** kubernetes-admin, in kubeadm:cluster-admins. */
  readonly admin: KeyPair
  /** Signs service-account tokens. */
  readonly tokenKey: string
}

export interface PkiOptions {
  /** The CA's common name. Default: `kubernetes`. */
  readonly authorityName?: string
  /** The first control-plane node. Default: `controlplane`. */
  readonly nodeName?: string
  /** Additional subject alternative names for the serving certificate. */
  readonly names?: readonly string[]
  readonly addresses?: readonly string[]
  /** The start of the validity period, in ms since the epoch. It is wall-clock time, because real clients check it. */
  readonly now: number
  /** Makes keys, serial numbers and signatures repeatable, and so not secret. */
  readonly random?: Random
}

const yearMs = 365 * 24 * 3600 * 1000
/** Certificates are backdated by this much to allow for clock skew. */
const toleranceMs = 5 * 60 * 1000

const serverNames = [
  'kubernetes',
  'kubernetes.default',
  'kubernetes.default.svc',
  'kubernetes.default.svc.cluster.local',
]
const serverAddresses = ['127.0.0.1', '::1', '10.96.0.1', '192.168.64.10']

/** Creates a cluster CA and the initial certificates. */
export function createPki(options: PkiOptions): Pki {
  const { now, random, authorityName = 'kubernetes' } = options
  const caKey = newKey(random)
  const publicKeyInfo = infoOf(caKey)
  const authority: DistinguishedName = [{ type: 'CN', value: authorityName }]
  const certificate = issueCertificate(
    {
      subject: authority,
      publicKeyInfo,
      serial: serial(random),
      notBefore: now - toleranceMs,
      notAfter: now + 10 * yearMs,
      extensions: [
        extension.keyUsage(keyUsageBit.digitalSignature | keyUsageBit.keyEncipherment | keyUsageBit.certificateSign),
        extension.authority(true),
        extension.subjectKeyId(publicKeyInfo),
        extension.alternativeNames({ dnsNames: [authorityName] }),
      ],
    },
    signerOf(caKey, random),
  )
  const ca = { certificate, key: caKey }
  const names = extension.alternativeNames({
    dnsNames: ['localhost', options.nodeName ?? 'controlplane', ...serverNames, ...(options.names ?? [])],
    ipAddresses: [...serverAddresses, ...(options.addresses ?? [])],
  })
  return {
    ca,
    server: issue(ca, { commonName: 'kube-apiserver', organizations: [], now, random }, [
      extension.extendedKeyUsage(extendedUse.server),
      names,
    ]),
    admin: issueClientCertificate(ca, {
      commonName: 'kubernetes-admin',
      organizations: ['kubeadm:cluster-admins'],
      now,
      random,
    }),
    tokenKey: newKey(random),
  }
}

export interface ClientCertificateRequest {
  readonly commonName: string
  readonly organizations: readonly string[]
  readonly now: number
  /** Defaults to one year. A negative value creates an expired certificate. */
  readonly validMs?: number
  readonly random?: Random | undefined
}

/** Issues a client certificate signed by the cluster CA. */
export function issueClientCertificate(ca: KeyPair, request: ClientCertificateRequest): KeyPair {
  return issue(ca, request, [extension.extendedKeyUsage(extendedUse.client)])
}

function issue(
  ca: KeyPair,
  { commonName, organizations, now, validMs = yearMs, random }: ClientCertificateRequest,
  extensions: readonly ExtensionToWrite[],
): KeyPair {
  const key = newKey(random)
  const [authority] = certificatesOf(ca.certificate)
  const certificate = issueCertificate(
    {
      subject: [...organizations.map((value) => ({ type: 'O', value })), { type: 'CN', value: commonName }],
      publicKeyInfo: infoOf(key),
      serial: serial(random),
      notBefore: now - toleranceMs + Math.min(0, validMs),
      notAfter: now + validMs,
      extensions: [
        extension.keyUsage(keyUsageBit.digitalSignature | keyUsageBit.keyEncipherment),
        ...extensions.slice(0, 1),
        extension.authority(false),
        extension.authorityKeyId(authority!.subjectKeyId!),
        ...extensions.slice(1),
      ],
    },
    signerOf(ca.key, random),
    authority!.subject,
  )
  return { certificate, key }
}

/** Generates a private key in PEM. Keys for real clients use the host's randomness, not the simulation's. */
function newKey(random: Random | undefined): string {
  return random ? privateKeyPem(generateKey(random, { curve: p256 })) : generateHostKey()
}

function signerOf(pem: string, random: Random | undefined): Signer {
  // Node's signatures are random.
  return random ? repeatableSigner(parsePrivateKey(pem)!) : hostSigner(pem)
}

function serial(random: Random | undefined): Uint8Array {
  const bytes = random ? Uint8Array.from({ length: 8 }, () => random.below(256)) : new Uint8Array(randomBytes(8))
  bytes[0] = (bytes[0]! & 0x7f) | 0x40
  return bytes
}

/** Builds a kubeconfig for one user, with all credentials embedded. */
export function kubeconfigText(options: {
  readonly server: string
  readonly ca: string
  readonly user: string
  readonly client?: KeyPair
  readonly token?: string
  readonly cluster?: string
  readonly namespace?: string
}): string {
  const { server, user, client, token, cluster = 'kubernetes', namespace } = options
  const encoded = (text: string): string => Buffer.from(text).toString('base64')
  const lines = [
    'apiVersion: v1',
    'kind: Config',
    'clusters:',
    '- cluster:',
    `    certificate-authority-data: ${encoded(options.ca)}`,
    `    server: ${server}`,
    `  name: ${cluster}`,
    'contexts:',
    '- context:',
    `    cluster: ${cluster}`,
    ...(namespace ? [`    namespace: ${namespace}`] : []),
    `    user: ${user}`,
    `  name: ${user}@${cluster}`,
    `current-context: ${user}@${cluster}`,
    'preferences: {}',
    'users:',
    `- name: ${user}`,
    '  user:',
    ...(client
      ? [`    client-certificate-data: ${encoded(client.certificate)}`, `    client-key-data: ${encoded(client.key)}`]
      : []),
    ...(token ? [`    token: ${token}`] : []),
  ]
  return `${lines.join('\n')}\n`
}
