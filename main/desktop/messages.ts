import { BrowserWindow, dialog } from 'electron'
import type { LogFile } from './log-file.ts'

export function showFailure(log: LogFile, message: string, error: unknown): void {
  const detail = error instanceof Error ? error.message : String(error)
  log.write(`${message}: ${detail}`)
  // Without a parent window, a message box blocks the main process on macOS.
  const [window] = BrowserWindow.getAllWindows()
  if (window) void dialog.showMessageBox(window, { type: 'error', message, detail })
}
