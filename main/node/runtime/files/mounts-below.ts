import type { MountPoint, MountTable } from './file-system.ts'

/** The mounts under a directory, with paths relative to it. */
export function mountsBelow(mounts: MountTable, directory: string): MountTable {
  const inner = function* (): Iterable<readonly [string, MountPoint]> {
    for (const [path, point] of mounts)
      if (path.startsWith(`${directory}/`)) yield [path.slice(directory.length), point]
  }
  return {
    // The root is the new file system itself, not a mount.
    get: (path) => (path === '/' ? undefined : mounts.get(directory + path)),
    has: (path) => path !== '/' && mounts.has(directory + path),
    keys: () => [...inner()].map(([path]) => path),
    [Symbol.iterator]: () => inner()[Symbol.iterator](),
    ...(mounts.attach
      ? {
          attach: (path: string, point: MountPoint) => mounts.attach!(directory + path, point),
          detach: (path: string) => mounts.detach?.(directory + path),
        }
      : {}),
  }
}
