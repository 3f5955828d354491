import { parseArgs } from 'node:util'
import { trashLimits, type TrashEntry } from '../../preload/contract/trash.ts'
import { LabUsageError } from '../lab/errors/usage-error.ts'
import { homeFolder } from '../lab/host/paths.ts'
import { droppedMessage, Trash } from '../lab/store/trash.ts'
import { bringBack } from '../lab/trash-kinds.ts'
import { formatTable, sizeCell, timeCell } from './table.ts'

const json = { type: 'boolean' } as const

/** The subcommands of `orrery lab` for Recently deleted. Each returns what to print. */
export const trashCommands: Readonly<Record<string, (args: string[]) => Promise<string> | string>> = {
  deleted(args) {
    const { values } = parseArgs({ args, options: { json, erase: { type: 'string' } } })
    const trash = new Trash(homeFolder())
    if (values.erase !== undefined) return `erased for good: ${trash.erase(values.erase).title}\n`
    const list = trash.list()
    if (values.json) return `${JSON.stringify(list, null, 2)}\n`
    const notes = [
      ...list.entries.flatMap(({ id, problem }) => (problem ? `Entry ${id} cannot be brought back: ${problem}.` : [])),
      ...list.dropped.map(droppedMessage),
    ]
    return table(list.entries) + notes.map((line) => `${line}\n`).join('')
  },

  async 'bring-back'(args) {
    const { values, positionals } = parseArgs({ args, options: { json }, allowPositionals: true })
    if (positionals.length !== 1)
      throw new LabUsageError('usage: orrery lab bring-back ID; "orrery lab deleted" lists the IDs')
    const result = await bringBack(homeFolder(), positionals[0]!)
    return values.json ? `${JSON.stringify(result, null, 2)}\n` : `${result.message}${undoAdvice(result.undo)}\n`
  },
}

function table(entries: readonly TrashEntry[]): string {
  if (entries.length === 0) return `Recently deleted is empty. It keeps deleted work for ${trashLimits.days} days.\n`
  return formatTable(
    ['ID', 'DELETED', 'SIZE', 'WHAT'],
    entries.map(({ id, deletedAt, bytes, title }) => [id, timeCell(deletedAt), sizeCell(bytes), title]),
  )
}

/** Ends the line of a command that made the entry `id`. */
export const undoAdvice = (id: string | undefined): string => (id ? `; to undo: orrery lab bring-back ${id}` : '')

/** Runs a command, and reports the entries that lost their place meanwhile. A running lab may have removed them. */
export async function reportingDrops<T>(run: () => Promise<T>): Promise<T> {
  const trash = new Trash(homeFolder())
  const known = new Set(trash.dropped().map(({ id }) => id))
  try {
    return await run()
  } finally {
    for (const entry of trash.dropped())
      if (!known.has(entry.id)) process.stderr.write(`orrery lab: ${droppedMessage(entry)}\n`)
  }
}
