import { escapeTerminal } from '../../../kernel/terminal-text.ts'
import { TabLines } from './tab-lines.ts'

/**
 * Builds `kubectl describe` output: lines of tab-separated cells, indented two spaces per level and aligned on flush.
 * Equivalent to upstream's PrefixWriter on a tabwriter with minimum width 0 and padding 2.
 */
export class Description {
  #done = ''
  #text = ''
  readonly #writes: { readonly text: string; readonly isData: boolean }[] = []

  /** The text may contain tabs and newlines. Only its first line is indented. */
  write(level: number, text: string): void {
    this.#add(level, text, false)
  }

  /** Like `write`, for a line that starts with the object's own text, which must not be taken for a key. */
  data(level: number, text: string): void {
    this.#add(level, text, true)
  }

  /** Writes the text and a newline, without indentation. */
  line(text: string): void {
    this.#add(0, `${text}\n`, false)
  }

  #add(level: number, given: string, isData: boolean): void {
    const text = '  '.repeat(level) + escapeTerminal(given)
    this.#text += text
    this.#writes.push({ text, isData })
  }

  /** Each line with its tabs, if a write began it. A line that began inside a write may be part of a value. */
  ownLines(): (string | undefined)[] {
    const own = new Set<number>()
    const lines = ['']
    for (const { text, isData } of this.#writes) {
      if (lines.at(-1) === '' && !isData) own.add(lines.length - 1)
      const parts = text.split('\n')
      lines[lines.length - 1] += parts[0]!
      for (const part of parts.slice(1)) lines.push(part)
    }
    return lines.map((line, index) => (own.has(index) ? line : undefined))
  }

  /** Aligns the text so far, and starts new column widths. */
  flush(): void {
    this.#done += TabLines.align(this.#text)
    this.#text = ''
  }

  toString(): string {
    this.flush()
    return this.#done
  }
}

export type Writer = Pick<Description, 'write' | 'line'>

/** Like upstream's nested writer, indents every write, even one in the middle of a line. */
export function nested(out: Writer, depth: number): Writer {
  return { write: (level, text) => out.write(depth + level, text), line: (text) => out.write(depth, `${text}\n`) }
}

/** Formats a time like Go's RFC1123Z, in the local time zone: `Mon, 02 Jan 2006 15:04:05 +0000`. */
export function timeText(text: string | undefined): string {
  if (!text) return 'Mon, 01 Jan 0001 00:00:00 +0000'
  const at = new Date(Date.parse(text))
  const offset = -at.getTimezoneOffset()
  const local = new Date(at.getTime() + offset * 60_000)
  const two = (value: number): string => String(Math.trunc(value)).padStart(2, '0')
  const zone = `${offset < 0 ? '-' : '+'}${two(Math.abs(offset) / 60)}${two(Math.abs(offset) % 60)}`
  return `${days[local.getUTCDay()]}, ${two(local.getUTCDate())} ${months[local.getUTCMonth()]} ${local.getUTCFullYear()} ${two(local.getUTCHours())}:${two(local.getUTCMinutes())}:${two(local.getUTCSeconds())} ${zone}`
}

const days = ['Sun', 'Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat']
const months = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec']

/** Formats an optional boolean as `True`, `False` or `<unset>`. */
export function booleanText(value: boolean | undefined): string {
  return value === undefined ? '<unset>' : value ? 'True' : 'False'
}
