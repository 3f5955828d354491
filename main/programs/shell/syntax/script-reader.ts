import { forEachChild, type ParseError, type Statement, type SyntaxNode, type Word } from 'unbash'
import { extendedGlobIn, isNegation } from './dialect.ts'
import { parseScript, statementsBefore, type Parsed } from './parse.ts'
import type { Source } from '../execution/source.ts'
import type { ShellState } from '../state.ts'

/** The text that replaced an alias. The alias is not expanded again inside it. */
interface Replacement {
  readonly name: string
  readonly pos: number
  end: number
  /** A value that ends in a blank makes the next word a candidate too. */
  readonly chains: boolean
}

/** Hands out a script one line at a time, because a line can change aliases and options for those that follow. */
export class ScriptReader {
  source: Source
  parsed: Parsed
  /** The syntax error at which `next` stopped. */
  error: ParseError | undefined
  readonly #state: ShellState
  readonly #replacements: Replacement[] = []
  #statements: readonly Statement[] = []
  #index = 0
  /** The end of the last line that was handed out. */
  #done = 0

  constructor(source: Source, state: ShellState) {
    this.#state = state
    this.source = source
    this.parsed = this.#parse(source.text)
  }

  #parse(text: string): Parsed {
    const parsed = parseScript(text, this.#state.flavour)
    if (parsed.text !== this.source.text) this.source = { ...this.source, text: parsed.text }
    this.#statements = parsed.error ? statementsBefore(parsed, parsed.error.pos) : parsed.script.commands
    this.#index = this.#statements.findLastIndex(({ pos }) => pos < this.#done) + 1
    return parsed
  }

  get atEnd(): boolean {
    return this.#index === this.#statements.length && !this.parsed.error
  }

  /** The statements of the next line, with aliases expanded. Undefined at the end, or at a syntax error. */
  next(): readonly Statement[] | undefined {
    const { aliases, options, flavour } = this.#state
    let line = this.#line()
    while (aliases.size > 0 && options.has('expand_aliases')) {
      // An alias may supply what a line lacks, such as an opening brace.
      const candidates = line.length > 0 ? line : this.parsed.script.commands.filter(({ pos }) => pos >= this.#done)
      const word = this.#firstAlias(candidates)
      if (!word) break
      this.#replace(word, aliases.get(word.text)!)
      line = this.#line()
    }
    if (line.length === 0) {
      this.error = this.parsed.error
      return undefined
    }
    this.#index += line.length
    this.#done = line.at(-1)!.end
    if (flavour !== 'bash' || options.has('extglob')) return line
    if (!/[?*+@!]\(/.test(this.source.text.slice(line[0]!.pos, this.#done))) return line
    const pos = line.map(extendedGlobIn).find((each) => each !== undefined)
    if (pos === undefined) return line
    if (isNegation(this.source.text, pos)) {
      this.#done = line[0]!.pos
      this.parsed = this.#parse(`${this.source.text.slice(0, pos + 1)} ${this.source.text.slice(pos + 1)}`)
      return this.next()
    }
    this.error = { message: "unexpected token '('", pos }
    return undefined
  }

  #line(): readonly Statement[] {
    const statements = this.#statements
    let end = this.#index + 1
    while (
      end < statements.length &&
      !/(?<!\\)\n/.test(this.source.text.slice(statements[end - 1]!.end - 1, statements[end]!.pos))
    )
      end++
    return statements.slice(this.#index, end)
  }

  #firstAlias(statements: readonly Statement[]): Word | undefined {
    const { text } = this.source
    const isAlias = (word: Word): boolean =>
      this.#state.aliases.has(word.text) &&
      !this.#replacements.some(({ name, pos, end }) => name === word.text && word.pos >= pos && word.pos < end)
    const isChained = (word: Word): boolean =>
      this.#replacements.some(
        ({ chains, end }) => chains && end <= word.pos && /^(?:[ \t]|\\\n)*$/.test(text.slice(end, word.pos)),
      )
    let found: Word | undefined
    const visit = (node: SyntaxNode): void => {
      if (found || node.type === 'HereDoc') return
      // Words are not entered, because substitutions are read again when they run.
      if (node.type === 'Word') found = isAlias(node) && isChained(node) ? node : undefined
      else if (node.type === 'Command' && node.name && isAlias(node.name)) found = node.name
      else forEachChild(node, visit)
    }
    statements.forEach(visit)
    return found
  }

  #replace(word: Word, value: string): void {
    const { text } = this.source
    for (const each of this.#replacements) if (each.end > word.pos) each.end += value.length - word.text.length
    const chains = /[ \t]$/.test(value)
    this.#replacements.push({ name: word.text, pos: word.pos, end: word.pos + value.length, chains })
    this.parsed = this.#parse(text.slice(0, word.pos) + value + text.slice(word.end))
  }
}
