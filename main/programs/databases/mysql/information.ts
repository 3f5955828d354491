import type { Connection } from './connection.ts'
import { literal } from './tokens.ts'

/** MySQL's system databases. Of their views of server state, only those in information_schema are simulated. */
export const systemDatabases = ['information_schema', 'mysql', 'performance_schema', 'sys']

type Row = readonly (string | number | null)[]

/** Rebuilds information_schema from the current table definitions. */
export function describeAll(connection: Connection): void {
  const schemata: Row[] = []
  const tables: Row[] = []
  const columns: Row[] = []
  const statistics: Row[] = []
  const usage: Row[] = []
  const constraints: Row[] = []
  const references: Row[] = []
  for (const name of new Set([...connection.schemas.keys(), ...systemDatabases]))
    schemata.push(['def', name, 'utf8mb4', 'utf8mb4_0900_ai_ci', null])
  for (const [schema, found] of connection.schemas) {
    for (const [name, table] of found) {
      const isView = table.columns.length === 0
      tables.push([
        'def',
        schema,
        name,
        isView ? 'VIEW' : 'BASE TABLE',
        isView ? null : 'InnoDB',
        10,
        'Dynamic',
        0,
        0,
        16384,
        0,
        0,
        null,
        'utf8mb4_0900_ai_ci',
        '',
      ])
      table.columns.forEach((column, at) => {
        const [, base = '', inside = ''] = /^(\w+)(?:\((.*)\))?/.exec(column.type) ?? []
        const isText = /char|text|enum|set/.test(base)
        const isNumber = /int|decimal|float|double/.test(base)
        const [precision, scale] = inside.split(',')
        const key = table.keys.find((each) => each.columns[0]?.toLowerCase() === column.name.toLowerCase())
        const digits: Readonly<Record<string, number>> = {
          tinyint: 3,
          smallint: 5,
          mediumint: 7,
          int: 10,
          bigint: 19,
          float: 12,
          double: 22,
        }
        columns.push([
          'def',
          schema,
          name,
          column.name,
          at + 1,
          column.standard ?? null,
          column.notNull ? 'NO' : 'YES',
          base,
          isText ? Number(inside) || 65_535 : null,
          isText ? (Number(inside) || 65_535) * 4 : null,
          isNumber ? (digits[base] ?? Number(precision)) : null,
          isNumber ? Number(scale ?? 0) : null,
          /datetime|timestamp/.test(base) ? Number(inside) : null,
          isText ? 'utf8mb4' : null,
          isText ? 'utf8mb4_0900_ai_ci' : null,
          column.type,
          key ? { primary: 'PRI', unique: 'UNI', plain: 'MUL' }[key.kind] : '',
          extraOf(column),
          'select,insert,update,references',
          column.comment,
          '',
        ])
      })
      for (const key of table.keys) {
        if (key.kind !== 'plain')
          constraints.push([
            'def',
            schema,
            key.name,
            schema,
            name,
            key.kind === 'primary' ? 'PRIMARY KEY' : 'UNIQUE',
            'YES',
          ])
        key.columns.forEach((column, at) => {
          statistics.push([
            'def',
            schema,
            name,
            key.kind === 'plain' ? 1 : 0,
            schema,
            key.name,
            at + 1,
            column,
            'A',
            0,
            null,
            null,
            '',
            'BTREE',
            '',
            '',
          ])
          if (key.kind !== 'plain')
            usage.push(['def', schema, key.name, 'def', schema, name, column, at + 1, null, null, null, null])
        })
      }
      for (const key of table.foreignKeys) {
        constraints.push(['def', schema, key.name, schema, name, 'FOREIGN KEY', 'YES'])
        references.push([
          'def',
          schema,
          key.name,
          'def',
          schema,
          'PRIMARY',
          'NONE',
          /ON UPDATE ([A-Z ]+?)(?: ON|$)/.exec(key.actions)?.[1] ?? 'NO ACTION',
          /ON DELETE ([A-Z ]+?)(?: ON|$)/.exec(key.actions)?.[1] ?? 'NO ACTION',
          name,
          key.table,
        ])
        key.columns.forEach((column, at) =>
          usage.push([
            'def',
            schema,
            key.name,
            'def',
            schema,
            name,
            column,
            at + 1,
            at + 1,
            schema,
            key.table,
            key.references[at] ?? null,
          ]),
        )
      }
    }
  }
  const put = (name: string, titles: string, rows: readonly Row[]): void => {
    connection.run(`DROP TABLE IF EXISTS information_schema.${name}`)
    connection.run(
      `CREATE TABLE information_schema.${name} (${titles
        .split(' ')
        .map((title) => `${title} COLLATE NOCASE`)
        .join(', ')})`,
    )
    for (let at = 0; at < rows.length; at += 200)
      connection.run(
        `INSERT INTO information_schema.${name} VALUES ${rows
          .slice(at, at + 200)
          .map((row) => `(${row.map(literal).join(', ')})`)
          .join(', ')}`,
      )
  }
  put('SCHEMATA', 'CATALOG_NAME SCHEMA_NAME DEFAULT_CHARACTER_SET_NAME DEFAULT_COLLATION_NAME SQL_PATH', schemata)
  put(
    'TABLES',
    'TABLE_CATALOG TABLE_SCHEMA TABLE_NAME TABLE_TYPE ENGINE VERSION ROW_FORMAT TABLE_ROWS AVG_ROW_LENGTH DATA_LENGTH INDEX_LENGTH DATA_FREE AUTO_INCREMENT TABLE_COLLATION TABLE_COMMENT',
    tables,
  )
  put(
    'COLUMNS',
    'TABLE_CATALOG TABLE_SCHEMA TABLE_NAME COLUMN_NAME ORDINAL_POSITION COLUMN_DEFAULT IS_NULLABLE DATA_TYPE CHARACTER_MAXIMUM_LENGTH CHARACTER_OCTET_LENGTH NUMERIC_PRECISION NUMERIC_SCALE DATETIME_PRECISION CHARACTER_SET_NAME COLLATION_NAME COLUMN_TYPE COLUMN_KEY EXTRA PRIVILEGES COLUMN_COMMENT GENERATION_EXPRESSION',
    columns,
  )
  put(
    'STATISTICS',
    'TABLE_CATALOG TABLE_SCHEMA TABLE_NAME NON_UNIQUE INDEX_SCHEMA INDEX_NAME SEQ_IN_INDEX COLUMN_NAME COLLATION CARDINALITY SUB_PART PACKED NULLABLE INDEX_TYPE COMMENT INDEX_COMMENT',
    statistics,
  )
  put(
    'KEY_COLUMN_USAGE',
    'CONSTRAINT_CATALOG CONSTRAINT_SCHEMA CONSTRAINT_NAME TABLE_CATALOG TABLE_SCHEMA TABLE_NAME COLUMN_NAME ORDINAL_POSITION POSITION_IN_UNIQUE_CONSTRAINT REFERENCED_TABLE_SCHEMA REFERENCED_TABLE_NAME REFERENCED_COLUMN_NAME',
    usage,
  )
  put(
    'TABLE_CONSTRAINTS',
    'CONSTRAINT_CATALOG CONSTRAINT_SCHEMA CONSTRAINT_NAME TABLE_SCHEMA TABLE_NAME CONSTRAINT_TYPE ENFORCED',
    constraints,
  )
  put(
    'REFERENTIAL_CONSTRAINTS',
    'CONSTRAINT_CATALOG CONSTRAINT_SCHEMA CONSTRAINT_NAME UNIQUE_CONSTRAINT_CATALOG UNIQUE_CONSTRAINT_SCHEMA UNIQUE_CONSTRAINT_NAME MATCH_OPTION UPDATE_RULE DELETE_RULE TABLE_NAME REFERENCED_TABLE_NAME',
    references,
  )
  put('ROUTINES', 'ROUTINE_SCHEMA ROUTINE_NAME ROUTINE_TYPE', [])
  put('EVENTS', 'EVENT_SCHEMA EVENT_NAME', [])
  put('TRIGGERS', 'TRIGGER_SCHEMA TRIGGER_NAME EVENT_OBJECT_TABLE', [])
  put('PARTITIONS', 'TABLE_SCHEMA TABLE_NAME PARTITION_NAME', [])
  put('COLUMN_STATISTICS', 'SCHEMA_NAME TABLE_NAME COLUMN_NAME HISTOGRAM', [])
  put(
    'VIEWS',
    'TABLE_CATALOG TABLE_SCHEMA TABLE_NAME',
    tables.filter((row) => row[3] === 'VIEW').map((row) => row.slice(0, 3)),
  )
  put('ENGINES', 'ENGINE SUPPORT COMMENT TRANSACTIONS XA SAVEPOINTS', [
    ['InnoDB', 'DEFAULT', 'Supports transactions, row-level locking, and foreign keys', 'YES', 'YES', 'YES'],
  ])
}

export function extraOf(column: {
  readonly increments: boolean
  readonly followsTime: boolean
  readonly isExpression: boolean
  readonly standard: string | undefined
}): string {
  const hasTime = column.isExpression && /^(?:current_timestamp|now|\()/i.test(column.standard ?? '')
  return [
    column.increments ? 'auto_increment' : '',
    hasTime ? 'DEFAULT_GENERATED' : '',
    column.followsTime ? 'on update CURRENT_TIMESTAMP' : '',
  ]
    .filter((each) => each !== '')
    .join(' ')
}
