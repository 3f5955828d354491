/** Takes a line apart before it runs. */
import { forEachChild, type Command, type ParsedScript, type Redirection, type SyntaxNode } from 'unbash'
import type { LineAnatomy, LineEffect, ExplainedPart } from '../../../../../preload/contract/anatomy.ts'
import type { TextMask } from '../../../../api/machinery/masking/text-mask.ts'
import { parseJoined } from '../../../../programs/shell/syntax/joined-substitutions.ts'
import { code, joined, prose, type Prose } from '../../../../text/marked-text.ts'
import { explainCommand, placed, type LineScope } from './command.ts'
import { changes, unknown } from './effects.ts'
import { explainRedirection, objectsIn, operatorParts, shellPart } from './syntax.ts'
import { argumentWords, lineWord, type LineWord, type ShellNames } from './words.ts'

const lengthMax = 100_000
const partsMax = 400
/** The lab waits meanwhile, and each edit of the line asks again. */
const wordsMax = 5_000
const tooLong: LineAnatomy = { parts: [], effects: [unknown('This text is too long to explain')] }
const mistakeRemark = 'Check the marked words first. As it stands, the line may fail.'
const changesShell = changes('Changes this shell’s variables or aliases')

/** `earlier` is the finished lines of a continued command. Places count from the start of `typed`. */
export function lineAnatomy(earlier: string, typed: string, names: ShellNames, mask: TextMask): LineAnatomy {
  try {
    return earlier.length + typed.length > lengthMax ? tooLong : anatomyOf(earlier, typed, names, mask)
  } catch (error) {
    // It has too many words, or is nested deeper than the stack allows.
    if (error instanceof RangeError) return tooLong
    throw error
  }
}

function anatomyOf(earlier: string, typed: string, names: ShellNames, mask: TextMask): LineAnatomy {
  const text = earlier + typed
  const script = parseJoined(text)
  const walk = new LineWalk(text, names, mask)
  walk.script(script)
  const parts = walk.parts.sort((a, b) => a.start - b.start)
  const effects = [...new Map(walk.effects.map((effect) => [effect.text, effect])).values()]
  const others = effects.filter(({ kind }) => kind !== 'reads')
  const remarks = effects.map((effect) => effect.text).filter(Boolean)
  const onlyReads: LineEffect = { kind: 'reads', text: joined(remarks, ' ') || 'It only reads, and changes nothing.' }
  const remark = parts.length > partsMax ? `Only the first ${partsMax} parts are listed.` : walk.remark
  return {
    parts: parts
      .slice(0, partsMax)
      .map((part) => ({ ...part, start: part.start - earlier.length, end: part.end - earlier.length })),
    effects: others.length > 0 ? others.map((each) => ({ ...each, text: mask(each.text) })) : [onlyReads],
    remark: syntaxRemark(script, text) ?? remark ?? (parts.some(({ problem }) => problem) ? mistakeRemark : undefined),
  }
}

function syntaxRemark({ errors: [error] = [] }: ParsedScript, text: string): string | undefined {
  if (!error) return /(?<!\\)(?:\\\\)*\\\n?$/.test(text) ? 'The command continues on the next line.' : undefined
  const isUnfinished = error.message.startsWith('unterminated') || error.pos >= text.trimEnd().length
  return `${isUnfinished ? 'The command is not finished' : 'The shell cannot read this line'}: ${error.message}.`
}

class LineWalk {
  readonly parts: ExplainedPart[] = []
  readonly effects: LineEffect[] = []
  remark: string | undefined
  readonly #line: LineScope
  /** What the line itself defines. A variable's value is null if it depends on how the line runs. */
  readonly #variables = new Map<string, string | null>()
  readonly #functions = new Set<string>()
  readonly #aliases = new Map<string, { readonly text: string; readonly end: number }>()
  #position = 0

  constructor(text: string, shell: ShellNames, mask: TextMask) {
    const names: ShellNames = {
      program: (name) => shell.program(name),
      variable: (name) => (this.#variables.has(name) ? this.#variables.get(name) : shell.variable(name)),
      isFunction: (name) => this.#functions.has(name) || shell.isFunction(name),
      alias: (name) => {
        // An alias takes effect on the line after its definition.
        const own = this.#aliases.get(name)
        return own && text.slice(own.end, this.#position).includes('\n') ? own.text : shell.alias(name)
      },
    }
    let wordsLeft = wordsMax
    const count = (words: readonly LineWord[]): void => {
      // A long word counts as several, because each level of `$(…)` repeats the levels inside it.
      for (const { value } of words) wordsLeft -= Math.ceil((value.length + 1) / 100)
      if (wordsLeft < 0) throw new RangeError('too many words')
    }
    this.#line = { text, names, mask, count }
  }

  /** Explains a script's commands, and then the operators and keywords that are left between them. */
  script(script: ParsedScript, isCertain = true): void {
    const taken: (readonly [number, number])[] = []
    for (const statement of script.commands) this.#visit(statement, taken, isCertain && !statement.background)
    let at = script.pos
    for (const [start, end] of [...taken.sort(([a], [b]) => a - b), [script.end, script.end] as const]) {
      if (start > at) this.parts.push(...operatorParts(this.#line.text.slice(at, start), at))
      at = Math.max(at, end)
    }
  }

  /** `isCertain` is true if the node runs in this shell whatever the commands before it do. */
  #visit(node: SyntaxNode, taken: (readonly [number, number])[], isCertain: boolean, input: Prose[] = []): void {
    const header = (end: number, help: string): void => {
      taken.push([node.pos, end])
      const text = this.#line.mask(this.#line.text.slice(node.pos, end).trim())
      this.parts.push(shellPart(node.pos, end, text, help))
    }
    switch (node.type) {
      case 'Script':
        // The places in a script with escaped backquotes are not those of the line.
        if (node.source === undefined) this.script(node, false)
        else this.effects.push(unknown('Orrery cannot tell what the commands in backquotes change'))
        return
      case 'Pipeline':
        for (const [index, command] of node.commands.entries())
          this.#visit(command, taken, false, catInput(node.commands[index - 1]))
        return
      case 'Command':
        taken.push([node.pos, node.end])
        this.#command(node, isCertain, input)
        break
      case 'Redirect':
      case 'HereString':
      case 'HereDoc':
        this.#redirection(node, taken)
        break
      case 'For':
      case 'Select':
        this.#variables.set(node.name.value, null)
        header(
          (node.wordlist?.at(-1) ?? node.name).end,
          `Repeats the loop, with one of the words in $${node.name.value}`,
        )
        break
      case 'ArithmeticFor':
        header(this.#line.text.indexOf('))', node.pos) + 2, 'Repeats the loop while it counts')
        break
      case 'Case':
        header(node.word.end, 'Runs the commands of the first pattern that matches')
        break
      case 'CaseItem':
        header(node.pattern.at(-1)?.end ?? node.pos, 'A pattern')
        break
      case 'TestCommand':
        header(node.end, 'Tests files, strings and numbers')
        break
      case 'ArithmeticCommand':
        header(node.end, 'Calculates with whole numbers')
        if (/=|\+\+|--/.test(node.body.replace(/[=!<>]=/g, ''))) this.effects.push(changesShell)
        break
      case 'Function': {
        header(node.body.pos, 'Defines a function, whose commands do not run yet')
        this.#functions.add(node.name.value)
        const { length } = this.effects
        this.#visit(node.body, taken, false)
        this.effects.splice(
          length,
          Infinity,
          changes(prose`Defines the function ${code(node.name.value)} in this shell`),
        )
        return
      }
      default:
    }
    forEachChild(node, (child) => this.#visit(child, taken, isCertain && node.type === 'Statement'))
  }

  #redirection(node: Redirection, taken: (readonly [number, number])[]): void {
    const { parts, effect } = explainRedirection(node, this.#line.text)
    taken.push(...parts.map(({ start, end }) => [start, end] as const))
    this.parts.push(...parts)
    this.effects.push(effect)
    if (node.type === 'HereDoc' && node.delimiter && !node.closing)
      this.remark = `The input is not finished. It ends at a line that has only ${node.delimiter.value}.`
  }

  #command(node: Command, isCertain: boolean, piped: Prose[]): void {
    const { names } = this.#line
    this.#position = node.pos
    const assignments = node.prefix.flatMap((each) => (each.type === 'Assignment' ? lineWord(each, names) : []))
    const help = `Sets a variable for ${node.name ? 'this command only' : 'this shell'}`
    for (const word of assignments)
      this.parts.push(...placed(this.#line, [word], [{ words: [word.value], role: 'shell', label: '', help }]))
    if (!node.name) {
      if (assignments.length > 0) this.effects.push(changesShell)
      for (const word of assignments) this.#define('export', word, isCertain)
      return
    }
    const words = node.args.flatMap((word) => argumentWords(word, names))
    const input = node.redirects.length > 0 ? hereObjects(node) : undefined
    const { parts, effect } = explainCommand(this.#line, [lineWord(node.name, names), ...words], input ?? piped)
    this.parts.push(...parts)
    this.effects.push(effect)
    for (const word of words) this.#define(node.name.value, word, isCertain)
  }

  #define(command: string, { value, isOpen, end }: LineWord, isCertain: boolean): void {
    const [, name, given] = /^([^=]+)(?:=(.*))?$/s.exec(value) ?? []
    if (name === undefined) return
    if (command === 'alias' && given !== undefined) this.#aliases.set(name, { text: given, end })
    else if (/^(?:export|declare|readonly)$/.test(command) && given !== undefined)
      this.#variables.set(name, isCertain && !isOpen ? given : null)
    else if (/^(?:read|unset|mapfile|readarray)$/.test(command)) this.#variables.set(name, null)
  }
}

/** The objects in a command's here-document, or undefined if it reads its input from elsewhere. */
function hereObjects({ redirects }: Command): Prose[] | undefined {
  const input = redirects.findLast(({ operator }) => operator.startsWith('<'))
  return input && (input.type === 'HereDoc' ? objectsIn(input) : [])
}

/** The objects that `cat <<EOF` passes on. */
function catInput(node: SyntaxNode | undefined): Prose[] {
  const isCat = node?.type === 'Command' && node.name?.value === 'cat' && node.args.length === 0
  return (isCat && hereObjects(node)) || []
}
