/** Moves an unknown field to its place: under a key that is missing above it, or out to an ancestor. */
import type { ManifestFix, TextEdit } from '../../../../preload/contract/manifest-check.ts'
import { prose } from '../../../text/marked-text.ts'
import { code, only } from '../base/advice.ts'
import { accepts, isCollection, isJson, objectsIn, valueOf } from './document.ts'
import type { Document, DocumentEntry, SchemaViolation } from './document.ts'
import { isItem } from './excerpt.ts'
import { indentOf, isContent } from './outline.ts'
import { keyRange, lineStart } from './ranges.ts'
import { RepairedDocument } from './repairs.ts'
import { fixTo, problemsIn, withLines } from './trial.ts'

export type UnknownField = SchemaViolation & { readonly type: 'unknown-field' }

/** An object with more fields has too many to list, and is too likely to have a map by chance. */
export const fewFieldsMax = 8

/** Finds the field beside an unknown one that would take it: an object that has it, or else a small object's only map. */
export function holderOf({ key, node, within }: UnknownField): string | undefined {
  const fields = [...within.fields].map(([name, shapeOf]) => ({ name, shape: shapeOf() }))
  const owners = fields.filter(({ shape }) => {
    const item = shape.is === 'list' ? shape.items : shape
    return item.is === 'object' && item.fields.has(key)
  })
  if (owners.length > 0) return only(owners)?.shape.is === 'object' ? owners[0]?.name : undefined
  const map = fields.length <= fewFieldsMax ? only(fields.filter(({ shape }) => shape.is === 'map')) : undefined
  const value = isCollection(node) ? null : valueOf(node)
  return map?.shape.is === 'map' && value !== null && accepts(map.shape.values, value) ? map.name : undefined
}

/** Finds the first line after the value of a key that starts in `column`. */
function blockEnd(lines: readonly string[], line: number, column: number): number {
  const end = lines.findIndex(
    (text, at) => at > line && isContent(text) && indentOf(text) < column + (isItem(text) ? 0 : 1),
  )
  return end < 0 ? lines.length : end
}

const columnOf = (document: Document, entry: DocumentEntry): number =>
  keyRange(document, entry).from - lineStart(document, entry.line)

function nestingEdits(document: Document, first: DocumentEntry, last: DocumentEntry, holder: string): TextEdit[] {
  const { lines, start } = document
  const insertion = (from: number, insert: string): TextEdit => ({ from, to: from, insert })
  const { from } = keyRange(document, first)
  const column = columnOf(document, first)
  if (isJson(document) || /[^ -]/.test(lines[first.line]?.slice(0, column) ?? '')) {
    const opening = `${isJson(document) ? JSON.stringify(holder) : holder}: {`
    return last.node.to < 0 ? [] : [insertion(from, opening), insertion(start + last.node.to, '}')]
  }
  const edits = [insertion(from, `${holder}:\n${' '.repeat(column + 2)}`)]
  const end = blockEnd(lines, last.line, column)
  for (let line = first.line + 1; line < end; line++) {
    const text = lines[line]!
    if (text.trim() !== '' && indentOf(text) >= column) edits.push(insertion(lineStart(document, line), '  '))
  }
  return edits
}

/** Puts a field under a new key, with its siblings that belong there too. They must follow each other. */
export function nestingFix(document: Document, { parent }: UnknownField, holder: string): ManifestFix | undefined {
  const siblings = document.entries.filter((entry) => entry.parent === parent)
  const moved = document.problems.filter(
    (each) => each.parent === parent && each.type === 'unknown-field' && holderOf(each) === holder,
  )
  const [first, last] = [moved[0], moved.at(-1)]
  if (!first || !last || siblings.some(({ key }) => key === holder)) return undefined
  const indexOf = ({ keyNode }: DocumentEntry): number => siblings.findIndex((each) => each.keyNode === keyNode)
  if (indexOf(last) - indexOf(first) !== moved.length - 1) return undefined
  const edits = nestingEdits(document, first, last, holder)
  // Aliases and merges can put a key's text elsewhere, so only a trial shows that the edits work.
  const trial = new RepairedDocument(document)
  trial.repair(edits)
  const isLeft = problemsIn(trial.current).some(({ path }) => path === first.path)
  if (trial.current.errorLine !== undefined || isLeft) return undefined
  return { title: prose`Put ${moved.length > 1 ? 'them' : 'it'} under ${code(holder)}`, edits }
}

/** Moves a block left to its `home` in an ancestor. The search for layout rejects that if the block has mistakes of its own. */
export function outdentFix(document: Document, problem: UnknownField, home: string): ManifestFix | undefined {
  const { lines, entries } = document
  const { line, key } = problem
  const parent = home.slice(0, -key.length - 1)
  const sibling = entries.find((entry) => entry.parent === parent)
  if (!sibling || isJson(document) || entries.some(({ path }) => path === home)) return undefined
  const [column, wanted] = [columnOf(document, problem), columnOf(document, sibling)]
  if (wanted >= column || indentOf(lines[line] ?? '') !== column) return undefined
  const end = blockEnd(lines, line, column)
  const isMoved = (at: number): boolean => at >= line && at < end
  const moved = lines.map((text, at) => (isMoved(at) ? text.slice(Math.min(indentOf(text), column - wanted)) : text))
  const after = objectsIn(withLines(document, moved)).flatMap((object) => object.entries)
  const places = new Set(after.map((entry) => `${entry.line} ${entry.path}`))
  const isRestKept = entries.every((entry) => isMoved(entry.line) || places.has(`${entry.line} ${entry.path}`))
  return isRestKept && places.has(`${line} ${home}`)
    ? fixTo(document, moved, prose`Move it to ${code(home)}`)
    : undefined
}
