import type { CommandId } from './app-commands.ts'

/** The smallest window. It fits a 1080p screen at 200 %, with a task bar and a title bar. */
export const minimumSize = { width: 840, height: 460 } as const

/** What only the desktop app's window can ask of its host. */
export interface DesktopCalls {
  /** Runs a command that the main process carries out, such as Full screen. */
  'desktop.run': { readonly argument: { readonly id: string }; readonly result: null }
  /** Names the window's commands that can run now. The native menu disables the others. */
  'desktop.enable': { readonly argument: { readonly ids: readonly string[] }; readonly result: null }
}

export interface DesktopStreams {
  /** The window's commands that the user chooses in the native menu. */
  'desktop.commands': { readonly argument: null; readonly event: CommandId }
}
