import { maskedArguments } from '../../../../preload/contract/secret-values.ts'
import { copyText } from '../../../kernel/short-text.ts'
import { typedWords } from '../../../programs/shell/syntax/typed-words.ts'
import { textMax } from './command.ts'

/** The line is parsed for each of its commands. */
const lineLengthMax = 4_000

/**
 * Returns a command as it was typed, with no secret that `argv` lacks. The rest of its line stays out, since a secret in an
 * assignment, a pipe or a here-document cannot always be recognized.
 */
export function typedText(line: string, argv: readonly string[]): string | undefined {
  const words = line.length <= lineLengthMax ? typedWords(line, argv) : undefined
  if (!words) return undefined
  const text = words.map((word) => word.text).join(' ')
  if (text.length > textMax) return undefined
  // What the shell took for a variable may be a password that lacked its quotes, as in `PASSWORD=$ecret`.
  const literally = words.map(({ value }) => value.replace(/\$\{(\w+)\}|\$/g, '$1'))
  return maskedArguments(literally).every((word, index) => word === literally[index]) ? copyText(text) : undefined
}
