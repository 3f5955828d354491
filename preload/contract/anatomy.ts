/** A command taken apart: its words, the requests that it became, and the manifest that has the same result. */

import type { Prose } from '../../main/text/marked-text.ts'

export interface CommandPart {
  /** As the command got it. A flag's separate value is a second word. Empty for a required flag that is missing. */
  readonly words: readonly string[]
  /** `shell` is an operator or a redirection. `unread` is a word that no declaration explains. */
  readonly role: 'program' | 'command' | 'argument' | 'flag' | 'shell' | 'unread'
  /** A flag's long name, or an argument's placeholder in the usage line. */
  readonly label: string
  readonly help: string
  /** Why it is unknown or wrong. */
  readonly problem?: string
  /** Replaces `words` until the user asks for secret values. */
  readonly maskedWords?: readonly string[]
}

/** A part of a line that has not run. Its secret values are masked. */
export interface ExplainedPart extends CommandPart {
  /** Shown in place of `words`: the part as it was typed, with its quotes. */
  readonly text?: string | undefined
  /** In UTF-16 units of the edited line. Negative on the earlier lines of a continued command. */
  readonly start: number
  readonly end: number
}

export interface LineEffect {
  readonly kind: 'reads' | 'changes' | 'unknown'
  readonly text: Prose
}

export interface LineAnatomy {
  /** In the order of the line. The parts of `$(…)` lie inside the word that holds it. */
  readonly parts: readonly ExplainedPart[]
  /** One that `reads`, or else everything that the line would or might change. */
  readonly effects: readonly LineEffect[]
  /** Such as that the line is not finished. */
  readonly remark?: string | undefined
}

export interface LineQuery {
  /** The `shell` of the prompt's mark. */
  readonly shell: string
  readonly text: string
}

export interface SentRequest {
  readonly spanId: number
  readonly method: string
  /** With the query. */
  readonly path: string
  readonly verb: string
  readonly group: string
  readonly version: string
  /** '' for a path such as `/healthz`. */
  readonly resource: string
  readonly subresource: string
  readonly namespace: string
  readonly name: string
  /** 0 if it has no status. */
  readonly code: number
  readonly outcome: 'answered' | 'rejected' | 'open' | 'closed'
  /** Why it was rejected, or why its 404 is no failure. */
  readonly note: string
  /** How often it was sent in a row with this outcome. */
  readonly count: number
}

export interface EquivalentManifest {
  /** The command changed objects that already existed. */
  readonly isResult: boolean
  readonly fileName: string
  readonly text: string
  /** Replaces `text` until the user asks for secret values. */
  readonly maskedText?: string
  /** Some objects are left out, because they are too many or the history has dropped them. */
  readonly partial: boolean
}

export interface CommandAnatomy {
  /** Empty if the words are not known, or the program declares nothing about them. */
  readonly parts: readonly CommandPart[]
  /** The first 100, without `discovery`. */
  readonly requests: readonly SentRequest[]
  readonly requestsOmitted: number
  /** The first answered requests for the server's resources, schemas and version. */
  readonly discovery: readonly SentRequest[]
  /** Set for an imperative command that stored something. */
  readonly manifest: EquivalentManifest | undefined
}

export interface AnatomyQuery {
  readonly commandId: string
  /** The present if absent. */
  readonly at?: number
}

export interface AnatomyCalls {
  /** Explains a line without running it, and changes nothing in the lab. Null if the shell has ended, or is an exam's. */
  'observe.line': { readonly argument: LineQuery; readonly result: LineAnatomy | null }
}

export interface AnatomyStreams {
  /** Emits once the declarations have loaded, then on changes. */
  'observe.anatomy': { readonly argument: AnatomyQuery; readonly event: CommandAnatomy }
}
