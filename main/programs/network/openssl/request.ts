import { curves, p256 } from '../../../api/machinery/x509/ecdsa.ts'
import { issueCertificate, requestCertificate, signerOf } from '../../../api/machinery/x509/issue.ts'
import {
  generateKey,
  parsePrivateKey,
  isKeyPair,
  privateKeyPem,
  publicKeyInfo,
  traditionalKeyPem,
  type PrivateKey,
} from '../../../api/machinery/x509/keys.ts'
import { isNameType, openSslName } from '../../../api/machinery/x509/name.ts'
import { pemText } from '../../../api/machinery/x509/pem.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import {
  OpenSslError,
  output,
  readArguments,
  serialOf,
  signingDigest,
  textInput,
  type OpenSslArguments,
} from './arguments.ts'
import { requestText } from './certificate-text.ts'
import { certificatesOf, type Certificate } from '../../../api/machinery/x509/certificate.ts'
import { keyFingerprint } from '../../../api/machinery/secret-fingerprint.ts'
import { rsaGeneration } from '../../../api/machinery/x509/rsa.ts'
import { readConfig, settingOf, type Sections } from './config.ts'
import { certificateExtensions, extensionOf, extensionSection, subjectOf } from './extensions.ts'
import { parseRequest } from './signing-request.ts'
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'
import { refusal } from '../../lib/option-scan.ts'
import { reqOptions, genrsaOptions, genpkeyOptions, ecparamOptions } from './options.ts'

const dayMs = 86_400_000
/** The CPU time, in milliseconds, of generating an RSA key of this size. */
const rsaWorkMs = (bits: number): number => 60 * (bits / 2048) ** 4

export const serialNumber = (context: ProcessContext): Uint8Array =>
  Uint8Array.from({ length: 20 }, (_, index) =>
    index === 0 ? 1 + context.random.below(0x7f) : context.random.below(256),
  )

/** The `-pkeyopt` settings that only repeat a default, or that `newKey` reads. */
const simulatedKeyOptions =
  /^(?:rsa_keygen_bits:|ec_paramgen_curve:|rsa_keygen_pubexp:65537$|ec_param_enc:named_curve$)/

function checkKeyOptions(context: ProcessContext, algorithm: string, options: readonly string[]): void {
  if (algorithm !== 'rsa' && algorithm !== 'ec') return
  for (const option of options) {
    if (option.startsWith(algorithm === 'rsa' ? 'ec_' : 'rsa_'))
      throw new OpenSslError(`${context.argv[1]}: Error setting ${option} parameter:`)
    if (!simulatedKeyOptions.test(option)) throw refusal(context, `-pkeyopt ${option}`)
  }
}

async function newKey(context: ProcessContext, kind: string, options: readonly string[]): Promise<PrivateKey> {
  const key = await generate(context, kind, options)
  context.stack.network.kernel.onGeneratedSecret?.(keyFingerprint(key))
  return key
}

async function generate(context: ProcessContext, kind: string, options: readonly string[]): Promise<PrivateKey> {
  const [algorithm = '', size] = kind.toLowerCase().split(':')
  const option = (name: string): string | undefined =>
    options.find((each) => each.startsWith(`${name}:`))?.slice(name.length + 1)
  checkKeyOptions(context, algorithm, options)
  if (algorithm === 'rsa') {
    const bits = Number(size ?? option('rsa_keygen_bits') ?? 2048)
    if (!(bits >= 512 && bits <= 8192))
      throw new OpenSslError(`Error initializing RSA context: ${bits} is not a valid key size`)
    await context.work(rsaWorkMs(bits), 1)
    for (const generation = rsaGeneration(context.random, bits); ;) {
      const step = generation.next()
      if (step.done) return { type: 'rsa', ...step.value }
      // A large key takes long enough to make the lab unresponsive.
      if (bits > 2048) await context.sleep(1)
    }
  }
  const wanted = option('ec_paramgen_curve') ?? p256.name
  const curve = curves.find(({ name, openSslName: other }) => name === wanted || other === wanted)
  if (
    /^(ed|x)(25519|448)$|^(dh|dsa|rsa-pss)$/.test(algorithm) ||
    (!curve && /^(sec[pt]|brainpool|prime|[PKB]-)/.test(wanted))
  )
    throw refusal(context, `with ${algorithm === 'ec' ? wanted : algorithm} keys`)
  if (algorithm !== 'ec' || !curve)
    throw new OpenSslError(`Error initializing ${algorithm === 'ec' ? `curve ${wanted}` : algorithm} context`)
  return generateKey(context.random, { curve })
}

export async function loadKey(
  context: ProcessContext,
  path: string | undefined,
  what = 'private key',
): Promise<PrivateKey> {
  const key = parsePrivateKey(await textInput(context, path, what))
  if (!key) throw new OpenSslError(`Could not read ${what} from ${path ?? '<stdin>'}`)
  return key
}

export async function loadCertificate(
  context: ProcessContext,
  path: string | undefined,
  what = 'certificate',
): Promise<Certificate> {
  const [first] = certificatesOf(await textInput(context, path, what))
  if (!first) throw new OpenSslError(`Could not read ${what} from ${path ?? '<stdin>'}\nUnable to load ${what}`)
  return first
}

/** The CA of -CA and -CAkey, if there is one. */
export async function loadAuthority(
  context: ProcessContext,
  given: OpenSslArguments,
): Promise<{ readonly issuer?: Certificate; readonly key?: PrivateKey }> {
  if (!given.has('CA')) return {}
  const issuer = await loadCertificate(context, given.value('CA'), 'CA certificate')
  const key = await loadKey(context, given.value('CAkey') ?? given.value('CA'), 'CA private key')
  if (!isKeyPair(key, issuer.publicKey)) throw new OpenSslError('CA certificate and CA private key do not match')
  return { issuer, key }
}

/** `openssl genrsa`, `openssl genpkey` and `openssl ecparam -genkey`. */
export async function makeKey(context: ProcessContext, command: string, words: readonly string[]): Promise<number> {
  const given = await readArguments(
    context,
    command,
    { genrsa: genrsaOptions, ecparam: ecparamOptions }[command] ?? genpkeyOptions,
    words,
  )
  if (command === 'ecparam' && !given.has('genkey')) throw refusal(context, 'ecparam without -genkey')
  const kind =
    command === 'genrsa'
      ? `rsa:${given.operands[0] ?? 2048}`
      : command === 'ecparam'
        ? 'ec'
        : (given.value('algorithm') ?? '')
  const key = await newKey(
    context,
    kind,
    command === 'ecparam' ? [`ec_paramgen_curve:${given.value('name') ?? ''}`] : given.all('pkeyopt'),
  )
  await output(
    context,
    given.value('out'),
    command === 'ecparam' || given.has('traditional') ? traditionalKeyPem(key) : privateKeyPem(key),
    0o600,
  )
  return 0
}

/** `openssl req`: creates certificate requests, or self-signed certificates with -x509. */
export async function request(context: ProcessContext, words: readonly string[]): Promise<number> {
  const given = await readArguments(context, 'req', reqOptions, words)
  const isCertificate = given.has('x509') || given.has('CA')
  if (!given.has('new') && !given.has('newkey') && !isCertificate) return showRequest(context, given.value('in'), given)
  for (const name of ['text', 'noout', 'subject', 'pubkey'])
    if (given.has(name)) throw refusal(context, `req -${name} for a new request`)
  const sections = await readConfig(context, given.value('config'))
  const setting = (name: string): string | undefined => settingOf(sections, given.value('section') ?? 'req', name)
  const subject = given.has('subj')
    ? subjectOf(given.value('subj')!)
    : configuredSubject(context, given, sections, setting)
  const keyPath = given.value('key')
  const key =
    keyPath === undefined
      ? await newKey(context, given.value('newkey') ?? `rsa:${setting('default_bits') ?? 2048}`, given.all('pkeyopt'))
      : await loadKey(context, keyPath)
  if (keyPath === undefined) {
    const file = given.value('keyout') ?? setting('default_keyfile') ?? 'privkey.pem'
    await output(context, file, privateKeyPem(key), 0o600)
    await context.stderr.write('-----\n')
    if (!given.has('nodes') && setting('encrypt_key') !== 'no')
      context.notSimulated('a pass phrase for a key', 'the key is not encrypted, as with -nodes')
  }
  const info = publicKeyInfo(key)
  const section =
    given.value(isCertificate ? 'extensions' : 'reqexts') ??
    setting(isCertificate ? 'x509_extensions' : 'req_extensions')
  const standard = section === 'v3_req' ? requestExtensions : isCertificate ? standardExtensions : []
  const wanted = new Map([
    ...(given.has('config') ? extensionSection(sections, section) : standard),
    ...given.all('addext').map(splitOnce),
  ])
  const { issuer, key: signingKey = key } = await loadAuthority(context, given)
  const facts = { sections, publicKeyInfo: info, issuer }
  const digestBits = signingDigest(given, signingKey, setting('default_md'))
  const now = context.clock.now()
  const made = isCertificate
    ? issueCertificate(
        {
          subject,
          publicKeyInfo: info,
          serial: given.has('set_serial') ? serialOf(given.value('set_serial')!) : serialNumber(context),
          notBefore: now,
          notAfter: now + Number(given.value('days') ?? 30) * dayMs,
          ...certificateExtensions(wanted, facts),
        },
        signerOf(signingKey, digestBits),
        issuer?.subject,
      )
    : requestCertificate(
        subject,
        key,
        [...wanted].flatMap(([name, text]) => extensionOf(name, text, facts) ?? []),
        digestBits,
      )
  await output(context, given.value('out'), made)
  return 0
}

/** The extensions that the distribution's default openssl.cnf adds to self-signed certificates. */
const standardExtensions: readonly (readonly [string, string])[] = [
  ['subjectKeyIdentifier', 'hash'],
  ['authorityKeyIdentifier', 'keyid:always,issuer'],
  ['basicConstraints', 'critical,CA:true'],
]

/** Its section v3_req. */
const requestExtensions: typeof standardExtensions = [
  ['basicConstraints', 'CA:FALSE'],
  ['keyUsage', 'nonRepudiation,digitalSignature,keyEncipherment'],
]

function splitOnce(text: string): readonly [string, string] {
  const at = text.indexOf('=')
  return [text.slice(0, at).trim(), text.slice(at + 1).trim()]
}

/** Without -subj, the subject comes from the configuration file. Interactive prompts are not simulated. */
function configuredSubject(
  context: ProcessContext,
  given: OpenSslArguments,
  sections: Sections,
  setting: (name: string) => string | undefined,
): ReturnType<typeof subjectOf> {
  const section = setting('distinguished_name')
  const names = sections.get(section ?? '')
  if (!names && given.has('config'))
    throw new OpenSslError(
      `${section === undefined ? "unable to find 'distinguished_name' in config" : `unable to get '${section}' section`}\nError making certificate request`,
    )
  if (!names || names.size === 0)
    throw new NotSimulatedError(
      "openssl req's prompt for a subject",
      'use -subj, or distinguished_name in a configuration file',
      { manual: 'differences.md#what-programs-lack' },
    )
  const long: Readonly<Record<string, string>> = {
    countryName: 'C',
    stateOrProvinceName: 'ST',
    localityName: 'L',
    organizationName: 'O',
    organizationalUnitName: 'OU',
    commonName: 'CN',
  }
  const prompts = setting('prompt') !== 'no'
  const hasDefaults = prompts && [...names.keys()].some((name) => name.endsWith('_default'))
  if (prompts && !given.has('batch'))
    context.notSimulated("openssl req's prompt for a subject", "the file's values are used")
  return [...names].flatMap(([name, text]) => {
    // A prefix such as `0.` allows a type to repeat.
    const written = name.replace(/^[^.,:]*[.,:]/, '')
    const type = long[written] ?? written
    const value = hasDefaults ? names.get(`${name}_default`) : text
    return isNameType(type) && value ? [{ type, value }] : []
  })
}

async function showRequest(
  context: ProcessContext,
  path: string | undefined,
  given: OpenSslArguments,
): Promise<number> {
  const pem = await textInput(context, path, 'certificate request')
  const found = parseRequest(pem)
  if (!found) throw new OpenSslError(`Unable to load X509 request`)
  if (given.has('verify')) await context.stderr.write('Certificate request self-signature verify OK\n')
  if (given.has('text'))
    await context.stdout.write(
      requestText(found.subject, found.publicKey, found.extensions, found.algorithm, found.signature),
    )
  if (given.has('subject')) await context.stdout.write(`subject=${openSslName(found.subject)}\n`)
  if (given.has('pubkey')) await context.stdout.write(pemText('PUBLIC KEY', found.publicKeyInfo))
  if (!given.has('noout')) await output(context, given.value('out'), pemText('CERTIFICATE REQUEST', found.der))
  return 0
}
