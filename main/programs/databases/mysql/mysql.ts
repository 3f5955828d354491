import { ProgramExit, type ProcessContext, type Program } from '../../../node/runtime/processes/program.ts'
import { nameOf, readText } from '../../lib/text-input.ts'
import { LineInput } from '../../lib/line-input.ts'
import { ByteStream } from '../../network/byte-stream.ts'
import { dialServer } from '../dial-server.ts'
import { MysqlClient, type Reply } from './client.ts'
import { statementsOf } from './tokens.ts'
import { portToDial } from './startup.ts'
import { refusal } from '../../lib/option-scan.ts'
import type { OptionTable } from '../../lib/option-table.ts'
import { readOptions } from '../../lib/options.ts'
import { askPassword } from '../../lib/ask-password.ts'
import { isListed } from '../missing-command.ts'
import { missingAdminCommands, mysqladminOptions, mysqlOptions } from './options.ts'

interface ClientOptions {
  host: string
  port: number
  user: string
  password: string | undefined
  database: string
  execute: string | undefined
  flags: ReadonlySet<string>
  operands: readonly string[]
}

async function readWords(context: ProcessContext, table: OptionTable): Promise<ClientOptions> {
  // MySQL's programs take `_` for `-` in option names.
  const words = context.argv.slice(1).map((word) => word.replace(/^--[\w-]+/, (name) => name.replaceAll('_', '-')))
  const { flags, values, operands } = await readOptions(context, table, { words })
  const mode = values.get('ssl-mode')
  if (mode !== undefined && !/^(?:disabled|preferred)$/i.test(mode)) throw refusal(context, `--ssl-mode=${mode}`)
  if (flags.has('V')) {
    await context.stdout.write(
      `${nameOf(context)}  Ver ${versionOf(context)} for Linux on x86_64 (MySQL Community Server - GPL)\n`,
    )
    throw new ProgramExit(0)
  }
  return {
    host: values.get('h') ?? context.env.get('MYSQL_HOST') ?? '',
    port: Number(values.get('P') ?? 3306),
    user: values.get('u') ?? 'root',
    password: values.get('p') ?? context.env.get('MYSQL_PWD'),
    database: values.get('D') ?? '',
    execute: values.get('e'),
    flags,
    operands,
  }
}

async function connect(context: ProcessContext, options: ClientOptions): Promise<MysqlClient | number> {
  if (options.flags.has('p')) options.password ??= await askPassword(context, 'Enter password: ')
  const stream = await dialServer(context, options.host, portToDial(context, options.host, options.port))
  if (!(stream instanceof ByteStream)) {
    if (stream.kind === 'unresolved')
      await context.stderr.write(`ERROR 2005 (HY000): Unknown MySQL server host '${stream.host}' (-2)\n`)
    else if (options.host === '' || options.host === 'localhost')
      await context.stderr.write(
        "ERROR 2002 (HY000): Can't connect to local MySQL server through socket '/var/run/mysqld/mysqld.sock' (2)\n",
      )
    else
      await context.stderr.write(
        `ERROR 2003 (HY000): Can't connect to MySQL server on '${stream.host}:${options.port}' (${stream.kind === 'timeout' ? 110 : 111})\n`,
      )
    return 1
  }
  const session = new MysqlClient(stream)
  const refused = await session.logIn({
    user: options.user,
    password: options.password ?? '',
    database: options.database || options.operands[0] || '',
  })
  if (!refused) return session
  await context.stderr.write(errorLine(refused))
  return 1
}

function errorLine(reply: Reply & { ok: false }): string {
  return `ERROR ${reply.code} (${reply.state}): ${reply.message}\n`
}

const versionOf = (context: ProcessContext): string =>
  (context.settings as { readonly version?: string } | undefined)?.version ?? '8.4.7'

/** The mysql and mariadb clients. They run statements from -e, standard input or an interactive prompt. */
export const mysql: Program = async (context) => {
  const options = await readWords(context, mysqlOptions)
  const { flags } = options
  const session = await connect(context, options)
  if (!(session instanceof MysqlClient)) return session
  const framed =
    flags.has('t') || (context.descriptors[1]?.terminal !== undefined && !flags.has('B') && !flags.has('s'))
  if (options.execute !== undefined || !context.descriptors[0]?.terminal) {
    const text = options.execute ?? (await readText(context.stdin))
    const { statements, rest } = statementsOf(text)
    for (const statement of [...statements, ...(rest === '' ? [] : [rest])])
      if (!(await runOne(context, session, statement, framed, !flags.has('N'), false))) return 1
    return 0
  }
  const maria = nameOf(context).startsWith('maria')
  await context.stdout.write(
    `Welcome to the ${maria ? 'MariaDB' : 'MySQL'} monitor.  Commands end with ; or \\g.\nYour ${maria ? 'MariaDB' : 'MySQL'} connection id is ${session.id}\nServer version: ${session.version}\n\nType 'help;' or '\\h' for help. Type '\\c' to clear the current input statement.\n\n`,
  )
  const input = new LineInput(context)
  let pending = ''
  const prompt = maria ? 'MariaDB> ' : 'mysql> '
  for (;;) {
    await context.stdout.write(pending === '' ? prompt : '-> '.padStart(prompt.length))
    const line = await input.next()
    if (line === undefined || /^\s*(?:exit|quit|\\q)\s*;?\s*$/i.test(line)) break
    if (/\\c\s*$/.test(line)) {
      pending = ''
      continue
    }
    const { statements, rest } = statementsOf(`${pending}${line.replace(/\\[gG]\s*$/, ';')}\n`)
    // `use NAME` needs no semicolon.
    const ready = pending === '' && /^\s*use\s+\S+\s*$/i.test(line) ? [line.trim()] : statements
    pending = ready === statements ? rest : ''
    for (const statement of ready) await runOne(context, session, statement, true, true, true)
  }
  await context.stdout.write('Bye\n')
  return 0
}

async function runOne(
  context: ProcessContext,
  session: MysqlClient,
  statement: string,
  framed: boolean,
  names: boolean,
  showSummary: boolean,
): Promise<boolean> {
  const reply = await session.query(statement)
  // The server's notes travel as warnings.
  const warnings = reply?.ok && reply.warnings > 0 ? await session.query('SHOW WARNINGS') : undefined
  for (const [, , message] of warnings?.ok ? warnings.rows : [])
    if (message?.startsWith('orrery: ')) context.relayNote(message)
  if (!reply?.ok) {
    await context.stderr.write(
      reply
        ? showSummary
          ? errorLine(reply)
          : errorLine(reply).replace(': ', ' at line 1: ')
        : 'ERROR 2013 (HY000): Lost connection to MySQL server during query\n',
    )
    return false
  }
  const { rows, affected, info } = reply
  const columns = reply.columns?.map(({ name }) => name)
  if (!columns) {
    if (showSummary)
      await context.stdout.write(
        /^\s*use\b/i.test(statement)
          ? 'Database changed\n'
          : `Query OK, ${affected} row${affected === 1 ? '' : 's'} affected (0.01 sec)\n${info === '' ? '' : `${info}\n`}\n`,
      )
    return true
  }
  const cells = rows.map((row) => row.map((value) => value ?? 'NULL'))
  if (!framed) {
    await context.stdout.write(
      [...(names && rows.length > 0 ? [columns] : []), ...cells].map((row) => `${row.join('\t')}\n`).join(''),
    )
    return true
  }
  if (rows.length > 0) {
    const widths = columns.map((title, index) => Math.max(title.length, ...cells.map((row) => row[index]!.length)))
    const rule = `+${widths.map((width) => '-'.repeat(width + 2)).join('+')}+\n`
    const numeric = reply.columns!.map(
      ({ type }) => type < 7 || type === 8 || type === 9 || type === 13 || type === 246,
    )
    const shown = (row: readonly string[], head: boolean): string =>
      `|${row.map((cell, index) => ` ${!head && numeric[index] ? cell.padStart(widths[index]!) : cell.padEnd(widths[index]!)} `).join('|')}|\n`
    await context.stdout.write(
      `${rule}${shown(columns, true)}${rule}${cells.map((row) => shown(row, false)).join('')}${rule}`,
    )
  }
  if (showSummary)
    await context.stdout.write(
      rows.length === 0
        ? 'Empty set (0.00 sec)\n\n'
        : `${rows.length} row${rows.length === 1 ? '' : 's'} in set (0.00 sec)\n\n`,
    )
  return true
}

/** mysqladmin, with the `ping` and `status` commands that health probes use. */
export const mysqlAdmin: Program = async (context) => {
  const options = await readWords(context, mysqladminOptions)
  const [command = ''] = options.operands
  if (isListed(missingAdminCommands, command)) throw refusal(context, command)
  const refuse = async (words: string): Promise<number> => {
    if (!options.flags.has('s'))
      await context.stderr.write(
        `mysqladmin: connect to server at '${options.host || 'localhost'}' failed\nerror: '${words}'\n`,
      )
    return 1
  }
  const stream = await dialServer(context, options.host, portToDial(context, options.host, options.port))
  if (!(stream instanceof ByteStream))
    return refuse(
      `Can't connect to ${stream.host === '' ? "local MySQL server through socket '/var/run/mysqld/mysqld.sock' (2)" : `MySQL server on '${stream.host}:${options.port}' (111)`}'\nCheck that mysqld is running.`.replace(
        /'$/,
        '',
      ),
    )
  const session = new MysqlClient(stream)
  const refused = await session.logIn({ user: options.user, password: options.password ?? '', database: '' })
  // `ping` succeeds even if access is denied, because the refusal shows that the server is running.
  if (command === 'ping' && refused?.code !== 2013) {
    await context.stdout.write('mysqld is alive\n')
    return 0
  }
  if (refused) return refuse(refused.message)
  if (command === 'status' || command === 'version') {
    await context.stdout.write(`Server version\t\t${session.version}\n`)
    return 0
  }
  await context.stderr.write(`mysqladmin: Unknown command: '${command}'\n`)
  return 1
}
