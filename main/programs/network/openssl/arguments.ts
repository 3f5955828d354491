import { FileError } from '../../../node/file-error.ts'
import { openPath } from '../../../node/runtime/processes/open-path.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { readAll } from '../../lib/text-input.ts'

/** Parsed arguments in OpenSSL's style: `-name` and `-name value`. */
export interface OpenSslArguments {
  has(name: string): boolean
  value(name: string): string | undefined
  all(name: string): readonly string[]
  readonly operands: readonly string[]
}

/** A fatal openssl error, whose message is printed to stderr. */
export class OpenSslError extends Error {}

/** Parses a subcommand's arguments. `valued` lists the options that take a value. Throws on an unknown option. */
export function readArguments(
  command: string,
  words: readonly string[],
  valued: string,
  flags: string,
): OpenSslArguments {
  const takesValue = new Set(valued.split(' '))
  const known = new Set(flags.split(' '))
  const values = new Map<string, string[]>()
  const operands: string[] = []
  for (let at = 0; at < words.length; at++) {
    const word = words[at]!
    if (!word.startsWith('-') || word === '-') {
      operands.push(word)
      continue
    }
    const name = word.replace(/^--?/, '')
    if (takesValue.has(name)) {
      const value = words[++at]
      if (value === undefined)
        throw new OpenSslError(`${command}: Option -${name} needs a value\n${command}: Use -help for summary.`)
      values.set(name, [...(values.get(name) ?? []), value])
    } else if (known.has(name)) values.set(name, values.get(name) ?? [])
    else throw new OpenSslError(`${command}: Unknown option: -${name}\n${command}: Use -help for summary.`)
  }
  return {
    has: (name) => values.has(name),
    value: (name) => values.get(name)?.at(-1),
    all: (name) => values.get(name) ?? [],
    operands,
  }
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
