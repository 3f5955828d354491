import { decodeBytes, hasRawBytes } from '../../../kernel/byte-text.ts'
import { fileText } from '../../common/file-text.ts'
import type { Chart } from '../chart/chart.ts'

/**
 * Templates pass on any bytes, as `b64enc` needs, but a manifest must be UTF-8. Throws an Error that names the file
 * from which other bytes reached the manifest. `object` is the parsed `content`.
 */
export function checkEncoding(
  { path, content, object }: { readonly path: string; readonly content: string; readonly object: unknown },
  chart: Chart,
  setFiles: readonly string[],
): void {
  // `toJson` and `toYaml` escape such bytes, so they may appear only in the parsed object.
  const text = hasRawBytes(content) ? content : /\\udc/i.test(content) ? rawString(object) : undefined
  if (text === undefined) return
  const [word] = /\w{0,12}[\udc80-\udcff]\w{0,12}/u.exec(text)!
  for (const [name, bytes] of filesOf(chart, chart.metadata.name))
    if (!bytes.includes(0) && decodeBytes(bytes).includes(word)) fileText(bytes, name)
  const source = setFiles.length > 0 ? `--set-file ${setFiles.join(',')}` : 'a file or value that it uses'
  throw new Error(`error rendering ${path}: ${source} is not valid UTF-8; save the file as UTF-8, or use b64enc`)
}

/** Restores the bytes that `toJson`, `toYaml` and `quote` escaped, in a form that YAML rejects. */
export const unescapeSurrogates = (text: string): string =>
  text.replace(/\\u(d[89a-f][\da-f]{2})/gi, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)))

function rawString(value: unknown): string | undefined {
  if (typeof value === 'string') return hasRawBytes(value) ? value : undefined
  if (typeof value !== 'object' || value === null) return undefined
  for (const [key, inner] of Object.entries(value)) {
    const found = rawString(key) ?? rawString(inner)
    if (found !== undefined) return found
  }
  return undefined
}

function* filesOf(chart: Chart, path: string): Generator<[string, Uint8Array]> {
  for (const [name, bytes] of [...chart.templates, ...chart.files]) yield [`${path}/${name}`, bytes]
  for (const sub of chart.subcharts) yield* filesOf(sub, `${path}/charts/${sub.metadata.name}`)
}
