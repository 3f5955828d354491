import type { CommandSummary } from '../../../preload/contract/history.ts'

export interface TitlePart {
  readonly words: string
  readonly failed: boolean
}

const partsMax = 2

/** A command goes by its program and first subcommand. The program is left out if it has just been named. */
function shortTitle({ title, invocation }: CommandSummary, namedProgram?: string): string {
  if (!invocation) return title
  const [subcommand] = invocation.subcommands
  if (subcommand === undefined) return invocation.program
  return invocation.program === namedProgram ? subcommand : `${invocation.program} ${subcommand}`
}

/** Names a typed line briefly, as in `kubectl create; expose`. A command that failed is never among those left out. */
export function lineTitle(line: readonly CommandSummary[]): TitlePart[] {
  // Beside a change or a failure, a command that only looks at the result is no news.
  const notable = line.filter((command) => command.notable)
  const all = notable.length > 0 ? notable : line
  const distinct = [...new Map(all.map((command) => [`${shortTitle(command)} ${command.failed}`, command])).values()]
  const kept = distinct.toSorted((a, b) => Number(b.failed) - Number(a.failed)).slice(0, partsMax)
  const named = distinct.filter((command) => kept.includes(command))
  const parts = named.map((command, index) => ({
    words: shortTitle(command, named[index - 1]?.invocation?.program),
    failed: command.failed,
  }))
  return distinct.length > partsMax ? [...parts, { words: '…', failed: false }] : parts
}
