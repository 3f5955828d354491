import { isMap } from '../../api/machinery/go-template/values.ts'
import { withMistake, wrongForm } from '../common/mistake.ts'
import { own, put, type Values } from './values.ts'

const indexMax = 65_536
const nestingMax = 30

/** Infers the type of a `--set` value: booleans, null and integers without a leading zero are converted. */
export function typedValue(text: string): unknown {
  const word = text.toLowerCase()
  if (word === 'true' || word === 'false' || word === 'null') return JSON.parse(word)
  return /^(0|[-+]?[1-9]\d*|[-+]\d+)$/.test(text) && BigInt.asIntN(64, BigInt(text)) === BigInt(text)
    ? BigInt(text)
    : text
}

export interface SetSyntax {
  readonly convert: (text: string) => unknown
  /** Where a value ends. By default, at the next comma or at the closing brace of a list. */
  readonly extent?: 'rest' | 'json'
}

/** Applies a `--set` expression such as `a.b[0].c=1,d={x,y}` to `values`. Throws on a syntax error. */
export function setValues(values: Values, line: string, { convert, extent }: SetSyntax): void {
  let at = 0
  /** Reads up to any character in `stops`, and returns the text and that character. */
  const until = (stops: string): [string, string | undefined] => {
    let text = ''
    while (at < line.length && !stops.includes(line[at]!))
      text += line[at] === '\\' ? (line[(at += 2) - 1] ?? '') : line[at++]
    return [text, line[at++]]
  }
  const readValue = (): unknown => {
    if (extent) {
      const start = at
      at = extent === 'rest' ? line.length : jsonEnd(line, at)
      return convert(line.slice(start, at++))
    }
    if (line[at] !== '{') return convert(until(',')[0])
    const items: unknown[] = []
    at++
    for (let stop: string | undefined = ','; stop === ',';) {
      const [item, found] = until(',}')
      if ((stop = found) === undefined) throw new Error("list must terminate with '}'")
      items.push(convert(item))
    }
    if (line[at] === ',') at++
    return items
  }
  while (at < line.length) {
    const path: (string | number)[] = []
    let stop: string | undefined = '.'
    while (stop !== '=') {
      if (stop === '[') {
        const [digits] = until(']')
        if (!/^\d+$/.test(digits)) throw new Error(`error parsing index: ${JSON.stringify(digits)} is not a list index`)
        if (Number(digits) > indexMax)
          throw new Error(`index of ${digits} is greater than maximum supported index ${indexMax}`)
        path.push(Number(digits))
        const [extra, found] = until('[.=')
        if (extra !== '' || found === undefined)
          throw new Error(`unexpected data at end of array index: ${JSON.stringify(extra)}`)
        stop = found
      } else {
        const [key, found] = until('=[,.')
        if (found === undefined || found === ',')
          throw withMistake(
            new Error(`key ${JSON.stringify(key)} has no value${found ? ' (cannot end with ,)' : ''}`),
            wrongForm(key, 'KEY=VALUE'),
          )
        path.push(key)
        stop = found
      }
      if (path.length > nestingMax)
        throw new Error(`value name nested level is greater than maximum supported nested level of ${nestingMax}`)
    }
    const value = readValue()
    if (path[0] !== '') placed(values, path, value)
  }
}

function placed(container: unknown, [step, ...rest]: readonly (string | number)[], value: unknown): unknown {
  if (step === undefined) return value
  if (typeof step === 'string') {
    const map = isMap(container) ? container : {}
    return put(map, step, placed(own(map, step), rest, value))
  }
  const list: unknown[] = Array.isArray(container) ? container : []
  while (list.length <= step) list.push(null)
  list[step] = placed(list[step], rest, value)
  return list
}

/** Returns the index of the first comma outside strings and brackets, or the end of the line. */
function jsonEnd(line: string, from: number): number {
  let depth = 0
  for (const { 0: token, index } of line.slice(from).matchAll(/"(?:\\.|[^"\\])*"|[[\]{},]/g)) {
    if (token === ',' && depth === 0) return from + index
    depth += Number(token === '[' || token === '{') - Number(token === ']' || token === '}')
  }
  return line.length
}
