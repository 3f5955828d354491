import { Lexer } from 'yaml'
import { DecodeError } from './json.ts'

/**
 * The parser cannot yield within a document, so these limits bound how long it blocks the cluster's thread. An object
 * that fits in etcd is well within them.
 */
export const lengthMax = 5 * 2 ** 20
export const tokensMax = 300_000

/** Spaces and the lexer's own markers cost almost nothing to parse. */
const uncounted = new Set([' ', '\u0002', '\u0018', '\u001f'])

const sizeText = (length: number): string => `${(Math.ceil((length / 2 ** 20) * 10) / 10).toFixed(1)} MiB`

/** Throws DecodeError if `length` is over the limit. */
export function checkLength(subject: string, length: number, max: number = lengthMax): void {
  if (length > max)
    throw new DecodeError(`${subject} is ${sizeText(length)}, over Orrery's limit of ${max / 2 ** 20} MiB`)
}

/** Call before parsing. Throws DecodeError if the text is too large to parse in one step. */
export function checkYamlSize(text: string, subject: string = 'the YAML document'): void {
  checkLength(subject, text.length)
  if (text.length <= tokensMax) return
  let count = 0
  for (const token of new Lexer().lex(text))
    if (!uncounted.has(token.charAt(0)) && ++count > tokensMax)
      throw new DecodeError(
        `${subject} (${sizeText(text.length)}) is over Orrery's limit of ${tokensMax} tokens (keys, values, punctuation and line breaks)`,
      )
}
