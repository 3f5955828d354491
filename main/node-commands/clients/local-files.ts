import type { KubectlConnector } from '../../cli/kubectl/connector.ts'
import type { ConfigFiles } from '../../cli/common/config/load.ts'
import { ifReadable } from '../../node/runtime/files/config-file.ts'
import { FileError } from '../../node/file-error.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import { openPath } from '../../node/runtime/processes/open-path.ts'
import { configFiles } from './config-files.ts'
import { readToEnd } from './streams.ts'
import { withMistake } from '../../cli/common/mistake.ts'

type Files = Pick<
  KubectlConnector,
  'readFile' | 'readFileNow' | 'readPipes' | 'kindOfPath' | 'listFiles' | 'plainFiles'
> & {
  readonly config: ConfigFiles
}

const descriptorPath = /^\/(?:dev\/stdin|(?:dev|proc\/\d+)\/fd\/\d+)$/
const manifestEndings = /\.(json|yaml|yml)$/

function openError(path: string, { code, message }: FileError): Error {
  const error = new Error(`open ${path}: ${message.charAt(0).toLowerCase()}${message.slice(1)}`)
  return code === 'ENOENT' ? withMistake(error, { reason: 'missing-file', path }) : error
}

/** Adapts a node's file system to the file interface of main/cli. */
export function localFiles(context: ProcessContext): Files {
  const { files } = context
  /** A pipe can be read only once. */
  const piped = new Map<string, Uint8Array>()
  const opening = <T>(path: string, use: () => T): T => {
    try {
      return use()
    } catch (error) {
      throw error instanceof FileError ? openError(path, error) : error
    }
  }
  const isPipe = (path: string): boolean => {
    const absolute = context.path(path)
    if (descriptorPath.test(absolute)) return true
    const inode = ifReadable(() => files.find(absolute))
    return inode?.kind === 'device' && inode.fifo
  }
  const kindOfPath = (path: string): 'file' | 'folder' | undefined => {
    if (descriptorPath.test(context.path(path))) return 'file'
    const inode = files.find(context.path(path))
    return inode === undefined ? undefined : inode.kind === 'directory' ? 'folder' : 'file'
  }
  const readFileNow = (path: string): Uint8Array =>
    piped.get(context.path(path)) ?? opening(path, () => files.read(context.path(path)))
  const readPipe = async (path: string): Promise<Uint8Array> =>
    piped.get(context.path(path)) ??
    readToEnd(
      opening(path, () => openPath(context, path, 'read')),
      path,
    )
  const below = (path: string, recursive: boolean): string[] =>
    files
      .list(context.path(path))
      .sort()
      .flatMap((name) => {
        // Go's filepath.Join drops a leading `./`.
        const inner = `${path.replace(/\/$/, '')}/${name}`.replace(/^(?:\.\/+)+/, '')
        if (kindOfPath(inner) === 'folder') return recursive ? below(inner, true) : []
        return [inner]
      })
  return {
    config: {
      ...configFiles(files),
      exists: (path) => piped.has(context.path(path)) || files.exists(path),
      read: (path) => piped.get(context.path(path)) ?? files.read(path),
    },
    kindOfPath,
    readFileNow,
    readFile: async (path) => (isPipe(path) ? readPipe(path) : readFileNow(path)),
    async readPipes(paths) {
      for (const path of paths) if (isPipe(path)) piped.set(context.path(path), await readPipe(path))
    },
    async listFiles(path, recursive) {
      const kind = kindOfPath(path)
      if (!kind) throw withMistake(new Error(`the path "${path}" does not exist`), { reason: 'missing-file', path })
      return kind === 'file' ? [path] : below(path, recursive).filter((file) => manifestEndings.test(file))
    },
    async plainFiles(path) {
      const kind = kindOfPath(path)
      return kind && { folder: kind === 'folder', paths: kind === 'file' ? [path] : below(path, false) }
    },
  }
}
