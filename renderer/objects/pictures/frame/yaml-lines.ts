import { pathText } from '../../../../main/explain/objects/field-path.ts'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { lastApplied } from '../../editor/manifest.ts'
import { scalarText } from '../../parts/scalar-text.ts'
import { yamlFields } from '../../parts/yaml-fields.ts'

export interface YamlLine {
  readonly text: string
  readonly path: string
}

/** Further lines are not shown. */
export const yamlLinesMax = 1_500
export const valueLengthMax = 120
const bookkeeping = new Set([
  ...['managedFields', 'resourceVersion', 'uid', 'generation'].map((key) => `metadata.${key}`),
  pathText(['metadata', 'annotations', lastApplied]),
])

/** An object's YAML with each line's field. Long values are cut, and a Secret's are hidden. */
export function yamlLines(object: ApiObject): YamlLine[] {
  const lines: YamlLine[] = []
  const hasAnnotations = Object.keys(object.metadata.annotations ?? {}).some((key) => key !== lastApplied)
  const isLeftOut = (path: string): boolean =>
    bookkeeping.has(path) || (path === 'metadata.annotations' && !hasAnnotations)
  const fields = yamlFields(object, valueLengthMax, (steps) => isLeftOut(pathText(steps)))
  for (const { steps, value, start, isLeaf, isItem } of fields) {
    if (lines.length >= yamlLinesMax) break
    const path = pathText(steps)
    if (isLeaf) {
      const isHidden = object.kind === 'Secret' && /^(data|stringData|metadata\.annotations)[.[]/.test(path)
      lines.push({ path, text: `${start} ${isHidden ? '(hidden)' : scalarText(value, valueLengthMax)}` })
    } else if (!isItem) lines.push({ path, text: start })
  }
  return lines
}
