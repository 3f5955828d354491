import type { Kernel } from '../../kernel/kernel.ts'
import { noteText } from '../../kernel/not-simulated.ts'
import { FileError } from '../file-error.ts'
import type { Container } from './container.ts'
import type { FileSystem } from './files/file-system.ts'
import { placeholderNote } from './images/placeholder-note.ts'

/** The paths that a container's probes have found. Deleting one of them later fails its probe. */
const foundPaths = new WeakMap<Container, Set<string>>()

/**
 * A placeholder never writes the file by which its application signals health, so a probe that names such a file passes,
 * with a note. Any other command keeps its exit code.
 */
export function probeExitCode(kernel: Kernel, container: Container, command: readonly string[], code: number): number {
  const { config, processes, ranPlaceholder, substitute } = container
  if (!ranPlaceholder || substitute || !processes) return code
  if (!config.probeCommands?.some((each) => each.join('\0') === command.join('\0'))) return code
  const found = foundPaths.get(container) ?? new Set()
  foundPaths.set(container, found)
  const paths =
    command
      .slice(1)
      .join(' ')
      .match(/(?<=^|[\s'"])\/[\w./-]+/g) ?? []
  for (const path of paths) if (!isMissing(processes.files, path)) found.add(path)
  const missing = paths.find((path) => !found.has(path))
  if (code === 0 || missing === undefined) return code
  const note = placeholderNote(config.image, `it runs as a placeholder, so its probe passes without ${missing}`)
  kernel.notes.record(note, processes.place)
  container.noteOutput.show(noteText(note))
  return 0
}

function isMissing(files: FileSystem, path: string): boolean {
  try {
    return !files.exists(path)
  } catch (error) {
    if (error instanceof FileError) return false
    throw error
  }
}
