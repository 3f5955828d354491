import { diffArrays } from 'diff'
import type { FieldChange } from '../../../../../preload/contract/finding.ts'
import { fileFields, isSecret, type FileField } from '../facts/file-fields.ts'

/** Adjacent lines that differ. The starts count from 0. */
export interface Hunk {
  readonly beforeStart: number
  readonly afterStart: number
  readonly removed: string[]
  readonly added: string[]
}

const valueMax = 200
const linesOf = (text: string): string[] => (text === '' ? [] : text.replace(/\n$/, '').split('\n'))

export function hunksOf(before: string, after: string): Hunk[] {
  const [old, next] = [linesOf(before), linesOf(after)]
  const parts = diffArrays(old, next, { maxEditLength: 400 })
  if (!parts) return [{ beforeStart: 0, afterStart: 0, removed: old, added: next }]
  const hunks: Hunk[] = []
  let [beforeStart, afterStart] = [0, 0]
  let open: Hunk | undefined
  for (const { added, removed, value } of parts) {
    if (!added && !removed) open = undefined
    else {
      if (!open) hunks.push((open = { beforeStart, afterStart, removed: [], added: [] }))
      open[added ? 'added' : 'removed'].push(...value)
    }
    if (!added) beforeStart += value.length
    if (!removed) afterStart += value.length
  }
  return hunks.flatMap((hunk) => splitByField(hunk, before, after))
}

/** Two edits on adjacent lines are two hunks, so that one can be undone alone. */
function splitByField(hunk: Hunk, before: string, after: string): Hunk[] {
  const { beforeStart, afterStart, removed, added } = hunk
  if (removed.length !== added.length || removed.length < 2) return [hunk]
  const pairs = removed.map((line, at) => ({
    beforeStart: beforeStart + at,
    afterStart: afterStart + at,
    removed: [line],
    added: [added[at] ?? ''],
  }))
  return pairs.every((pair) => changesOf(pair, before, after).length === 1) ? pairs : [hunk]
}

function fieldsOn(text: string, start: number, lines: readonly string[]): FileField[] {
  return lines.flatMap((written, at) => {
    const line = start + at + 1
    const fields = fileFields(text).filter((field) => field.line === line)
    const isBlank = /^\s*(?:#|$)/.test(written)
    return fields.length > 0 || isBlank ? fields : { name: `line ${line}`, value: written.trim(), line }
  })
}

/** The flags and fields that a hunk changes. Comments and blank lines are none. */
export function changesOf(hunk: Hunk, before: string, after: string): FieldChange[] {
  const [old, next] = [fieldsOn(before, hunk.beforeStart, hunk.removed), fieldsOn(after, hunk.afterStart, hunk.added)]
  const valueOf = (fields: readonly FileField[], path: string): string | undefined =>
    fields.findLast(({ name }) => name === path)?.value
  const changes = [...new Set([...old, ...next].map(({ name }) => name))]
    .map((path) => ({ path, before: valueOf(old, path), after: valueOf(next, path) }))
    .filter((change) => change.before !== change.after)
  if (changes.length > 0 || old.length === 0) return changes
  // Only the indentation or the punctuation differs.
  return [{ path: `line ${hunk.afterStart + 1}`, before: hunk.removed.join('\n'), after: hunk.added.join('\n') }]
}

/** Without keys and long values. `text` is the file, which may be a key as a whole. */
export function shown({ path, before, after }: FieldChange, text: string): FieldChange {
  const isHidden = text.includes('PRIVATE KEY') || isSecret(`${path}: ${before} ${after}`)
  const short = (value: string): string => {
    if (isHidden) return '(hidden)'
    return value.length > valueMax ? `${value.slice(0, valueMax)}…` : value
  }
  return {
    path,
    ...(before !== undefined && { before: short(before) }),
    ...(after !== undefined && { after: short(after) }),
  }
}

const wordsOf = (line: string): string[] => line.split(/([\s=:,"'/]+)/).filter(Boolean)

/** Replaces only the words that differ. Undefined if they need escaping, or the line has them earlier too. */
function wordSubstitution(now: string, before: string): string | undefined {
  const [from, to] = [wordsOf(now), wordsOf(before)]
  const shared = Math.min(from.length, to.length) - 1
  let [head, tail] = [0, 0]
  while (head < shared && from[head] === to[head]) head++
  while (head + tail < shared && from.at(-1 - tail) === to.at(-1 - tail)) tail++
  const [old = '', restored = ''] = [from, to].map((words) => words.slice(head, words.length - tail).join(''))
  if (!old || !/^[\w .:/=,@-]+$/.test(old + restored)) return undefined
  if (now.replace(new RegExp(old), restored) !== before) return undefined
  return (old + restored).includes('/') ? `s|${old}|${restored}|` : `s/${old}/${restored}/`
}

/** sed's arguments that take hunks back. Its line numbers are those of its input, so they do not shift. */
export function revertingScript(hunks: readonly Hunk[]): string[] {
  return hunks
    .flatMap(({ afterStart, removed, added }) => {
      const text = removed.map((line) => line.replace(/[\\&|]/g, '\\$&')).join('\\n')
      if (added.length === 0) return afterStart === 0 ? `1s|^|${text}\\n|` : `${afterStart}s|.*|&\\n${text}|`
      const [first, last] = [afterStart + 1, afterStart + added.length]
      if (removed.length === 0) return first === last ? `${first}d` : `${first},${last}d`
      const words = added.length === 1 && removed.length === 1 && wordSubstitution(added[0]!, removed[0]!)
      if (words) return `${first}${words}`
      return [`${first}s|.*|${text}|`, ...(last > first ? [`${first + 1},${last}d`] : [])]
    })
    .flatMap((command) => ['-e', command])
}
