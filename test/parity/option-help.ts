import { spawnSync } from 'node:child_process'
import { matchOption, namesOf, type OptionTable } from '../../main/programs/lib/option-table.ts'

/** What an installed tool prints, on either stream. Undefined if it is not installed. */
export function helpOf(command: string, ...words: string[]): string | undefined {
  const env = { PATH: `${process.env.PATH}:/usr/sbin:/sbin`, LC_ALL: 'C' }
  const result = spawnSync(command, words.length > 0 ? words : ['--help'], { encoding: 'utf8', input: '', env })
  return result.error ? undefined : result.stdout + result.stderr
}

/** `unknown`: the help shows no value, which some tools omit, or shows it only after another name of the option. */
export type HelpArity = 'required' | 'optional' | 'none' | 'unknown'

/** The options that start the lines of a help text, as in `  -n, --lines=NUM  print…`. */
export function optionsInHelp(help: string): Map<string, HelpArity> {
  const found = new Map<string, HelpArity>()
  const name =
    /^(--?[A-Za-z0-9#?][\w.-]*)(\[[= ]?[^\]]*\]|=\S+?(?=,? |$)| (?:<[^>]*>|\[[^\]]*\]\S*|[A-Z][^\s,a-z]*(?=,| {2}|\t|$)))?/
  for (const line of help.split('\n')) {
    if (!/^(?: {1,8}|\t)-/.test(line)) continue
    let rest = line.trim()
    for (let match = name.exec(rest); match; match = name.exec(rest)) {
      const value = match[2]
      rest = rest.slice(match[0].length)
      const separator = /^(?:, ?| \| |\|| +)(?=-)/.exec(rest)?.[0]
      const isLast = separator === undefined && /^(?: {2}|\t|$)/.test(rest)
      if (value?.startsWith('[')) found.set(match[1]!, 'optional')
      else if (value && !value.startsWith(' [')) found.set(match[1]!, 'required')
      else if (!found.has(match[1]!)) found.set(match[1]!, isLast && !value ? 'none' : 'unknown')
      if (separator === undefined) break
      rest = rest.slice(separator.length)
    }
  }
  return found
}

/**
 * Compares a table with a help text, and returns a line for each name that the table lacks or gives another arity.
 * Tools have undocumented options, so names that only the table has are reported only with `complete`.
 */
export function differencesFromHelp(
  table: OptionTable,
  help: string,
  { ignore = [], complete = false }: { readonly ignore?: readonly string[]; readonly complete?: boolean } = {},
): string[] {
  const differences: string[] = []
  for (const [name, arity] of optionsInHelp(help)) {
    if (ignore.includes(name)) continue
    const option = matchOption(table, name).find((each) => each.name === name || table.syntax === 'words')
    const ours = option?.values === 0 ? 'none' : option?.values === 'optional' ? 'optional' : 'required'
    // Help often leaves out an optional value, or shows it as required.
    if (!option) differences.push(`${name} is missing`)
    else if (arity !== 'unknown' && arity !== ours && ours !== 'optional')
      differences.push(`${name}: its value is ${arity} in the help, and ${ours} in the table`)
  }
  if (complete)
    for (const name of namesOf(table).keys())
      if (!ignore.includes(name) && !help.includes(name)) differences.push(`${name} is not in the help`)
  return differences
}
