import { formatYaml } from '../../../api/machinery/codec/yaml-format.ts'
import { parseYaml } from '../../../api/machinery/codec/yaml.ts'
import { memoize } from '../../../api/machinery/memoize.ts'
import { fieldSettings, type Setting } from '../../../api/machinery/settings/settings.ts'
import type { FailureCause } from '../../../kernel/failure-cause.ts'
import { YamlSyntaxError } from '../../../api/machinery/codec/yaml-cursor.ts'

/**
 * Parsed YAML by source text. Parsing is slow, most nodes have the same files, and a starting kubelet reads back what
 * was just written. Values must not be mutated.
 */
const known = new Map<string, unknown>()
const knownMax = 100

function remember<T>(text: string, value: T): T {
  if (known.size >= knownMax) known.clear()
  known.set(text, value)
  return value
}

/** Formats YAML, and caches the value for `readOwnYaml`. */
export function writeOwnYaml(value: object): string {
  const text = formatYaml(value)
  remember(text, value)
  return text
}

/** A cached parseYaml. As in the components' lenient decoders, the last of repeated keys wins. The result must not be mutated. */
export function readOwnYaml(text: string): unknown {
  return known.get(text) ?? remember(text, parseYaml(text, 'last wins'))
}

/** The fields that a configuration file sets. Nodes with the same file share one list. */
export const readOwnFields: (text: string) => readonly Setting[] = memoize(
  (text) => fieldSettings(readOwnYaml(text)),
  knownMax,
)

/** The cause of an error of `readOwnYaml`. */
export function invalidYaml(path: string, text: string, error: unknown): FailureCause {
  const line = error instanceof YamlSyntaxError ? text.slice(0, error.offset).split('\n').length : undefined
  return { reason: 'invalid-file', path, line }
}
