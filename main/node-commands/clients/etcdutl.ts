import { readFlags, urlsOf } from '../../cli/etcdctl/flags.ts'
import { parseFlags } from '../../api/machinery/flags/parse.ts'
import type { FlagValues } from '../../api/machinery/flags/values.ts'
import type { Flag } from '../../api/machinery/flags/flag.ts'
import { completedName, type CommandNode } from '../../api/machinery/flags/reading.ts'
import { badArguments, CliError, exitCodes } from '../../cli/etcdctl/cli-error.ts'
import { flag } from '../../cli/etcdctl/command.ts'
import { humanBytes } from '../../cli/etcdctl/printing/printer.ts'
import { tableText } from '../../cli/etcdctl/printing/rows.ts'
import { etcdctlVersion, optionsText } from '../../cli/etcdctl/run.ts'
import { checkSimulated, refused, withoutEffect } from '../../cli/common/unsimulated-flags.ts'
import { decodeBackup, restoredFiles, storeOf } from '../../control-plane/etcd/backup.ts'
import { initialMembers } from '../../control-plane/etcd/bootstrap.ts'
import { errorMessage } from '../../kernel/thrown.ts'
import { FileError } from '../../node/file-error.ts'
import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import { NotSimulatedError } from '../../kernel/not-simulated.ts'
import { absolutePath } from '../../node/runtime/files/path.ts'
import { asksForCompletion, printCompletion } from '../../programs/lib/completion.ts'
import { etcdFlagValues } from './etcdctl.ts'

const globalFlags: readonly Flag[] = [
  { ...flag.text('write-out', 'output format: fields, json, simple or table', 'simple'), short: 'w' },
  { ...flag.bool('help', 'show this help'), short: 'h' },
]
const restoreFlags: readonly Flag[] = [
  flag.text('data-dir', 'directory to create (default: NAME.etcd)'),
  flag.text('name', 'name of the member that will use it', 'default'),
  flag.text('initial-cluster', 'all members of the restored cluster', 'default=http://localhost:2380'),
  flag.text('initial-cluster-token', 'makes the IDs of the restored cluster unique', 'etcd-cluster'),
  flag.text('initial-advertise-peer-urls', "this member's peer URLs", 'http://localhost:2380'),
  flag.bool('skip-hash-check', "do not verify the file's SHA-256"),
  flag.integer('bump-revision', 'add this much to the revision'),
  flag.bool('mark-compacted', 'compact at the bumped revision, so that watchers list again'),
  ...refused('wal-dir='),
  ...withoutEffect('initial-memory-map-size='),
]
const bumpMax = 1e15

const usage = (): string => `etcdutl works on etcd's files, without a running member.

USAGE:
\tetcdutl snapshot status FILE
\tetcdutl snapshot restore FILE --data-dir DIRECTORY
\tetcdutl version

RESTORE OPTIONS:
${optionsText(restoreFlags)}
GLOBAL OPTIONS:
${optionsText(globalFlags)}`

const leaf = (name: string, flags: readonly Flag[] = []): CommandNode => ({
  name,
  flags,
  subcommands: [],
  takesArguments: true,
})
const snapshot = { ...leaf('snapshot'), subcommands: [leaf('restore', restoreFlags), leaf('status')] }
const refusedCommands = ['completion', 'defrag', 'hashkv', 'migrate']
const tree = { ...leaf('etcdutl', globalFlags), subcommands: [snapshot, leaf('version')] }

export const etcdutl: Program = async (context) => {
  if (asksForCompletion(context)) return printCompletion(context, { tree, flagValues: etcdFlagValues })
  try {
    await context.stdout.write(await run(context))
    return 0
  } catch (error) {
    if (error instanceof NotSimulatedError) throw error
    const text = error instanceof FileError ? `open ${error.path}: ${error.message.toLowerCase()}` : errorMessage(error)
    await context.stderr.write(`Error: ${text}\n`)
    return error instanceof CliError ? error.exitCode : exitCodes.error
  }
}

async function run(context: ProcessContext): Promise<string> {
  const [first = 'help'] = parseFlags(globalFlags, context.argv.slice(1), { allowUnknown: true }).args
  const names = [...refusedCommands, 'help', 'snapshot', 'version']
  if (refusedCommands.includes(completedName(first, names)))
    throw new NotSimulatedError(`etcdutl ${completedName(first, names)}`, 'the command fails', {
      manual: 'administration.md#etcd',
    })
  const { flags, args } = readFlags(context.argv.slice(1), [...globalFlags, ...restoreFlags], {})
  const group = completedName(args[0] ?? 'help', names)
  const command = args[1] && completedName(args[1], ['restore', 'status'])
  const files = args.slice(2)
  if (flags.bool('help') || group === 'help' || (group === 'snapshot' && command === undefined)) return usage()
  if (group === 'version') return `etcdutl version: ${etcdctlVersion}\nAPI version: 3.6\n`
  if (group !== 'snapshot' || (command !== 'status' && command !== 'restore'))
    throw new CliError(`unknown command ${JSON.stringify(args.slice(0, 2).join(' '))} for "etcdutl"`)
  if (command === 'restore') checkSimulated('etcdutl snapshot restore', flags, 'administration.md#etcd')
  if (files.length !== 1) throw badArguments(`snapshot ${command} requires exactly one argument`)
  const bytes = context.files.read(context.path(files[0]!))
  if (command === 'status') return status(bytes, flags)
  const restored = { path: files[0], 'data-dir': restore(context, bytes, flags) }
  const time = new Date(context.clock.now()).toISOString()
  await context.stderr.write(`${time}\tinfo\trestored snapshot\t${JSON.stringify(restored)}\n`)
  return ''
}

function status(bytes: Uint8Array, flags: FlagValues): string {
  for (const { name } of restoreFlags) if (flags.changed(name)) throw new CliError(`unknown flag: --${name}`)
  const { state, hash } = decodeBackup(bytes)
  const { revision, keyCount } = storeOf(state)
  const version = '3.6.0'
  const row = [hash.toString(16), String(revision), String(keyCount), humanBytes(bytes.length), version]
  switch (flags.text('write-out')) {
    case 'simple':
      return `${row.join(', ')}\n`
    case 'table':
      return tableText(['HASH', 'REVISION', 'TOTAL KEYS', 'TOTAL SIZE', 'VERSION'], [row])
    case 'json':
      return `${JSON.stringify({ hash, revision, totalKey: keyCount, totalSize: bytes.length, version })}\n`
    case 'fields':
      return Object.entries({ Hash: hash, Revision: revision, Keys: keyCount, Size: bytes.length, Version: version })
        .map(([name, value]) => `"${name}" : ${value}\n`)
        .join('')
    case 'protobuf':
      throw new NotSimulatedError('etcdutl -w protobuf', 'the command fails', { manual: 'administration.md#etcd' })
    default:
      throw new CliError('unsupported output format')
  }
}

/** Restores an etcd snapshot, and returns the path of the new data directory. */
function restore(context: ProcessContext, bytes: Uint8Array, flags: FlagValues): string {
  const { files } = context
  const name = flags.text('name')
  const bump = flags.int('bump-revision')
  if (bump < 0 || bump > bumpMax) throw badArguments(`--bump-revision must be between 0 and ${bumpMax}`)
  if (bump > 0 !== flags.bool('mark-compacted'))
    throw badArguments('--bump-revision and --mark-compacted must be used together')
  const self = { name, peerUrls: urlsOf(flags, 'initial-advertise-peer-urls') }
  const members = initialMembers(flags.text('initial-cluster'), flags.text('initial-cluster-token'), self)
  const directory = absolutePath(context.cwd, flags.text('data-dir') || `${name}.etcd`)
  if (files.exists(directory) && files.list(directory).length > 0)
    throw new CliError(`data-dir ${JSON.stringify(directory)} not empty or could not be read`)
  const backup = decodeBackup(bytes, !flags.bool('skip-hash-check'))
  for (const [path, content] of restoredFiles(backup, members, name, bump)) {
    files.makeDirectory(`${directory}/${path.slice(0, path.lastIndexOf('/'))}`, { parents: true, mode: 0o700 })
    files.write(`${directory}/${path}`, content, { mode: 0o600 })
  }
  return directory
}
