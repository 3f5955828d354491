import type { DigestBits, PrivateKey, PublicKey } from '../../../api/machinery/x509/keys.ts'
import { FileError } from '../../../node/file-error.ts'
import { openPath } from '../../../node/runtime/processes/open-path.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { readAll } from '../../lib/text-input.ts'
import { matchOption, type OptionTable } from '../../lib/option-table.ts'
import { readOptions } from '../../lib/options.ts'
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'

/** Parsed arguments in OpenSSL's style: `-name` and `-name value`. */
export interface OpenSslArguments {
  has(name: string): boolean
  value(name: string): string | undefined
  all(name: string): readonly string[]
  readonly operands: readonly string[]
}

/** A fatal openssl error, whose message is printed to stderr. */
export class OpenSslError extends Error {}

/** Parses a subcommand's arguments. Any cipher or digest can be named as an option, so no table lists them all. */
export async function readArguments(
  context: ProcessContext,
  name: string,
  table: OptionTable,
  words: readonly string[],
): Promise<OpenSslArguments> {
  const command = `openssl ${name}`
  const algorithm = words.find(
    (word) => word[0] === '-' && isAlgorithm(word.slice(1)) && matchOption(table, word).length === 0,
  )
  if (algorithm) throw new NotSimulatedError(`${command} ${algorithm}`, 'the command fails')
  const { flags, values, all, operands } = await readOptions(context, table, { words, command })
  if (values.get('inform')?.toUpperCase() === 'DER')
    throw new NotSimulatedError(`${command} -inform DER`, 'the command fails')
  return { has: (key) => flags.has(key), value: (key) => values.get(key), all: (key) => all.get(key) ?? [], operands }
}

export const isAlgorithm = (name: string): boolean =>
  /^((aes|aria|camellia)-?(128|192|256)|bf|blake2[bs]\d+|cast5?|chacha20|des[3x]?|md[45]|rc[24]|ripemd160|rmd160|seed|sha(1|224|256|384|512|3|ke\d+)|sm[34])(-[\w-]+)?$/.test(
    name,
  )

/** The digest to sign with: that of an option such as `-sha512`, or else the configured one. */
export function signingDigest(given: OpenSslArguments, key: PrivateKey, configured = 'default'): DigestBits {
  const name = ['sha512', 'sha384', 'sha256'].find(given.has) ?? configured.toLowerCase().replace('default', 'sha256')
  if (!/^sha(?:256|384|512)$/.test(name))
    throw new NotSimulatedError(`signing with ${name}`, 'use sha256, sha384 or sha512')
  const bits = Number(name.slice(3)) as DigestBits
  if (key.type === 'rsa' && key.modulus.toString(2).length < bits + 240)
    throw new OpenSslError('digest too big for rsa key')
  return bits
}

/** The line of `-modulus`. */
export const modulusLine = (key: PublicKey | PrivateKey | undefined): string =>
  `Modulus=${key?.type === 'rsa' ? key.modulus.toString(16).toUpperCase() : 'No modulus for this public key type'}`

export function serialOf(text: string): Uint8Array {
  if (!/^(\d+|0x[\da-f]+)$/i.test(text)) throw new OpenSslError(`Invalid serial number: ${text}`)
  const hex = BigInt(text).toString(16)
  return Uint8Array.from((hex.length % 2 ? `0${hex}` : hex).match(/../g)!, (pair) => parseInt(pair, 16))
}

/** Reads a file, or standard input if no path is given. */
export async function input(context: ProcessContext, path: string | undefined, what: string): Promise<Uint8Array> {
  if (path === undefined || path === '-') return readAll(context.stdin)
  try {
    const file = openPath(context, path, 'read')
    return await readAll({ read: async (limit) => file.read(limit) })
  } catch (error) {
    if (!(error instanceof FileError)) throw error
    throw new OpenSslError(
      `Could not open file or uri for loading ${what} from ${path}\n40A7C2D3E47F0000:error:16000069:STORE routines:ossl_store_get0_loader_int:unregistered scheme:../crypto/store/store_register.c:237:scheme=file\n40A7C2D3E47F0000:error:80000002:system library:file_open:${error.message}:../providers/implementations/storemgmt/file_store.c:267:calling stat(${path})`,
    )
  }
}

export async function textInput(context: ProcessContext, path: string | undefined, what: string): Promise<string> {
  return new TextDecoder().decode(await input(context, path, what))
}

/** Writes to a file, or to standard output if no path is given. */
export async function output(
  context: ProcessContext,
  path: string | undefined,
  data: string | Uint8Array,
  mode?: number,
): Promise<void> {
  if (path === undefined || path === '-') return context.stdout.write(data)
  try {
    await openPath(context, path, 'write').write(typeof data === 'string' ? new TextEncoder().encode(data) : data)
    if (mode !== undefined && context.files.find(context.path(path))?.kind === 'file')
      context.files.change(context.path(path), { mode })
  } catch (error) {
    if (!(error instanceof FileError)) throw error
    throw new OpenSslError(`Can't open "${path}" for writing, ${error.message}`)
  }
}
