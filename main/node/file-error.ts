export type FileErrorCode =
  | 'ENOENT'
  | 'EACCES'
  | 'EPERM'
  | 'EISDIR'
  | 'ENOTDIR'
  | 'EEXIST'
  | 'EROFS'
  | 'ENOTEMPTY'
  | 'ELOOP'
  | 'ENOSPC'
  | 'EBUSY'
  | 'EINVAL'
  | 'EXDEV'
  | 'ENOMEM'
  | 'EFBIG'
  | 'EBADF'
  | 'EIO'
  | 'ENAMETOOLONG'

/** strerror(3) messages. */
const texts: Readonly<Record<FileErrorCode, string>> = {
  ENOENT: 'No such file or directory',
  EACCES: 'Permission denied',
  EPERM: 'Operation not permitted',
  EISDIR: 'Is a directory',
  ENOTDIR: 'Not a directory',
  EEXIST: 'File exists',
  EROFS: 'Read-only file system',
  ENOTEMPTY: 'Directory not empty',
  ELOOP: 'Too many levels of symbolic links',
  ENOSPC: 'No space left on device',
  EBUSY: 'Device or resource busy',
  EINVAL: 'Invalid argument',
  EXDEV: 'Invalid cross-device link',
  ENOMEM: 'Cannot allocate memory',
  EFBIG: 'File too large',
  EBADF: 'Bad file descriptor',
  EIO: 'Input/output error',
  ENAMETOOLONG: 'File name too long',
}

const numbers: Readonly<Record<FileErrorCode, number>> = {
  EPERM: 1,
  ENOENT: 2,
  EIO: 5,
  EBADF: 9,
  ENOMEM: 12,
  EACCES: 13,
  EBUSY: 16,
  EEXIST: 17,
  EXDEV: 18,
  ENOTDIR: 20,
  EISDIR: 21,
  EINVAL: 22,
  EFBIG: 27,
  ENOSPC: 28,
  EROFS: 30,
  ENAMETOOLONG: 36,
  ENOTEMPTY: 39,
  ELOOP: 40,
}

export function isFileErrorCode(code: string): code is FileErrorCode {
  return Object.hasOwn(texts, code)
}

/** A Linux file system error. `message` is the strerror text. */
export class FileError extends Error {
  readonly code: FileErrorCode
  readonly path: string
  /** Which rule or limit of the simulation caused it, if one did. */
  readonly reason: string | undefined
  constructor(code: FileErrorCode, path: string, reason?: string) {
    super(reason === undefined ? texts[code] : `${texts[code]} (${reason})`)
    this.code = code
    this.path = path
    this.reason = reason
  }

  /** Without a stack trace, which costs more than the refused call. For a program's error, which is no bug. */
  static expected(code: FileErrorCode, path: string): FileError {
    const limits = Error as { stackTraceLimit?: number }
    const { stackTraceLimit } = limits
    limits.stackTraceLimit = 0
    try {
      return new FileError(code, path)
    } finally {
      limits.stackTraceLimit = stackTraceLimit
    }
  }

  static textOf(code: FileErrorCode): string {
    return texts[code]
  }

  /** Linux's number for the error. */
  get errno(): number {
    return numbers[this.code]
  }
}

/** Gives a FileError the path that was asked for. Inodes and shared folders do not know theirs. */
export function withPath(error: unknown, path: string): unknown {
  return error instanceof FileError && !error.path.startsWith('/')
    ? new FileError(error.code, path, error.reason)
    : error
}
