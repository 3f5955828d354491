import type { KubectlConnector } from '../../cli/kubectl/connector.ts'
import type { ConfigFiles } from '../../cli/common/config/load.ts'
import { absolutePath } from '../../node/runtime/files/path.ts'
import { FileError } from '../../node/file-error.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import { openPath } from '../../node/runtime/processes/open-path.ts'
import { readToEnd } from './streams.ts'

type Files = Pick<KubectlConnector, 'readFile' | 'readFileNow' | 'kindOfPath' | 'listFiles' | 'plainFiles'> & {
  readonly config: ConfigFiles
}

const descriptorPath = /^\/dev\/(stdin|fd\/\d+)$/
const manifestEndings = /\.(json|yaml|yml)$/

/** Adapts a node's file system to the file interface of main/cli. */
export function localFiles(context: ProcessContext): Files {
  const { files } = context
  const kindOfPath = (path: string): 'file' | 'folder' | undefined => {
    if (descriptorPath.test(path)) return 'file'
    const inode = files.find(context.path(path))
    return inode === undefined ? undefined : inode.kind === 'directory' ? 'folder' : 'file'
  }
  const readFileNow = (path: string): Uint8Array => {
    try {
      return files.read(context.path(path))
    } catch (error) {
      throw error instanceof FileError
        ? new Error(`open ${path}: ${error.message[0]!.toLowerCase()}${error.message.slice(1)}`)
        : error
    }
  }
  const below = (path: string, recursive: boolean): string[] =>
    files
      .list(context.path(path))
      .sort()
      .flatMap((name) => {
        const inner = `${path.replace(/\/$/, '')}/${name}`
        if (kindOfPath(inner) === 'folder') return recursive ? below(inner, true) : []
        return [inner]
      })
  return {
    config: {
      exists: (path) => files.exists(path),
      read: (path) => files.read(path),
      replace(path, text) {
        const folder = path.slice(0, path.lastIndexOf('/'))
        if (!files.exists(folder)) files.makeDirectory(folder, { parents: true })
        files.write(path, text, { mode: 0o600 })
      },
      resolve: (folder, path) => absolutePath(folder, path),
      folderOf: (path) => path.slice(0, path.lastIndexOf('/')) || '/',
    },
    kindOfPath,
    readFileNow,
    readFile: async (path) =>
      descriptorPath.test(path) ? readToEnd(openPath(context, path, 'read'), path) : readFileNow(path),
    async listFiles(path, recursive) {
      const kind = kindOfPath(path)
      if (!kind) throw new Error(`the path "${path}" does not exist`)
      return kind === 'file' ? [path] : below(path, recursive).filter((file) => manifestEndings.test(file))
    },
    async plainFiles(path) {
      const kind = kindOfPath(path)
      return kind && { folder: kind === 'folder', paths: kind === 'file' ? [path] : below(path, false) }
    },
  }
}
