import type { Expression } from './syntax.ts'
import { PythonSyntaxError, unescaped } from './tokens.ts'

export type FormattedPart = Extract<Expression, { type: 'joined' }>['parts'][number]

/** Splits an f-string into literal text and replacement fields. */
export function formattedParts(
  text: string,
  raw: boolean,
  line: number,
  parse: (source: string) => Expression,
): FormattedPart[] {
  const parts: FormattedPart[] = []
  let plain = ''
  const flush = (): void => {
    if (plain !== '') parts.push(raw ? plain : unescaped(plain))
    plain = ''
  }
  for (let at = 0; at < text.length; at++) {
    const letter = text[at]!
    if ((letter === '{' || letter === '}') && text[at + 1] === letter) {
      plain += letter
      at++
    } else if (letter === '{') {
      flush()
      const end = closing(text, at + 1)
      if (end < 0) throw new PythonSyntaxError("f-string: expecting '}'", line)
      const inside = text.slice(at + 1, end)
      const colon = formatStart(inside)
      const format = colon < inside.length ? inside.slice(colon + 1) : undefined
      const [, source = '', label = '', conversion = ''] = /^([\s\S]*?)((?<![=!<>])=\s*)?(?:!([rsa]))?$/.exec(
        inside.slice(0, colon),
      )!
      const value = parse(source.trim().replaceAll('\n', ' '))
      parts.push({
        value,
        conversion,
        label: label === '' ? '' : source + label,
        format:
          format === undefined ? undefined : { type: 'joined', parts: formattedParts(format, raw, line, parse), line },
      })
      at = end
    } else plain += letter
  }
  flush()
  return parts
}

/** The index of the matching closing brace. */
function closing(text: string, from: number): number {
  let depth = 0
  for (let at = from; at < text.length; at++) {
    if ('([{'.includes(text[at]!)) depth++
    else if (')]}'.includes(text[at]!) && depth-- === 0) return at
    else if (text[at] === "'" || text[at] === '"') at = Math.max(at, text.indexOf(text[at]!, at + 1))
  }
  return -1
}

/** Finds the start of the format spec: the first colon outside brackets and strings. */
function formatStart(inside: string): number {
  let depth = 0
  for (let at = 0; at < inside.length; at++) {
    const letter = inside[at]!
    if ('([{'.includes(letter)) depth++
    else if (')]}'.includes(letter)) depth--
    else if (letter === "'" || letter === '"') at = Math.max(at, inside.indexOf(letter, at + 1))
    else if (letter === ':' && depth === 0) return at
  }
  return inside.length
}
