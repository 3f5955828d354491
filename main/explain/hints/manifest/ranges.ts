/** Finds where a document's keys, values and lines are in the whole text. Every range lies in one line. */
import type { ManifestFix, TextRange } from '../../../../preload/contract/manifest-check.ts'
import { isPlainString } from '../../../api/machinery/codec/yaml-scalar.ts'
import type { YamlNode } from '../../../api/machinery/codec/yaml-tree.ts'
import { prose } from '../../../text/marked-text.ts'
import { code } from '../base/advice.ts'
import { entryNear, isJson, type Document, type DocumentEntry } from './document.ts'

const lineStarts = new WeakMap<readonly string[], number[]>()

export function lineStart({ lines, start }: Document, line: number): number {
  let starts = lineStarts.get(lines)
  if (!starts) {
    lineStarts.set(lines, (starts = [0]))
    for (const each of lines) starts.push(starts.at(-1)! + each.length + 1)
  }
  return start + (starts[line] ?? 0)
}

/** Covers a line without its indentation. */
export function lineRange(document: Document, line: number): TextRange {
  const text = document.lines[line] ?? ''
  const from = lineStart(document, line)
  return { from: from + Math.max(0, text.search(/\S/)), to: from + (text.trimEnd() || text).length }
}

/** Covers a node's first line. */
export function nodeRange(document: Document, node: YamlNode): TextRange {
  const { text, start } = document
  if (node.from < 0) return lineRange(document, Math.min(node.line, document.lines.length - 1))
  const written = text.slice(node.from, node.to < 0 ? undefined : node.to)
  const end = written.indexOf('\n')
  const from = start + node.from
  return { from, to: from + (end < 0 ? written : written.slice(0, end)).trimEnd().length }
}

/** For a list item, covers its first key or its value. */
export function keyRange(document: Document, { keyNode, node }: DocumentEntry): TextRange {
  return nodeRange(document, keyNode ?? (node.kind === 'mapping' ? node.children[0] : undefined) ?? node)
}

/** Covers the key instead if the value is omitted, or is a collection that starts on another line. */
export function valueRange(document: Document, entry: DocumentEntry): TextRange {
  const { node, keyNode } = entry
  const isBeside = node.to >= 0 || (node.from >= 0 && node.line === keyNode?.line && node.children.length === 0)
  return isBeside ? nodeRange(document, node) : keyRange(document, entry)
}

function entryAt(document: Document, field: string): DocumentEntry | undefined {
  const entry = entryNear(document, field)
  const steps = (path: string): string => path.replaceAll('[', '.').replaceAll(']', '')
  return entry && steps(entry.path) === steps(field) ? entry : undefined
}

/** Finds a field's value, or else the key of its nearest ancestor, or else the object's `kind`. */
export function rangeOf(document: Document, field: string): TextRange {
  const own = entryAt(document, field)
  if (own) return valueRange(document, own)
  const near = entryNear(document, field) ?? entryNear(document, 'kind') ?? document.entries[0]
  return near ? keyRange(document, near) : lineRange(document, 0)
}

/** Writes a value in place of a scalar. A string keeps the scalar's quotes, and gets quotes if it needs them. */
export function scalarFix(
  document: Document,
  node: YamlNode,
  value: string | number | boolean,
  title = prose`Change to ${code(String(value))}`,
): ManifestFix | undefined {
  const written = document.text.slice(node.from, node.to).trimEnd()
  if (node.to < 0 || node.kind === 'alias' || node.tag !== '' || /^[|>]|\n/.test(written)) return undefined
  let insert = JSON.stringify(value)
  if (typeof value === 'string' && written.startsWith("'") && !value.includes('\n'))
    insert = `'${value.replaceAll("'", "''")}'`
  else if (typeof value === 'string' && node.kind === 'plain' && /^\w[\w./-]*(?::[\w./-]+)*$/.test(value))
    insert = isPlainString(value) && !isJson(document) ? value : insert
  return { title, edits: [{ ...nodeRange(document, node), insert }] }
}

/** Replaces a field's value. Returns undefined unless the document has it as a scalar on one line. */
export function valueFix(document: Document, field: string, value: string | number | boolean): ManifestFix | undefined {
  const entry = entryAt(document, field)
  return entry && scalarFix(document, entry.node, value)
}
