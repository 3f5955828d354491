/** The user's own AI assistant, which reaches the lab through `orrery mcp`. */
import type { Settings } from './settings.ts'

/** The user agent of an assistant's reads, which are not the user's commands. */
export const assistantAgent = 'orrery-assistant'

/** `try` also allows trials on a hidden branch. */
export type AssistantAccess = 'off' | 'read' | 'try'

/** Any other value is off, so that a mistake in the file allows nothing. */
export const assistantAccess = ({ assistant }: Settings): AssistantAccess =>
  assistant === 'read' || assistant === 'try' ? assistant : 'off'

export interface AssistantLogEntry {
  readonly id: number
  /** Wall time. */
  readonly time: number
  readonly title: string
  /** The arguments. Untrusted plain text. */
  readonly detail: string
  readonly state: 'running' | 'answered' | 'failed'
  readonly error?: string
}

export interface AssistantState {
  /** The names that the connected programs give themselves. Untrusted plain text. */
  readonly clients: readonly string[]
  /** Newest first. */
  readonly log: readonly AssistantLogEntry[]
}

export interface ShownObject {
  readonly group: string
  readonly kind: string
  readonly namespace: string
  readonly name: string
}

export type WindowRequest =
  | { readonly type: 'describe' }
  | { readonly type: 'view'; readonly route: string }
  | { readonly type: 'object'; readonly object: ShownObject }
  | { readonly type: 'story'; readonly id: string }
  | { readonly type: 'command'; readonly line: string }

/** Only where the user is. The page's text could hold a solution, a revealed Secret or the user's own shell. */
export interface WindowPlace {
  readonly route: string
  readonly object?: ShownObject | undefined
  /** The id of the story that is open. */
  readonly story?: string | undefined
  /** The machine that the open terminal's prompt names, if that is a node's empty prompt. */
  readonly machine?: string | undefined
  /** The lab time that it shows, if that is not the present. */
  readonly pastTime?: number | undefined
}

export type WindowReply = WindowPlace | { readonly error: string }

export interface AssistantConfiguration {
  /** `text` is the JSON with which that client starts this copy of `orrery mcp`. */
  readonly clients: readonly { readonly name: string; readonly file?: string; readonly text: string }[]
  /** macOS runs a downloaded app that was never moved from a random path, which does not last. */
  readonly isTranslocated: boolean
}

export interface AssistantCalls {
  'assistant.configuration': { readonly argument: null; readonly result: AssistantConfiguration }
  'assistant.reply': { readonly argument: { readonly id: number; readonly reply: WindowReply }; readonly result: null }
}

export interface AssistantStreams {
  /** Emits immediately, then on each change. */
  'assistant.state': { readonly argument: null; readonly event: AssistantState }
  /** Only the window that subscribed last gets them. It answers each with `assistant.reply`. */
  'assistant.requests': {
    readonly argument: null
    readonly event: { readonly id: number; readonly request: WindowRequest }
  }
}
