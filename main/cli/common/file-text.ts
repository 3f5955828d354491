import { CliError } from './cli-error.ts'

/**
 * Decodes UTF-8, or UTF-16 with a byte order mark. Other encodings are rejected, because replacing bytes would lose
 * data.
 */
export function fileText(bytes: Uint8Array, name: string): string {
  const mark = (bytes[0] ?? 0) * 256 + (bytes[1] ?? 0)
  const encoding = mark === 0xfffe ? 'utf-16le' : mark === 0xfeff ? 'utf-16be' : 'utf-8'
  const refusal = (reason: string): CliError => new CliError(`error reading ${name}: ${reason}; save the file as UTF-8`)
  let text: string
  try {
    text = new TextDecoder(encoding, { fatal: true }).decode(bytes)
  } catch {
    throw refusal(encoding === 'utf-8' ? `line ${invalidLine(bytes)} is not valid UTF-8` : 'it is not valid UTF-16')
  }
  if (text.includes('\0')) throw refusal('it contains NUL bytes, as UTF-16 without a byte order mark does')
  return text
}

/** Like `fileText`, but converts CRLF and CR to LF, as YAML does. */
export function fileLines(bytes: Uint8Array, name: string): string {
  return fileText(bytes, name).replace(/\r\n?/g, '\n')
}

function invalidLine(bytes: Uint8Array): number {
  const again = new TextEncoder().encode(new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes))
  const at = again.findIndex((byte, index) => byte !== bytes[index])
  return new TextDecoder().decode(bytes.subarray(0, at)).split(/\r\n?|\n/).length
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
