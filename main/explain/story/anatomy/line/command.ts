/** Explains one simple command: its alias, programs such as `sudo` in front of it, and its own words. */
import { capitalized } from '../../../../../preload/contract/letter-case.ts'
import type { CommandPart, LineEffect, ExplainedPart } from '../../../../../preload/contract/anatomy.ts'
import { maskedArguments } from '../../../../../preload/contract/secret-values.ts'
import { read, useOf, type CommandNode } from '../../../../api/machinery/flags/reading.ts'
import type { TextMask } from '../../../../api/machinery/masking/text-mask.ts'
import { adviceFor } from '../../../../node-commands/host/missing-tools.ts'
import { manualIndex } from '../../../../programs/lib/manual-index.ts'
import { baseName } from '../../../../node/runtime/files/path.ts'
import { builtinIndex } from '../../../../programs/shell/builtins/builtin-index.ts'
import { code, prose, type Prose } from '../../../../text/marked-text.ts'
import type { Outcome } from '../arguments.ts'
import { partsOf } from '../parts.ts'
import { treeOf } from '../trees.ts'
import { changes, reads, unknown, unknownEffectOf } from './effects.ts'
import { operandHelp } from './operands.ts'
import { optionPart } from './options.ts'
import { programEffect } from './program-effects.ts'
import { toolEffect } from './tool-effects.ts'
import { aliasWords, type LineWord, type ShellNames } from './words.ts'

export interface LineScope {
  readonly text: string
  readonly names: ShellNames
  readonly mask: TextMask
  /** Counts the words that are read, and throws a RangeError once they are too many. */
  count(words: readonly LineWord[]): void
}

export interface Explained {
  readonly parts: readonly ExplainedPart[]
  readonly effect: LineEffect
}

/** Marks what the declarations alone show to be wrong, and nothing that only the server could tell. */
const unsent: Outcome = { failed: true, sent: [], partial: true }
const labelledWordsMax = 300
/** The value of these flags decides whether a command only reads. */
const decidesEffect = /^--(?:dry-run|local|list|help)=/

/** Programs that run the command after them, each with its own operands before that command. */
const wrappers = new Map<string, readonly string[]>([
  ...['sudo', 'watch', 'xargs', 'env', 'nohup'].map((name) => [name, []] as const),
  ['timeout', ['The time limit']],
  ['ssh', ['The node to log in to']],
])

/** `input` names the objects of the here-document that the command reads. */
export function explainCommand(line: LineScope, typed: readonly LineWord[], input: readonly Prose[]): Explained {
  const parts: ExplainedPart[] = []
  const expanded = new Set<string>()
  let words = typed
  for (let [first] = words; first && !expanded.has(first.value); [first] = words) {
    const isPlain = first.origin !== undefined || line.text.slice(first.start, first.end) === first.value
    const alias = isPlain ? line.names.alias(first.value) : undefined
    if (alias === undefined) break
    expanded.add(first.value)
    const shown = line.mask(maskedArguments(alias.split(' ')).join(' '))
    parts.push(...placed(line, [first], [programPart(first, `Your alias for ${shown}`)]))
    const meant = aliasWords(first, alias, line.names)
    if (!meant) return { parts: [...parts, ...unread(line, words.slice(1))], effect: unknownEffectOf(first.value) }
    words = [...meant, ...words.slice(1)]
  }
  const [first] = words
  if (first && line.names.isFunction(first.value)) {
    const own = placed(line, [first], [programPart(first, 'A function of this shell')])
    return { parts: [...parts, ...own, ...unread(line, words.slice(1))], effect: unknownEffectOf(first.value) }
  }
  const program = explainProgram(line, words, input)
  return { ...program, parts: [...parts, ...program.parts] }
}

const programPart = ({ value }: LineWord, help: string): CommandPart => ({
  words: [value],
  role: 'program',
  label: '',
  help,
})

function unread(line: LineScope, words: readonly LineWord[], help = 'An argument'): ExplainedPart[] {
  if (words.length === 0) return []
  return placed(line, words, [{ words: words.map(({ value }) => value), role: 'unread', label: '', help }])
}

function explainProgram(line: LineScope, words: readonly LineWord[], input: readonly Prose[]): Explained {
  line.count(words)
  const [first, ...rest] = words
  if (!first) return { parts: [], effect: reads }
  const builtin = builtinIndex.get(first.value)
  const program = first.isOpen ? null : builtin ? first.value : line.names.program(first.value)
  const name = baseName(first.value)
  if (!program) {
    const advice = adviceFor(name)
    const problem = program === null ? undefined : `not a command here${advice ? `; ${advice}` : ''}`
    const part = { ...programPart(first, program === null ? 'The program to run' : ''), problem }
    const parts = [...placed(line, [first], [part]), ...unread(line, rest)]
    return { parts, effect: unknownEffectOf(first.value) }
  }
  const tree = treeOf(program)
  if (tree) return explainTool(line, tree, words, input)
  const summary = (builtin ?? manualIndex.get(name))?.summary ?? 'a program on this node'
  const parts = [programPart(first, capitalized(summary))]
  const operands: string[] = []
  const ownOperands = wrappers.get(name)
  const values = words.map(({ value }) => value)
  const helpAt = operandHelp(name, values.slice(1))
  let at = 1
  for (let takesOptions = name !== 'echo'; at < values.length; at += parts.at(-1)?.words.length ?? 1) {
    const word = values[at] ?? ''
    const argument = { words: [word], role: 'argument', label: '' } as const
    if (takesOptions && word === '--') {
      parts.push({ ...argument, help: 'What follows is not read as options' })
      takesOptions = false
    } else if (takesOptions && /^-./s.test(word)) parts.push(optionPart(name, values.slice(at, at + 3)))
    else if ((name === 'env' || name === 'sudo') && /^\w+=/.test(word))
      parts.push({ ...argument, help: 'Sets a variable for the command' })
    else if (operands.length === ownOperands?.length) break
    else {
      parts.push({
        ...argument,
        help: ownOperands?.[operands.length] ?? helpAt(operands.length),
      })
      operands.push(word)
    }
  }
  const own = placed(line, words, parts)
  if (!ownOperands) return { parts: own, effect: programEffect(name, rest, operands) }
  const inner = explainWrapped(line, name, words.slice(at), operands[0])
  return { ...inner, parts: [...own, ...inner.parts] }
}

function explainWrapped(line: LineScope, wrapper: string, words: readonly LineWord[], operand = ''): Explained {
  if (words.length === 0) {
    if (wrapper === 'ssh' && operand) return { parts: [], effect: changes(prose`Opens a shell on ${code(operand)}`) }
    return { parts: [], effect: wrapper === 'env' ? reads : unknownEffectOf(wrapper) }
  }
  // These join the words, and give them to a second shell.
  const isReadAgain = wrapper === 'ssh' || wrapper === 'watch'
  if (isReadAgain && words.some(({ value, isOpen }) => /[\s;&|<>`]/.test(value) || (!isOpen && value.includes('$'))))
    return { parts: unread(line, words, 'The command line to run'), effect: unknownEffectOf(wrapper) }
  const { parts, effect } = explainProgram(line, words, [])
  if (wrapper === 'xargs' && effect.kind === 'reads' && effect.text === '')
    return {
      parts,
      effect: unknown(prose`${code('xargs')} adds words from its input, which are not known before it runs`),
    }
  const isRemote = wrapper === 'ssh' && effect.kind !== 'reads'
  return { parts, effect: isRemote ? { ...effect, text: prose`On ${code(operand)}: ${effect.text}` } : effect }
}

function explainTool(
  line: LineScope,
  tree: CommandNode,
  words: readonly LineWord[],
  input: readonly Prose[],
): Explained {
  const argv = words.map(({ value }) => value)
  const reading = read(tree, argv)
  // With --help, or a word that is not known yet, no flag can be called missing.
  const mayLackFlags = useOf(reading, 'help') !== undefined || words.some(({ isOpen }) => isOpen)
  const labelled = partsOf(read(tree, argv.slice(0, labelledWordsMax)), unsent, line.mask).filter(
    (part) => part.words.length > 0 || !mayLackFlags,
  )
  const parts = labelled.map((part, index) =>
    index === 0 && baseName(argv[0] ?? '') !== tree.name ? { ...part, help: `Short for ${tree.name}` } : part,
  )
  return {
    parts: [...placed(line, words, parts), ...unread(line, words.slice(labelledWordsMax))],
    effect: words.some(({ value, isOpen }) => isOpen && decidesEffect.test(value))
      ? unknownEffectOf(reading.name)
      : toolEffect(reading, parts, input),
  }
}

/** Gives parts their places on the line, and what the shell does to their words. The parts follow the words' order. */
export function placed(
  { text, mask }: LineScope,
  words: readonly LineWord[],
  parts: readonly CommandPart[],
): ExplainedPart[] {
  const masked = maskedArguments(words.map(({ value }) => value)).map(mask)
  let at = 0
  return parts.map((part) => {
    const own = words.slice(at, at + part.words.length)
    const shown = masked.slice(at, (at += part.words.length))
    const lineEnd = words.at(-1)?.end ?? 0
    const origin = own.find((word) => word.origin !== undefined)?.origin
    const isMasked = shown.some((word, index) => word !== part.words[index])
    // A value that is not known yet cannot be wrong.
    const isOpen = own.some((word) => word.isOpen) && (part.label !== '' || part.role !== 'flag')
    const notes = [...new Set(own.flatMap((word) => word.notes)), ...(origin ? [`It comes from ${origin}`] : [])]
    const typed = own.map(({ start, end }) => text.slice(start, end)).join(' ')
    return {
      role: part.role,
      label: part.label,
      words: shown,
      text: own.length === 0 || origin || isMasked ? undefined : typed,
      help: [part.help.replace(/\.$/, ''), ...notes].filter(Boolean).join('. '),
      problem: isOpen ? undefined : part.problem,
      start: own[0]?.start ?? lineEnd,
      end: own.at(-1)?.end ?? lineEnd,
    }
  })
}
