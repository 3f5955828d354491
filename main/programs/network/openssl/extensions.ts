/** X.509 extensions in the syntax of OpenSSL's configuration files and -addext. */
import { parseIp } from '../../../api/machinery/ip.ts'
import { extension, type ExtensionToWrite } from '../../../api/machinery/x509/issue.ts'
import { isNameType, type DistinguishedName } from '../../../api/machinery/x509/name.ts'
import { extensionId, type Certificate } from '../../../api/machinery/x509/certificate.ts'
import { bitStringBytes, derElement, derElements, derTag } from '../../../api/machinery/x509/der.ts'
import { element, integer, octets, sequence, text as derText, yes } from '../../../api/machinery/x509/der-writer.ts'
import { bytesOf } from '../../../api/machinery/x509/numbers.ts'
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'
import { sha1 } from '../../lib/digest.ts'
import { OpenSslError, serialOf } from './arguments.ts'
import type { Sections } from './config.ts'

const usageBits: Readonly<Record<string, number>> = {
  digitalSignature: 0,
  nonRepudiation: 1,
  keyEncipherment: 2,
  dataEncipherment: 3,
  keyAgreement: 4,
  keyCertSign: 5,
  cRLSign: 6,
  encipherOnly: 7,
  decipherOnly: 8,
}
const purposes: Readonly<Record<string, string>> = {
  serverAuth: '1.3.6.1.5.5.7.3.1',
  clientAuth: '1.3.6.1.5.5.7.3.2',
  codeSigning: '1.3.6.1.5.5.7.3.3',
  emailProtection: '1.3.6.1.5.5.7.3.4',
  timeStamping: '1.3.6.1.5.5.7.3.8',
  OCSPSigning: '1.3.6.1.5.5.7.3.9',
  anyExtendedKeyUsage: '2.5.29.37.0',
}

const netscapeTypes = ['client', 'server', 'email', 'objsign', 'reserved', 'sslCA', 'emailCA', 'objCA']
const otherExtensions =
  /^(?:issuerAltName|(?:authority|subject)InfoAccess|crlDistributionPoints|freshestCRL|issuingDistributionPoint|certificatePolicies|(?:policy|name)Constraints|policyMappings|inhibitAnyPolicy|noCheck|tlsfeature|proxyCertInfo|ns\w+Url|nsSslServerName|[\d.]+)$/

/** OpenSSL hashes the key with SHA-1, unlike Go. */
function keyIdOf(info: Uint8Array): Uint8Array {
  const key = bitStringBytes(derElements(derElement(info, derTag.sequence).content)[1]!)
  return bytesOf(BigInt(`0x${sha1(key)}`), 20)
}

export interface ExtensionFacts {
  readonly sections: Sections
  /** SubjectPublicKeyInfo of the subject. */
  readonly publicKeyInfo: Uint8Array
  /** Absent if the subject signs. */
  readonly issuer?: Certificate | undefined
}

/**
 * Builds one X.509 extension, or returns undefined if the setting adds none. Throws on names and values that OpenSSL
 * rejects.
 */
export function extensionOf(
  name: string,
  text: string,
  { sections, publicKeyInfo, issuer }: ExtensionFacts,
): ExtensionToWrite | undefined {
  const words = text
    .split(',')
    .map((word) => word.trim())
    .filter((word) => word !== '')
  const critical = words[0] === 'critical'
  if (critical) words.shift()
  const wrong = (): never => {
    throw new OpenSslError(`Error adding extensions\nError in extension: value=${text}, name=${name}`)
  }
  switch (name) {
    case 'subjectAltName': {
      const entries = words.flatMap((word) =>
        word.startsWith('@')
          ? [...(sections.get(word.slice(1)) ?? wrong())].map(([key, value]) => `${key.split('.')[0]}:${value}`)
          : [word],
      )
      const names = entries.map((entry) => alternativeName(entry) ?? wrong())
      return { id: extensionId.alternativeNames, critical, value: sequence(...names) }
    }
    case 'basicConstraints': {
      if (!words.every((word) => /^(?:CA *: *(?:true|false|yes|no|y|n)|pathlen *: *\d+)$/i.test(word))) wrong()
      const length = /pathlen *: *(\d+)/.exec(text)?.[1]
      const parts = [...(/CA *: *[ty]/i.test(text) ? [yes] : []), ...(length ? [integer(serialOf(length))] : [])]
      return { id: extensionId.basicConstraints, critical, value: sequence(...parts) }
    }
    case 'nsCertType': {
      if (!words.every((word) => netscapeTypes.includes(word))) wrong()
      const { value } = extension.keyUsage(
        words.reduce((flags, word) => flags | (0x8000 >> netscapeTypes.indexOf(word)), 0),
      )
      return { id: extensionId.netscapeType, critical, value }
    }
    case 'nsComment':
      return { id: extensionId.netscapeComment, critical, value: derText(0x16, text.replace(/^critical, */, '')) }
    case 'keyUsage':
      return {
        ...extension.keyUsage(words.reduce((flags, word) => flags | (0x8000 >> (usageBits[word] ?? wrong())), 0)),
        critical,
      }
    case 'extendedKeyUsage':
      return {
        ...extension.extendedKeyUsage(
          ...words.map((word) => purposes[word] ?? /^[0-2](?:\.\d{1,9})+$/.exec(word)?.[0] ?? wrong()),
        ),
        critical,
      }
    case 'subjectKeyIdentifier':
      return text === 'none' ? undefined : { id: extensionId.subjectKeyId, value: octets(keyIdOf(publicKeyInfo)) }
    case 'authorityKeyIdentifier':
      if (text === 'none' || (!issuer && !text.includes('always'))) return undefined
      return extension.authorityKeyId(issuer?.subjectKeyId ?? keyIdOf(issuer?.publicKeyInfo ?? publicKeyInfo))
    default:
      if (otherExtensions.test(name)) throw new NotSimulatedError(`the X.509 extension ${name}`, 'the command fails')
      return wrong()
  }
}

function alternativeName(entry: string): Uint8Array | undefined {
  const [, type = '', value = ''] = /^(\w+)(?:\.\w+)? *: *(.*)$/.exec(entry) ?? []
  if (/^(?:RID|dirName|otherName)$/.test(type))
    throw new NotSimulatedError(`${type} in subjectAltName`, 'the command fails')
  const address = type === 'IP' ? parseIp(value) : undefined
  if (address) return element(0x87, bytesOf(address.bits, address.family === 4 ? 4 : 16))
  const tag = new Map([
    ['email', 0x81],
    ['DNS', 0x82],
    ['URI', 0x86],
  ]).get(type)
  return tag === undefined ? undefined : derText(tag, value)
}

/** The entries of an extension section, which must exist if it is named. */
export function extensionSection(sections: Sections, name: string | undefined): [string, string][] {
  if (name === undefined) return []
  if (!sections.has(name)) throw new OpenSslError(`Error checking extension section ${name}`)
  return [...sections.get(name)!].filter(([key]) => key !== 'extensions')
}

/** As in OpenSSL 3.0, a certificate has version 1 without extensions, and also gets key identifiers with any. */
export function certificateExtensions(
  wanted: ReadonlyMap<string, string>,
  facts: ExtensionFacts,
  copied: readonly ExtensionToWrite[] = [],
): { readonly extensions: ExtensionToWrite[]; readonly isVersion1: boolean } {
  const written = [...wanted].flatMap(([name, text]) => extensionOf(name, text, facts) ?? [])
  const extensions = [...copied.filter(({ id }) => !written.some((each) => each.id === id)), ...written]
  const isVersion1 = extensions.length === 0
  for (const [name, text] of Object.entries({ subjectKeyIdentifier: 'hash', authorityKeyIdentifier: 'keyid' })) {
    const added = isVersion1 || wanted.has(name) ? undefined : extensionOf(name, text, facts)
    if (added && !extensions.some(({ id }) => id === added.id)) extensions.push(added)
  }
  return { extensions, isVersion1 }
}

/** Parses a subject such as `/C=DE/O=Example/CN=a.example`. Throws if it is malformed. */
export function subjectOf(text: string): DistinguishedName {
  if (!text.startsWith('/'))
    throw new OpenSslError(
      `name is expected to be in the format /type0=value0/type1=value1/type2=... where characters may be escaped by \\. This name is not in that format: '${text}'\nproblems making Certificate Request`,
    )
  return text
    .slice(1)
    .split(/(?<!\\)\//)
    .filter((part) => part !== '')
    .flatMap((part) => {
      const at = part.indexOf('=')
      const type = part.slice(0, at).trim()
      if (at < 1)
        throw new OpenSslError(
          `Missing '=' after RDN type string '${part}' in subject name string\nproblems making Certificate Request`,
        )
      return isNameType(type) && at < part.length - 1
        ? [{ type, value: part.slice(at + 1).replace(/\\(.)/g, '$1') }]
        : []
    })
}
