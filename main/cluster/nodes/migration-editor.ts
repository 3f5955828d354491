import { ifReadable } from '../../node/runtime/files/config-file.ts'
import type { FileSystem } from '../../node/runtime/files/file-system.ts'

export const backupFolder = '/var/backups/orrery-0.4'

/** Changes a stored node's files, and keeps each original under `backupFolder`. */
export class MigrationEditor {
  readonly changed = new Set<string>()
  readonly #files: FileSystem

  constructor(files: FileSystem) {
    this.#files = files
  }

  pathsIn(folder: string): string[] {
    return (ifReadable(() => this.#files.list(folder)) ?? []).map((name) => `${folder}/${name}`)
  }

  /** A file that cannot be read or backed up stays as it is. */
  edit(path: string, change: (text: string) => string): void {
    const files = this.#files
    ifReadable(() => {
      const file = files.find(path)
      if (file?.kind !== 'file') return
      const text = files.readText(path)
      const edited = change(text)
      if (edited === text) return
      if (!this.changed.has(path)) files.write(this.#backupPath(path), files.read(path).slice(), { mode: file.mode })
      this.changed.add(path)
      files.write(path, edited)
    })
  }

  setAside(path: string): void {
    ifReadable(() => {
      if (!this.#files.find(path, false)) return
      this.#files.rename(path, this.#backupPath(path))
      this.changed.add(path)
    })
  }

  #backupPath(path: string): string {
    this.#files.makeDirectory(backupFolder + path.slice(0, path.lastIndexOf('/')), { parents: true })
    return backupFolder + path
  }
}
