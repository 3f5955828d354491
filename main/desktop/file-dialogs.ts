import { app, BrowserWindow, dialog, type FileFilter, type OpenDialogOptions } from 'electron'
import { basename, dirname, join } from 'node:path'
import type { FileType } from '../../preload/contract/files.ts'
import type { FileDialogs } from '../lab/host/file-dialogs.ts'

/** Where the last file was opened or saved. */
let lastFolder: string | undefined

const filterOf = ({ name, extensions }: FileType): FileFilter => ({ name, extensions: [...extensions] })
const allFiles: FileFilter = { name: 'All files', extensions: ['*'] }

async function choose(options: OpenDialogOptions): Promise<string[]> {
  const [window] = BrowserWindow.getAllWindows()
  if (!window) return []
  const { filePaths } = await dialog.showOpenDialog(window, { ...options, defaultPath: lastFolder })
  if (filePaths[0]) lastFolder = dirname(filePaths[0])
  return filePaths
}

export const fileDialogs: FileDialogs = {
  chooseFiles: (title, types) =>
    choose({ title, properties: ['openFile', 'multiSelections'], filters: [...types.map(filterOf), allFiles] }),
  chooseFolder: async (title) => (await choose({ title, properties: ['openDirectory'] }))[0] ?? null,
  async chooseSavePath({ title, fileName, type }) {
    const [window] = BrowserWindow.getAllWindows()
    if (!window) return null
    const { canceled, filePath } = await dialog.showSaveDialog(window, {
      title,
      defaultPath: join(lastFolder ?? app.getPath('downloads'), basename(fileName)),
      filters: [filterOf(type), allFiles],
      properties: ['createDirectory', 'showOverwriteConfirmation'],
    })
    if (canceled || !filePath) return null
    lastFolder = dirname(filePath)
    return filePath
  },
}
