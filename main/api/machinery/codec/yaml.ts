/**
 * Reads YAML like Kubernetes (sigs.k8s.io/yaml over go-yaml 2): YAML 1.1 scalars (yes, no, on and off are booleans),
 * multiple documents, and go-yaml's errors. Formatting is in yaml-format.ts.
 */
import { DecodeError, parseJson } from './json.ts'
import { checkYamlSize } from './yaml-size.ts'
import { parseYamlTree } from './yaml-tree.ts'
import { yamlValue } from './yaml-values.ts'

/**
 * Parses one YAML or JSON document. Empty input is null. 'last wins' is how kubectl treats duplicate keys. Throws
 * DecodeError. Only code outside the cluster's thread may turn `limited` off.
 */
export function parseYaml(text: string, repeatedKeys: 'refused' | 'last wins' = 'refused', limited = true): unknown {
  if (looksLikeJson(text)) return parseJson(text)
  if (limited) checkYamlSize(text)
  return yamlValue(parseYamlTree(text), { refuseRepeatedKeys: repeatedKeys === 'refused', goYaml: 2 })
}

/** Parses all documents, skipping those that are empty or only comments. Throws DecodeError. */
export function parseYamlDocuments(text: string): unknown[] {
  return splitYamlDocuments(text)
    .map((part) => parseYaml(part))
    .filter((value) => value !== null && value !== undefined)
}

/** Throws DecodeError. */
export function splitYamlDocuments(text: string): string[] {
  return Array.from(yamlDocuments(text), (document) => document.text)
}

/**
 * Splits at `---` lines, like upstream's YAML reader, and skips documents without content. Throws DecodeError on reaching
 * a separator that has text after it.
 */
export function* yamlDocuments(text: string): Generator<{ readonly text: string; readonly offset: number }> {
  let offset = 0
  const hasContent = (part: string): boolean => /^(?!---)[^\S\n\r\u2028\u2029]*[^\s#]/m.test(part)
  for (const { 0: line, index } of text.matchAll(/^---.*(?:\r\n?|\n)?/gm)) {
    const rest = line.slice(3).trim()
    if (rest !== '' && !rest.startsWith('#')) throw new DecodeError(`invalid Yaml document separator: ${rest}`)
    // A separator that ends no document counts as the first line of the next one.
    if (index === offset && (rest === '' || /^---\s/.test(line))) continue
    const part = text.slice(offset, index)
    if (hasContent(part)) yield { text: part, offset }
    offset = index + line.length
  }
  const last = text.slice(offset)
  if (hasContent(last)) yield { text: last, offset }
}

function looksLikeJson(text: string): boolean {
  if (!/^\s*[{[]/.test(text)) return false
  try {
    JSON.parse(text)
    return true
  } catch {
    return false
  }
}
