import { sha1 } from '@noble/hashes/legacy.js'
import { bytesToHex, hexToBytes } from '@noble/hashes/utils.js'
import { encodeBase64 as bcryptBase64, hashSync } from 'bcryptjs'
import { encodeBase64 } from '../../../api/machinery/codec/base64.ts'
import { sha256 } from '../../../api/machinery/sha256.ts'
import { sha512 } from '../../../api/machinery/sha512.ts'
import { certificatesOf, keyUsageBit } from '../../../api/machinery/x509/certificate.ts'
import { p256 } from '../../../api/machinery/x509/ecdsa.ts'
import { extendedUse, extension, issueCertificate, signerOf } from '../../../api/machinery/x509/issue.ts'
import { generateKey, parsePrivateKey, publicKeyInfo, traditionalKeyPem } from '../../../api/machinery/x509/keys.ts'
import type { RandomSource } from '../../../api/machinery/x509/numbers.ts'
import { base64Bytes, pemBlocks, pemText } from '../../../api/machinery/x509/pem.ts'
import { decodeBytes, encodeBytes } from '../../../kernel/byte-text.ts'
import { refusal } from '../unsimulated.ts'
import type { Values } from '../values.ts'
import { checkSize, fn, textOf, type Functions } from './define.ts'
import { textsOf } from './strings.ts'

const digits = '0123456789'
const letters = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ'
const ascii = String.fromCharCode(...Array.from({ length: 95 }, (_, at) => 32 + at))

interface CertificateRequest {
  readonly name: string
  readonly days: number
  readonly addresses?: unknown
  readonly hosts?: unknown
  readonly isAuthority?: boolean
  readonly authority?: Values
  readonly key?: string
}

interface Surroundings {
  readonly random: RandomSource
  readonly now: number
  readonly note: (feature: string, instead: string) => void
}

/** The PKCS #8 encoding of an Ed25519 key, up to its seed (RFC 8410). */
const ed25519Prefix = hexToBytes('302e020100300506032b657004220420')

/** `spend` charges template steps for expensive operations. */
export function cryptoFunctions({ random, now, note }: Surroundings, spend: (steps: number) => void): Functions {
  const bytes = (length: number): Uint8Array => (
    checkSize(0, length),
    Uint8Array.from({ length }, () => random.uint32())
  )
  const pick = (alphabet: string) =>
    fn(
      'i',
      (length) => (
        checkSize(0, length),
        Array.from({ length }, () => alphabet[random.uint32() % alphabet.length]).join('')
      ),
    )
  const readKey = (pem: unknown) => {
    const [block] = pemBlocks(textOf(pem))
    if (!block) throw new Error('error parsing private key: no PEM data in input')
    if (ed25519Prefix.every((byte, at) => block.bytes[at] === byte))
      throw refusal('an Ed25519 key in a Helm certificate')
    return parsePrivateKey(textOf(pem)) ?? invalid('private key')
  }
  const bcrypt = (password: string): string => {
    spend(200_000)
    return hashSync(password, `$2a$10$${bcryptBase64(bytes(16), 16)}`)
  }
  // Helm generates RSA keys here. We do not, because that would block the lab for seconds.
  const certificate = ({
    name,
    days,
    addresses,
    hosts,
    isAuthority = false,
    authority,
    key: given,
  }: CertificateRequest) => {
    spend(20_000)
    if (given === undefined)
      note('an RSA key from the Helm functions genCA, genSelfSignedCert and genSignedCert', 'the key is ECDSA')
    const key = given === undefined ? generateKey(random, { curve: p256 }) : readKey(given)
    const names = { dnsNames: textsOf(hosts ?? null), ipAddresses: textsOf(addresses ?? null) }
    const usage =
      keyUsageBit.digitalSignature | keyUsageBit.keyEncipherment | (isAuthority ? keyUsageBit.certificateSign : 0)
    const extensions = [
      extension.keyUsage(usage),
      extension.extendedKeyUsage(extendedUse.server, extendedUse.client),
      extension.authority(isAuthority),
      ...(names.dnsNames.length + names.ipAddresses.length > 0 ? [extension.alternativeNames(names)] : []),
    ]
    const subject = [{ type: 'CN', value: name }]
    const validity = { notBefore: now, notAfter: now + days * 86_400_000 }
    const issuer = authority && (certificatesOf(textOf(authority['Cert']))[0] ?? invalid('certificate')).subject
    const facts = {
      subject,
      publicKeyInfo: publicKeyInfo(key),
      serial: Uint8Array.of(1, ...bytes(15)),
      ...validity,
      extensions,
    }
    const signer = signerOf(authority ? readKey(authority['Key']) : key)
    return { Cert: issueCertificate(facts, signer, issuer), Key: traditionalKeyPem(key) }
  }
  const decoded = (text: string, what: string): string =>
    decodeBytes(base64Bytes(text.replace(/[\r\n]/g, '')) ?? fail(`unable to decode base64 ${what}`))
  return {
    adler32sum: fn('s', (text) => {
      let [low, high] = [1, 0]
      for (const byte of encodeBytes(text)) high = (high + (low = (low + byte) % 65_521)) % 65_521
      return String(high * 65_536 + low)
    }),
    bcrypt: fn('s', bcrypt),
    buildCustomCert: fn('ss', (cert, key) => {
      const pair = { Cert: decoded(cert, 'certificate'), Key: decoded(key, 'private key') }
      if (pemBlocks(pair.Cert).length === 0) fail('unable to decode certificate')
      if (certificatesOf(pair.Cert).length === 0) invalid('certificate')
      readKey(pair.Key)
      return pair
    }),
    genCA: fn('si', (name, days) => certificate({ name, days, isAuthority: true })),
    genCAWithKey: fn('sis', (name, days, key) => certificate({ name, days, key, isAuthority: true })),
    genPrivateKey: fn('s', (type) => {
      if (type === 'dsa') throw refusal('the Helm function genPrivateKey "dsa"')
      if (type === 'ed25519') return pemText('PRIVATE KEY', Uint8Array.of(...ed25519Prefix, ...bytes(32)))
      if (!['', 'rsa', 'ecdsa'].includes(type)) return `Unknown type ${type}`
      spend(type === 'ecdsa' ? 20_000 : 500_000)
      return traditionalKeyPem(generateKey(random, type === 'ecdsa' ? { curve: p256 } : { rsaBits: 4_096 }))
    }),
    genSelfSignedCert: fn('saai', (name, addresses, hosts, days) => certificate({ name, addresses, hosts, days })),
    genSelfSignedCertWithKey: fn('saais', (name, addresses, hosts, days, key) =>
      certificate({ name, addresses, hosts, days, key }),
    ),
    genSignedCert: fn('saaim', (name, addresses, hosts, days, authority) =>
      certificate({ name, addresses, hosts, days, authority }),
    ),
    genSignedCertWithKey: fn('saaims', (name, addresses, hosts, days, authority, key) =>
      certificate({ name, addresses, hosts, days, authority, key }),
    ),
    htpasswd: fn('ss', (user, password) =>
      user.includes(':') ? `invalid username: ${user}` : `${user}:${bcrypt(password)}`,
    ),
    randAlpha: pick(letters),
    randAlphaNum: pick(letters + digits),
    randAscii: pick(ascii),
    randBytes: fn('i', (length) => encodeBase64(bytes(length))),
    randInt: fn('ii', (min, max) =>
      max > min ? BigInt(min + (random.uint32() % (max - min))) : fail('invalid argument to Intn'),
    ),
    randNumeric: pick(digits),
    sha1sum: fn('s', (text) => bytesToHex(sha1(encodeBytes(text)))),
    sha256sum: fn('s', (text) => sha256(encodeBytes(text))),
    sha512sum: fn('s', sha512),
    shuffle: fn('s', (text) =>
      Array.from(text, (char) => ({ char, place: random.uint32() }))
        .sort((a, b) => a.place - b.place)
        .map(({ char }) => char)
        .join(''),
    ),
    uuidv4: fn('', () => bytesToHex(bytes(15)).replace(/(.{8})(.{4})(.{3})(.{3})(.{12})/, '$1-$2-4$3-8$4-$5')),
  }
}

function fail(message: string): never {
  throw new Error(message)
}

const invalid = (what: string): never => fail(`error parsing ${what}`)
