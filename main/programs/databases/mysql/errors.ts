import type { Connection } from './connection.ts'
import { isMysqlFunction } from './missing-functions.ts'
import type { StatementLimits } from './refused-statements.ts'
import { MysqlError } from './mysql-error.ts'
import { literal, quoted, syntaxError } from './tokens.ts'
import type { Change } from './changes.ts'

/** Details of the failed statement, used to build its error message. */
export interface ErrorContext {
  readonly source: string
  readonly database: string
  /** True for MariaDB and older MySQL versions, whose errors do not prefix a key name with its table. */
  readonly old: boolean
  readonly change?: Change
  readonly connection: Connection
  readonly limits: StatementLimits
}

const tick = (...names: readonly string[]): string => names.map((name) => `\`${name}\``).join('.')

/** Translates a SQLite error into the equivalent MySQL error. */
export function mysqlErrorOf(error: unknown, about: ErrorContext): Error {
  if (!(error instanceof Error) || error instanceof MysqlError || !/^(?:SQLITE_|sqlite3 )/.test(error.message))
    return error as Error
  const message = error.message.replace(/^SQLITE_\w+: sqlite3 result code \d+: /, '')
  const found = (pattern: RegExp): string | undefined => pattern.exec(message)?.[1]
  const { source, database, change } = about
  const row = 'at row 1'
  const note = found(/^(?:Error: )?(orrery: .*)$/)
  if (note !== undefined) return new MysqlError(1235, '42000', note)
  let name = found(/^no such table: (.*)$/)
  if (name !== undefined)
    return new MysqlError(1146, '42S02', `Table '${name.includes('.') ? name : `${database}.${name}`}' doesn't exist`)
  name = found(/^no such column: "?([^"]*)"?/)
  if (name !== undefined) {
    const at = source.toLowerCase().lastIndexOf(name.toLowerCase())
    const before = source.slice(0, at).toUpperCase()
    const clause = ['WHERE', 'GROUP BY', 'HAVING', 'ORDER BY'].reduce(
      (last, word) => (before.lastIndexOf(word) > before.lastIndexOf(last) ? word : last),
      'SELECT',
    )
    return new MysqlError(
      1054,
      '42S22',
      `Unknown column '${name}' in '${{ WHERE: 'where clause', 'GROUP BY': 'group statement', HAVING: 'having clause', 'ORDER BY': 'order clause' }[clause] ?? 'field list'}'`,
    )
  }
  name = found(/^ambiguous column name: (.*)$/)
  if (name !== undefined) return new MysqlError(1052, '23000', `Column '${name}' in field list is ambiguous`)
  name = found(/^NOT NULL constraint failed: [^.]*\.(.*)$/)
  if (name !== undefined) return new MysqlError(1048, '23000', `Column '${name}' cannot be null`)
  name = found(/^UNIQUE constraint failed: (.*)$/)
  if (name !== undefined)
    return duplicate(
      name.split(', ').map((each) => each.slice(each.indexOf('.') + 1)),
      about,
    )
  name = found(/^CHECK constraint failed: (.*)$/)
  const [, code, column] = /^#(\d+) (.*)$/.exec(name ?? '') ?? []
  if (code === '1406') return new MysqlError(1406, '22001', `Data too long for column '${column}' ${row}`)
  if (code === '1264') return new MysqlError(1264, '22003', `Out of range value for column '${column}' ${row}`)
  if (code === '1265') return new MysqlError(1265, '01000', `Data truncated for column '${column}' ${row}`)
  if (code !== undefined) {
    const value = change?.rows?.[0]?.get(column!.toLowerCase())?.replace(/^'(.*)'$/s, '$1') ?? ''
    const isDay =
      change !== undefined &&
      about.connection.schemas
        .get(change.schema)
        ?.get(change.table)
        ?.columns.some((each) => each.name === column && each.type === 'date')
    return code === '1292'
      ? new MysqlError(
          1292,
          '22007',
          `Incorrect ${isDay ? 'date' : 'datetime'} value: '${value}' for column '${column}' ${row}`,
        )
      : new MysqlError(1366, 'HY000', `Incorrect integer value: '${value}' for column '${column}' ${row}`)
  }
  if (name !== undefined) return new MysqlError(3819, 'HY000', `Check constraint '${name}' is violated.`)
  if (message.startsWith('FOREIGN KEY')) return broken(about)
  name = found(/^no such function: (.*)$/)
  if (name !== undefined && isMysqlFunction(name))
    return new MysqlError(1235, '42000', about.limits.missing(`MySQL's ${name.toUpperCase()}()`))
  if (name !== undefined) return new MysqlError(1305, '42000', `FUNCTION ${database}.${name} does not exist`)
  name = found(/^wrong number of arguments to function (\w+)/)
  if (name !== undefined)
    return new MysqlError(1582, '42000', `Incorrect parameter count in the call to native function '${name}'`)
  if (message.startsWith('SELECTs to the left'))
    return new MysqlError(1222, '21000', 'The used SELECT statements have a different number of columns')
  if (message.startsWith('interrupted'))
    return new MysqlError(3024, 'HY000', 'Query execution was interrupted, maximum statement execution time exceeded')
  name = found(/^near "([^"]*)": syntax error$/)
  if (name !== undefined)
    return syntaxError(
      name === '' || name === ';' ? '' : source.slice(Math.max(0, source.toLowerCase().indexOf(name.toLowerCase()))),
    )
  if (message.startsWith('incomplete input')) return syntaxError('')
  return new MysqlError(1105, 'HY000', message)
}

/** Builds the "Duplicate entry" error, which names the violated key and the duplicate value. */
function duplicate(columns: readonly string[], { change, connection, old }: ErrorContext): MysqlError {
  const table = change && connection.schemas.get(change.schema)?.get(change.table)
  const key = table?.keys.find(
    (each) =>
      each.columns.length === columns.length &&
      each.columns.every((column, at) => column.toLowerCase() === columns[at]!.toLowerCase()),
  )
  let entry: string | undefined
  for (const row of change?.rows ?? []) {
    const values = columns.map((column) => row.get(column.toLowerCase()) ?? 'NULL')
    const [given] = connection.query(`SELECT ${values.join(', ')}`).rows
    entry = given!.join('-')
    const conditions = columns.map((column, at) => `${quoted(column)} = ${values[at]}`)
    if (
      connection.query(
        `SELECT 1 FROM ${quoted(change!.schema)}.${quoted(change!.table)} WHERE ${conditions.join(' AND ')}`,
      ).rows.length > 0
    )
      break
  }
  const name = key?.name ?? 'PRIMARY'
  return new MysqlError(
    1062,
    '23000',
    `Duplicate entry ${literal(entry ?? '')} for key '${old || !change ? name : `${change.table}.${name}`}'`,
  )
}

/** Builds the error for a foreign key violation, whether the changed table is the child or the parent. */
function broken({ change, connection }: ErrorContext): MysqlError {
  if (!change)
    return new MysqlError(1451, '23000', 'Cannot delete or update a parent row: a foreign key constraint fails')
  const tables = connection.schemas.get(change.schema)!
  const describe = (
    table: string,
    key: {
      readonly name: string
      readonly columns: readonly string[]
      readonly table: string
      readonly references: readonly string[]
      readonly actions: string
    },
  ): string =>
    `(${tick(change.schema, table)}, CONSTRAINT ${tick(key.name)} FOREIGN KEY (${key.columns.map((name) => tick(name)).join(', ')}) REFERENCES ${tick(key.table)} (${key.references.map((name) => tick(name)).join(', ')})${key.actions === '' ? '' : ` ${key.actions}`})`
  const own = change.sql.startsWith('DELETE') ? undefined : tables.get(change.table)?.foreignKeys[0]
  if (own)
    return new MysqlError(
      1452,
      '23000',
      `Cannot add or update a child row: a foreign key constraint fails ${describe(change.table, own)}`,
    )
  for (const [name, table] of tables)
    for (const key of table.foreignKeys)
      if (key.table.toLowerCase() === change.table.toLowerCase())
        return new MysqlError(
          1451,
          '23000',
          `Cannot delete or update a parent row: a foreign key constraint fails ${describe(name, key)}`,
        )
  return new MysqlError(1451, '23000', 'Cannot delete or update a parent row: a foreign key constraint fails')
}
