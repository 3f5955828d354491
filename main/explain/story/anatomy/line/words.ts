/** Works out a command's words as far as that is possible without running anything. */
import { forEachChild, type Assignment, type SyntaxNode, type Word } from 'unbash'
import { parseJoined } from '../../../../programs/shell/syntax/joined-substitutions.ts'

/** What the names on a line mean to its shell. */
export interface ShellNames {
  alias(name: string): string | undefined
  /** Undefined if it is not set, and null if its value is known only when the line runs. */
  variable(name: string): string | null | undefined
  isFunction(name: string): boolean
  /** The simulated program that a command runs. Undefined if there is no such command, and null for any other file. */
  program(name: string): string | null | undefined
}

export interface LineWord {
  /** Without quotes. An expansion stands as it was typed. */
  readonly value: string
  readonly start: number
  readonly end: number
  /** The alias or variable that it comes from. */
  readonly origin?: string
  /** Its value is known only when the line runs. */
  readonly isOpen: boolean
  /** What the shell does to it. */
  readonly notes: readonly string[]
}

const variableIn = (text: string): string | undefined => /^\$\{?([A-Za-z_]\w*)\}?$/.exec(text)?.[1]

function noteOf(node: SyntaxNode, names: ShellNames): string | undefined {
  switch (node.type) {
    case 'SimpleExpansion':
    case 'ParameterExpansion': {
      const name = variableIn(node.text)
      const isUnset = name !== undefined && names.variable(name) === undefined
      return isUnset ? `${node.text} is not set, so it is empty` : `The shell puts in the value of ${node.text}`
    }
    case 'CommandExpansion':
      return 'The shell runs the inner command first, and puts in its output'
    case 'ProcessSubstitution':
      return 'The shell runs the inner command, and puts in the name of a pipe to it'
    case 'ArithmeticExpansion':
      return 'The shell calculates it'
    case 'BraceExpansion':
      return 'The shell makes one word for each item in the braces'
    case 'Glob':
    case 'ExtendedGlob':
      return 'The shell puts in the names of the files that match, if there are any'
    default:
      return undefined
  }
}

export function lineWord(word: Word | Assignment, names: ShellNames): LineWord {
  const notes = new Set<string>()
  const visit = (node: SyntaxNode): void => {
    const note = noteOf(node, names)
    if (note) notes.add(note)
    else forEachChild(node, visit)
  }
  visit(word)
  if (/![!$\w-]/.test(word.text.replace(/'[^']*'|\\.|\$\{?!/g, '')))
    notes.add('The shell replaces ! and what follows with text from an earlier command')
  const value =
    word.type === 'Word' ? word.value : `${word.name}=${word.value.type === 'Word' ? word.value.value : '…'}`
  return { value, start: word.pos, end: word.end, isOpen: notes.size > 0, notes: [...notes] }
}

const from = ({ start, end }: LineWord, origin: string, value: string): LineWord => ({
  value,
  start,
  end,
  origin,
  isOpen: false,
  notes: [],
})

/** Reads an argument. A variable that holds flags, such as `$do`, becomes those flags. Other values are never shown. */
export function argumentWords(word: Word | Assignment, names: ShellNames): LineWord[] {
  const typed = lineWord(word, names)
  const name = variableIn(word.text)
  const value = name === undefined ? undefined : names.variable(name)
  if (!value || !/^\s*--?[a-z]/i.test(value)) return [typed]
  return (value.match(/\S+/g) ?? []).map((each) => from(typed, word.text, each))
}

/** The words of an alias, or undefined if it is more than one plain command. */
export function aliasWords(alias: LineWord, text: string, names: ShellNames): LineWord[] | undefined {
  const { commands, errors } = parseJoined(text)
  const [statement, other] = commands
  const command = statement?.command
  if (errors?.length || other || statement?.background || command?.type !== 'Command') return undefined
  if (!command.name || command.prefix.length > 0 || command.redirects.length > 0) return undefined
  const words = [command.name, ...command.args].map((word) => lineWord(word, names))
  return words.some(({ isOpen }) => isOpen) ? undefined : words.map(({ value }) => from(alias, alias.value, value))
}
