import type { Account, Accounts } from './accounts.ts'
import type { Connection } from './connection.ts'
import { createStatement } from './definitions.ts'
import { extraOf, systemDatabases } from './information.ts'
import { MysqlError } from './mysql-error.ts'
import { literal, quoted, type TokenReader } from './tokens.ts'
import { MeteredRegExp } from '../../lib/regexp/metered-regexp.ts'

export type Rows = {
  readonly titles: readonly string[]
  readonly rows: readonly (readonly (string | number | null)[])[]
}

export interface ShowContext {
  readonly connection: Connection
  readonly accounts: Accounts
  readonly account: Account
  readonly database: string
  readonly variables: ReadonlyMap<string, string | number | null>
  readonly schema: (name: string | undefined) => string
  readonly now: number
}

/** Runs a SHOW or DESCRIBE statement. */
export function show(reader: TokenReader, context: ShowContext): Rows {
  const { connection } = context
  const start = reader.at
  if (reader.take('DESCRIBE') || reader.take('DESC') || reader.take('EXPLAIN')) {
    const { schema, name } = reader.place()
    return columns(context, context.schema(schema), name, false, () => true)
  }
  reader.expect('SHOW')
  const isFull = reader.take('FULL')
  while (reader.take('GLOBAL') || reader.take('SESSION') || reader.take('EXTENDED'));
  const database = (): string => context.schema(reader.take('FROM') || reader.take('IN') ? reader.name() : undefined)
  /** Parses an optional LIKE clause into a name filter. WHERE clauses are not parsed. */
  const like = (): { readonly test: (name: string) => boolean; readonly pattern: string | undefined } => {
    if (!reader.take('LIKE')) return { test: () => true, pattern: undefined }
    const pattern = reader.name()
    const expression = new MeteredRegExp(
      `^${pattern
        .replace(/[.*+?^${}()|[\]]/g, '\\$&')
        .replace(/(?<!\\)%/g, '.*')
        .replace(/(?<!\\)_/g, '.')
        .replace(/\\([%_])/g, '$1')}$`,
      'i',
    )
    return { test: (name) => expression.test(name), pattern }
  }
  if (reader.take('DATABASES') || reader.take('SCHEMAS')) {
    const { test, pattern } = like()
    const names = [...new Set([...connection.schemas.keys(), ...systemDatabases])]
      .filter((name) => test(name) && context.accounts.mayUse(context.account, name))
      .sort()
    return { titles: [`Database${pattern === undefined ? '' : ` (${pattern})`}`], rows: names.map((name) => [name]) }
  }
  if (reader.take('TABLES')) {
    const schema = database()
    const { test, pattern } = like()
    const found = [...(connection.schemas.get(schema) ?? [])]
      .filter(([name]) => test(name))
      .sort(([a], [b]) => (a < b ? -1 : 1))
    const title = `Tables_in_${schema}${pattern === undefined ? '' : ` (${pattern})`}`
    return {
      titles: isFull ? [title, 'Table_type'] : [title],
      rows: found.map(([name, table]) =>
        isFull ? [name, table.columns.length === 0 ? 'VIEW' : 'BASE TABLE'] : [name],
      ),
    }
  }
  if (reader.take('TABLE', 'STATUS')) {
    const schema = database()
    const { test } = like()
    return {
      titles: ['Name', 'Engine', 'Version', 'Row_format', 'Rows', 'Auto_increment', 'Collation', 'Comment'],
      rows: [...(connection.schemas.get(schema) ?? [])]
        .filter(([name]) => test(name))
        .map(([name]) => [
          name,
          'InnoDB',
          10,
          'Dynamic',
          Number(connection.query(`SELECT count(*) FROM ${quoted(schema)}.${quoted(name)}`).rows[0]![0]),
          null,
          'utf8mb4_0900_ai_ci',
          '',
        ]),
    }
  }
  if (reader.take('COLUMNS') || reader.take('FIELDS')) {
    if (!reader.take('FROM')) reader.expect('IN')
    const { schema, name } = reader.place()
    const from = reader.take('FROM') || reader.take('IN') ? reader.name() : schema
    return columns(context, context.schema(from), name, isFull, like().test)
  }
  if (reader.take('INDEX') || reader.take('INDEXES') || reader.take('KEYS')) {
    if (!reader.take('FROM')) reader.expect('IN')
    const { schema, name } = reader.place()
    const table = tableOf(
      context,
      context.schema(reader.take('FROM') || reader.take('IN') ? reader.name() : schema),
      name,
    )
    return {
      titles: [
        'Table',
        'Non_unique',
        'Key_name',
        'Seq_in_index',
        'Column_name',
        'Collation',
        'Cardinality',
        'Sub_part',
        'Packed',
        'Null',
        'Index_type',
        'Comment',
        'Index_comment',
        'Visible',
        'Expression',
      ],
      rows: table.keys.flatMap((key) =>
        key.columns.map((column, at) => [
          name,
          key.kind === 'plain' ? 1 : 0,
          key.name,
          at + 1,
          column,
          'A',
          0,
          null,
          null,
          table.columns.find((each) => each.name === column)?.notNull ? '' : 'YES',
          'BTREE',
          '',
          '',
          'YES',
          null,
        ]),
      ),
    }
  }
  if (reader.take('CREATE', 'TABLE')) {
    const { schema, name } = reader.place()
    const place = context.schema(schema)
    const table = tableOf(context, place, name)
    const next = table.columns.some(({ increments }) => increments)
      ? Number(
          connection.query(`SELECT seq FROM ${quoted(place)}.sqlite_sequence WHERE name = ${literal(name)}`)
            .rows[0]?.[0] ?? 0,
        ) + 1
      : 0
    return { titles: ['Table', 'Create Table'], rows: [[name, createStatement(name, table, next)]] }
  }
  if (reader.take('CREATE', 'DATABASE') || reader.take('CREATE', 'SCHEMA')) {
    const name = context.schema(reader.name())
    return {
      titles: ['Database', 'Create Database'],
      rows: [
        [
          name,
          `CREATE DATABASE \`${name}\` /*!40100 DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_0900_ai_ci */ /*!80016 DEFAULT ENCRYPTION='N' */`,
        ],
      ],
    }
  }
  if (reader.take('VARIABLES') || reader.take('STATUS')) {
    const isStatus = reader.tokens[reader.at - 1]!.upper === 'STATUS'
    const all: Iterable<readonly [string, string | number | null]> = isStatus
      ? [
          ['Threads_connected', 1],
          ['Uptime', 1],
          ['Queries', 1],
          ['Ssl_cipher', ''],
        ]
      : context.variables
    const equal = reader.take('WHERE') ? reader.tokens.findLast(({ kind }) => kind === 'text')?.text : undefined
    const { test } = like()
    const switches =
      /^(?:autocommit|foreign_key_checks|unique_checks|sql_notes|sql_log_bin|sql_safe_updates|sql_quote_show_create|\w*read_only)$/
    const shown = (name: string, value: string | number | null): string =>
      value === null ? '' : switches.test(name) ? (Number(value) === 1 ? 'ON' : 'OFF') : String(value)
    return {
      titles: ['Variable_name', 'Value'],
      rows: [...all]
        .filter(([name]) => (equal === undefined ? test(name) : name === equal))
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .map(([name, value]) => [name, shown(name, value)]),
    }
  }
  if (reader.take('GRANTS'))
    return {
      titles: [`Grants for ${context.account.user}@${context.account.host}`],
      rows: context.accounts.grantsOf(context.account).map((grant) => [grant]),
    }
  if (reader.take('PROCESSLIST'))
    return {
      titles: ['Id', 'User', 'Host', 'db', 'Command', 'Time', 'State', 'Info'],
      rows: [
        [
          Number(context.variables.get('pseudo_thread_id')),
          context.account.user,
          'localhost',
          context.database || null,
          'Query',
          0,
          'init',
          reader.source,
        ],
      ],
    }
  if (reader.take('ERRORS')) return { titles: ['Level', 'Code', 'Message'], rows: [] }
  if (reader.take('ENGINES'))
    return {
      titles: ['Engine', 'Support', 'Comment', 'Transactions', 'XA', 'Savepoints'],
      rows: [['InnoDB', 'DEFAULT', 'Supports transactions, row-level locking, and foreign keys', 'YES', 'YES', 'YES']],
    }
  if (reader.take('COLLATION') || reader.take('CHARACTER', 'SET') || reader.take('CHARSET'))
    return {
      titles: ['Collation', 'Charset', 'Id', 'Default', 'Compiled', 'Sortlen'],
      rows: [['utf8mb4_0900_ai_ci', 'utf8mb4', 255, 'Yes', 'Yes', 0]],
    }
  if (
    reader.take('TRIGGERS') ||
    reader.take('EVENTS') ||
    reader.take('PLUGINS') ||
    reader.take('PROCEDURE', 'STATUS') ||
    reader.take('FUNCTION', 'STATUS')
  )
    return { titles: ['Name'], rows: [] }
  reader.at = Math.max(start + 1, reader.at)
  throw reader.error()
}

function tableOf(
  { connection }: ShowContext,
  schema: string,
  name: string,
): NonNullable<ReturnType<NonNullable<ReturnType<Connection['schemas']['get']>>['get']>> {
  const table = connection.schemas.get(schema)?.get(name)
  if (!table) throw new MysqlError(1146, '42S02', `Table '${schema}.${name}' doesn't exist`)
  return table
}

function columns(
  context: ShowContext,
  schema: string,
  name: string,
  isFull: boolean,
  test: (name: string) => boolean,
): Rows {
  const table = tableOf(context, schema, name)
  const keyOf = (column: string): string => {
    const key = table.keys.find(
      (each) => each.columns[0] === column || (each.kind === 'primary' && each.columns.includes(column)),
    )
    return !key
      ? ''
      : key.kind === 'primary'
        ? 'PRI'
        : key.kind === 'unique' && key.columns.length === 1
          ? 'UNI'
          : 'MUL'
  }
  const found = table.columns.filter((column) => test(column.name))
  if (!isFull)
    return {
      titles: ['Field', 'Type', 'Null', 'Key', 'Default', 'Extra'],
      rows: found.map((column) => [
        column.name,
        column.type,
        column.notNull ? 'NO' : 'YES',
        keyOf(column.name),
        standardShown(column),
        extraOf(column),
      ]),
    }
  return {
    titles: ['Field', 'Type', 'Collation', 'Null', 'Key', 'Default', 'Extra', 'Privileges', 'Comment'],
    rows: found.map((column) => [
      column.name,
      column.type,
      /char|text|enum/.test(column.type) ? 'utf8mb4_0900_ai_ci' : null,
      column.notNull ? 'NO' : 'YES',
      keyOf(column.name),
      standardShown(column),
      extraOf(column),
      'select,insert,update,references',
      column.comment,
    ]),
  }
}

function standardShown({
  standard,
  type,
}: {
  readonly standard: string | undefined
  readonly type: string
}): string | null {
  const scale = /^decimal\(\d+,(\d+)\)/.exec(type)?.[1]
  if (standard === undefined) return null
  return scale !== undefined
    ? Number(standard).toFixed(Number(scale))
    : /^current_timestamp/i.test(standard)
      ? standard.toUpperCase()
      : standard
}
