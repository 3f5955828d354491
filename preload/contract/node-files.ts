import type { EditedFile, EditorWait } from './terminal-marks.ts'

/** The Editor's access to text files on a lab's nodes. Each call is a recorded input. An exam refuses them. */
export interface NodeFileCalls {
  /** The text has LF line endings and no byte order mark. It is null if the file does not exist. */
  'nodeFile.read': { readonly argument: EditedFile; readonly result: string | null }
  /** Keeps the file's mode, owner, encoding and line endings. Refused if the file no longer holds `base`. */
  'nodeFile.write': {
    readonly argument: EditedFile & { readonly text: string; readonly base: string }
    readonly result: null
  }
  /** Lets the command go on. A cancel first gives a temporary file the contents that it was opened with. */
  'nodeFile.endWait': {
    readonly argument: { readonly id: number; readonly isCancelled: boolean }
    readonly result: null
  }
}

export interface NodeFileStreams {
  /** Emits all waits immediately, and after each change. */
  'nodeFile.waits': { readonly argument: null; readonly event: readonly EditorWait[] }
}
