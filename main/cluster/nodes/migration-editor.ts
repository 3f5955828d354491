import { ifReadable } from '../../node/runtime/files/config-file.ts'
import type { FileSystem } from '../../node/runtime/files/file-system.ts'

export const backupFolder = '/var/backups/orrery-0.4'

/** Changes a stored node's files, and keeps each original under `backupFolder`. */
export class MigrationEditor {
  /** The changed paths, each with the details worth reporting. */
  readonly #changed = new Map<string, string[]>()
  readonly #files: FileSystem

  constructor(files: FileSystem) {
    this.#files = files
  }

  /** Such as `/etc/a, /etc/b (removed --x)`. Empty if nothing changed. */
  get summary(): string {
    return [...this.#changed]
      .map(([path, details]) => (details.length > 0 ? `${path} (${details.join(', ')})` : path))
      .join(', ')
  }

  pathsIn(folder: string): string[] {
    return (ifReadable(() => this.#files.list(folder)) ?? []).map((name) => `${folder}/${name}`)
  }

  /** Empty if the file cannot be read. */
  read(path: string): string {
    return ifReadable(() => this.#files.readText(path)) ?? ''
  }

  /** `change` may add to `details`. A file that cannot be read or backed up stays as it is. */
  edit(path: string, change: (text: string, details: string[]) => string): void {
    const files = this.#files
    ifReadable(() => {
      const file = files.find(path)
      if (file?.kind !== 'file') return
      const text = files.readText(path)
      const details = this.#changed.get(path) ?? []
      const edited = change(text, details)
      if (edited === text) return
      if (!this.#changed.has(path)) files.write(this.#backupPath(path), files.read(path).slice(), { mode: file.mode })
      this.#changed.set(path, details)
      files.write(path, edited)
      // An installed file is saved only if it is newer than the lab's start.
      file.mtime++
    })
  }

  setAside(path: string): void {
    ifReadable(() => {
      if (!this.#files.find(path, false)) return
      this.#files.rename(path, this.#backupPath(path))
      this.#changed.set(path, ['removed'])
    })
  }

  #backupPath(path: string): string {
    this.#files.makeDirectory(backupFolder + path.slice(0, path.lastIndexOf('/')), { parents: true })
    return backupFolder + path
  }
}
