import { errorMessage } from '../../kernel/thrown.ts'
import { readFlags } from './flags.ts'
import type { FlagValues } from '../../api/machinery/flags/values.ts'
import type { Flag } from '../../api/machinery/flags/flag.ts'
import { completedName } from '../../api/machinery/flags/reading.ts'
import { notSimulated, type Environment, type Streams } from '../streams.ts'
import { checkSimulated, refused, withoutEffect } from '../common/unsimulated-flags.ts'
import { CliError, exitCodes } from './cli-error.ts'
import { flag, type Command, type Context } from './command.ts'
import {
  alarmDisarm,
  alarmList,
  compaction,
  defrag,
  endpointHealth,
  endpointStatus,
  endpointHashKv,
} from './commands/cluster.ts'
import { del } from './commands/del.ts'
import { get } from './commands/get.ts'
import { leaseGrant, leaseKeepAlive, leaseList, leaseRevoke, leaseTimeToLive } from './commands/lease.ts'
import { memberAdd, memberList, memberPromote, memberRemove, memberUpdate, moveLeader } from './commands/member.ts'
import { put } from './commands/put.ts'
import { snapshotSave } from './commands/snapshot.ts'
import { txn } from './commands/txn.ts'
import { watch } from './commands/watch.ts'
import type { Connection } from './connection.ts'
import { fieldsPrinter } from './printing/fields-printer.ts'
import { jsonPrinter } from './printing/json-printer.ts'
import type { Printer } from './printing/printer.ts'
import { simplePrinter } from './printing/simple-printer.ts'
import { tablePrinter } from './printing/table-printer.ts'
import { NotSimulatedError } from '../../kernel/not-simulated.ts'

export const etcdctlVersion = '3.6.8'

export const globalFlags: readonly Flag[] = [
  {
    ...flag.text('endpoints', 'Client addresses of etcd members, separated by commas', '127.0.0.1:2379'),
    type: 'list',
  },
  {
    name: 'write-out',
    short: 'w',
    type: 'string',
    default: 'simple',
    help: 'Output format: fields, json, simple or table',
  },
  flag.bool('hex', 'Print keys and values in hexadecimal'),
  flag.duration('command-timeout', 'Time limit for a request', '5s'),
  flag.duration('dial-timeout', 'Has no effect here: --command-timeout includes the connection', '2s'),
  flag.text('cacert', 'CA certificate file to verify the server with'),
  flag.text('cert', 'Client certificate file to authenticate with'),
  flag.text('key', 'Private key file of the client certificate'),
  flag.bool('insecure-skip-tls-verify', "Do not verify the server's certificate (unsafe)"),
  flag.bool('insecure-transport', 'Has no effect here: the endpoint decides about TLS', true),
  ...refused('debug d|discovery-srv= discovery-srv-name= max-recv-bytes= max-request-bytes= password= user='),
  ...withoutEffect('insecure-discovery keepalive-time= keepalive-timeout='),
  { name: 'help', short: 'h', type: 'bool', default: 'false', help: 'Show this help' },
]

export const commands: Readonly<Record<string, Command | Readonly<Record<string, Command>>>> = {
  alarm: { disarm: alarmDisarm, list: alarmList },
  compaction,
  defrag,
  del,
  endpoint: { hashkv: endpointHashKv, health: endpointHealth, status: endpointStatus },
  get,
  lease: {
    grant: leaseGrant,
    'keep-alive': leaseKeepAlive,
    list: leaseList,
    revoke: leaseRevoke,
    timetolive: leaseTimeToLive,
  },
  member: { add: memberAdd, list: memberList, promote: memberPromote, remove: memberRemove, update: memberUpdate },
  'move-leader': moveLeader,
  put,
  snapshot: { save: snapshotSave },
  txn,
  watch,
}

export const refusedCommands = 'auth check completion downgrade elect lock make-mirror role user'.split(' ')
const manual = 'administration.md#etcd'

export const etcdctlSummary = 'Read, write and administer an etcd cluster.'

export const groupSummaries: Readonly<Record<string, string>> = {
  alarm: 'List and clear alarms',
  endpoint: 'Check the health and status of endpoints',
  lease: 'Manage leases',
  member: 'Manage cluster members',
  snapshot: 'Backups',
}

/** Runs one etcdctl command line and returns its exit code. `connect` is called only if the command needs etcd. */
export async function runEtcdctl(
  argv: readonly string[],
  streams: Streams,
  environment: Environment,
  connect: (flags: FlagValues) => Connection,
  saveFile: Context['saveFile'] = () => {
    throw new Error('files cannot be written here')
  },
): Promise<number> {
  let connection: Connection | undefined
  try {
    const { command, words, path } = choose(argv)
    if (path === 'version') {
      readFlags(words, globalFlags, {})
      streams.out(
        `etcdctl version: ${etcdctlVersion}\nAPI version: ${etcdctlVersion.split('.').slice(0, 2).join('.')}\n`,
      )
      return 0
    }
    const { flags, args } = readFlags(words, [...(command?.flags ?? []), ...globalFlags], environment.variables)
    if (!command) {
      streams.out(overview(path))
      return 0
    }
    if (flags.bool('help')) {
      streams.out(helpOf(command))
      return 0
    }
    checkSimulated(`etcdctl ${path}`, flags, manual)
    const printer = printerFor(flags, streams)
    connection = connect(flags)
    await command.run({ flags, args, streams, environment, connection, printer, saveFile })
    return 0
  } catch (error) {
    streams.failed?.(error)
    if (error instanceof NotSimulatedError) notSimulated(streams, error.feature, error.instead, error)
    else streams.err(`Error: ${errorMessage(error)}\n`)
    return error instanceof CliError ? error.exitCode : exitCodes.error
  } finally {
    connection?.close()
  }
}

/** Finds the command in `argv`. Flags may come before it. */
function choose(argv: readonly string[]): {
  readonly command: Command | undefined
  readonly words: readonly string[]
  readonly path: string
} {
  const rest = [...argv]
  const take = (names: readonly string[]): string | undefined => {
    for (let index = 0; index < rest.length; index++) {
      const word = rest[index]!
      if (word === '--') return undefined
      if (!word.startsWith('-')) return completedName(rest.splice(index, 1)[0]!, names)
      const spec = globalFlags.find(({ name, short }) => word === `--${name}` || word === `-${short}`)
      if (spec && spec.type !== 'bool') index++
    }
    return undefined
  }
  const moved = argv.find((_, index) => completedName(argv[index - 1] ?? '', ['snapshot']) === 'snapshot')
  const first = take([...Object.keys(commands), ...refusedCommands, 'help', 'version'])
  if ((moved === 'restore' || moved === 'status') && first !== undefined && (first === 'snapshot' || !commands[first]))
    throw new CliError(
      `etcdctl 3.6 has no "snapshot ${moved}"; use "etcdutl snapshot ${moved}" on a control-plane node`,
    )
  if (first === undefined || first === 'help')
    return { command: undefined, words: rest.filter((word) => word.startsWith('-')), path: '' }
  if (first === 'version') return { command: undefined, words: rest, path: 'version' }
  if (refusedCommands.includes(first)) throw new NotSimulatedError(`etcdctl ${first}`, 'the command fails', { manual })
  const found = Object.hasOwn(commands, first) ? commands[first] : undefined
  if (!found) throw new CliError(`unknown command ${JSON.stringify(first)} for "etcdctl"`)
  if ('run' in found) return { command: found as Command, words: rest, path: first }
  const second = take(Object.keys(found))
  if (second === undefined) return { command: undefined, words: rest, path: first }
  const nested = (found as Readonly<Record<string, Command>>)[second]
  if (!nested) throw new CliError(`unknown command ${JSON.stringify(second)} for "etcdctl ${first}"`)
  return { command: nested, words: rest, path: `${first} ${second}` }
}

function printerFor(flags: FlagValues, streams: Streams): Printer {
  const format = flags.text('write-out')
  const hex = flags.bool('hex')
  switch (format) {
    case 'simple':
      return simplePrinter(streams, hex)
    case 'json':
      return jsonPrinter(streams)
    case 'fields':
      return fieldsPrinter(streams, hex)
    case 'table':
      return tablePrinter(streams)
    case 'protobuf':
      throw new NotSimulatedError('etcdctl -w protobuf', 'the command fails', { manual })
    default:
      throw new CliError('unsupported output format')
  }
}

function overview(group: string): string {
  const rows: [string, string][] = []
  for (const [name, entry] of Object.entries(commands)) {
    if (group !== '' && name !== group) continue
    if ('run' in entry) rows.push([name, (entry as Command).summary])
    else if (group === '')
      rows.push(
        ...Object.entries(entry as Readonly<Record<string, Command>>).map(([second, command]): [string, string] => [
          `${name} ${second}`,
          command.summary,
        ]),
      )
    else
      rows.push(
        ...Object.entries(entry as Readonly<Record<string, Command>>).map(([second, command]): [string, string] => [
          second,
          command.summary,
        ]),
      )
  }
  if (group === '') rows.push(['version', 'Show the etcdctl version'])
  const width = Math.max(...rows.map(([name]) => name.length)) + 2
  const title = group === '' ? `etcdctl - ${etcdctlSummary}` : `${group} - ${groupSummaries[group]}`
  return `NAME:\n\t${title}\n\nUSAGE:\n\tetcdctl${group === '' ? '' : ` ${group} <subcommand>`} [flags]\n\nCOMMANDS:\n${rows.map(([name, summary]) => `\t${name.padEnd(width)}${summary}\n`).join('')}\nOPTIONS:\n${optionsText(globalFlags)}`
}

function helpOf(command: Command): string {
  const options = command.flags.length === 0 ? '' : `OPTIONS:\n${optionsText(command.flags)}\n`
  return `NAME:\n\t${command.use.split(' ').filter((word) => !/[[<(]/.test(word))[0]} - ${command.summary}\n\nUSAGE:\n\tetcdctl ${command.use} [flags]\n\n${options}GLOBAL OPTIONS:\n${optionsText(globalFlags)}`
}

export function optionsText(specs: readonly Flag[]): string {
  return [...specs]
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .map(
      ({ name, short, type, default: value = type === 'bool' ? 'false' : '', help }) =>
        `\t${`${short ? `-${short}, ` : '    '}--${name}${type === 'bool' ? `[=${value}]` : `=${type === 'string' ? JSON.stringify(value) : value}`}`.padEnd(46)}\t${help}\n`,
    )
    .join('')
}
