import type { RpcService } from '../api/contracts/csi.ts'

/** Pod volumes are under this directory, at `<uid>/volumes/<plugin>/<volume>`. */
export const podsDirectory = '/var/lib/kubelet/pods'

/** File metadata, as from stat(2). */
export interface FileInfo {
  readonly kind: 'file' | 'directory' | 'link' | 'device' | 'block' | 'socket'
  /** Permission bits, setuid, setgid and sticky. */
  readonly mode: number
  readonly uid: number
  readonly gid: number
  /** For symlinks only. */
  readonly target?: string
}

/**
 * The kubelet's interface to the node's file system. Paths are absolute. Failures throw an Error with the strerror
 * text.
 */
export interface MachineFiles {
  find(path: string, followLast?: boolean): FileInfo | undefined
  /** The path with all links resolved. */
  realPath(path: string): string
  list(path: string): string[]
  read(path: string): Uint8Array
  write(path: string, content: Uint8Array | string, options?: { readonly mode?: number }): void
  makeDirectory(path: string, options?: { readonly parents?: boolean; readonly mode?: number }): void
  symbolicLink(target: string, path: string): void
  rename(from: string, to: string): void
  remove(path: string, options?: { readonly recursive?: boolean }): void
  change(
    path: string,
    attributes: { readonly mode?: number; readonly uid?: number; readonly gid?: number },
    followLast?: boolean,
  ): void
  /** Mounts a tmpfs on a directory. */
  mountMemory(path: string, sizeBytes: number): void
  /** Mounts a block device on a directory, and formats it first if it has no file system. */
  mountDevice(device: string, path: string, type: string): void
  /** Bind-mounts `source` on `path`, which is created if it is missing. */
  bind(source: string, path: string): void
  /** Does nothing if the path is not a mount point. */
  unmount(path: string): void
  /** The capacity and usage of the file system that contains the path. Undefined if they are not tracked. */
  usage(path: string): { readonly capacityBytes: number; readonly usedBytes: number } | undefined
  /** The mount points at or below the path. */
  mountsBelow(path: string): string[]
  /**
   * Calls `listener` when an entry is added or removed. Creates the directory if it is missing. Returns a function that
   * stops watching.
   */
  watch(path: string, listener: () => void): () => void
  /** Connects to a Unix socket. */
  dial(path: string): RpcService
  /** Listens on a new Unix socket. Returns a function that stops listening. */
  listen(path: string, service: RpcService): () => void
}

/** A relative path and its parent directories, outermost first. */
export function withParents(path: string): string[] {
  const parts = path.split('/')
  return parts.map((_, index) => parts.slice(0, index + 1).join('/'))
}
