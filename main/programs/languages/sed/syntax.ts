import type { Pattern } from '../../lib/regexp/pattern.ts'

/** A parsed sed script. */

export type Address =
  | { readonly kind: 'line'; readonly number: number }
  | { readonly kind: 'last' }
  /** Without a pattern, the last one used applies. */
  | { readonly kind: 'pattern'; readonly pattern: Pattern | undefined }
  | { readonly kind: 'step'; readonly first: number; readonly step: number }
  /** `+N` and `~N`, which can only end a range. */
  | { readonly kind: 'count' | 'multiple'; readonly count: number }

/** Literal text, a group's number, or a case conversion such as `\U`. */
export type ReplacementPart = string | number | { readonly conversion: string }

export interface Substitution {
  readonly pattern: Pattern | undefined
  readonly replacement: readonly ReplacementPart[]
  readonly global: boolean
  readonly nth: number
  readonly print: boolean
}

export interface SedCommand {
  readonly from: Address | undefined
  readonly to: Address | undefined
  readonly negated: boolean
  readonly name: string
  /** The command's text, label, number or file name. */
  readonly text: string
  readonly substitution?: Substitution
  /** The characters that `y` replaces. */
  readonly mapping?: ReadonlyMap<string, string>
  /** The index of the command to jump to: for `{` when its address does not match, and for b and t when they branch. */
  target: number
}

/** An invalid sed script. `message` is GNU sed's error text, and `busybox` is BusyBox's. */
export class ScriptError extends Error {
  readonly busybox: string
  constructor(gnu: string, busybox = gnu) {
    super(gnu)
    this.busybox = busybox
  }
}
