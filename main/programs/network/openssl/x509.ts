import { certificatesOf, type Certificate } from '../../../api/machinery/x509/certificate.ts'
import { issueCertificate, signerOf } from '../../../api/machinery/x509/issue.ts'
import { publicKeyInfo as infoOfKey } from '../../../api/machinery/x509/keys.ts'
import { openSslName } from '../../../api/machinery/x509/name.ts'
import { pemBlocks, pemText } from '../../../api/machinery/x509/pem.ts'
import { matchesHostname, openSslTrustError, trustProblems } from '../../../api/machinery/x509/trust.ts'
import { sha256Bytes } from '../../../api/machinery/sha256.ts'
import { sha384Bytes, sha512Bytes } from '../../../api/machinery/sha512.ts'
import { sha1 } from '../../lib/digest.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { systemAuthorities } from '../tls/peers.ts'
import {
  OpenSslError,
  output,
  readArguments,
  modulusLine,
  serialOf,
  signingDigest,
  textInput,
  type OpenSslArguments,
} from './arguments.ts'
import { certificateText, dateText, extensionLines, fingerprintText } from './certificate-text.ts'
import { readConfig, settingOf } from './config.ts'
import { certificateExtensions, extensionSection, subjectOf } from './extensions.ts'
import { loadAuthority, loadCertificate, loadKey, serialNumber } from './request.ts'
import { parseRequest } from './signing-request.ts'
import { refusal } from '../../lib/option-scan.ts'
import { x509Options, verifyOptions } from './options.ts'

const dayMs = 86_400_000

/** `openssl x509`: shows certificates, and signs requests. */
export async function x509(context: ProcessContext, words: readonly string[]): Promise<number> {
  const given = await readArguments(context, 'x509', x509Options, words)
  if (given.has('req') || given.has('new')) return signRequest(context, given)
  if (['CA', 'signkey', 'key', 'subj', 'force_pubkey'].some((name) => given.has(name)))
    throw refusal(context, 'x509 signing without -req')
  const certificate = await loadCertificate(context, given.value('in'))
  await context.stdout.write(described(certificate, given))
  const { value } = given
  if (value('checkhost') !== undefined)
    await context.stdout.write(
      `Hostname ${value('checkhost')} does ${matchesHostname(certificate, value('checkhost')!, true) ? '' : 'NOT '}match certificate\n`,
    )
  if (value('checkip') !== undefined)
    await context.stdout.write(
      `IP ${value('checkip')} does ${matchesHostname(certificate, value('checkip')!) ? '' : 'NOT '}match certificate\n`,
    )
  let code = 0
  if (value('checkend') !== undefined) {
    const ends = certificate.notAfter < context.clock.now() + Number(value('checkend')) * 1000
    await context.stdout.write(`Certificate will ${ends ? '' : 'not '}expire\n`)
    code = ends ? 1 : 0
  }
  if (!given.has('noout'))
    await output(
      context,
      value('out'),
      value('outform')?.toUpperCase() === 'DER' ? certificate.der : pemText('CERTIFICATE', certificate.der),
    )
  return code
}

function described(certificate: Certificate, { has, value }: OpenSslArguments): string {
  const { subject, issuer, notBefore, notAfter, serial, der, publicKeyInfo, extensions } = certificate
  const lines: string[] = []
  if (has('serial')) lines.push(`serial=${fingerprintText(serial).replaceAll(':', '')}`)
  if (has('subject')) lines.push(`subject=${openSslName(subject)}`)
  if (has('issuer')) lines.push(`issuer=${openSslName(issuer)}`)
  if (has('dates') || has('startdate')) lines.push(`notBefore=${dateText(notBefore)}`)
  if (has('dates') || has('enddate')) lines.push(`notAfter=${dateText(notAfter)}`)
  if (has('modulus')) lines.push(modulusLine(certificate.publicKey))
  const digest = Object.entries({ sha256: sha256Bytes, sha384: sha384Bytes, sha512: sha512Bytes }).find(([name]) =>
    has(name),
  )
  if (has('fingerprint'))
    lines.push(
      digest
        ? `${digest[0]} Fingerprint=${fingerprintText(digest[1](der))}`
        : `SHA1 Fingerprint=${sha1(der).match(/../g)!.join(':').toUpperCase()}`,
    )
  const wanted = value('ext')?.split(',')
  if (wanted) {
    const ids: Readonly<Record<string, string>> = {
      subjectAltName: '2.5.29.17',
      keyUsage: '2.5.29.15',
      extendedKeyUsage: '2.5.29.37',
      basicConstraints: '2.5.29.19',
      subjectKeyIdentifier: '2.5.29.14',
      authorityKeyIdentifier: '2.5.29.35',
    }
    const found = extensions.filter(({ id }) => wanted.some((name) => ids[name] === id))
    lines.push(...(found.length === 0 ? ['No extensions matched'] : found.flatMap((each) => extensionLines(each, ''))))
  }
  const text = lines.map((line) => `${line}\n`).join('')
  return `${text}${has('text') ? certificateText(certificate) : ''}${has('pubkey') ? pemText('PUBLIC KEY', publicKeyInfo) : ''}`
}

/** What to certify: a request, or with -new only what the options give. */
async function requested(
  context: ProcessContext,
  { has, value }: OpenSslArguments,
  keyPath: string | undefined,
): Promise<Pick<Certificate, 'subject' | 'publicKeyInfo' | 'extensions'>> {
  const request = has('req') ? parseRequest(await textInput(context, value('in'), 'certificate request')) : undefined
  if (has('req') && !request) throw new OpenSslError('Unable to load X509 request')
  if (request)
    await context.stderr.write(`Certificate request self-signature ok\nsubject=${openSslName(request.subject)}\n`)
  const subject = has('subj') ? subjectOf(value('subj')!) : request?.subject
  if (!subject) throw new OpenSslError('The -new option requires a subject to be set using -subj')
  let info = request?.publicKeyInfo
  if (has('force_pubkey')) {
    info = pemBlocks(await textInput(context, value('force_pubkey'), 'public key')).find(
      ({ type }) => type === 'PUBLIC KEY',
    )?.bytes
    if (!info) throw new OpenSslError(`Could not read explicitly set public key from ${value('force_pubkey')}`)
  }
  if (!info && keyPath === undefined)
    throw new OpenSslError('The -new option requires using the -key or -force_pubkey option')
  return {
    subject,
    publicKeyInfo: info ?? infoOfKey(await loadKey(context, keyPath)),
    extensions: request?.extensions ?? [],
  }
}

async function signRequest(context: ProcessContext, given: OpenSslArguments): Promise<number> {
  const keyPath = given.value('signkey') ?? given.value('key')
  if (keyPath === undefined && !given.has('CA')) throw new OpenSslError('We need a private key to sign with')
  const asked = await requested(context, given, keyPath)
  const { issuer, key = await loadKey(context, keyPath) } = await loadAuthority(context, given)
  const sections = await readConfig(context, given.value('extfile'))
  const section = given.value('extensions') ?? settingOf(sections, 'default', 'extensions') ?? 'default'
  const wanted = new Map(given.has('extfile') ? extensionSection(sections, section) : [])
  const copied = /^copy/.test(given.value('copy_extensions') ?? '') ? asked.extensions : []
  if (given.has('sha1')) context.notSimulated('signing with sha1', 'sha256 is used')
  const now = context.clock.now()
  const serial = given.value('set_serial')
  const made = issueCertificate(
    {
      subject: asked.subject,
      publicKeyInfo: asked.publicKeyInfo,
      serial: serial === undefined ? await nextSerial(context, given) : serialOf(serial),
      notBefore: now,
      notAfter: now + Number(given.value('days') ?? 30) * dayMs,
      ...certificateExtensions(wanted, { sections, publicKeyInfo: asked.publicKeyInfo, issuer }, copied),
    },
    signerOf(key, signingDigest(given, key)),
    issuer?.subject ?? asked.subject,
  )
  await output(context, given.value('out'), made)
  return 0
}

/** Counts up in the CA's serial file, if it has one or is to get one. */
async function nextSerial(context: ProcessContext, given: OpenSslArguments): Promise<Uint8Array> {
  const path = given.value('CAserial') ?? given.value('CA')?.replace(/(?:\.[^./]*)?$/, '.srl')
  if (path === undefined) return serialNumber(context)
  const exists = context.files.exists(context.path(path))
  const last = exists ? (await textInput(context, path, 'serial number')).trim() : undefined
  if (last !== undefined && !/^[\da-f]{1,64}$/i.test(last)) throw new OpenSslError(`Unable to load number from ${path}`)
  const serial = last === undefined ? serialNumber(context) : serialOf(String(BigInt(`0x${last}`) + 1n))
  // A read-only directory, such as a mounted Secret, does not stop the signing.
  if (exists || given.has('CAcreateserial'))
    await output(context, path, `${fingerprintText(serial).replaceAll(':', '')}\n`).catch((error: Error) =>
      context.stderr.write(`${error.message}\n`),
    )
  return serial
}

/** `openssl verify`: checks certificates against trusted CAs. */
export async function verify(context: ProcessContext, words: readonly string[]): Promise<number> {
  const given = await readArguments(context, 'verify', verifyOptions, words)
  const authorities = certificatesOf(
    given.value('CAfile') === undefined
      ? systemAuthorities(context)
      : await textInput(context, given.value('CAfile'), 'CA certificate'),
  )
  const between =
    given.value('untrusted') === undefined
      ? []
      : certificatesOf(await textInput(context, given.value('untrusted'), 'untrusted certificates'))
  const use = given.value('purpose') === 'sslclient' ? 'client' : 'server'
  let code = 0
  for (const path of given.operands.length > 0 ? given.operands : [undefined]) {
    const certificate = await loadCertificate(context, path)
    const chain = [certificate, ...between]
    const problems = trustProblems({ chain, authorities, now: context.clock.now(), use }).filter(
      ({ kind }) => kind !== 'use' || given.has('purpose'),
    )
    const name = given.value('verify_hostname') ?? given.value('verify_ip')
    const misnamed =
      name !== undefined && !matchesHostname(certificate, name, true)
        ? {
            code: given.has('verify_ip') ? 64 : 62,
            text: given.has('verify_ip') ? 'IP address mismatch' : 'hostname mismatch',
            depth: 0,
            about: openSslName(certificate.subject),
          }
        : undefined
    const verifyError = openSslTrustError(problems, chain) ?? misnamed
    if (verifyError) {
      await context.stderr.write(
        `${verifyError.about}\nerror ${verifyError.code} at ${verifyError.depth} depth lookup: ${verifyError.text}\nerror ${path ?? 'stdin'}: verification failed\n`,
      )
      code = 2
    } else await context.stdout.write(`${path ?? 'stdin'}: OK\n`)
  }
  return code
}
