import nodePath, { type PlatformPath } from 'node:path'
import type { HostPaths } from './host-paths.ts'

export function platformPaths(platform: PlatformPath): HostPaths {
  return {
    resolve: (folder, path) => platform.resolve(folder, path),
    basename: (path) => platform.basename(path),
    contains(folder, path) {
      // The route to another drive is an absolute path.
      const route = platform.relative(folder, path)
      return route.split(platform.sep)[0] !== '..' && !platform.isAbsolute(route)
    },
  }
}

/** Paths of the real machine. */
export const nativePaths = platformPaths(nodePath)

/** Replaces what Windows forbids in file names. A colon there would write a hidden stream of another file. */
export function nativeFileName(name: string): string {
  return process.platform === 'win32' ? name.replace(/[<>:"|?*\\]/g, '_') : name
}
