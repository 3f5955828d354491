import { accessSync, constants, readdirSync } from 'node:fs'
import { delimiter, join, parse } from 'node:path'
import { constants as osConstants } from 'node:os'
import spawn from 'cross-spawn'
import { hasProgramExtension } from '../host-programs.node.ts'
import { CliError } from '../common/cli-error.ts'

export interface Plugin {
  readonly path: string
  readonly name: string
  /** The command name, which on Windows omits the file extension. */
  readonly command: string
  readonly executable: boolean
}

/** Lists the `kubectl-*` files on the PATH, in PATH order. Unreadable folders are reported through `warn`. */
export function pluginsOnPath(path: string, warn: (text: string) => void = () => {}): Plugin[] {
  const folders = [...new Set(path.split(delimiter).filter((folder) => folder.trim() !== ''))]
  return folders.flatMap((folder) =>
    filesOf(folder, warn)
      .filter((name) => name.startsWith('kubectl-'))
      .map((name) => pluginAt(join(folder, name), name)),
  )
}

function pluginAt(path: string, name: string): Plugin {
  if (process.platform !== 'win32') return { path, name, command: name, executable: isExecutable(path) }
  const executable = hasProgramExtension(name)
  return { path, name, command: executable ? parse(name).name : name, executable }
}

function filesOf(folder: string, warn: (text: string) => void): string[] {
  try {
    return readdirSync(folder, { withFileTypes: true })
      .filter((entry) => !entry.isDirectory())
      .map(({ name }) => name)
      .sort()
  } catch (error) {
    const reason =
      (error as NodeJS.ErrnoException).code === 'ENOENT' ? 'no such file or directory' : (error as Error).message
    warn(`Unable to read directory ${JSON.stringify(folder)} from your PATH: open ${folder}: ${reason}. Skipping...\n`)
    return []
  }
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK)
    return true
  } catch {
    return false
  }
}

/**
 * Runs the plugin whose name matches the most leading arguments, with inherited stdio. Returns its exit code, or
 * undefined if none matches.
 */
export async function runPlugin(
  words: readonly string[],
  environment: Readonly<Record<string, string | undefined>>,
  leastWords = 1,
): Promise<number | undefined> {
  const named: string[] = []
  for (const word of words) {
    if (word.startsWith('-')) break
    named.push(word.replaceAll('-', '_'))
  }
  const plugins = pluginsOnPath(environment.PATH ?? '')
  for (let count = named.length; count >= leastWords; count--) {
    const plugin = plugins.find(
      ({ command, executable }) => executable && command === `kubectl-${named.slice(0, count).join('-')}`,
    )
    if (!plugin) continue
    return new Promise((resolve, reject) => {
      const child = spawn(plugin.path, words.slice(count), { stdio: 'inherit', env: environment as NodeJS.ProcessEnv })
      child.once('error', (error) => reject(new CliError(error.message)))
      child.once('close', (code, signal) => resolve(code ?? 128 + osConstants.signals[signal!]))
    })
  }
  return undefined
}
