import type { ShellKubeconfig } from './shell-kubeconfig.ts'

/**
 * Marks say what a terminal's output means. They travel beside the bytes and never in them, so a pipe or a file loses
 * them, and no printed text can forge one. Only the window turns them into colours and links.
 */

/** The first six are the states that the map draws. */
export type Tone =
  | 'running'
  | 'pending'
  | 'failed'
  | 'terminating'
  | 'unknown'
  | 'completed'
  | 'warning'
  | 'muted'
  | 'strong'
  | 'key'
  | 'string'
  | 'literal'
  | 'added'
  | 'removed'

/** What a stretch of text means. Equal meanings may be one object, which keeps a long table's message small. */
export type SpanMeaning =
  | { readonly type: 'tone'; readonly tone: Tone }
  /** A word such as `Running`, in the row or description of an object of this kind. */
  | { readonly type: 'state'; readonly tone: Tone; readonly kind: string }
  | { readonly type: 'column'; readonly kind: string; readonly description: string }
  | MarkedObject

export interface MarkedObject {
  readonly type: 'object'
  readonly apiVersion: string
  readonly kind: string
  /** '' for a cluster-scoped object. */
  readonly namespace: string
  readonly name: string
  readonly uid?: string
}

/** One entry of Tab's list. */
export interface Choice {
  /** As the list shows it, such as `-o, --output=`. */
  readonly label: string
  readonly description?: string
  /** The ordinary keys that type this choice. A click sends them. They never include Enter or an escape sequence. */
  readonly keys: string
}

/** The part of Tab's list that is drawn. Without choices, it says that Tab found nothing. */
export interface ShownChoices {
  readonly choices: readonly Choice[]
  /** The position of the first of these in the whole list. */
  readonly first: number
  readonly total: number
  /** A position in the whole list. */
  readonly selected?: number
  /** The length of the longest label in the whole list, so that scrolling moves no column. */
  readonly labelLength: number
  /** How many characters before the cursor the labels begin. */
  readonly typedLength: number
  /** What was typed, if no choice begins with it. The list then has all the choices, the nearest first. */
  readonly unmatched?: string
}

/** What the line editor holds. Only the last one counts. */
export interface EditedLine {
  readonly type: 'line'
  readonly text: string
  /** In UTF-16 units. */
  readonly cursor: number
  /** The rest of a line from the history, to draw in grey after the cursor. */
  readonly suggestion?: string
  readonly list?: ShownChoices
  /** Keys go to a search of the history, and not to the line. */
  readonly isSearching?: true
}

/** A node's file, as the window's editor reads and writes it. */
export interface EditedFile {
  readonly machine: string
  /** Absolute, with its links resolved. */
  readonly path: string
  /** A command such as `kubectl edit` made it for one edit, so its draft must not outlast that command. */
  readonly isTemporary?: boolean | undefined
}

/** A `code --wait` that has not returned yet. */
export interface EditorWait {
  readonly id: number
  readonly file: EditedFile
  /** The object's text when `kubectl edit` began, also after kubectl has reopened a refused edit. */
  readonly liveObject?: string | undefined
}

/** What happens at one point of the output. `shell` tells a shell's moments from those of one that it started. */
export type Moment =
  /** The last row of a prompt starts here. `isContinued` is true for the later lines of one command. */
  | {
      readonly type: 'prompt'
      readonly shell: string
      readonly machine: string
      readonly isContinued: boolean
      /** Absent if the files have no context, or cannot be read. */
      readonly kubeconfig?: ShellKubeconfig | undefined
    }
  | EditedLine
  /** The shell runs this line, whose output starts here. */
  | { readonly type: 'run'; readonly shell: string; readonly text: string }
  /** The running line started a command that has a story. */
  | { readonly type: 'command'; readonly id: string }
  | { readonly type: 'end'; readonly shell: string; readonly status: number }
  /** `code` asks for the editor. Without files, it asks for the editor's list. */
  | {
      readonly type: 'edit'
      readonly files: readonly { readonly file: EditedFile; readonly line?: number | undefined }[]
    }
  /** The login was lost, with all its shells. */
  | { readonly type: 'lost' }

/** `at` and `length` count UTF-16 units. A span stays within one line. */
export type Span = readonly [at: number, length: number, meaning: SpanMeaning]
export type Mark = Span | readonly [at: number, length: 0, moment: Moment]

/** Its marks are in order of `at`, and do not overlap. */
export interface MarkedOutput {
  readonly data: string
  readonly marks?: readonly Mark[] | undefined
}
