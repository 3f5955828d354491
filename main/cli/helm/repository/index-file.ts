import { parseYaml } from '../../../api/machinery/codec/yaml.ts'
import { isMap } from '../../../api/machinery/go-template/values.ts'
import { valueAt, type Values } from '../values.ts'

export interface IndexEntry {
  readonly version: string
  readonly read: () => Values
}

/** A repository's index.yaml, by chart name. Public ones are tens of megabytes, which would take minutes to parse, so
 *  the layout that Helm writes is cut into entries as text, and each is parsed when it is needed. */
export function readIndex(text: string): Map<string, IndexEntry[]> {
  const body = /^entries:\r?\n((?: {2}[^]*?)?)(?=^\S|$(?![^]))/m.exec(text)?.[1]
  const charts = (body ?? '').split(/^(?= {2}[^\s-])/m).map((block) => {
    const [head = '', ...items] = block.split(/^ {2}- /m)
    const name = /^ {2}"?([\w.-]+)"?:\s*$/.exec(head)?.[1]
    const entries = items.map((item) => ({
      version: /^ {4}version: ["']?([^\s"']+)/m.exec(`    ${item}`)?.[1] ?? '',
      read: () => parseYaml(`    ${item}`, 'last wins') as Values,
    }))
    return name && entries.length > 0 && entries.every(({ version }) => version !== '')
      ? ([name, entries] as const)
      : undefined
  })
  return charts.every((chart) => chart !== undefined) ? new Map(charts) : parseWhole(text)
}

const parsedLengthMax = 2 * 2 ** 20

function parseWhole(text: string): Map<string, IndexEntry[]> {
  if (text.length > parsedLengthMax && !text.startsWith('{'))
    throw new Error('an index that Helm did not write is limited to 2 MiB')
  const index = parseYaml(text, 'last wins')
  if (!valueAt(index, 'apiVersion')) throw new Error('no API version specified')
  const entries = valueAt(index, 'entries')
  return new Map(
    Object.entries(isMap(entries) ? entries : {}).map(([name, versions]) => [
      name,
      (Array.isArray(versions) ? versions : [])
        .filter(isMap)
        .map((entry) => ({ version: String(entry['version']), read: () => entry })),
    ]),
  )
}
