import type { FieldPath } from '../../../main/explain/objects/field-path.ts'
import { scalarText } from './scalar-text.ts'

export interface YamlField {
  readonly steps: FieldPath
  readonly value: unknown
  /** Its line up to the value: the indentation, dashes and key. */
  readonly start: string
  /** Its value stands on its own line. */
  readonly isLeaf: boolean
  /** A list item that is no leaf has no line, because its dash starts the line of its first field. */
  readonly isItem: boolean
}

/** Every field and list item in the order of the YAML, each before those inside it. */
export function yamlFields(
  root: object,
  keyLengthMax: number,
  isLeftOut: (steps: FieldPath) => boolean = () => false,
): Generator<YamlField> {
  function* visit(parent: object, at: FieldPath, lead: string): Generator<YamlField> {
    const isItem = Array.isArray(parent)
    const indent = ' '.repeat(lead.length)
    let prefix = lead
    for (const [key, value] of Object.entries(parent) as [string, unknown][]) {
      const steps = [...at, isItem ? Number(key) : key]
      if (value === undefined || isLeftOut(steps)) continue
      const start = prefix + (isItem ? '-' : `${scalarText(key, keyLengthMax)}:`)
      prefix = indent
      const isLeaf = typeof value !== 'object' || value === null || Object.keys(value).length === 0
      yield { steps, value, start, isLeaf, isItem }
      if (!isLeaf) yield* visit(value, steps, isItem ? `${start} ` : Array.isArray(value) ? indent : `${indent}  `)
    }
  }
  return visit(root, [], '')
}
