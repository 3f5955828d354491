import { realpathSync, statSync } from 'node:fs'
import { isAbsolute, relative, sep } from 'node:path'
import { hostFiles, type LocalFiles } from '../../cli/manifests/files.node.ts'
import { InputError } from '../../cli/manifests/manifest.ts'

/** Reads only regular files inside `roots`, so that a chart or a kustomization cannot collect others by link or path. */
export class ConfinedFiles implements LocalFiles {
  /** The real path that was refused. Readers wrap the error, so it is kept here. */
  outside: string | undefined
  readonly #roots: readonly string[]

  constructor(roots: readonly string[]) {
    this.#roots = roots.map((root) => realpathSync(root))
  }

  readonly read = (path: string): Uint8Array => {
    // Reading a FIFO would wait for a writer.
    if (this.kindOf(path) === 'file' && !statSync(path).isFile())
      throw new InputError(`${path}: it is a pipe, socket or device, not a file`)
    return hostFiles.read(path)
  }

  readonly list = (path: string): string[] => {
    this.kindOf(path)
    return hostFiles.list(path)
  }

  readonly kindOf = (path: string): 'file' | 'folder' | undefined => {
    const kind = hostFiles.kindOf(path)
    const real = kind && realpathSync(path)
    if (!real || this.#roots.some((root) => isInside(root, real))) return kind
    this.outside ??= real
    throw new InputError(`${path}: it is outside the folder`)
  }
}

function isInside(root: string, path: string): boolean {
  const inside = relative(root, path)
  return inside.split(sep)[0] !== '..' && !isAbsolute(inside)
}
