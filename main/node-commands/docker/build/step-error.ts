import { shortText } from '../../../kernel/short-text.ts'

const errorLengthMax = 200
const errorLine = /\b(?:err|error|fatal)\b|^E: /i

/** Cuts a long text after a word, so that a credential in it is either whole, and can be masked, or left out. */
export function excerpt(text: string, lengthMax = errorLengthMax): string {
  return text.length > lengthMax ? `${shortText(text, lengthMax).replace(/\S*$/, '')}…` : text
}

/** Picks the words that explain a failed step from its output: the first error lines, or else the last line. */
export function errorIn(output: string): string {
  const lines = output.split(/[\r\n]+/).filter((line) => line.trim() !== '')
  const [first = lines.at(-1) ?? '', ...others] = lines.filter((line) => errorLine.test(line))
  // npm begins each line of one message with the same label.
  const rest = others.map((line) => line.replace(/^npm (?:error|ERR!)/, ''))
  return excerpt([first, ...rest].join(' ').replace(/\s+/g, ' ').trim())
}
