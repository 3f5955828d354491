import type { HostReadings } from '../../kernel/host-readings.ts'
import { FileError, type FileErrorCode } from '../../node/file-error.ts'
import type { SharedFolder, SharedPath } from '../../node/runtime/files/shared-folder.ts'
import type { MountWrite, WorkspaceHistory } from './workspace-history.node.ts'

type Outcome<T> =
  { readonly value: T } | { readonly code: FileErrorCode; readonly path: string; readonly message: string }

/**
 * Wraps the workspace so that the results of its calls are recorded. A replay gets the recorded results, and touches no
 * folder.
 */
export function recordedWorkspace(
  folder: SharedFolder,
  readings: () => HostReadings,
  history: () => Pick<WorkspaceHistory, 'notice' | 'noteWrite'> | undefined,
): SharedFolder {
  const recorded = <T>(path: SharedPath, use: () => T): T => {
    const outcome = readings().take('the workspace', (): Outcome<T> => {
      try {
        history()?.notice(path)
        return { value: use() }
      } catch (error) {
        if (!(error instanceof FileError)) return { code: 'EIO', path: path.join('/'), message: String(error) }
        return { code: error.code, path: error.path, message: error.message }
      }
    })
    if ('value' in outcome) return outcome.value
    throw Object.assign(new FileError(outcome.code, outcome.path), { message: outcome.message })
  }
  const writer =
    (method: MountWrite['method']) =>
    (...args: MountWrite['args']): void =>
      recorded(args[0], () => {
        Reflect.apply(folder[method].bind(folder), undefined, args)
        history()?.noteWrite({ method, args })
      })
  return {
    stat: (path) => recorded(path, () => folder.stat(path)),
    list: (path) => recorded(path, () => folder.list(path)),
    read: (path, start, end) => recorded(path, () => folder.read(path, start, end)),
    create: writer('create'),
    write: writer('write'),
    replace: writer('replace'),
    truncate: writer('truncate'),
    change: writer('change'),
    rename: writer('rename'),
    remove: writer('remove'),
  }
}
