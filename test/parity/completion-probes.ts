/** The places at which a learner could press Tab in the kubectl and Helm lines of lessons' solutions and cards' answers. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'yaml'
import { read, takesValue, type CommandNode, type Reading } from '../../main/api/machinery/flags/reading.ts'
import { commandsIn } from '../../main/explain/hints/base/typed-line.ts'

const resources = join(import.meta.dirname, '../../resources')

function textsIn(folder: string, pattern: RegExp): string[] {
  const paths = readdirSync(join(resources, folder), { recursive: true, encoding: 'utf8' }).sort()
  return paths.filter((path) => pattern.test(path)).map((path) => readFileSync(join(resources, folder, path), 'utf8'))
}

/** Every command of a tool, as its words. */
export function taughtLines(tool: string): string[][] {
  const answers = textsIn('cards', /[/\\].*\.yaml$/).map((text) =>
    String((parse(text) as { answer?: string }).answer ?? '').replace(/<([\w-]+)>/g, '$1'),
  )
  return [...textsIn('lessons', /solution\.sh$/), ...answers]
    .flatMap((script) => commandsIn(script).map(({ words }) => words.map(({ value }) => value)))
    .map((words) => words.slice(words[0] === 'sudo' ? 1 : 0))
    .filter(([name]) => name === tool || (name === 'k' && tool === 'kubectl'))
}

/** The lines' objects exist only in their lessons, so every name becomes that of the test's objects. */
export interface Cast {
  readonly namespace: string
  readonly name: string
  /** Arguments that stay as they are, such as types. */
  isKept(word: string): boolean
}

/** These would choose another cluster or user than the test's. */
const connectionFlags = /^(?:kube.*|server|context|cluster|user|token|as|as-.*|client-.*|certificate-authority|repo)$/

/** A line with the cast's names, in groups of words: a command, an argument, or a flag and its value. */
function recast(reading: Reading, cast: Cast): { words: string[]; flag?: string; isArgument?: boolean }[] {
  const { path, args, flags, argv, end, root } = reading
  const operand = (text: string): string => {
    const [type = '', name] = text.split('/')
    if (cast.isKept(text) || /[=:]|^[./]/.test(text)) return text
    return name !== undefined && cast.isKept(type) ? `${type}/${cast.name}` : cast.name
  }
  const groups = [
    ...path.map(({ index, text }) => ({ index, words: [text] })),
    ...args.map(({ index, text }) => ({ index, words: [operand(text)], isArgument: true })),
    ...flags.flatMap(({ index, length, flag, value }) => {
      if (!flag || (root.flags.includes(flag) && connectionFlags.test(flag.name)) || flag.name === 'repo') return []
      const typed = flag.type === 'int' ? '1' : flag.type === 'duration' ? '1s' : undefined
      const own = flag.name === 'namespace' ? cast.namespace : typed
      const words = own && value ? [`--${flag.name}`, own] : argv.slice(index, index + length)
      return { index, words, flag: flag.name }
    }),
    ...(end < argv.length ? [{ index: end, words: ['--'] }] : []),
  ]
  return groups.sort((a, b) => a.index - b.index)
}

/**
 * The words to complete, before each word of each line and at its end. One probe stands for all that have the same
 * command, arguments and kind of word, unless it is the first after a flag of that command.
 */
export function probesOf(tree: CommandNode, lines: readonly string[][], cast: Cast): { all: number; kept: string[][] } {
  const seen = new Set<string>()
  const kept: string[][] = []
  let all = 0
  for (const line of lines) {
    const reading = read(tree, line)
    const before: string[] = []
    const [place, flags]: [string[], string[]] = [[], []]
    const probe = (...last: string[]): void => {
      all++
      const { name } = read(tree, [tree.name, ...before])
      const keys = [`${last[0]?.startsWith('-') ? name : place.join(' ')}|${last.join(' ')}`]
      if (last.length === 1) keys.push(...flags.map((flag) => `${name}|${last[0] === '-'}|${flag}`))
      if (last.length === 1 && last[0] !== '-' && flags.includes('namespace')) keys.push(`${keys[0]}|namespace`)
      if (keys.every((key) => seen.has(key))) return
      for (const key of keys) seen.add(key)
      kept.push([...before, ...last])
    }
    for (const { words, flag, isArgument } of recast(reading, cast)) {
      const [word = ''] = words
      const declared = reading.declared.find(({ name }) => name === flag)
      probe(flag ? '-' : '')
      if (declared && (takesValue(declared) || word.includes('=')))
        probe(...(words.length === 2 ? [word, ''] : [`--${flag}=`]))
      if (isArgument && /^[\w.]+\//.test(word)) probe(word.slice(0, word.indexOf('/') + 1))
      before.push(...words)
      if (flag) flags.push(flag)
      else place.push(/[=:]|^[./]/.test(word) ? 'text' : word)
    }
    probe('')
  }
  return { all, kept }
}

/** Flags whose values complete differently from command to command. */
const varying = ['output', 'container', 'subresource', 'filename', 'clusterrole', 'version', 'revision']

/** For each command, its first two arguments, and the value of each flag that has not come up yet. */
export function sweepOf(tree: CommandNode, { namespace, name }: Cast, type: string): { all: number; kept: string[][] } {
  const seen = new Set<string>()
  const below = (command: CommandNode, path: readonly string[]): string[][] => {
    const flags = command.flags.filter(
      (flag) => flag.type !== 'bool' && (varying.includes(flag.name) || !seen.has(flag.name)),
    )
    for (const flag of flags) seen.add(flag.name)
    const start = [...path, '--namespace', namespace]
    return [
      [...start, ''],
      ...(command.subcommands.length > 0
        ? []
        : [
            [...start, name, ''],
            [...start, type, name, ''],
          ]),
      ...flags.map((flag) => [...start, ...(path.length > 0 ? [name] : []), `--${flag.name}=`]),
      ...command.subcommands.filter(({ hidden }) => !hidden).flatMap((next) => below(next, [...path, next.name])),
    ]
  }
  const kept = below(tree, [])
  return { all: kept.length, kept }
}
