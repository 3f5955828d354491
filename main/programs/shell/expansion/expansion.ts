import type { Word, WordPart } from 'unbash'
import { normalizeBytes, splitBytes } from '../../../kernel/byte-text.ts'
import { evaluate } from './arithmetic.ts'
import { expandBraces } from './braces.ts'
import { ansiValue } from './escapes.ts'
import { escaped, FieldBuilder, type Field } from './fields.ts'
import { escapeGlob, Glob, isGlob, type GlobOptions } from './glob.ts'
import type { Interpreter } from '../execution/interpreter.ts'
import { optionFlags } from '../options.ts'
import { expandParameter } from './parameter-expansion.ts'
import { documentParts, parseWord } from '../syntax/parse.ts'
import { matchingPaths } from './pathnames.ts'
import { ShellError, UnboundError } from '../shell-error.ts'

/** Where a word stands. An assignment expands `~` after colons too, and the operand of `${x:-…}` is split. */
type WordRole = 'word' | 'assignment' | 'operand'

/** Word expansion: braces, tildes, parameters, substitutions and arithmetic, then field splitting and globbing. */
export class Expansion {
  readonly #shell: Interpreter

  constructor(shell: Interpreter) {
    this.#shell = shell
  }

  /** Expands a command-line word into zero or more fields. */
  async fields(word: Word): Promise<string[]> {
    if (isPlain(word)) return [word.value]
    const { state, context } = this.#shell
    if (!state.options.has('braceexpand') || !word.text.includes('{')) return this.#fields(word)
    const texts = expandBraces(word.text)
    if (texts[0] === word.text) return this.#fields(word)
    const result: string[] = []
    for (const text of texts) {
      if (/^[\w./:,=+-]+$/.test(text)) result.push(text)
      else for (const field of await this.#fields(parseWord(text))) result.push(field)
      const pause = context.work(0.002)
      if (pause) await pause
    }
    return result
  }

  /** Expands a word without field splitting, as in assignments, `case` and here-strings. */
  async text(word: Word | undefined, role: WordRole = 'word', quoted = false): Promise<string> {
    if (!word || isPlain(word)) return word?.value ?? ''
    return (await this.field(word, role, quoted)).text
  }

  /** Like `text`, but keeps track of which characters were quoted. */
  async field(word: Word, role: WordRole = 'word', quoted = false): Promise<Field> {
    const builder = new FieldBuilder(this.#shell.state.separators, false)
    builder.inAssignment = role === 'assignment'
    await this.word(word, builder, quoted, role)
    return builder.keep()
  }

  /** Expands a word into a pattern in which quoted characters match literally. */
  async pattern(word: Word, options: GlobOptions = {}): Promise<Glob> {
    return this.glob(await this.field(word), options)
  }

  glob(field: Field, options: GlobOptions): Glob {
    const pattern = this.localized(escaped(field, escapeGlob))
    return new Glob(pattern, { extended: this.#shell.state.options.has('extglob'), ...options })
  }

  /** Text as the characters of the shell's locale. `normalizeBytes` converts it back. */
  localized(text: string): string {
    return /[\u0080-\uffff]/.test(text) && !this.#shell.state.isUtf8 ? splitBytes(text) : text
  }

  /** Expands text as the body of a here-document. */
  async document(text: string): Promise<string> {
    if (!/[$`\\]/.test(text)) return text
    const builder = new FieldBuilder(this.#shell.state.separators, false)
    await this.#parts(documentParts(text), builder, true)
    return builder.keep().text
  }

  /** Expands and evaluates the text of an arithmetic expression. */
  async arithmetic(text: string): Promise<bigint> {
    return evaluate(this.#shell.state, await this.arithmeticText(text))
  }

  async arithmeticText(text: string): Promise<string> {
    if (!/[$`"\\]/.test(text)) return text
    let result = ''
    let open = 0
    for (const part of documentParts(text)) {
      if (part.type === 'Literal') {
        result += this.#shell.state.flavour === 'dash' ? part.value : part.value.replaceAll('"', '')
        open += part.value.split('[').length - part.value.split(']').length
        continue
      }
      const builder = new FieldBuilder(this.#shell.state.separators, false)
      await this.#parts([part], builder, true)
      // A value inside a subscript is a key, and must not be expanded again.
      result += open > 0 ? builder.keep().text.replace(/[[\]$`"'\\]/g, '\\$&') : builder.keep().text
    }
    return result
  }

  /** The key that a subscript selects in a variable. */
  async key(name: string, subscript: Word): Promise<string | number> {
    if (this.#shell.state.variables.lookUp(name)?.value instanceof Map) return this.text(subscript)
    return Number(await this.arithmetic(subscript.text))
  }

  async #fields(word: Word | undefined): Promise<string[]> {
    if (!word) return []
    const { options, separators, isPosix } = this.#shell.state
    const builder = new FieldBuilder(separators, true)
    await this.word(word, builder, false, !isPosix && /^[A-Za-z_]\w*\+?=/.test(word.text) ? 'assignment' : 'word')
    const result: string[] = []
    for (const field of builder.fields()) {
      const pattern = field.special && !options.has('noglob') ? escaped(field, escapeGlob) : ''
      if (pattern === '' || !isGlob(pattern, options.has('extglob'))) {
        result.push(normalizeBytes(field.text))
        continue
      }
      const paths = matchingPaths(this.#shell, pattern)
      if (paths.length === 0 && options.has('failglob')) throw new ShellError(`no match: ${field.text}`)
      if (paths.length === 0 && !options.has('nullglob')) result.push(field.text)
      for (const path of paths) result.push(path)
    }
    return result
  }

  /** Appends the expansion of a word to a builder. */
  word(word: Word, builder: FieldBuilder, quoted: boolean, role: WordRole): Promise<void> {
    const { text, value, pos, end } = word
    return this.#parts(word.parts ?? [{ type: 'Literal', text, value, pos, end }], builder, quoted, role)
  }

  /** `role` is unset for the parts inside quotes, brackets or braces, where no tilde is expanded. */
  async #parts(parts: readonly WordPart[], builder: FieldBuilder, quoted: boolean, role?: WordRole): Promise<void> {
    const shell = this.#shell
    for (const part of parts) {
      switch (part.type) {
        case 'Literal':
          if (quoted) builder.add(part.value, true)
          else this.#literal(part.text, builder, role, part === parts[0], part === parts.at(-1))
          break
        case 'SingleQuoted':
        case 'AnsiCQuoted':
          builder.keep()
          builder.add(part.type === 'AnsiCQuoted' ? ansiValue(part.text.slice(2, -1)) : part.value, true)
          break
        case 'DoubleQuoted':
        case 'LocaleString':
          builder.sawEmptyList = false
          await this.#parts(part.parts, builder, true)
          if (!builder.sawEmptyList) builder.keep()
          break
        case 'Glob':
        case 'ExtendedGlob':
        case 'BraceExpansion': {
          const opening = part.text.slice(0, part.type === 'ExtendedGlob' ? 2 : 1)
          if (!part.parts) this.#literal(part.text, builder, role === 'operand' ? role : undefined, false, false)
          else {
            builder.add(opening, quoted)
            await this.#parts(part.parts, builder, quoted)
            builder.add(part.text.slice(-1), quoted)
          }
          break
        }
        case 'SimpleExpansion': {
          const name = part.text.slice(1).replaceAll('\\\n', '')
          if (name === '@' || name === '*') builder.list(shell.state.positional, name === '*', quoted)
          else
            builder.value(this.lookUp(name) ?? this.unbound(/^\w/.test(name) && name < 'A' ? `$${name}` : name), quoted)
          break
        }
        case 'ParameterExpansion':
          await expandParameter(shell, part, builder, quoted)
          break
        case 'CommandExpansion': {
          if (part.text.startsWith('${')) throw new ShellError(`${part.text}: bad substitution`)
          const inner = part.script?.source ?? part.text.slice(part.text.startsWith('`') ? 1 : 2, -1)
          builder.value(await shell.substitutions.output(inner), quoted)
          break
        }
        case 'ArithmeticExpansion': {
          const inner = part.text.startsWith('$[') ? part.text.slice(2, -1) : part.text.slice(3, -2)
          builder.value(String(await this.arithmetic(inner)), quoted)
          break
        }
        case 'ProcessSubstitution':
          builder.add(shell.substitutions.open(part.text.slice(2, -1), part.operator), true)
          break
      }
      shell.heap.allocate(builder.takeAllocatedBytes())
    }
  }

  /** Appends unquoted source text, with its backslashes and tildes. */
  #literal(text: string, builder: FieldBuilder, role: WordRole | undefined, first: boolean, last: boolean): void {
    const add = (plain: string): void => (role === 'operand' ? builder.value(plain, false) : builder.add(plain, false))
    let from = 0
    if (/[\\~]/.test(text))
      for (const { 0: found, index } of text.matchAll(/\\.|~[\w.+-]*/gsu)) {
        let value = found === '\\\n' ? '' : found.slice(1)
        if (found.startsWith('~')) {
          const afterName = first && index === text.indexOf('=') + 1 && /^[A-Za-z_]\w*\+?=/.test(text)
          const starts =
            (first && index === 0) ||
            (role === 'assignment' && afterName) ||
            ((role === 'assignment' || builder.inAssignment) && text[index - 1] === ':')
          const next = text[index + found.length]
          const ends = next === undefined ? last : next === '/' || next === ':'
          const home = role && starts && ends ? this.#home(value) : undefined
          if (home === undefined) continue
          value = home
        }
        add(text.slice(from, index))
        builder.add(value, true)
        from = index + found.length
      }
    add(text.slice(from))
  }

  /** The directory that `~user` stands for. */
  #home(user: string): string | undefined {
    const { state, context } = this.#shell
    const bash = state.flavour === 'bash'
    if (user === '' && (!bash || state.get('HOME') !== undefined)) return state.get('HOME')
    if (bash && (user === '+' || user === '-')) return state.get(user === '+' ? 'PWD' : 'OLDPWD')
    if (bash && /^[-+]?\d+$/.test(user))
      return [context.cwd, ...state.directories].at(Number(user) - (user.startsWith('-') ? 1 : 0))
    const accounts = context.files.exists('/etc/passwd') ? context.files.readExact('/etc/passwd').split('\n') : []
    return accounts
      .map((line) => line.split(':'))
      .find(([name, , id]) => (user === '' ? id === String(context.userId) : name === user))?.[5]
  }

  /** The value of a parameter; undefined when it is not set. */
  lookUp(name: string): string | undefined {
    const { state } = this.#shell
    if (/^\d+$/.test(name)) return Number(name) === 0 ? state.name : state.positional[Number(name) - 1]
    switch (name) {
      case '?':
        state.variables.trail?.readStatus()
        return String(state.status)
      case '#':
        return String(state.positional.length)
      case '$':
        return String(state.pid)
      case '!':
        return state.backgroundPid?.toString()
      case '-':
        return optionFlags(state)
      default:
        return state.get(name)
    }
  }

  /** The expansion of a parameter that is not set. Throws ShellError under `set -u`. */
  unbound(name: string): string {
    const { options, flavour } = this.#shell.state
    if (options.has('nounset')) throw new UnboundError(flavour === 'bash' ? name : name.replace('$', ''), flavour)
    return ''
  }
}

/** Whether a word expands to itself. */
export function isPlain(word: Word): boolean {
  return !word.parts && !/[~*?(]|\[./s.test(word.text)
}
