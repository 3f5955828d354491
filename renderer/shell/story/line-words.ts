import { hasFailed, type LinePart } from '../../../main/explain/story/share/typed-line.ts'
import { joined, prose, type Prose } from '../../../main/text/marked-text.ts'

/** Says which command of a line the caption tells of, and whether another one failed. It is empty for a line that is done. */
export function placeInLine(parts: readonly LinePart[], id: string | undefined): string {
  if (parts.every(({ state }) => state === 'done')) return ''
  const index = parts.findIndex(({ command }) => command.id === id)
  const failed = parts.findIndex(hasFailed)
  const other = failed >= 0 && parts[index] && !hasFailed(parts[index]) ? ` (command ${failed + 1} failed)` : ''
  return `Command ${index + 1} of ${parts.length}${other}: `
}

/** Lists the results of a line that is done, if it has several. */
export function lineResults(parts: readonly LinePart[]): Prose | undefined {
  const titles = new Set(parts.flatMap(({ title }) => title ?? []))
  const isDone = parts.every(({ state }) => state === 'done')
  return isDone && titles.size > 1
    ? joined(
        [...titles].map((title) => prose`${title}.`),
        ' ',
      )
    : undefined
}
