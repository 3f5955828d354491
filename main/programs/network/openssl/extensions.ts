/** X.509 extensions in the syntax of OpenSSL's configuration files and -addext. */
import { parseIp } from '../../../api/machinery/ip.ts'
import { extension, keyIdOf, type ExtensionToWrite } from '../../../api/machinery/x509/issue.ts'
import { isNameType, type DistinguishedName } from '../../../api/machinery/x509/name.ts'
import { OpenSslError } from './arguments.ts'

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
}

export type Sections = ReadonlyMap<string, ReadonlyMap<string, string>>

/** Parses a configuration file into sections of `name = value`. Entries before the first section go in section ''. */
export function parseSections(text: string): Sections {
  const sections = new Map<string, Map<string, string>>([['', new Map()]])
  let current = sections.get('')!
  for (const line of text
    .replace(/\\\n/g, '')
    .split('\n')
    .map((each) => each.replace(/(^|\s)#.*$/, '').trim())) {
    const section = /^\[\s*([^\]]+?)\s*\]$/.exec(line)?.[1]
    if (section !== undefined) {
      if (!sections.has(section)) sections.set(section, new Map())
      current = sections.get(section)!
      continue
    }
    const at = line.indexOf('=')
    if (at > 0) current.set(line.slice(0, at).trim(), line.slice(at + 1).trim())
  }
  return sections
}

export interface ExtensionFacts {
  readonly sections: Sections
  /** SubjectPublicKeyInfo of the subject, and the key identifier of the issuer. */
  readonly publicKeyInfo: Uint8Array
  readonly issuerKeyId: Uint8Array | undefined
}

/**
 * Builds one X.509 extension, or returns undefined if the setting adds none. Throws on names and values that OpenSSL
 * rejects.
 */
export function extensionOf(
  name: string,
  text: string,
  { sections, publicKeyInfo, issuerKeyId }: ExtensionFacts,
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
      const names = {
        dnsNames: [] as string[],
        ipAddresses: [] as string[],
        emailAddresses: [] as string[],
        uris: [] as string[],
      }
      const entries = words.flatMap((word) =>
        word.startsWith('@')
          ? [...(sections.get(word.slice(1)) ?? [])].map(([key, value]) => `${key.replace(/\.\d+$/, '')}:${value}`)
          : [word],
      )
      for (const entry of entries) {
        const [, type = '', value = ''] = /^(\w+):(.*)$/.exec(entry) ?? []
        if (type === 'DNS') names.dnsNames.push(value.trim())
        else if (type === 'IP' && parseIp(value.trim())) names.ipAddresses.push(value.trim())
        else if (type === 'email') names.emailAddresses.push(value.trim())
        else if (type === 'URI') names.uris.push(value.trim())
        else wrong()
      }
      return extension.alternativeNames(names, critical)
    }
    case 'basicConstraints':
      return extension.authority(
        words.some((word) => /^CA:TRUE$/i.test(word)),
        critical,
      )
    case 'keyUsage':
      return {
        ...extension.keyUsage(words.reduce((flags, word) => flags | (0x8000 >> (usageBits[word] ?? wrong())), 0)),
        critical,
      }
    case 'extendedKeyUsage':
      return { ...extension.extendedKeyUsage(...words.map((word) => purposes[word] ?? wrong())), critical }
    case 'subjectKeyIdentifier':
      return extension.subjectKeyId(publicKeyInfo)
    case 'authorityKeyIdentifier':
      return extension.authorityKeyId(issuerKeyId ?? keyIdOf(publicKeyInfo))
    default:
      return wrong()
  }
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
