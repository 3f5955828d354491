/** The parts of cobra's `__complete` protocol that are the same for every program. */
import type { Flag } from '../../../api/machinery/flags/flag.ts'
import type { FlagValues } from '../../../api/machinery/flags/values.ts'
import type { Streams } from '../../streams.ts'

/** cobra's ShellCompDirective bit flags, which control how the shell treats the candidates. */
export const directives = { default: 0, error: 1, noSpace: 2, noFiles: 4, fileEndings: 8 } as const

export interface Completion {
  /** Each candidate may be followed by a tab and a description. */
  readonly candidates: readonly string[]
  readonly directive: number
}

const directiveNames: Readonly<Record<number, string>> = {
  [directives.error]: 'ShellCompDirectiveError',
  [directives.noSpace]: 'ShellCompDirectiveNoSpace',
  [directives.noFiles]: 'ShellCompDirectiveNoFileComp',
  [directives.fileEndings]: 'ShellCompDirectiveFilterFileExt',
}

export function printCompletion(streams: Streams, { candidates, directive }: Completion, described: boolean): void {
  for (const candidate of candidates) streams.out(`${described ? candidate : candidate.split('\t')[0]!}\n`)
  const names = Object.entries(directiveNames)
    .filter(([bit]) => (directive & Number(bit)) !== 0)
    .map(([, text]) => text)
  streams.out(`:${directive}\n`)
  streams.err(`Completion ended with directive: ${names.join(', ') || 'ShellCompDirectiveDefault'}\n`)
}

/** Returns the flag if the last argument is a flag that takes a value. */
export function afterFlag(flags: readonly Flag[], words: readonly string[]): Flag | undefined {
  const last = words.at(-1) ?? ''
  if (!last.startsWith('-') || last.includes('=')) return undefined
  const flag = last.startsWith('--')
    ? flags.find(({ name }) => `--${name}` === last)
    : flags.find(({ short }) => short !== undefined && last.endsWith(short))
  return flag && flag.type !== 'bool' && flag.bare === undefined ? flag : undefined
}

/** Returns the flag whose value is being completed, as `--flag=PART` or `--flag PART`. */
export function valueFlag(
  flags: readonly Flag[],
  rest: readonly string[],
  word: string,
): { flag: Flag; part: string; separate: boolean } | undefined {
  const before = afterFlag(flags, rest)
  if (before) return { flag: before, part: word, separate: true }
  const match = /^--([\w-]+)=(.*)$/s.exec(word)
  const flag = match && flags.find(({ name }) => name === match[1])
  return flag && match ? { flag, part: match[2]!, separate: false } : undefined
}

/** Completes flag names, global flags first. Flags that were already given are omitted unless they are repeatable. */
export function flagNames(
  command: string,
  globalFlags: readonly Flag[],
  own: readonly Flag[],
  values: FlagValues,
  word: string,
): string[] {
  const help: Flag = { name: 'help', short: 'h', type: 'bool', help: `help for ${command}` }
  const named = (a: Flag, b: Flag): number => (a.name < b.name ? -1 : 1)
  const all = [
    ...globalFlags.filter((flag) => !own.some(({ name }) => name === flag.name)).sort(named),
    ...[...own, help].sort(named),
  ]
  return all
    .filter((flag) => !flag.hidden && (flag.name === 'help' || isOpen(flag, values)))
    .flatMap((flag) => spellings(flag, word))
}

/** Whether a flag can still be given. */
export const isOpen = ({ name, type }: Flag, values: FlagValues): boolean =>
  type === 'list' || type === 'array' || type === 'pairs' || !values.changed(name)

/** The candidates for one flag. */
export function spellings({ name, short, help }: Flag, word: string): string[] {
  return [`--${name}`, ...(short ? [`-${short}`] : [])]
    .filter((each) => each.startsWith(word))
    .map((each) => `${each}\t${help}`)
}
