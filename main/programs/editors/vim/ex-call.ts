import type { Editor } from './editor.ts'

/** A parsed Ex command. Rows are 0-based, so the line address 0 is row -1. */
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
  /** The name in the notation of vim's help, such as `w[rite]`. */
  readonly name: string
  /** The default range. If absent, the command accepts no range. */
  readonly range?: 'line' | 'all'
  /** Whether the command accepts address 0, meaning before the first line. */
  readonly zero?: boolean
  /** `none`: the command accepts no argument. `rest`: the argument is the rest of the line, including any `|`. */
  readonly takes?: 'none' | 'rest'
  /** Runs the command. One that takes the rest of the line returns the next command, if it finds one there. */
  readonly run: (call: ExCall) => string | void | Promise<string | void>
}
