/** Quotes that a web page or a word processor has changed. To the shell and to JSON, they are ordinary letters. */
import { prose, type Prose } from '../../text/marked-text.ts'
import { code } from './base/advice.ts'
import { commandsIn, pipelineWith } from './base/typed-line.ts'

/** What the shell reads as escaped, quoted or a comment, or else a typographic pair that starts a word or a value. */
const parts =
  /\\.|'[^']*'|"(?:\\.|[^"\\])*"|(?<!\S)#[^\n]*|(?<=^|[\s=:,{[(])(?:[‘’‚][^\n]*?[‘’](?!\p{L})|[“”„][^\n]*?[“”])/gsu

/** Straightens the quotes in JSON or JSONPath, where a pair follows punctuation. Those in a sentence stay. */
const inCode = (text: string): string =>
  /[{[]/.test(text) ? text.replace(/(?<=[{[(:,=] ?)[“”]([^“”]*)[“”]/g, '"$1"') : text

function straightened(part: string): string {
  if (/^['‘’‚]/.test(part)) return `'${inCode(part.slice(1, -1))}'`
  return /^[“”„]/.test(part) ? `"${part.slice(1, -1)}"` : part
}

/** Corrects the first pipeline that has such quotes. A here-document is left to the rules for manifests. */
export function typographicQuotes(line: string): { text: Prose; correction: string | undefined } | undefined {
  const end = /(?<!<)<<(?!<).*/.exec(line)
  const head = end ? line.slice(0, end.index + end[0].length) : line
  const first = [...head.matchAll(parts)].find(([part]) => straightened(part) !== part)
  if (!first) return undefined
  const straight = head.replace(parts, straightened) + line.slice(head.length)
  const command = commandsIn(straight).findLast(({ node }) => node.pos <= first.index && first.index < node.end)
  return {
    text: prose`${code(first[0])} has typographic quotes, which count as part of the text. Type straight quotes instead`,
    correction: command && pipelineWith(straight, command, straight.slice(command.node.pos, command.node.end)),
  }
}
