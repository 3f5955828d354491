import type { Editor } from './editor.ts'

/** One parsed Ex command. Rows count from 0; -1 is the address 0. */
export interface ExCall {
  readonly editor: Editor
  readonly name: string
  readonly first: number
  readonly last: number
  /** How many addresses were given. */
  readonly addresses: number
  readonly bang: boolean
  readonly argument: string
}

export interface ExCommand {
  /** As vim's help writes it: `w[rite]`. */
  readonly name: string
  /** The default range; without one, a range is an error. */
  readonly range?: 'line' | 'all'
  /** Address 0 means before the first line. */
  readonly zero?: boolean
  /** `none` refuses an argument; `rest` takes `|` as part of it. */
  readonly takes?: 'none' | 'rest'
  /** Answers a further command, where it took the rest of the line and found one there. */
  readonly run: (call: ExCall) => string | void | Promise<string | void>
}
