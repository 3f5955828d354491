import { diffArrays } from 'diff'
import type { FieldChange } from '../../../../../preload/contract/finding.ts'
import { fileFields, type FileField } from '../facts/file-fields.ts'

/** Adjacent lines that differ. The starts count from 0. */
export interface Hunk {
  readonly beforeStart: number
  readonly afterStart: number
  readonly removed: string[]
  readonly added: string[]
}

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
