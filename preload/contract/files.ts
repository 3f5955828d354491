/** The file that the user asked to open. Nothing has been applied, run or imported. */
export type OpenedFile = { readonly id: number; readonly name: string } & (
  { readonly type: 'reading' } | { readonly type: 'refused'; readonly problems: readonly string[] }
)

export interface FileCalls {
  /** Shows the desktop app's dialog, and opens the choice. */
  'files.choose': { readonly argument: { readonly what: 'file' | 'folder' }; readonly result: null }
  'files.close': { readonly argument: { readonly id: number }; readonly result: null }
}

export interface FileStreams {
  /** Emits immediately, then on each change. A newer file replaces the open one. */
  'files.state': { readonly argument: null; readonly event: OpenedFile | null }
}
