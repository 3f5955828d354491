import type { CommandSummary } from '../../../../preload/contract/history.ts'
import { quoteWord } from '../../../text/quote.ts'

export const wordsText = (words: readonly string[]): string =>
  words.map((word) => (/^[\w./•-][\w./:=,@+{}*•-]*$/.test(word) ? word : quoteWord(word, 'posix'))).join(' ')

/** The words that the command got, without its secret values. */
export const commandText = ({ argv, title }: CommandSummary): string => (argv ? wordsText(argv) : title)
