import { app, shell, type BrowserWindow } from 'electron'
import type { MainCommandId } from '../../preload/contract/app-commands.ts'
import type { OpenLab } from '../lab/open-lab.ts'
import type { LogFile } from './log-file.ts'
import { showFailure } from './messages.ts'
import { showSelfTest } from './self-test.ts'
import type { Zoom } from './zoom.ts'

export type MainCommands = Readonly<Record<MainCommandId, () => void>>

/** The commands that the main process carries out. They work even if the page hangs. */
export function mainCommands(window: BrowserWindow, zoom: Zoom, open: OpenLab, log: LogFile): MainCommands {
  const report = (message: string) => (error: unknown) => showFailure(log, message, error)
  return {
    'file.showWorkspace': () => void openFolder(open.lab.workspace).catch(report('The folder could not be opened')),
    'file.quit': () => app.quit(),
    'view.zoomIn': () => zoom.step(1),
    'view.zoomOut': () => zoom.step(-1),
    'view.actualSize': () => zoom.reset(),
    'view.fullScreen': () => window.setFullScreen(!window.isFullScreen()),
    'view.reload': () => window.webContents.reload(),
    'view.devTools': () => window.webContents.toggleDevTools(),
    'help.selfTest': () => void showSelfTest().catch(report('The self-test did not run')),
    'help.log': () => shell.showItemInFolder(log.path),
    'help.about': () => app.showAboutPanel(),
  }
}

/** `openPath` resolves with its error message. */
async function openFolder(path: string): Promise<void> {
  const failure = await shell.openPath(path)
  if (failure) throw new Error(failure)
}
