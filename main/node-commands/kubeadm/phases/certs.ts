import { keyFingerprint } from '../../../api/machinery/secret-fingerprint.ts'
import { parseIp } from '../../../api/machinery/ip.ts'
import { certificatesOf, type Certificate } from '../../../api/machinery/x509/certificate.ts'
import { p256 } from '../../../api/machinery/x509/ecdsa.ts'
import { issueFiles, type Authority, type CertificateFiles } from '../../../api/machinery/x509/issue-files.ts'
import {
  generateKey,
  isKeyPair,
  parsePrivateKey,
  publicKeyInfo,
  traditionalKeyPem,
} from '../../../api/machinery/x509/keys.ts'
import { pemText } from '../../../api/machinery/x509/pem.ts'
import { goTrustError, trustProblems } from '../../../api/machinery/x509/trust.ts'
import {
  createAuthority,
  kubeadmAuthorities,
  kubeadmCertificates,
  type AuthorityName,
  type KubeadmCertificate,
} from '../certificates.ts'
import type { Run } from '../run.ts'
import type { Phase } from './phase.ts'

export const pkiFolder = '/etc/kubernetes/pki'
export const caPath = `${pkiFolder}/ca.crt`
/** kubeadm's CertificateBackdate. It also lets the host accept a CA while lab time is a little ahead. */
const backdateMs = 5 * 60_000
const authorities: readonly AuthorityName[] = ['ca', 'front-proxy-ca', 'etcd/ca']
/** The files that are identical on every control-plane node. */
export const sharedFiles = [...authorities.flatMap((name) => [`${name}.crt`, `${name}.key`]), 'sa.pub', 'sa.key']
export const isAuthorityKey = (file: string): boolean => file.endsWith('ca.key')

const has = (run: Run, file: string): boolean => run.context.files.exists(`${pkiFolder}/${file}`)

/** Whether the node has a CA's certificate without its key. The user then provides all that the CA signs. */
export const usesExternalCa = (run: Run, name: AuthorityName = 'ca'): boolean =>
  has(run, `${name}.crt`) && !has(run, `${name}.key`)

export function writePki(run: Run, file: string, text: string): void {
  run.write(`${pkiFolder}/${file}`, text, file.endsWith('.crt') ? 0o644 : 0o600)
}

async function writePair(run: Run, name: string, { certificate, key }: CertificateFiles): Promise<void> {
  await run.print(`[certs] Generating "${name}" certificate and key`)
  writePki(run, `${name}.crt`, certificate)
  writePki(run, `${name}.key`, key)
}

/** The certificates in a file, of which there is at least one. */
function loadCertificates(run: Run, name: string): readonly Certificate[] {
  const path = `${pkiFolder}/${name}.crt`
  const exists = run.context.files.exists(path)
  const found = exists ? certificatesOf(run.read(path)) : []
  if (found.length > 0) return found
  const reason = exists
    ? `error reading ${path}: data does not contain any valid RSA or ECDSA certificates`
    : `open ${path}: no such file or directory`
  throw new Error(`failure loading ${name} certificate: couldn't load the certificate file ${path}: ${reason}`)
}

export function loadAuthority(run: Run, name: AuthorityName): Authority {
  const failure = `couldn't load CA certificate ${name}`
  if (!has(run, `${name}.crt`) || !has(run, `${name}.key`))
    throw new Error(`${failure}: couldn't load ${name} certificate authority from ${pkiFolder}`)
  const certificate = loadCertificates(run, name)[0]!
  const key = parsePrivateKey(run.read(`${pkiFolder}/${name}.key`))
  if (!key) throw new Error(`${failure}: ${pkiFolder}/${name}.key does not contain a valid RSA or ECDSA private key`)
  if (!certificate.isAuthority) throw new Error(`${failure}: ${name} certificate is not a certificate authority`)
  if (!isKeyPair(key, certificate.publicKey))
    throw new Error("unable to sign certificate: x509: provided PrivateKey doesn't match parent's PublicKey")
  return { certificate, key }
}

const authorityPhase = (name: AuthorityName): Phase => [
  `certs/${name.replace('/', '-')}`,
  async (run) => {
    if (!has(run, `${name}.crt`) && !has(run, `${name}.key`)) {
      const pair = createAuthority(kubeadmAuthorities[name], run.context.random, run.now - backdateMs)
      run.environment.host.kernel.onGeneratedSecret?.(keyFingerprint(parsePrivateKey(pair.key)!))
      return writePair(run, name, pair)
    }
    loadCertificates(run, name)
    await run.print(
      `[certs] Using existing ${name}${usesExternalCa(run, name) ? ' keyless' : ''} certificate authority`,
    )
  },
]

function checkSigner(run: Run, { file, authority }: KubeadmCertificate): void {
  const chain = loadCertificates(run, file)
  const problems = trustProblems({ chain, authorities: loadCertificates(run, authority), now: run.now })
  const problem = goTrustError(problems.filter(({ kind }) => kind !== 'use'))
  if (problem) throw new Error(`[certs] certificate ${file} not signed by CA certificate ${authority}: ${problem}`)
}

const certificatePhase = (certificate: KubeadmCertificate): Phase => [
  `certs/${certificate.name}`,
  async (run, { spec, certSans }) => {
    const { name, file, authority, subject, uses, names } = certificate
    const keyPath = `${pkiFolder}/${file}.key`
    if (usesExternalCa(run, authority) && !has(run, `${file}.key`))
      throw new Error(
        `invalid or incomplete external CA: failure loading key for ${file}: couldn't load the private key file ${keyPath}: open ${keyPath}: no such file or directory`,
      )
    if (has(run, `${file}.crt`) || has(run, `${file}.key`)) {
      checkSigner(run, certificate)
      return run.print(`[certs] Using existing ${file} certificate and key on disk`)
    }
    const { machine } = run.environment
    const own = names?.(spec, machine)
    const all = [
      ...new Set([...(own?.dnsNames ?? []), ...(own?.ipAddresses ?? []), ...(name === 'apiserver' ? certSans : [])]),
    ]
    const dnsNames = all.filter((each) => !parseIp(each))
    const ipAddresses = all.filter((each) => parseIp(each))
    const issued = issueFiles(loadAuthority(run, authority), run.context.random, run.now, {
      subject: subject(machine),
      uses,
      names: own && { dnsNames, ipAddresses },
    })
    await writePair(run, file, issued)
    if (own)
      await run.print(
        `[certs] ${file} serving cert is signed for DNS names [${dnsNames.join(' ')}] ` +
          `and IPs [${ipAddresses.join(' ')}]`,
      )
  },
]

const serviceAccountPhase: Phase = [
  'certs/sa',
  async (run) => {
    if (has(run, 'sa.key')) return run.print('[certs] Using the existing "sa" key')
    await run.print('[certs] Generating "sa" key and public key')
    const key = parsePrivateKey(run.environment.tokenKey ?? '') ?? generateKey(run.context.random, { curve: p256 })
    writePki(run, 'sa.key', traditionalKeyPem(key))
    writePki(run, 'sa.pub', pemText('PUBLIC KEY', publicKeyInfo(key)))
  },
]

/** The certificates that each control-plane node has of its own. */
export const certificatePhases = kubeadmCertificates.map(certificatePhase)

/** Each CA followed by the certificates that it signs, then the service account key. */
export const pkiPhases: readonly Phase[] = [
  ...authorities.flatMap((name) => [
    authorityPhase(name),
    ...kubeadmCertificates.filter(({ authority }) => authority === name).map(certificatePhase),
  ]),
  serviceAccountPhase,
]
