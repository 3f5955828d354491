import type { FileType, SaveDialog } from '../../../preload/contract/files.ts'

/** The desktop app's native dialogs. Each answers with nothing if it is cancelled. */
export interface FileDialogs {
  readonly chooseFiles: (title: string, types: readonly FileType[]) => Promise<readonly string[]>
  readonly chooseFolder: (title: string) => Promise<string | null>
  readonly chooseSavePath: (dialog: SaveDialog) => Promise<string | null>
}
