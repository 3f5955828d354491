import { forEachChild, parse } from 'unbash'
import type { ParsedScript, ParseError, Statement, SyntaxNode, Word, WordPart } from 'unbash'
import { spend } from '../../../node/runtime/processes/budget/operation.ts'
import { differencesFromBash } from './dialect.ts'
import { parseJoined } from './joined-substitutions.ts'
import type { ShellFlavour } from '../state.ts'

export interface Parsed {
  /** The text that positions refer to, which `dialect.ts` may have changed. */
  readonly text: string
  readonly script: ParsedScript
  /** The first syntax error. */
  readonly error: ParseError | undefined
}

const dialectPassesMax = 20
/** Probes and loops repeat short scripts. Each check of a lesson sources the same few long ones. */
const caches = [
  { lengthMax: 4096, sizeMax: 400, scripts: new Map<string, Parsed>() },
  { lengthMax: 65_536, sizeMax: 8, scripts: new Map<string, Parsed>() },
]

export function parseScript(text: string, flavour: ShellFlavour): Parsed {
  // The cost must not depend on the cache, which all labs of a process share.
  spend(text.length / 50_000)
  const cache = caches.find(({ lengthMax }) => text.length <= lengthMax)
  if (!cache) return parseAs(text, flavour)
  const { sizeMax, scripts } = cache
  const key = flavour[0]! + text
  let parsed = scripts.get(key)
  if (!parsed) {
    if (scripts.size >= sizeMax) scripts.delete(scripts.keys().next().value!)
    scripts.set(key, (parsed = parseAs(text, flavour)))
  }
  return parsed
}

function parseAs(given: string, flavour: ShellFlavour): Parsed {
  for (let text = given, pass = 0; ; pass++) {
    const script = parseJoined(text)
    const error = script.errors?.[0] ?? (text.includes('$(') ? nestedError(script) : undefined)
    if (flavour === 'bash') return { text, script, error }
    const { insertions, errors } = differencesFromBash(script, text, flavour)
    if (insertions.length === 0 || pass === dialectPassesMax)
      return { text, script, error: [...errors, ...(error ? [error] : [])].sort((a, b) => a.pos - b.pos)[0] }
    insertions.sort((a, b) => a.pos - b.pos)
    const pieces = insertions.map((each, index) => text.slice(insertions[index - 1]?.pos ?? 0, each.pos) + each.text)
    text = pieces.join('') + text.slice(insertions.at(-1)!.pos)
  }
}

/** A syntax error inside `$(…)` is an error of the line that contains it. */
function nestedError(node: SyntaxNode): ParseError | undefined {
  if (node.type === 'HereDoc' || node.type === 'ArithmeticExpansion') return undefined
  if (node.type === 'CommandExpansion' && !node.text.startsWith('$(')) return undefined
  let error = node.type === 'Script' ? node.errors?.[0] : undefined
  forEachChild(node, (child) => void (error ??= nestedError(child)))
  return error
}

/** Parses the source text of one word. */
export function parseWord(text: string): Word | undefined {
  const command = parseScript(`: ${text.replace(/^#/, '\\#')}`, 'bash').script.commands[0]?.command
  const word = command?.type === 'Command' ? command.args[0] : undefined
  return word?.type === 'Word' ? word : undefined
}

/** Parses text in which only `$`, backquotes and backslashes are special, as in a here-document. */
export function documentParts(text: string): readonly WordPart[] {
  let delimiter = 'END'
  while (text.includes(delimiter)) delimiter += `_${delimiter.length}`
  // The last expansion makes the parser split every body into parts, and marks where the text ends.
  const command = parseScript(`: <<${delimiter}\n${text} $_\n${delimiter}\n`, 'bash').script.commands[0]?.command
  const document = command?.type === 'Command' ? command.redirects[0] : undefined
  const parts = document?.type === 'HereDoc' ? (document.body.parts ?? []) : []
  const last = parts.at(-3)
  if (last?.type !== 'Literal' || parts.at(-2)?.text !== '$_') return parts
  return [...parts.slice(0, -3), { ...last, value: last.value.slice(0, -1) }]
}

/** Returns the statements on the lines before a syntax error, which a real shell runs before it reports the error. */
export function statementsBefore({ text, script }: Parsed, errorAt: number): readonly Statement[] {
  const starts = script.commands
    .map(({ pos }) => pos)
    .filter(
      (pos, index) => index > 0 && pos <= errorAt && text.slice(script.commands[index - 1]!.end, pos).includes('\n'),
    )
  // The parser's error recovery may have split one command into several statements, so try several cut points.
  for (const end of [text.lastIndexOf('\n', errorAt - 1) + 1, ...starts.slice(-16).reverse()]) {
    const head = parseJoined(text.slice(0, end))
    if (!head.errors?.length) return head.commands.filter(({ end }) => end <= errorAt)
  }
  return []
}

/** Whether the input so far is an incomplete command that continues on the next line. */
export function isIncomplete(text: string): boolean {
  // A backslash does not continue a comment, so the probe also decides that case.
  if (text.endsWith('\\\n') && !endsCommand(text)) return true
  const end = text.trimEnd().length
  const { errors = [] } = parseScript(text, 'bash').script
  if (
    errors.some(
      ({ message, pos }) => message.startsWith('unterminated') || (pos >= end && message.startsWith('expected')),
    )
  )
    return true
  return text.includes('<<') && errors.length === 0 && !endsCommand(text)
}

/** Appends `:` as a probe: it parses as a separate command unless a here-document or a continued line takes it. */
function endsCommand(text: string): boolean {
  const { commands, errors } = parse(`${text}:`)
  return !errors?.length && (commands.at(-1)?.pos ?? 0) >= text.length && !/[;&]\s*\\\n$|^\s*\\\n$/.test(text)
}
