import { FileError } from '../../../node/file-error.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { nodeError } from './values.ts'

/** Where libuv's words differ from strerror's. */
const texts: Readonly<Record<string, string>> = {
  EEXIST: 'file already exists',
  EISDIR: 'illegal operation on a directory',
  EBUSY: 'resource busy or locked',
}

/** Runs a file operation, and throws Node's error if it fails. */
export function withFileErrors<T>(syscall: string, path: string, act: () => T): T {
  try {
    return act()
  } catch (error) {
    if (!(error instanceof FileError)) throw error
    const { code, errno, message } = error
    const text = `${code}: ${texts[code] ?? message.toLowerCase()}, ${syscall} '${path}'`
    throw nodeError(text, { errno: -errno, code, syscall, path })
  }
}

/** The host calls for `fs`. An open file is only its path and position, which the library keeps. */
export function fileCalls(context: ProcessContext) {
  const { files } = context
  const file =
    <Values extends readonly unknown[], T>(syscall: string, act: (path: string, ...values: Values) => T) =>
    (path: string, ...values: Values): T =>
      withFileErrors(syscall, path, () => act(context.path(path), ...values))
  return {
    readFile: file('open', (path, start?: number, length?: number) =>
      files.read(path).subarray(start, length === undefined ? undefined : (start ?? 0) + length),
    ),
    writeFile: file('open', (path, bytes: Uint8Array, append: boolean, mode?: number) =>
      files.write(path, bytes, { append, mode }),
    ),
    openFile: file('open', (path, flags: string, mode?: number) => {
      if (flags === 'r') return void files.access(path, 4)
      files.fileForWriting(path, { create: flags[0] !== 'r', exclusive: flags.includes('x'), mode })
      if (flags[0] === 'w') files.write(path, '')
    }),
    access: file('access', (path, mode: number) => {
      files.get(path)
      for (const bit of [4, 2, 1] as const) if (mode & bit) files.access(path, bit)
    }),
    list: file('scandir', (path) => files.list(path)),
    mkdir: file('mkdir', (path, parents: boolean, mode?: number) => files.makeDirectory(path, { parents, mode })),
    stat: (given: string, follows: boolean) =>
      withFileErrors(follows ? 'stat' : 'lstat', given, () => {
        const inode = files.get(context.path(given), follows)
        const { kind, mode, mtime, uid, gid } = inode
        return { kind, size: inode.kind === 'file' ? inode.size : 4096, mode, mtime, uid, gid }
      }),
    unlink: file('unlink', (path, recursive: boolean) => files.remove(path, { recursive })),
    rmdir: file('rmdir', (path) => files.remove(path, { directory: true })),
    rename: file('rename', (path, to: string) => files.rename(path, context.path(to))),
    realPath: file('lstat', (path) => (files.get(path), files.realPath(path))),
    symlink: file('symlink', (path, target: string) => files.symbolicLink(target, path)),
    readLink: file('readlink', (path) => {
      const inode = files.get(path, false)
      if (inode.kind !== 'link') throw new FileError('EINVAL', path)
      return inode.target
    }),
    changeFile: file('chmod', (path, change: { mode?: number; uid?: number; gid?: number; mtime?: number }) =>
      files.change(path, change),
    ),
    chdir: file('chdir', (path) => {
      if (files.get(path).kind !== 'directory') throw new FileError('ENOTDIR', path)
      context.cwd = files.realPath(path)
    }),
  }
}
