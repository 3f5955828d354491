import type { ConfigFiles } from '../../cli/common/config/load.ts'
import type { FileSystem } from '../../node/runtime/files/file-system.ts'
import { lookupPath } from '../../node/runtime/files/lookup-path.ts'

/** Adapts a node's file system to the code that reads and writes kubeconfig files. */
export function configFiles(files: FileSystem): ConfigFiles {
  return {
    exists: (path) => files.exists(path),
    read: (path) => files.read(path),
    replace(path, text) {
      const folder = path.slice(0, path.lastIndexOf('/'))
      if (!files.exists(folder)) files.makeDirectory(folder, { parents: true })
      files.write(path, text, { mode: 0o600 })
    },
    resolve: (folder, path) => lookupPath(files, folder, path || '.'),
    folderOf: (path) => path.slice(0, path.lastIndexOf('/')) || '/',
  }
}
