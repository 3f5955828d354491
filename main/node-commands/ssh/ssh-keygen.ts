import { curves } from '../../api/machinery/x509/ecdsa.ts'
import { generateKey, privateKeyPem, traditionalKeyPem } from '../../api/machinery/x509/keys.ts'
import { FileError } from '../../node/file-error.ts'
import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import { readOptions, type ParsedOptions } from '../../programs/lib/options.ts'
import { prompt } from '../../programs/lib/prompt.ts'
import { openInput, readText } from '../../programs/lib/text-input.ts'
import * as format from './key-format.ts'
import { NotSimulatedError } from '../../kernel/not-simulated.ts'
import { sshKeygenOptions } from './options.ts'

const help = `usage: ssh-keygen [-q] [-t rsa|ecdsa|ed25519] [-b BITS] [-C COMMENT] [-f FILE] [-m PEM|PKCS8] [-N '']
       ssh-keygen -y [-f FILE]        print the public key of a private key
       ssh-keygen -l [-v] [-f FILE]   print fingerprints
Make SSH keys, for example for a Secret. Passphrases, certificates and known_hosts are not simulated.
The keys come from the lab's seed: use them for practice only.
`

class KeygenError extends Error {}

export const sshKeygen: Program = async (context) => {
  const options = await readOptions(context, sshKeygenOptions)
  const { flags, operands } = options
  if (flags.has('help') || operands.length > 0) {
    await (flags.has('help') ? context.stdout.write(help) : context.stderr.write(`Too many arguments.\n${help}`))
    return flags.has('help') ? 0 : 1
  }
  try {
    if (flags.has('R') || flags.has('F'))
      throw new NotSimulatedError('known_hosts', 'ssh between nodes checks no keys', {
        manual: 'differences.md#node-tools',
        exitCode: 255,
      })
    return await (flags.has('y') || flags.has('l') ? show(context, options) : generate(context, options))
  } catch (error) {
    if (!(error instanceof KeygenError)) throw error
    await context.stderr.write(`${error.message}\n`)
    return 255
  }
}

async function keyPath(context: ProcessContext, { values }: ParsedOptions, question: string): Promise<string> {
  const home = context.env.get('HOME') ?? '/root'
  const usual = `${home}/.ssh/id_${values.get('t') ?? 'rsa'}`
  const path = values.get('f') ?? (await prompt(context, `Enter file in which ${question} (${usual}): `))
  if (path === undefined) throw new KeygenError('\nNo file name was given: use -f FILE')
  return path || usual
}

async function show(context: ProcessContext, options: ParsedOptions): Promise<number> {
  const path = await keyPath(context, options, 'the key is')
  let text: string
  try {
    text = path === '-' ? await readText(openInput(context, path)) : context.files.readText(context.path(path))
  } catch (error) {
    throw error instanceof FileError ? new KeygenError(`${path}: ${error.message}`) : error
  }
  const half = format.publicHalf(text)
  if (options.flags.has('y')) {
    if (!half) throw new KeygenError(`Load key "${path}": invalid format`)
    await context.stdout.write(format.publicKeyLine(half))
    return 0
  }
  const keys = half ? [half] : format.publicKeys(text)
  if (keys.length === 0) throw new KeygenError(`${path} is not a public key file.`)
  for (const { blob, comment } of keys) {
    const { kind, bits } = format.describe(blob)!
    await context.stdout.write(`${bits} ${format.fingerprint(blob)} ${comment || 'no comment'} (${kind})\n`)
    if (options.flags.has('v')) await context.stdout.write(format.randomArt(blob))
  }
  return 0
}

/** Validates the type and size, and returns a function that generates the key. */
function keyMaker(context: ProcessContext, type: string, size: string | undefined): () => Promise<format.SshKey> {
  const { random } = context
  if (type === 'ed25519')
    return () => Promise.resolve({ type, seed: Uint8Array.from({ length: 32 }, () => random.below(256)) })
  if (type === 'ecdsa') {
    const curve = curves.find(({ name }) => name === `P-${size ?? 256}`)
    if (!curve) throw new KeygenError('Invalid ECDSA key length: valid lengths are 256, 384 or 521 bits')
    return () => Promise.resolve(generateKey(random, { curve }))
  }
  if (type !== 'rsa') throw new KeygenError(`unknown key type ${type}`)
  const rsaBits = Number(size ?? 3_072)
  if (!(rsaBits >= 1_024 && rsaBits <= 4_096 && rsaBits % 16 === 0))
    throw rsaBits > 1_024
      ? new NotSimulatedError(`an RSA key of ${rsaBits} bits`, 'use a multiple of 16 up to 4096', { exitCode: 255 })
      : new KeygenError('Invalid RSA key length: minimum is 1024 bits')
  return async () => {
    await context.work(60 * (rsaBits / 2_048) ** 4)
    return generateKey(random, { rsaBits })
  }
}

async function askPassphrase(context: ProcessContext): Promise<string> {
  if (!context.descriptors[0]?.terminal) return ''
  const first = await prompt(context, 'Enter passphrase (empty for no passphrase): ')
  return first || ((await prompt(context, 'Enter same passphrase again: ')) ?? '')
}

async function generate(context: ProcessContext, options: ParsedOptions): Promise<number> {
  const { flags, values } = options
  const { files } = context
  const say = (text: string): Promise<void> => context.stdout.write(flags.has('q') ? '' : text)
  const type = values.get('t') ?? 'rsa'
  const makeKey = keyMaker(context, type, values.get('b'))
  const encoding = values.get('m')?.toUpperCase() ?? 'RFC4716'
  if (!['RFC4716', 'PEM', 'PKCS8'].includes(encoding))
    throw new KeygenError(`Unsupported conversion format "${values.get('m')}"`)
  await say(`Generating public/private ${type} key pair.\n`)
  const path = await keyPath(context, options, 'to save the key')
  const comment = values.get('C') ?? `root@${context.hostname}`
  try {
    const folder = `${context.env.get('HOME') ?? '/root'}/.ssh`
    if (context.path(path).startsWith(`${folder}/`) && !files.exists(folder)) {
      files.makeDirectory(folder, { mode: 0o700 })
      await say(`Created directory '${folder}'.\n`)
    }
    if (
      files.exists(context.path(path)) &&
      !/^y/i.test((await prompt(context, `${path} already exists.\nOverwrite (y/n)? `)) ?? '')
    )
      return 1
    if ((values.get('N') ?? values.get('P') ?? (await askPassphrase(context))) !== '')
      throw new NotSimulatedError('an SSH key passphrase', "leave it empty, or use -N ''", {
        manual: 'differences.md#node-tools',
        exitCode: 255,
      })
    const key = await makeKey()
    const blob = format.publicBlob(key)
    const secret =
      key.type === 'ed25519' || encoding === 'RFC4716'
        ? format.privateKeyText(key, comment, context.random.uint32())
        : (encoding === 'PEM' ? traditionalKeyPem : privateKeyPem)(key)
    files.write(context.path(path), secret, { mode: 0o600 })
    files.write(context.path(`${path}.pub`), format.publicKeyLine({ blob, comment }))
    await say(`Your identification has been saved in ${path}\nYour public key has been saved in ${path}.pub\n`)
    await say(`The key fingerprint is:\n${format.fingerprint(blob)} ${comment}\n`)
    await say(`The key's randomart image is:\n${format.randomArt(blob)}`)
  } catch (error) {
    throw error instanceof FileError ? new KeygenError(`Saving key "${path}" failed: ${error.message}`) : error
  }
  if (!flags.has('q')) await context.stderr.write("This key comes from the lab's seed. Use it for practice only.\n")
  return 0
}
