import { decodeTextStrictly, EncodingError } from '../../kernel/text-file.ts'
import { CliError } from './cli-error.ts'

/**
 * Decodes UTF-8, or UTF-16 with a byte order mark. Other encodings are rejected, because replacing bytes would lose
 * data.
 */
export function fileText(bytes: Uint8Array, name: string, options?: { readonly lenientComments: boolean }): string {
  try {
    return decodeTextStrictly(bytes, options)
  } catch (error) {
    throw error instanceof EncodingError ? new CliError(`error reading ${name}: ${error.message}`) : error
  }
}

/** Like `fileText`, but converts CRLF and CR to LF, as YAML does. */
export function fileLines(bytes: Uint8Array, name: string): string {
  return fileText(bytes, name).replace(/\r\n?/g, '\n')
}

/**
 * Returns the lines of an env file, without blank lines and comments. A lone CR ends a line only if the file has no LF.
 */
export function envFileLines(bytes: Uint8Array, name: string): { readonly line: string; readonly number: number }[] {
  const text = fileText(bytes, name)
  return text
    .split(text.includes('\n') ? /\r?\n/ : '\r')
    .map((line, index) => ({ line: line.trimStart(), number: index + 1 }))
    .filter(({ line }) => line !== '' && !line.startsWith('#'))
}

/** A larger `.helmignore` or `.dockerignore` is refused. */
const ignoreFileKiBMax = 64

/** Decodes a .helmignore or .dockerignore, with LF line ends. Its size is limited, as each path meets every pattern. */
export function ignoreFileText(bytes: Uint8Array, name: string): string {
  const sizeKiB = Math.ceil(bytes.length / 1024)
  if (sizeKiB > ignoreFileKiBMax)
    throw new CliError(`${name} is ${sizeKiB} KiB, over Orrery's limit of ${ignoreFileKiBMax} KiB`)
  return fileText(bytes, name, { lenientComments: true }).replace(/\r\n?/g, '\n')
}
