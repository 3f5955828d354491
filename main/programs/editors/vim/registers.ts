import { fail } from './errors.ts'

export type RegionKind = 'char' | 'line' | 'block'

export interface Register {
  readonly kind: RegionKind
  readonly lines: readonly string[]
  /** The width of blockwise text, in screen columns. */
  readonly width?: number
}

export const textOf = (register: Register): string => register.lines.join('\n') + (register.kind === 'line' ? '\n' : '')

export function checkRegisterName(name: string): void {
  if (name === '+' || name === '*') fail(`E354: Invalid register name: '${name}' (use the terminal's copy and paste)`)
  if (!/^[\w"\-.:%/]$/.test(name)) fail(`E354: Invalid register name: '${name}'`)
}

export class Registers {
  readonly #byName = new Map<string, Register>()

  get(name = '"'): Register | undefined {
    return name === '_' ? { kind: 'char', lines: [''] } : this.#byName.get(name.toLowerCase())
  }

  entries(): [string, Register][] {
    return [...this.#byName].sort(([a], [b]) => (a < b ? -1 : 1))
  }

  /** Sets a register without changing the unnamed register. Used for macro recordings and the read-only registers. */
  setText(name: string, text: string): void {
    const before = /[A-Z]/.test(name) ? (this.get(name)?.lines.join('\n') ?? '') : ''
    this.#byName.set(name.toLowerCase(), { kind: 'char', lines: (before + text).split('\n') })
  }

  yank(name: string | undefined, text: Register): void {
    if (name !== '_') this.#store(name === undefined || name === '"' ? '0' : name, text)
  }

  /** Deleted lines go into the numbered registers; less than a line goes into `-`. */
  delete(name: string | undefined, text: Register, numbered: boolean): void {
    if (name === '_') return
    const small = text.kind !== 'line' && text.lines.length === 1
    if (!small || numbered) {
      for (let number = 9; number > 1; number--) {
        const older = this.#byName.get(String(number - 1))
        if (older) this.#byName.set(String(number), older)
      }
      this.#store('1', text)
    }
    if (name !== undefined && name !== '"') this.#store(name, text)
    else if (small) this.#store('-', text)
  }

  #store(name: string, text: Register): void {
    if (/[.:%/]/.test(name)) fail(`E354: Invalid register name: '${name}'`)
    const before = /[A-Z]/.test(name) ? this.get(name) : undefined
    const stored = before ? appended(before, text) : text
    this.#byName.set(name.toLowerCase(), stored).set('"', stored)
  }
}

function appended(before: Register, text: Register): Register {
  const kind = text.kind === 'line' ? 'line' : before.kind
  if (kind !== 'char') return { ...before, kind, lines: [...before.lines, ...text.lines] }
  return { kind, lines: (before.lines.join('\n') + text.lines.join('\n')).split('\n') }
}
