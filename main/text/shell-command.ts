import type { ShellCommand } from '../../preload/contract/finding.ts'
import { buildCommand } from './build-command.ts'
import { quoteWord } from './quote.ts'

const quote = (word: string): string => quoteWord(word, 'posix')

/** Text that single quotes keep as it is, and that bash, fish and PowerShell all take literally between double quotes. */
const inert = /^(?:(?![$`"'!\\])[ -~]|\\[n|&])*$/

/** ssh joins its arguments and the node's shell parses them again, so a word is quoted twice. */
function forNode(words: readonly string[]): string {
  const isBare = (word: string): boolean => quote(word) === word
  if (words.every(isBare) || !words.every((word) => inert.test(word))) return words.map(quote).map(quote).join(' ')
  return `"${words.map((word) => (isBare(word) ? word : `'${word}'`)).join(' ')}"`
}

/** The command line for a command that the lab suggests. */
export function commandText(command: ShellCommand): string {
  if ('script' in command) return buildCommand('ssh', [command.node, command.script])
  const { node, words, input, pipedFrom = [] } = command
  const line = node === undefined ? words.map(quote).join(' ') : `ssh ${quote(node)} ${forNode(words)}`
  if (input !== undefined) return `printf %s ${quote(input)} | ${line}`
  return [...pipedFrom.map((each) => each.map(quote).join(' ')), line].join(' | ')
}

/** Several command lines as one, in which a step that fails stops the rest. */
export const chained = (lines: readonly string[], gap = ' '): string => lines.join(` &&${gap}`)
