import { formatYaml } from '../../../api/machinery/codec/yaml-format.ts'
import { parseYaml } from '../../../api/machinery/codec/yaml.ts'
import { memoize } from '../../../api/machinery/memoize.ts'
import { fieldSettings, type Setting } from '../../../api/machinery/settings/settings.ts'

/** Values by their text: what is written here is read back at once by a kubelet that starts, most machines have the same files, and parsing is slow.
 *  Nobody changes the values. */
const known = new Map<string, unknown>()
const knownMax = 100

function remember<T>(text: string, value: T): T {
  if (known.size >= knownMax) known.clear()
  known.set(text, value)
  return value
}

/** YAML of files that kubelets read when they start. */
export function writeOwnYaml(value: object): string {
  const text = formatYaml(value)
  remember(text, value)
  return text
}

/** As parseYaml, without parsing what is known. The value is not to be changed. */
export function readOwnYaml(text: string): unknown {
  return known.get(text) ?? remember(text, parseYaml(text))
}

/** The fields that a configuration file sets. Nodes with the same file share one list. */
export const readOwnFields: (text: string) => readonly Setting[] = memoize(
  (text) => fieldSettings(readOwnYaml(text)),
  knownMax,
)
