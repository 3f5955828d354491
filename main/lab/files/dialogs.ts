export interface FileType {
  readonly name: string
  /** Without the dot. */
  readonly extensions: readonly string[]
}

export interface SaveDialog {
  readonly title: string
  readonly fileName: string
  readonly type: FileType
}

/** The desktop app's native dialogs. Each answers with nothing if it is cancelled. */
export interface FileDialogs {
  readonly chooseFiles: (title: string, types: readonly FileType[]) => Promise<readonly string[]>
  readonly chooseFolder: (title: string) => Promise<string | null>
  readonly chooseSavePath: (dialog: SaveDialog) => Promise<string | null>
}
