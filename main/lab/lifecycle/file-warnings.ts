import { unwatchFile, watchFile } from 'node:fs'
import { portAccessPathIn, readPortAccess } from '../../cluster-thread/port-access-file.node.ts'
import { settingsWarning } from '../store/settings-file.ts'

/** The files that the user or another process can damage and repair while a lab runs. */
export interface EditableFiles {
  readonly settingsPath: string
  readonly folder: string
  /** Absent for a lab that is not stored under a name. */
  readonly labName?: string
}

/** What is wrong with them now. */
export function fileWarnings({ settingsPath, folder, labName }: EditableFiles): string[] {
  const remedy = labName ? `repair it, or run "orrery lab trust ${labName}" to open the port` : 'repair it'
  const port = `${portAccessPathIn(folder)} is damaged, so the port is closed to credentials that others could know; ${remedy}`
  return [settingsWarning(settingsPath) ?? [], readPortAccess(folder) === 'damaged' ? port : []].flat()
}

/** Polls, because a file may be missing, replaced or a link. Returns the function that stops it. */
export function watchEditableFiles({ settingsPath, folder }: EditableFiles, onChange: () => void): () => void {
  const paths = [settingsPath, portAccessPathIn(folder)]
  for (const path of paths) watchFile(path, { interval: 1_000, persistent: false }, onChange)
  return () => paths.forEach((path) => unwatchFile(path, onChange))
}
