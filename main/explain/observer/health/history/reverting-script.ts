import { sharedEnds } from '../../../../text/shared-ends.ts'
import type { Hunk } from './line-edits.ts'

const wordsOf = (line: string): string[] => line.split(/([\s=:,"'/]+)/).filter(Boolean)

/** Replaces only the words that differ. Undefined if they need escaping, or the line has them earlier too. */
function wordSubstitution(now: string, before: string): string | undefined {
  const [from, to] = [wordsOf(now), wordsOf(before)]
  const { head, tail } = sharedEnds(from, to, Math.min(from.length, to.length) - 1)
  const [old = '', restored = ''] = [from, to].map((words) => words.slice(head, words.length - tail).join(''))
  if (!old || !/^[\w .:/=,@-]+$/.test(old + restored)) return undefined
  if (now.replace(new RegExp(old), restored) !== before) return undefined
  return (old + restored).includes('/') ? `s|${old}|${restored}|` : `s/${old}/${restored}/`
}

const insertAfter = (line: number, text: string): string =>
  line === 0 ? `1s|^|${text}\\n|` : `${line}s|.*|&\\n${text}|`
const replaceLine = (line: number, text: string): string => `${line}s|.*|${text}|`

function revertingCommands({ afterStart, removed, added }: Hunk): string[] {
  const text = removed.map((line) => line.replace(/[\\&|]/g, '\\$&')).join('\\n')
  const [first, last] = [afterStart + 1, afterStart + added.length]
  const deleteFrom = (line: number): string => `${line},${last}d`
  if (added.length === 0) return [insertAfter(afterStart, text)]
  if (removed.length === 0) return [added.length === 1 ? `${first}d` : deleteFrom(first)]
  if (added.length > 1) return [replaceLine(first, text), deleteFrom(first + 1)]
  const words = removed.length === 1 && wordSubstitution(added[0]!, removed[0]!)
  return [words ? `${first}${words}` : replaceLine(first, text)]
}

/** sed's arguments that take hunks back. Its line numbers are those of its input, so they do not shift. */
export const revertingScript = (hunks: readonly Hunk[]): string[] =>
  hunks.flatMap(revertingCommands).flatMap((command) => ['-e', command])
