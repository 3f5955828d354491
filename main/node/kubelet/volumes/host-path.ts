import type { FileInfo, MachineFiles } from '../../machine-files.ts'
import { withFailure } from '../../../api/machinery/typed-failure.ts'

/** The file type that each hostPath type requires, and its name in error messages. */
const expected: Readonly<
  Record<string, { readonly kind: FileInfo['kind']; readonly noun: string; readonly create?: boolean }>
> = {
  Directory: { kind: 'directory', noun: 'a directory' },
  DirectoryOrCreate: { kind: 'directory', noun: 'a directory', create: true },
  File: { kind: 'file', noun: 'a file' },
  FileOrCreate: { kind: 'file', noun: 'a file', create: true },
  Socket: { kind: 'socket', noun: 'a socket file' },
  CharDevice: { kind: 'device', noun: 'a character device' },
  BlockDevice: { kind: 'block', noun: 'a block device' },
}

/**
 * Throws upstream's error if the path does not match the hostPath type. The `…OrCreate` types create a missing path.
 */
export function checkHostPath(files: MachineFiles, path: string, type: string | undefined): void {
  const wanted = type ? expected[type] : undefined
  if (!wanted) return
  const found = files.find(path)
  if (!found && wanted.create) {
    if (wanted.kind === 'directory') files.makeDirectory(path, { parents: true })
    else files.write(path, '', { mode: 0o644 })
  } else if (found?.kind !== wanted.kind)
    throw withFailure(new Error(`hostPath type check failed: ${path} is not ${wanted.noun}`), 'setup', {
      reason: 'host-path',
    })
}
