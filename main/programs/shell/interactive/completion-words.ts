/** The command at the cursor, split into unquoted words. It is usually incomplete, so the parser cannot read it. */
export interface PartialCommand {
  readonly words: readonly string[]
  /** The word at the cursor. */
  readonly word: string
  /** Where that word starts in the line. */
  readonly start: number
  /** The quote that is still open, or ''. */
  readonly quote: string
  /** Whether the word is the target of a redirection. */
  readonly redirected: boolean
}

export function partialCommand(line: string): PartialCommand {
  const outer: string[][] = []
  let words: string[] = []
  let word = ''
  let start = 0
  let quote = ''
  let redirected = false
  for (let at = 0; at < line.length; at++) {
    const letter = line[at]!
    if (letter === '\\' && quote !== "'") word += (line[++at] ?? '').replace('\n', '')
    else if (letter === quote) quote = ''
    else if (quote !== '') word += letter
    else if (letter === '"' || letter === "'") quote = letter
    else if (!/[\s;|&<>()`]/.test(letter)) word += letter
    else {
      if (word !== '' && !redirected) words.push(word)
      redirected = '<>'.includes(letter) || (redirected && word === '' && letter === ' ')
      word = ''
      start = at + 1
      if (letter === '(') outer.push(words)
      if (letter === ')') words = outer.pop() ?? []
      else if (';|&(`\n'.includes(letter)) words = []
    }
  }
  return { words, word, start, quote, redirected }
}

/** Escapes text so that it stays literal when inserted inside `quote`. */
export function escapeInside(quote: string, text: string): string {
  if (quote === '') return text.replace(/[^\p{L}\p{N}_@%+=:,./-]/gu, '\\$&')
  return text.replace(quote === "'" ? /'/g : /["$`\\!']/g, (letter) => `${quote}\\${letter}${quote}`)
}
