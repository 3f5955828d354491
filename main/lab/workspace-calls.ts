import { randomUUID } from 'node:crypto'
import { BridgeError } from '../../preload/contract/bridge.ts'
import type { LabServices } from '../../preload/contract/services.ts'
import type { WorkspaceCalls } from '../../preload/contract/workspace.ts'
import { WorkspaceFolder, workspaceLimits } from '../cluster/console/workspace-folder.node.ts'
import {
  editableBytesMax,
  editableText,
  requireUnchanged,
  type EditableText,
} from '../api/machinery/codec/editable-text.ts'

/** The editor's access to the workspace, under the same rules as the node's mount. */
export function workspaceCalls(root: () => string): Pick<LabServices['calls'], keyof WorkspaceCalls> {
  const at = <T>(path: string, use: (folder: WorkspaceFolder, parts: string[]) => T): T => {
    try {
      const parts = path.split('/')
      if (parts.some((part) => /^\.{0,2}$/.test(part))) throw new Error('use a path inside the workspace')
      return use(new WorkspaceFolder(root()), parts)
    } catch (error) {
      throw new BridgeError({ code: 'invalid', message: `${path}: ${(error as Error).message}` })
    }
  }
  return {
    'workspace.list': () => list(new WorkspaceFolder(root())),
    'workspace.read': ({ path }) => at(path, read)?.text ?? null,
    'workspace.write': ({ path, text, base }) => at(path, (folder, parts) => (write(folder, parts, text, base), null)),
  }
}

function list(folder: WorkspaceFolder): string[] {
  const files: string[] = []
  const directories: string[][] = [[]]
  for (const directory of directories) {
    for (const name of folder.list(directory)) {
      if (files.length + directories.length > workspaceLimits.entries) return files
      const path = [...directory, name]
      if (!folder.stat(path)?.directory) files.push(path.join('/'))
      else if (!name.startsWith('.')) directories.push(path)
    }
  }
  return files
}

/** Returns undefined if the file does not exist. */
function read(folder: WorkspaceFolder, path: string[]): EditableText | undefined {
  const exists = path.every((_, index) => folder.stat(path.slice(0, index + 1)))
  return exists ? editableText(folder.read(path, 0, editableBytesMax + 1)) : undefined
}

function write(folder: WorkspaceFolder, path: string[], text: string, base: string | undefined): void {
  const existing = read(folder, path)
  if (existing && base === undefined) throw new Error('the file already exists')
  requireUnchanged(existing, base ?? '', text)
  const bytes = (existing ?? editableText(new Uint8Array(0))).encode(text)
  for (let depth = 1; depth < path.length; depth++) {
    if (!folder.stat(path.slice(0, depth))) folder.create(path.slice(0, depth), 'directory', 0o755)
  }
  const temporary = [...path.slice(0, -1), `.${randomUUID()}.tmp`]
  folder.create(temporary, 'file', folder.stat(path)?.mode ?? 0o644)
  try {
    folder.write(temporary, 0, bytes)
    folder.rename(temporary, path)
  } catch (error) {
    folder.remove(temporary)
    throw error
  }
}
