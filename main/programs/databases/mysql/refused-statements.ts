import { MysqlError } from './mysql-error.ts'
import type { Token } from './tokens.ts'

const missing =
  /^(?:CHANGE (?:MASTER|REPLICATION \w+)|(?:START|STOP|RESET) (?:SLAVE|REPLICA|GROUP_REPLICATION)|CREATE (?:OR REPLACE )?(?:TRIGGER|PROCEDURE|FUNCTION|EVENT|ROLE)|CALL|LOAD (?:DATA|XML)|XA|INSTALL (?:PLUGIN|COMPONENT|SONAME)|SET (?:GLOBAL|PERSIST) (?:SUPER_)?READ_ONLY)\b/
const writing = /^(?:INSERT|REPLACE|UPDATE|DELETE|TRUNCATE|RENAME|GRANT|REVOKE|ALTER|(?:CREATE|DROP)(?! TEMPORARY))\b/

export interface StatementLimits {
  /** The option that makes the server read-only, if one does. */
  readonly readOnly: 'read-only' | 'super-read-only' | undefined
  /** Records the note for a real statement that is missing here, and returns its text. */
  readonly missing: (feature: string) => string
}

/** Throws MysqlError for a statement that is not simulated, or that a read-only server refuses. */
export function checkStatement(tokens: readonly Token[], limits: StatementLimits, isSuper: boolean): void {
  const start = tokens
    .slice(0, 4)
    .map(({ upper }) => upper)
    .join(' ')
  const name = missing.exec(start)?.[0]
  if (name) throw new MysqlError(1235, '42000', limits.missing(`the MySQL statement ${name}`))
  const { readOnly } = limits
  if (readOnly && (readOnly === 'super-read-only' || !isSuper) && writing.test(start))
    throw new MysqlError(
      1290,
      'HY000',
      `The MySQL server is running with the --${readOnly} option so it cannot execute this statement`,
    )
}
