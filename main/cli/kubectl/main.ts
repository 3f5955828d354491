import { randomUUID } from 'node:crypto'
import { existsSync, mkdirSync, promises as fs, readFileSync, statSync } from 'node:fs'
import { delimiter, dirname, join, resolve, sep } from 'node:path'
import type { KubectlConnector } from './connector.ts'
import { followLinks, replaceFile } from '../../kernel/replace-file.node.ts'
import type { Environment } from '../streams.ts'
import { processEnvironment, processStreams } from '../process-streams.node.ts'
import { CliError } from '../common/cli-error.ts'
import { rootCommand } from './commands/root.ts'
import type { ConfigFiles } from '../common/config/load.ts'
import { configStore } from '../common/config/store.ts'
import { HttpsTransport } from '../common/connection/https-transport.node.ts'
import { localMachine } from './local-machine.node.ts'
import { runKubectl } from './run.ts'
import { withPauseNotice } from '../common/connection/pause-notice.node.ts'

/** The entry point of `orrery kubectl`, and of `kubectl` in the lab's terminal. */
export async function main(argv: readonly string[]): Promise<number> {
  const environment = processEnvironment()
  const { connector, close } = nodeConnector(environment)
  try {
    return await runKubectl(rootCommand, argv, processStreams(argv), environment, connector)
  } finally {
    close()
  }
}

/** Like `resolve`, but `file/` keeps its slash, so that the file system refuses it. */
function lookupPath(folder: string, path: string): string {
  const absolute = resolve(folder, path)
  return /\/\.?$/.test(path) ? join(absolute, sep) : absolute
}

const configFiles: ConfigFiles = {
  delimiter,
  exists: existsSync,
  read: (path) => readFileSync(path),
  replace(given, text) {
    const path = followLinks(given)
    mkdirSync(dirname(path), { recursive: true })
    replaceFile(path, text)
  },
  resolve: lookupPath,
  folderOf: dirname,
}

/**
 * Creates a KubectlConnector on the host's files and sockets. Relative paths start at the environment's working folder, and
 * `close` closes all connections.
 */
export function nodeConnector(environment: Environment): {
  readonly connector: KubectlConnector
  readonly close: () => void
} {
  const transports: HttpsTransport[] = []
  const at = (path: string): string => lookupPath(environment.workingFolder, path)
  /** A pipe can be read only once. */
  const piped = new Map<string, Uint8Array>()
  const connector: KubectlConnector = {
    machine: localMachine(environment),
    session: randomUUID(),
    ...configStore(environment, { ...configFiles, read: (path) => piped.get(path) ?? configFiles.read(path) }),
    transport: (access) => {
      const transport = new HttpsTransport(access)
      transports.push(transport)
      return withPauseNotice(transport, (text) => process.stderr.write(text))
    },
    webSocket: async (access, path, protocols, headers) =>
      (await import('../common/connection/web-socket.node.ts')).openWebSocket(access, path, protocols, headers),
    readFile: async (path) => piped.get(at(path)) ?? fs.readFile(at(path)).catch(() => readFileNow(at(path), path)),
    readFileNow: (path) => piped.get(at(path)) ?? readFileNow(at(path), path),
    async readPipes(paths) {
      for (const path of paths.map(at))
        if (!piped.has(path) && (await fs.stat(path).catch(() => undefined))?.isFIFO())
          piped.set(path, await fs.readFile(path))
    },
    kindOfPath: (path) => {
      if (!existsSync(at(path))) return undefined
      return statSync(at(path)).isDirectory() ? 'folder' : 'file'
    },
    listFiles: (path, recursive) => listFiles(environment.workingFolder, path, recursive),
    plainFiles: (path) => plainFiles(environment.workingFolder, path),
  }
  return { connector, close: () => transports.forEach((transport) => transport.close()) }
}

function readFileNow(path: string, name: string): Uint8Array {
  try {
    return readFileSync(path)
  } catch (error) {
    const { code = '', message } = error as NodeJS.ErrnoException
    const texts: Readonly<Record<string, string>> = {
      ENOENT: `open ${name}: no such file or directory`,
      EISDIR: `read ${name}: is a directory`,
      ENOTDIR: `open ${name}: not a directory`,
      EACCES: `open ${name}: permission denied`,
    }
    throw new Error(texts[code] ?? message)
  }
}

const manifestEndings = /\.(json|yaml|yml)$/

/** Returns the file itself, or the manifests in a folder in byte order. */
async function listFiles(folder: string, path: string, recursive: boolean): Promise<string[]> {
  const stats = await fs.stat(lookupPath(folder, path)).catch(() => undefined)
  if (!stats) throw new CliError(`the path "${path}" does not exist`)
  if (!stats.isDirectory()) return [path]
  const files: string[] = []
  for (const entry of (await fs.readdir(resolve(folder, path), { withFileTypes: true })).sort((a, b) =>
    a.name < b.name ? -1 : 1,
  )) {
    const inner = join(path, entry.name)
    if (entry.isDirectory()) {
      if (recursive) files.push(...(await listFiles(folder, inner, true)))
    } else if (manifestEndings.test(entry.name)) files.push(inner)
  }
  return files
}

async function plainFiles(folder: string, path: string): Promise<{ folder: boolean; paths: string[] } | undefined> {
  const stats = await fs.stat(lookupPath(folder, path)).catch(() => undefined)
  if (!stats) return undefined
  if (!stats.isDirectory()) return { folder: false, paths: [path] }
  const entries = await fs.readdir(resolve(folder, path), { withFileTypes: true })
  return {
    folder: true,
    paths: entries
      .filter((entry) => entry.isFile())
      .map((entry) => join(path, entry.name))
      .sort(),
  }
}
