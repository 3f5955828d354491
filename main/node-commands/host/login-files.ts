import { FileSystem, type MountPoint } from '../../node/runtime/files/file-system.ts'
import { SharedDirectory, type SharedFolder } from '../../node/runtime/files/shared-folder.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'

/** A node's files as the user's logins see them: the only view that can include the workspace. */
export class LoginFileSystem extends FileSystem {}

/**
 * Whether the process belongs to a user's login. False for a container's processes, even after chroot, nsenter or ssh.
 */
export function startedByUser(context: ProcessContext): boolean {
  return context.files instanceof LoginFileSystem
}

export function workspaceMounts(folder: SharedFolder | undefined, mtime: number): Map<string, MountPoint> {
  if (!folder) return new Map()
  const root = new SharedDirectory(folder, [], { mtime })
  return new Map([['/root/workspace', { type: 'virtiofs', device: 'workspace', readOnly: false, root: () => root }]])
}
