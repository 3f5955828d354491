import { MysqlError } from './mysql-error.ts'
import type { Token } from './tokens.ts'

const objects =
  'TRIGGER|PROCEDURE|FUNCTION|EVENT|ROLE|SEQUENCE|PACKAGE|SERVER|(?:UNDO )?TABLESPACE|LOGFILE GROUP|RESOURCE GROUP|SPATIAL'
/** How the statements of MySQL and MariaDB start that are missing here. */
const missingStarts = [
  'CHANGE (?:MASTER|REPLICATION \\w+)',
  '(?:START|STOP|RESET) (?:SLAVE|REPLICA|GROUP_REPLICATION|ALL (?:SLAVES|REPLICAS))',
  '(?:RESET|PURGE) (?:MASTER|BINARY|PERSIST|QUERY CACHE)',
  `(?:CREATE(?: OR REPLACE)?|ALTER|DROP) (?:${objects})`,
  '(?:CREATE(?: OR REPLACE)?|ALTER) (?:DEFINER|ALGORITHM|SQL|AGGREGATE)',
  'ALTER (?:VIEW|INSTANCE)',
  'CALL|XA|PREPARE|EXECUTE|(?:DEALLOCATE|DROP) PREPARE|HANDLER|HELP|TABLE|SIGNAL|RESIGNAL',
  'KILL|SHUTDOWN|RESTART|CLONE|BINLOG|BACKUP|GET (?:CURRENT |STACKED )?DIAGNOSTICS',
  'LOAD (?:DATA|XML|INDEX)|CACHE INDEX|(?:IMPORT|CHECKSUM|REPAIR) TABLE',
  '(?:UN)?INSTALL (?:PLUGIN|COMPONENT|SONAME)',
  'SET (?:(?:GLOBAL|PERSIST) (?:SUPER_)?READ_ONLY|(?:DEFAULT )?ROLE|RESOURCE GROUP)',
  '(?:EXPLAIN|DESCRIBE|DESC) (?:ANALYZE|FORMAT =|FOR CONNECTION|INSERT|REPLACE|UPDATE|DELETE|WITH)',
  'SHOW (?:MASTER|SLAVE|REPLICA) (?:STATUS|LOGS|HOSTS)|SHOW (?:BINARY|BINLOG|RELAYLOG) \\w+',
  'SHOW (?:REPLICAS|ALL (?:SLAVES|REPLICAS)|ENGINE|OPEN TABLES|PRIVILEGES|PROFILES?|COUNT|STORAGE ENGINES|PARSE_TREE)',
  'SHOW (?:CREATE (?:VIEW|USER|TRIGGER|PROCEDURE|FUNCTION|EVENT|SEQUENCE|PACKAGE)|(?:PROCEDURE|FUNCTION) CODE)',
]
const missing = new RegExp(`^(?:${missingStarts.join('|')})(?= |$)`)
/** Statements that succeed without doing their work, and what happens instead. */
const stubs: readonly (readonly [RegExp, string])[] = [
  [/^LOCK (?:TABLES?|INSTANCE)/, 'nothing is locked'],
  [/^FLUSH TABLES? WITH READ/, 'nothing is locked'],
  [/^(?:CHECK|ANALYZE|OPTIMIZE) TABLE/, 'it reports OK without reading the table'],
  [/^SET (?:SESSION |GLOBAL )?TRANSACTION|^START TRANSACTION READ ONLY/, 'transactions can write, and see all commits'],
  [/^ALTER (?:DATABASE|SCHEMA)/, 'it has no effect'],
  [/^CREATE TEMPORARY TABLE/, 'the table is permanent'],
  [/^SHOW (?:GLOBAL |SESSION )?STATUS/, 'it shows fixed figures'],
  [/^SHOW (?:FULL )?PROCESSLIST/, 'it lists only this connection'],
]
const connectionLimit = /^MAX_(?:(?:USER_)?CONNECTIONS|CONNECTIONS_PER_HOUR)$/
const writing = /^(?:INSERT|REPLACE|UPDATE|DELETE|TRUNCATE|RENAME|GRANT|REVOKE|ALTER|(?:CREATE|DROP)(?! TEMPORARY))\b/

export interface StatementLimits {
  /** The option that makes the server read-only, if one does. */
  readonly readOnly: 'read-only' | 'super-read-only' | undefined
  /** Records the note for a real statement that is missing here, and returns its text. */
  readonly missing: (feature: string) => string
  /** Records the note for a part of a statement that has no effect here, and returns its text. */
  readonly ignored: (feature: string, instead?: string) => string
}

/** Throws MysqlError for a statement that is not simulated, or that a read-only server refuses. */
export function checkStatement(tokens: readonly Token[], limits: StatementLimits, isSuper: boolean): void {
  const start = tokens
    .slice(0, 4)
    .map(({ upper }) => upper)
    .join(' ')
  const name = missing.exec(start)?.[0]
  if (name) throw new MysqlError(1235, '42000', limits.missing(`the MySQL statement ${name}`))
  for (const [pattern, instead] of stubs) {
    const words = pattern.exec(start)?.[0]
    if (words) limits.ignored(`the MySQL statement ${words}`, instead)
  }
  const setsLimit =
    /^(?:SET (?:GLOBAL|PERSIST|@@)|(?:CREATE|ALTER) USER|GRANT)/.test(start) &&
    tokens.some(({ upper }) => connectionLimit.test(upper.replace(/^@@\w+\./, '')))
  if (setsLimit) limits.ignored('a connection limit in MySQL')
  const { readOnly } = limits
  if (readOnly && (readOnly === 'super-read-only' || !isSuper) && writing.test(start))
    throw new MysqlError(
      1290,
      'HY000',
      `The MySQL server is running with the --${readOnly} option so it cannot execute this statement`,
    )
}
