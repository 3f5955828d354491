import { ifReadable } from '../../../node/runtime/files/config-file.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { portNumber } from '../../network/bind.ts'
import { prepareDataDirectory } from '../data-directory.ts'
import { fail } from '../../lib/distribution.ts'
import { readOptions } from '../../lib/options.ts'
import { admitVariables, startRefused } from '../directive-table.ts'
import { postgresOptions } from './options.ts'
import { admitParameter, filesIn, readParameterFile } from './parameter-file.ts'
import { postgresVariables } from './parameters.ts'
import { absolutePath } from '../../../node/runtime/files/path.ts'
import { earlierFolder } from './data-layout.ts'

export interface ServerOptions {
  readonly hosts: readonly string[]
  readonly port: number
  /** All parameters that are set, by name. */
  readonly parameters: ReadonlyMap<string, string>
}

/** Where Bitnami's chart mounts configuration files. */
export const bitnamiFolder = '/bitnami/postgresql/conf'

const shortOptions: Readonly<Record<string, string>> = {
  B: 'shared_buffers',
  D: 'data_directory',
  h: 'listen_addresses',
  k: 'unix_socket_directories',
  N: 'max_connections',
  p: 'port',
  S: 'work_mem',
}

/** Parses server parameters from the command line: `-p 5433`, `-c port=5433` or `--port=5433`. */
function parametersOf(argv: readonly string[]): Map<string, string> {
  const parameters = new Map<string, string>()
  for (let at = 1; at < argv.length; at++) {
    const [, letter, attached] = /^-([-cBDhkNpS])\s*(.*)$/s.exec(argv[at]!) ?? []
    if (letter === undefined) continue
    const value = attached || (argv[++at] ?? '')
    const [, name = '', assigned = ''] = /^([^=]*)=(.*)$/s.exec(value) ?? []
    if (shortOptions[letter]) parameters.set(shortOptions[letter], value)
    else parameters.set(name.replaceAll('-', '_').toLowerCase(), assigned.replace(/^'(.*)'$/s, '$1'))
  }
  return parameters
}

/** Checks the command line's options and the image's variables. Exits the program unless all of them work here. */
export async function checkInvocation(context: ProcessContext): Promise<void> {
  const words = context.argv.slice(1).flatMap((word) => (/^--[^=]+=/.test(word) ? ['-c', word.slice(2)] : word))
  const [operand] = (await readOptions(context, postgresOptions, { words })).operands
  if (operand !== undefined) await fail(context, `invalid argument: "${operand}"`)
  if (/(?:^|\s)(?:--auth(?!-host=(?:scram|md5))|-A)/.test(context.env.get('POSTGRES_INITDB_ARGS') ?? ''))
    throw startRefused('an authentication method in POSTGRES_INITDB_ARGS')
  admitVariables(context, postgresVariables)
}

export function dataDirectoryOf(context: ProcessContext): string {
  const given = parametersOf(context.argv).get('data_directory')
  return absolutePath(context.cwd, given ?? context.env.get('PGDATA') ?? earlierFolder)
}

/**
 * Reads the parameters from the command line, the configuration file and PGPORT. Returns an error message if they
 * are invalid.
 */
export function readServerOptions(
  context: ProcessContext,
): ServerOptions | string | readonly [cause: string, fatal: string] {
  const given = parametersOf(context.argv)
  const named = given.get('config_file')
  const path = context.path(named ?? `${dataDirectoryOf(context)}/postgresql.conf`)
  const text = ifReadable(() => context.files.readText(path))
  if (text === undefined && named !== undefined)
    return `could not access the server configuration file "${named}": No such file or directory`
  const parameters = new Map<string, string>()
  const paths = context.env.has('BITNAMI_APP_NAME')
    ? [path, `${bitnamiFolder}/postgresql.conf`, ...filesIn(context, `${bitnamiFolder}/conf.d`)]
    : [path]
  for (const each of paths) {
    const problem = readParameterFile(context, each, parameters)
    if (problem) return problem
  }
  for (const [name, value] of given) {
    if (!admitParameter(context, name, value)) return `unrecognized configuration parameter "${name}"`
    parameters.set(name, value)
  }
  const portText = parameters.get('port') ?? context.env.get('PGPORT') ?? '5432'
  const port = portNumber(portText)
  if (port === undefined)
    return /^-?\d+$/.test(portText)
      ? `${portText} is outside the valid range for parameter "port" (1 .. 65535)`
      : `invalid value for parameter "port": "${portText}"`
  // The image's postgresql.conf sets `listen_addresses` to '*'. A custom file gets PostgreSQL's default, localhost.
  const hosts = parameters.get('listen_addresses') ?? (named === undefined ? '*' : 'localhost')
  return { port, parameters, hosts: hosts.split(/[\s,]+/).filter(Boolean) }
}

/** Prepares the data directory. Returns initdb's error message if it cannot be used for a new database cluster. */
export function initdbRefusal(context: ProcessContext, folder: string): string | undefined {
  const { files } = context
  const existing = files.find(folder)
  const failure = prepareDataDirectory(context, folder, 0o700)
  if (failure && existing?.kind !== 'directory')
    return `initdb: error: could not create directory "${folder}": ${failure.message}\n`
  const names = ifReadable(() => files.list(folder)) ?? []
  if (names.length > 0) return `initdb: error: directory "${folder}" exists but is not empty\n${advice(folder, names)}`
  const isForeignVolume = files.mounts.has(folder) && files.uid !== 0 && existing?.uid !== files.uid
  if (!failure && !isForeignVolume) return undefined
  const isForeign = existing && existing.uid !== files.uid && failure?.code !== 'EROFS'
  if (isForeign) files.refuse({ code: 'EPERM', path: folder, inode: existing, change: 'mode' })
  const reason = failure?.code === 'EROFS' ? failure.message : 'Operation not permitted'
  return `initdb: error: could not change permissions of directory "${folder}": ${reason}\n`
}

function advice(folder: string, names: readonly string[]): string {
  if (names.some((name) => name !== 'lost+found' && !name.startsWith('.')))
    return (
      'initdb: hint: If you want to create a new database system, either remove or empty the directory ' +
      `"${folder}" or run initdb with an argument other than "${folder}".\n`
    )
  const found = names.some((name) => name.startsWith('.')) ? 'dot-prefixed/invisible file' : 'lost+found directory'
  return (
    `initdb: detail: It contains a ${found}, perhaps due to it being a mount point.\n` +
    'initdb: hint: Using a mount point directly as the data directory is not recommended.\n' +
    'Create a subdirectory under the mount point.\n'
  )
}
