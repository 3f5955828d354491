import { noteText } from '../../../kernel/not-simulated.ts'
import { listenBytes, type ByteStream } from '../../network/byte-stream.ts'
import type { ProcessContext, Program } from '../../../node/runtime/processes/program.ts'
import { ExecError } from '../../../node/runtime/processes/program.ts'
import { loadSqlite } from './connection.ts'
import { serveConnection, type Server } from './conversation.ts'
import { Data } from './data.ts'
import { createInitial, initialFrom, missingPassword } from './first-start.ts'
import { errorPacket, PacketError, PacketStream } from './packets.ts'
import { bindAll, portNumber } from '../../network/bind.ts'
import { entrypointNote } from './mysql-entrypoint.ts'
import {
  announceSocket,
  checkServerOptions,
  configuredVariables,
  isOn,
  dataDirectoryRefusal,
  defaultPort,
  leaveRoot,
  readServerOptions,
} from './startup.ts'
import { missingCommand } from '../missing-command.ts'
import { serversManual } from '../directive-table.ts'
import { absolutePath } from '../../../node/runtime/files/path.ts'
import { lockAria, lockInnoDb } from './data-lock.ts'

export const idleBytes = 380 * 1_048_576

interface MysqldSettings {
  readonly version: string
  /** The product name printed in the server's log. */
  readonly product?: string
}

const scripts = '/docker-entrypoint-initdb.d'

/**
 * mysqld and mariadbd: MySQL's wire protocol, with SQL translated to SQLite. On first start, users and databases are
 * created from the environment and init scripts; data persists in the data directory. Not modelled: replication, TLS,
 * stored programs, and table or column privileges.
 */
export const mysqld: Program = async (context) => {
  const settings = context.settings as MysqldSettings
  const { version } = settings
  if (context.argv.includes('--version') || context.argv.includes('-V')) {
    await context.stdout.write(`${context.argv[0]}  Ver ${version} for Linux on x86_64\n`)
    return 0
  }
  const options = readServerOptions(context)
  const folder = absolutePath(context.cwd, options.get('datadir') || '/var/lib/mysql')
  const isMaria = settings.product?.includes('maria') ?? false
  const rootRefusal = leaveRoot(context, options.get('user'), isMaria)
  if (rootRefusal) {
    await context.stderr.write(`${rootRefusal}\n`)
    return 1
  }
  // Before the password, which a replica does not have.
  const unknown = checkServerOptions(context, options)
  const isEmpty = (): boolean => !context.files.exists(`${folder}/mysql/tables.ibd`)
  const configured = isEmpty() ? initialFrom(context) : undefined
  if (isEmpty() && !configured) {
    await context.stderr.write(missingPassword(context, version, isMaria))
    return 1
  }
  const abort = async (text: string): Promise<number> => {
    await log(context, `[ERROR] ${text}`)
    await log(context, '[ERROR] [MY-010119] [Server] Aborting')
    return 1
  }
  if (unknown) return abort(isMaria ? `mariadbd: ${unknown}` : `[MY-000067] [Server] ${unknown}.`)
  const portText = options.get('port') ?? context.env.get('MYSQL_TCP_PORT') ?? '0'
  const port = portText === '0' ? defaultPort : portNumber(portText)
  if (port === undefined) return abort(`[MY-000077] [Server] Error while setting value '${portText}' to 'port'.`)
  const refusal = dataDirectoryRefusal(context, folder, { version, isMaria, options })
  if (refusal) return abort(refusal)
  if (configured) await entrypointNote(context, 'Initializing database files')
  const stopping = context.untilSignal('TERM', 'INT', 'QUIT')
  context.useMemory(idleBytes)
  await log(
    context,
    `[System] [MY-010116] [Server] /usr/sbin/mysqld (mysqld ${version}) starting as process ${context.pid}`,
  )
  const print = (text: string): Promise<void> => log(context, text)
  if (!(await (isMaria ? lockAria(context, folder, print) : lockInnoDb(context, folder, version, print)))) return 1
  // The server that had the lock may have initialized the directory.
  const initial = isEmpty() ? configured : undefined
  context.load(800)
  await context.sleep(initial ? 2_600 : 700)
  context.load(6)
  const plugin = isMaria || version.startsWith('5.') ? 'mysql_native_password' : 'caching_sha2_password'
  const data = new Data(context, await loadSqlite(context), folder, plugin)
  context.scope.onClose(() => data.close())
  const rootPassword = initial ? await createInitial(context, data, initial, isMaria) : ''
  const shown = isMaria ? `${version}-MariaDB` : version
  const readOnly = (['super-read-only', 'read-only'] as const).find((name) => isOn(options.get(name)))
  let isInitialized = false
  const server: Server = {
    limits: () => ({
      readOnly: isInitialized ? readOnly : undefined,
      missing: (feature) => missingCommand(context, feature),
      ignored: (feature, instead = 'it has no effect') => {
        context.notSimulated(feature, instead, serversManual)
        return noteText({ feature, instead })
      },
    }),
    logRefusal: (id, text) => logRefusal(context, options, isMaria ? 'mariadb' : version, id, text),
    data,
    plugin,
    world: () => ({
      now: context.clock.now(),
      random: () => context.random.float(),
      uuid: () => context.random.uuid(),
      version: shown,
    }),
    variables: new Map<string, string | number | null>([
      ['version', shown],
      ['version_comment', settings.product ?? 'MySQL Community Server - GPL'],
      ['hostname', context.hostname],
      ['port', port],
      ['datadir', `${folder}/`],
      ['autocommit', 1],
      ['foreign_key_checks', 1],
      ['unique_checks', 1],
      ['sql_notes', 1],
      ['max_allowed_packet', 67_108_864],
      [
        'sql_mode',
        'ONLY_FULL_GROUP_BY,STRICT_TRANS_TABLES,NO_ZERO_IN_DATE,NO_ZERO_DATE,ERROR_FOR_DIVISION_BY_ZERO,NO_ENGINE_SUBSTITUTION',
      ],
      ['character_set_client', 'utf8mb4'],
      ['character_set_connection', 'utf8mb4'],
      ['character_set_results', 'utf8mb4'],
      ['character_set_server', 'utf8mb4'],
      ['character_set_database', 'utf8mb4'],
      ['collation_connection', 'utf8mb4_0900_ai_ci'],
      ['collation_server', 'utf8mb4_0900_ai_ci'],
      ['collation_database', 'utf8mb4_0900_ai_ci'],
      ['time_zone', 'SYSTEM'],
      ['system_time_zone', 'UTC'],
      ['transaction_isolation', 'REPEATABLE-READ'],
      ['tx_isolation', 'REPEATABLE-READ'],
      ['transaction_read_only', 0],
      ['tx_read_only', 0],
      ['wait_timeout', 28_800],
      ['interactive_timeout', 28_800],
      ['net_write_timeout', 60],
      ['net_read_timeout', 30],
      ['lower_case_table_names', 0],
      ['max_connections', 151],
      ['auto_increment_increment', 1],
      ['init_connect', ''],
      ['license', 'GPL'],
      ['performance_schema', 'ON'],
      ['query_cache_size', 0],
      ['query_cache_type', 'OFF'],
      ['have_ssl', 'DISABLED'],
      ['read_only', readOnly ? 1 : 0],
      ['super_read_only', readOnly === 'super-read-only' ? 1 : 0],
      ['innodb_version', version],
      ['protocol_version', 10],
      ['socket', '/var/run/mysqld/mysqld.sock'],
      ['sql_log_bin', 1],
      ['storage_engine', 'InnoDB'],
      ['default_storage_engine', 'InnoDB'],
      ['group_concat_max_len', 1_024],
      ['sql_select_limit', '18446744073709551615'],
      ['sql_safe_updates', 0],
      ['information_schema_stats_expiry', 86_400],
      ['gtid_mode', 'OFF'],
      ['sql_auto_is_null', 0],
      ['character_set_filesystem', 'binary'],
      ['explicit_defaults_for_timestamp', 1],
      ['innodb_lock_wait_timeout', 50],
      ['max_execution_time', 0],
      ['time_format', '%H:%i:%s'],
      ['sql_warnings', 0],
      ['sql_quote_show_create', 1],
      ['net_buffer_length', 16_384],
      ...configuredVariables(options),
      ['default_authentication_plugin', plugin],
    ]),
    work: () => context.work(0.3),
  }
  let clients = 7
  const accept = (stream: ByteStream): void => void serve(stream, server, ++clients)
  const stops: (() => void)[] = []
  const listen = (address: string): unknown => stops.push(listenBytes(context, port, accept, address))
  announceSocket(context, port)
  if (initial && context.files.exists(scripts) && !bindAll(context, ['127.0.0.1'], port, listen)) {
    const failed = await runScripts(context, rootPassword, initial.database)
    for (const stop of stops) stop()
    if (failed !== 0) return failed
  }
  if (initial) await entrypointNote(context, `${isMaria ? 'MariaDB' : 'MySQL'} init process done. Ready for start up.`)
  isInitialized = true
  const isLocalOnly = isOn(options.get('skip-networking'))
  const failure = bindAll(context, isLocalOnly ? [] : (options.get('bind-address') ?? '*').split(','), port, listen)
  if (failure?.code === 'ENOTFOUND') return abort("[MY-010255] [Server] Can't start server: cannot resolve hostname!")
  if (failure) return abort(`[MY-010262] [Server] Can't start server: Bind on TCP/IP port: ${failure.message}`)
  // The loopback port simulates the Unix socket. A bind failure is harmless: the server already listens there.
  bindAll(context, ['127.0.0.1'], port, listen)
  await log(
    context,
    `[System] [MY-010931] [Server] /usr/sbin/mysqld: ready for connections. Version: '${version}'  socket: '/var/run/mysqld/mysqld.sock'  port: ${isLocalOnly ? 0 : port}  ${settings.product ?? 'MySQL Community Server - GPL'}.`,
  )
  await stopping
  await log(
    context,
    '[System] [MY-013172] [Server] Received SHUTDOWN from user <via user signal>. Shutting down mysqld.',
  )
  await context.sleep(800)
  return 0
}

async function serve(stream: ByteStream, server: Server, id: number): Promise<void> {
  try {
    await serveConnection(stream, server, id)
  } catch (error) {
    if (!(error instanceof PacketError)) throw error
    const packets = new PacketStream(stream)
    packets.send(errorPacket({ code: 1835, state: 'HY000', message: error.message }))
  }
  stream.close()
}

/** MariaDB and MySQL 5.7 log a refused login by default. Later versions of MySQL do so at verbosity 3. */
function logRefusal(
  context: ProcessContext,
  options: ReadonlyMap<string, string>,
  version: string,
  id: number,
  text: string,
): void {
  const isOld = version.startsWith('5.7')
  if (version === 'mariadb') {
    const time = new Date(context.clock.now()).toISOString().slice(0, 19).replace('T', ' ')
    if (Number(options.get('log-warnings') || 2) > 1) void context.stderr.write(`${time} ${id} [Warning] ${text}\n`)
  } else if (Number(options.get('log-error-verbosity') ?? (isOld ? 3 : 2)) > 2)
    void log(context, `[Note] ${isOld ? '' : '[MY-010926] [Server] '}${text}`, id)
}

function log(context: ProcessContext, text: string, id = 0): Promise<void> {
  return context.stderr.write(`${new Date(context.clock.now()).toISOString().replace('Z', '000Z')} ${id} ${text}\n`)
}

/** Runs the init scripts on first start, as the image's entrypoint does, against a local-only server. */
async function runScripts(context: ProcessContext, password: string, database: string | undefined): Promise<number> {
  for (const name of context.files.list(scripts).sort()) {
    const path = `${scripts}/${name}`
    const client = `mysql -uroot ${password === '' ? '' : '-p"$MYSQL_PWD"'} ${database ?? ''} < ${path}`
    const command = name.endsWith('.sql') ? ['bash', '-c', client] : name.endsWith('.sh') ? ['bash', path] : undefined
    await entrypointNote(context, `/usr/local/bin/docker-entrypoint.sh: ${command ? 'running' : 'ignoring'} ${path}`)
    if (!command) continue
    try {
      const code = await context.spawn(command, { env: new Map([...context.env, ['MYSQL_PWD', password]]) }).wait()
      if (code !== 0) return code
    } catch (error) {
      if (!(error instanceof ExecError)) throw error
      return 127
    }
  }
  return 0
}
