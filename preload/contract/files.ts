/** Files cross the bridge in base64 chunks of this many bytes. */
export const chunkBytes = 1024 ** 2

export interface FileType {
  readonly name: string
  /** Without the dot. */
  readonly extensions: readonly string[]
}

export interface SaveDialog {
  readonly title: string
  /** The name that the dialog proposes. */
  readonly fileName: string
  readonly type: FileType
}

export interface SaveRequest extends SaveDialog {
  /** It may hold keys or Secrets, so only the user may read it. */
  readonly isPrivate: boolean
}

/** The file that the user asked to open. Nothing has been applied, run or imported. */
export type OpenedFile = { readonly id: number; readonly name: string } & (
  { readonly type: 'reading' } | { readonly type: 'refused'; readonly problems: readonly string[] }
)

export interface FileCalls {
  /** Shows the desktop app's dialog, and opens the choice. */
  'files.choose': { readonly argument: { readonly what: 'file' | 'folder' }; readonly result: null }
  /** Shows the desktop app's dialog, and writes `data`, which is base64. Answers with the path, or null after Cancel. */
  'files.save': { readonly argument: SaveRequest & { readonly data: string }; readonly result: string | null }
  'files.close': { readonly argument: { readonly id: number }; readonly result: null }
}

export interface FileStreams {
  /** Emits immediately, then on each change. A newer file replaces the open one. */
  'files.state': { readonly argument: null; readonly event: OpenedFile | null }
}
