import type { CommandSummary } from '../../../preload/contract/history.ts'

export interface TitlePart {
  readonly words: string
  readonly failed: boolean
}

const partsMax = 2

/** A typed command goes by its program and subcommand. Anything else has a sentence for a title. */
const shortTitle = ({ title, argv }: CommandSummary): string => (argv ? title.split(' ').slice(0, 2).join(' ') : title)

/** Names a typed line briefly, as in `kubectl create; expose`. A command that failed is never among those left out. */
export function lineTitle(line: readonly CommandSummary[]): TitlePart[] {
  // Beside a change or a failure, a command that only looks at the result is no news.
  const notable = line.filter((command) => command.notable)
  const all = (notable.length > 0 ? notable : line).map((command) => ({
    words: shortTitle(command),
    failed: command.failed,
  }))
  const distinct = [...new Map(all.map((part) => [JSON.stringify(part), part])).values()]
  const kept = distinct.toSorted((a, b) => Number(b.failed) - Number(a.failed)).slice(0, partsMax)
  const named = distinct.filter((part) => kept.includes(part))
  const program = `${named[0]?.words.split(' ')[0]} `
  const parts = named.map((part, index) =>
    index > 0 && part.words.startsWith(program) ? { ...part, words: part.words.slice(program.length) } : part,
  )
  return distinct.length > partsMax ? [...parts, { words: '…', failed: false }] : parts
}
