import { decodeBytes } from '../../../kernel/byte-text.ts'
import { decodeText } from '../../../kernel/text-file.ts'
import type { ShellState } from '../state.ts'

/** The text of a script, and where it came from. */
export interface Source {
  readonly text: string
  /**
   * `argument` is the script of `-c`, `input` is standard input or the terminal, and `file` is read by `.` or `source`.
   */
  readonly kind: 'argument' | 'script' | 'input' | 'file' | 'eval' | 'trap' | 'substitution'
  readonly firstLine: number
  /** The file name that bash prints in error messages instead of $0. */
  readonly file?: string | undefined
}

export type Place = Pick<Position, 'source' | 'offset' | 'label'>

export function lineAt({ source, offset }: Place): number {
  return source.firstLine + newlines(source.text, 0, offset)
}

/** The shell's current position in a script, for $LINENO and error messages. */
export class Position {
  source: Source = { text: '', kind: 'input', firstLine: 1 }
  offset = 0
  /** The name that dash and ash add to error messages while `eval` or `.` runs. */
  label: string | undefined
  /** Caches the last computed line number, so that $LINENO does not rescan the script from the start. */
  #counted = { source: this.source, offset: 0, line: 1 }

  get line(): number {
    const { source, offset } = this
    const from = this.#counted.source === source ? this.#counted : { offset: 0, line: source.firstLine }
    const line = from.line + newlines(source.text, from.offset, offset) - newlines(source.text, offset, from.offset)
    this.#counted = { source, offset, line }
    return line
  }

  moveTo(other: Place): void {
    this.source = other.source
    this.offset = other.offset
    this.label = other.label
  }

  save(): Place {
    return { source: this.source, offset: this.offset, label: this.label }
  }

  /** Returns the prefix of an error message. `builtin` names the builtin that reports it. */
  prefix({ flavour, name, interactive, runsFile }: ShellState, builtin?: string): string {
    const shell = name.replace(/^-/, '')
    if (flavour === 'bash') {
      const place = interactive ? shell : `${this.source.file ?? shell}: line ${this.line}`
      return `${place}: ${builtin ? `${builtin}: ` : ''}`
    }
    const label = builtin ?? this.label
    const named = label === undefined ? '' : `${label}: `
    if (flavour === 'dash') return `${shell}: ${this.line}: ${named}`
    return `${shell}: ${named}${!interactive && (runsFile || named) ? `line ${this.line}: ` : ''}`
  }
}

export function newlines(text: string, from = 0, to = text.length): number {
  let count = 0
  for (let at = from; at < to; at++) if (text.charCodeAt(at) === 10) count++
  return count
}

/** A script's text. UTF-16 is converted and a byte order mark is dropped; all other bytes are kept. */
export function scriptText(bytes: Uint8Array): string {
  const utf16 = (bytes[0] === 0xff && bytes[1] === 0xfe) || (bytes[0] === 0xfe && bytes[1] === 0xff)
  return utf16 ? decodeText(bytes) : decodeBytes(bytes).replace(/^\ufeff/, '')
}
