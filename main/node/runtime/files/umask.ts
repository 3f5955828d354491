import type { FileSystem } from './file-system.ts'

export const defaultUmask = 0o022

/**
 * The files as a process with another umask sees them. All processes of a container share one FileSystem, whose
 * methods are synchronous, so the mask is set for the length of each call.
 */
export function withUmask(files: FileSystem, umask: number): FileSystem {
  return new Proxy(files, {
    get(target, key): unknown {
      if (key === 'umask') return umask
      const member: unknown = Reflect.get(target, key)
      if (typeof member !== 'function') return member
      return (...args: unknown[]): unknown => {
        target.umask = umask
        try {
          return Reflect.apply(member, target, args)
        } finally {
          target.umask = defaultUmask
        }
      }
    },
  })
}
