import { sha256Bytes } from '../../../api/machinery/sha256.ts'
import { sha1 } from '../../lib/digest.ts'
import type { Connection } from './connection.ts'
import { readTable } from './definitions.ts'
import { MysqlError } from './mysql-error.ts'
import type { TokenReader } from './tokens.ts'
import { literal, splitAt, tokensOf } from './tokens.ts'

export type Plugin = 'mysql_native_password' | 'caching_sha2_password'

export interface Account {
  readonly user: string
  readonly host: string
  readonly plugin: Plugin
  /** The double hash of the password, in hexadecimal; '' if the account has no password. */
  readonly secret: string
  readonly isSuper: boolean
}

const encoder = new TextEncoder()
const hex = (bytes: Uint8Array): string => [...bytes].map((byte) => byte.toString(16).padStart(2, '0')).join('')
const unhex = (text: string): Uint8Array => Uint8Array.from(text.match(/../g) ?? [], (pair) => parseInt(pair, 16))
const sha1Bytes = (bytes: Uint8Array): Uint8Array => unhex(sha1(bytes))
const xor = (a: Uint8Array, b: Uint8Array): Uint8Array => a.map((byte, at) => byte ^ b[at]!)
const joined = (a: Uint8Array, b: Uint8Array): Uint8Array => Uint8Array.of(...a, ...b)

function secretFor(password: string, plugin: Plugin): string {
  if (password === '') return ''
  const bytes = encoder.encode(password)
  return plugin === 'mysql_native_password' ? sha1(sha1Bytes(bytes)) : hex(sha256Bytes(sha256Bytes(bytes)))
}

/** Computes the client's authentication response from the password and the server's scramble (nonce). */
export function proofOf(password: string, plugin: string, scramble: Uint8Array): Uint8Array {
  if (password === '') return new Uint8Array(0)
  const bytes = encoder.encode(password)
  if (plugin === 'mysql_native_password')
    return xor(sha1Bytes(bytes), sha1Bytes(joined(scramble, sha1Bytes(sha1Bytes(bytes)))))
  return xor(sha256Bytes(bytes), sha256Bytes(joined(sha256Bytes(sha256Bytes(bytes)), scramble)))
}

export function isProof(proof: Uint8Array, { secret, plugin }: Account, scramble: Uint8Array): boolean {
  if (secret === '') return proof.length === 0
  const stored = unhex(secret)
  if (proof.length !== stored.length) return false
  const [digest, once] =
    plugin === 'mysql_native_password'
      ? [sha1Bytes, sha1Bytes(joined(scramble, stored))]
      : [sha256Bytes, sha256Bytes(joined(stored, scramble))]
  return hex(digest(xor(proof, once))) === secret
}

/** User accounts and their database privileges, stored in the tables of the `mysql` database. */
export class Accounts {
  readonly #connection: Connection
  readonly #plugin: Plugin

  constructor(connection: Connection, plugin: Plugin) {
    this.#connection = connection
    this.#plugin = plugin
    if (connection.schemas.get('mysql')!.size > 0) return
    const table = (name: string, columns: string): void =>
      connection.createTable(
        'mysql',
        name,
        readTable(columns, tokensOf(columns), name, () => ''),
      )
    table(
      'user',
      "Host char(255) NOT NULL, User char(32) NOT NULL, plugin char(64) NOT NULL, authentication_string text, Super_priv enum('N','Y') NOT NULL DEFAULT 'N', PRIMARY KEY (Host, User)",
    )
    table('db', 'Host char(255) NOT NULL, Db char(64) NOT NULL, User char(32) NOT NULL, PRIMARY KEY (Host, Db, User)')
  }

  create(user: string, host: string, password: string, isSuper = false, plugin = this.#plugin): void {
    this.#connection.run(
      `INSERT INTO mysql.user VALUES (${[host, user, plugin, secretFor(password, plugin), isSuper ? 'Y' : 'N'].map(literal).join(', ')})`,
    )
  }

  grant(user: string, host: string, database: string): void {
    if (database === '*')
      this.#connection.run(
        `UPDATE mysql.user SET Super_priv = 'Y' WHERE User = ${literal(user)} AND Host = ${literal(host)}`,
      )
    else
      this.#connection.run(
        `INSERT OR IGNORE INTO mysql.db VALUES (${[host, database.replace(/\\/g, ''), user].map(literal).join(', ')})`,
      )
  }

  /** Finds the account for a user name and client address, preferring the most specific host pattern. */
  find(user: string, address: string): Account | undefined {
    const rows = this.#connection.query(
      `SELECT Host, plugin, authentication_string, Super_priv FROM mysql.user WHERE User = ${literal(user)} COLLATE BINARY ORDER BY instr(Host, '%'), length(Host) DESC`,
    ).rows
    const from = address === '127.0.0.1' ? ['localhost', '127.0.0.1', '::1'] : [address]
    const row = rows.find(([host]) =>
      from.some((each) => new RegExp(`^${String(host).replace(/[.]/g, '\\.').replace(/%/g, '.*')}$`).test(each)),
    )
    return (
      row && {
        user,
        host: String(row[0]),
        plugin: String(row[1]) as Plugin,
        secret: String(row[2]),
        isSuper: row[3] === 'Y',
      }
    )
  }

  mayUse({ user, host, isSuper }: Account, database: string): boolean {
    if (isSuper || database === 'information_schema' || database === 'performance_schema') return true
    return (
      this.#connection.query(
        `SELECT 1 FROM mysql.db WHERE User = ${literal(user)} AND Host = ${literal(host)} AND ${literal(database)} LIKE Db`,
      ).rows.length > 0
    )
  }

  grantsOf({ user, host, isSuper }: Account): string[] {
    const to = `TO \`${user}\`@\`${host}\``
    const databases = this.#connection.query(
      `SELECT Db FROM mysql.db WHERE User = ${literal(user)} AND Host = ${literal(host)}`,
    ).rows
    return [
      `GRANT ${isSuper ? 'ALL PRIVILEGES' : 'USAGE'} ON *.* ${to}${isSuper ? ' WITH GRANT OPTION' : ''}`,
      ...databases.map(([name]) => `GRANT ALL PRIVILEGES ON \`${String(name)}\`.* ${to}`),
    ]
  }

  /** Runs CREATE USER, ALTER USER, DROP USER, GRANT, REVOKE or SET PASSWORD. `reader` must be at the first keyword. */
  run(reader: TokenReader): void {
    const verb = reader.tokens[reader.at++]!.upper
    const who = (): { readonly user: string; readonly host: string } => {
      const user = reader.next?.upper === 'CURRENT_USER' ? 'root' : reader.name()
      const host = reader.next?.kind === 'variable' ? reader.tokens[reader.at++]!.text.slice(1) : '%'
      return { user, host }
    }
    const identified = (): { readonly password: string; readonly plugin: Plugin } | undefined => {
      if (!reader.take('IDENTIFIED')) return undefined
      let plugin = this.#plugin
      if (reader.take('WITH') || reader.take('VIA'))
        plugin = reader.name() === 'mysql_native_password' ? 'mysql_native_password' : this.#plugin
      return { password: reader.take('BY') || reader.take('USING') ? reader.name() : '', plugin }
    }
    const exists = ({ user, host }: { readonly user: string; readonly host: string }): boolean =>
      this.#connection.query(`SELECT 1 FROM mysql.user WHERE User = ${literal(user)} AND Host = ${literal(host)}`).rows
        .length > 0
    const change = (
      { user, host }: { readonly user: string; readonly host: string },
      to: { readonly password: string; readonly plugin: Plugin },
    ): void =>
      this.#connection.run(
        `UPDATE mysql.user SET plugin = ${literal(to.plugin)}, authentication_string = ${literal(secretFor(to.password, to.plugin))} WHERE User = ${literal(user)} AND Host = ${literal(host)}`,
      )
    if (verb === 'GRANT' || verb === 'REVOKE') {
      const on = reader.tokens.findIndex((token, at) => at > reader.at && token.upper === 'ON')
      if (on < 0) return
      const to = reader.tokens.findIndex(({ upper }) => upper === (verb === 'GRANT' ? 'TO' : 'FROM'))
      const [database = '*', second] = splitAt(reader.tokens.slice(on + 1, to), '.').map(
        (part) => part.at(-1)?.text ?? '*',
      )
      reader.at = to + 1
      do {
        const account = who()
        const given = identified()
        if (!exists(account)) {
          if (!given) throw new MysqlError(1410, '42000', 'You are not allowed to create a user with GRANT')
          this.create(account.user, account.host, given.password, false, given.plugin)
        }
        if (verb === 'GRANT') this.grant(account.user, account.host, second === undefined ? '*' : database)
        else
          this.#connection.run(
            database === '*'
              ? `UPDATE mysql.user SET Super_priv = 'N' WHERE User = ${literal(account.user)} AND Host = ${literal(account.host)}`
              : `DELETE FROM mysql.db WHERE User = ${literal(account.user)} AND Host = ${literal(account.host)} AND Db = ${literal(database)}`,
          )
      } while (reader.take(','))
      return
    }
    reader.at++
    const unless = reader.take('IF', 'NOT', 'EXISTS') || reader.take('IF', 'EXISTS')
    do {
      const account = who()
      const given = identified()
      const found = exists(account)
      if (found !== (verb !== 'CREATE')) {
        if (unless) continue
        throw new MysqlError(1396, 'HY000', `Operation ${verb} USER failed for '${account.user}'@'${account.host}'`)
      }
      if (verb === 'CREATE') this.create(account.user, account.host, given?.password ?? '', false, given?.plugin)
      else if (verb === 'ALTER' && given) change(account, given)
      else if (verb === 'DROP')
        for (const table of ['user', 'db'])
          this.#connection.run(
            `DELETE FROM mysql.${table} WHERE User = ${literal(account.user)} AND Host = ${literal(account.host)}`,
          )
    } while (reader.take(','))
  }
}
