import { isObject } from '../../../api/machinery/json-value.ts'
import type { JsonPatchOperation } from '../../../api/machinery/json-patch.ts'
import { byIndex, changesBetween, type FieldDifference, type Pairing } from '../../../api/machinery/object-changes.ts'
import { reversePatch } from '../../objects/change-commands.ts'
import { fieldAt, type FieldPath } from '../../objects/field-path.ts'
import { holdsJobLabels, isGenerated, jobUidLabels } from './generated-fields.ts'

export type Edit = FieldDifference

/** A Job that is created again gets another UID. */
const isBookkeeping = (path: FieldPath): boolean =>
  isGenerated(path) || (jobUidLabels.includes(String(path.at(-1))) && holdsJobLabels(path.slice(0, -1)))

/** For values inside an object, where no field is bookkeeping. */
export const isSame = (a: unknown, b: unknown): boolean => editsBetween(a, b, ['value']).length === 0

export const isOfTemplate = ({ path }: Edit): boolean => path[0] === 'spec' && path[1] === 'template'

export function editsBetween(before: unknown, after: unknown, path: FieldPath = []): Edit[] {
  return changesBetween(before, after, { pairing: forPatch, isIgnored: isBookkeeping }, path)
}

/** Lists of different lengths are compared whole, unless one item came or went. */
const forPatch: Pairing = (before, after, path) => {
  if (!Array.isArray(before) || !Array.isArray(after) || before.length === after.length)
    return byIndex(before, after, path)
  const isShorter = after.length < before.length
  const [long, short] = isShorter ? [before, after] : [after, before]
  let index = 0
  while (index < short.length && isSame(long[index], short[index])) index++
  if (!isSame(long.toSpliced(index, 1), short) || long.length > short.length + 1) return undefined
  return [isShorter ? [index, long[index], undefined] : [index, undefined, long[index]]]
}

/** The JSON patch that takes the edits back. Undefined if one of their fields has changed again. */
export function reversalOf(edits: readonly Edit[], current: object): JsonPatchOperation[] | undefined {
  const isIntact = ({ path, before, after }: Edit): boolean => {
    if (after !== undefined) return isSame(fieldAt(current, path), after)
    const [parent, key] = [fieldAt(current, path.slice(0, -1)), path.at(-1)]
    if (Array.isArray(parent)) return !(Number(key) > parent.length || parent.some((item) => isSame(item, before)))
    if (isObject(parent)) return (fieldAt(current, path) ?? undefined) === undefined
    return typeof key !== 'number' && isObject(fieldAt(current, path.slice(0, -2)))
  }
  return edits.every(isIntact) ? reversePatch(edits, current) : undefined
}
