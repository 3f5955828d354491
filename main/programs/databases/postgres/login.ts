import { encodeBase64 } from '../../../api/machinery/codec/base64.ts'
import type { ByteStream } from '../../network/byte-stream.ts'
import { scramSecret, ScramServer, type ScramSecret } from '../scram.ts'
import type { MessageReader } from './messages.ts'
import { int, message, messagesIn, ProtocolError, query, readInt, report, text, textsOf, valuesOf } from './messages.ts'
import { Session, type Turns } from './session.ts'

const codes = { version3: 196_608, cancel: 80_877_102, tls: 80_877_103, gss: 80_877_104 }
const encoder = new TextEncoder()
const decoder = new TextDecoder()

interface Role {
  readonly password: string
  readonly mayLogIn: boolean
  readonly superuser: boolean
}

/** A cache of the roles, databases and their settings, as of the last time the backend was free. */
export class Accounts {
  readonly #turns: Turns
  readonly #owner: Session
  #roles = new Map<string, Role>()
  #databases = new Set<string>()
  #settings: readonly (readonly (string | null)[])[] = []

  constructor(turns: Turns, owner: string) {
    this.#turns = turns
    this.#owner = new Session(turns, { user: owner, database: undefined, settings: {} }, () => {})
  }

  async refresh(): Promise<void> {
    if (!this.#turns.isFree) return
    const rows = async (statement: string): Promise<(string | null)[][]> => {
      const { bytes } = await this.#owner.run([query(statement)], true).catch((error: unknown) => {
        // Otherwise the cache would stay empty, and later clients would be told that their role does not exist.
        this.#turns.release(this.#owner)
        throw error
      })
      return [...messagesIn(bytes)].filter(({ type }) => type === 'D').map(({ body }) => valuesOf(body))
    }
    this.#roles = new Map(
      (await rows('SELECT rolname, rolpassword, rolcanlogin, rolsuper FROM pg_authid')).map(
        ([name, password, mayLogIn, superuser]) => [
          name!,
          { password: password ?? '', mayLogIn: mayLogIn === 't', superuser: superuser === 't' },
        ],
      ),
    )
    this.#databases = new Set((await rows('SELECT datname FROM pg_database WHERE datallowconn')).map(([name]) => name!))
    this.#settings = await rows(
      "SELECT coalesce(r.rolname, ''), coalesce(d.datname, ''), unnest(setconfig) FROM pg_db_role_setting LEFT JOIN pg_roles r ON r.oid = setrole LEFT JOIN pg_database d ON d.oid = setdatabase ORDER BY setrole, setdatabase",
    )
  }

  role(name: string): Role | undefined {
    return this.#roles.get(name)
  }

  hasDatabase(name: string): boolean {
    return this.#databases.has(name)
  }

  /** Returns the session defaults that ALTER ROLE and ALTER DATABASE have set for a user and database. */
  settingsFor(user: string, database: string): Record<string, string> {
    return Object.fromEntries(
      this.#settings
        .filter(([role, place]) => (role === '' || role === user) && (place === '' || place === database))
        .map(([, , setting]) => [setting!.slice(0, setting!.indexOf('=')), setting!.slice(setting!.indexOf('=') + 1)]),
    )
  }
}

export interface LoginContext {
  readonly turns: Turns
  readonly accounts: Accounts
  readonly version: string
  /** Whether a connection may log in without a password (`trust` authentication). */
  readonly trusts: (stream: ByteStream) => boolean
  /** Names the pg_hba.conf rule that asks for a password. */
  readonly rule: string
  readonly log: (words: string, pid: number) => void
  readonly random: () => number
  /** Waits briefly, so that a client that is only probing can disconnect. */
  readonly pause: () => Promise<void>
  /** Connected clients by backend process ID, each with the secret key that a CancelRequest must present. */
  readonly clients: Map<number, { readonly key: number; readonly cancel: () => void }>
}

export interface LoggedInClient {
  readonly session: Session
  readonly pid: number
}

const bytesFrom = (random: () => number, count: number): string =>
  encodeBase64(Uint8Array.from({ length: count }, () => Math.floor(random() * 256)))

/**
 * Handles a client's startup: declines encryption, authenticates with SCRAM-SHA-256, and sends the server parameters.
 * Returns undefined if the login fails.
 */
export async function logIn(
  stream: ByteStream,
  reader: MessageReader,
  login: LoginContext,
  nextPid: () => number,
): Promise<LoggedInClient | undefined> {
  const refuse = (code: string, words: string, detail?: string): undefined => {
    const pid = nextPid()
    login.log(`FATAL:  ${words}`, pid)
    // Only the log has the detail, so that a client cannot tell which roles exist.
    if (detail !== undefined) login.log(`DETAIL:  ${detail}`, pid)
    stream.write(report('FATAL', code, words))
    return undefined
  }
  let start = await reader.next(true)
  while (start && (readInt(start.body, 0) === codes.tls || readInt(start.body, 0) === codes.gss)) {
    stream.write(encoder.encode('N'))
    start = await reader.next(true)
  }
  if (!start || start.body.length < 4) return undefined
  const code = readInt(start.body, 0)
  if (code === codes.cancel) {
    const client = start.body.length < 12 ? undefined : login.clients.get(readInt(start.body, 4))
    if (client?.key === readInt(start.body, 8)) client.cancel()
    return undefined
  }
  if (code >>> 16 !== 3)
    return refuse('0A000', `unsupported frontend protocol ${code >>> 16}.${code & 0xffff}: server supports 3.0 to 3.2`)
  const words = textsOf(start.body.subarray(4))
  const settings: Record<string, string> = {}
  for (let at = 0; at + 1 < words.length && words[at] !== ''; at += 2) settings[words[at]!] = words[at + 1]!
  const { user = '', database = user, options = '', replication: _replication, ...rest } = settings
  if (user === '') return refuse('28000', 'no PostgreSQL user name specified in startup packet')
  for (const key of Object.keys(rest)) if (key.startsWith('_pq_.')) delete rest[key]
  for (const [, name, value] of options.matchAll(/(?:-c\s*|--)([\w.]+)=((?:\\.|\S)*)/g))
    rest[name!.replace(/-/g, '_')] = value!.replace(/\\(.)/g, '$1')
  if (!login.trusts(stream)) {
    const known = await checkPassword(stream, reader, login, user)
    if (known === undefined) return undefined
    const stored = login.accounts.role(user)?.password
    const cause =
      stored === undefined
        ? `Role "${user}" does not exist.\n\t`
        : stored === ''
          ? `User "${user}" has no password assigned.\n\t`
          : ''
    if (!known) stream.reportLogin(stored === undefined ? 'unknown-user' : 'wrong-password', user)
    if (!known) return refuse('28P01', `password authentication failed for user "${user}"`, cause + login.rule)
  } else {
    // Send AuthenticationOk first: probes such as pg_isready disconnect after it, so they do not start the backend.
    stream.write(message('R', int(0)))
    await login.pause()
    if (stream.ended) return undefined
    await login.accounts.refresh()
  }
  const role = login.accounts.role(user)
  if (!role) return refuse('28000', `role "${user}" does not exist`)
  if (!role.mayLogIn) return refuse('28000', `role "${user}" is not permitted to log in`)
  const hasDatabase = login.accounts.hasDatabase(database)
  stream.reportLogin(hasDatabase ? 'accepted' : 'unknown-database', hasDatabase ? user : database)
  if (!hasDatabase) return refuse('3D000', `database "${database}" does not exist`)
  const session = new Session(
    login.turns,
    { user, database, settings: { ...login.accounts.settingsFor(user, database), ...rest } },
    (bytes) => stream.write(bytes),
  )
  const pid = nextPid()
  const key = Math.floor(login.random() * 2 ** 31)
  const { reported } = login.turns.engine
  const facts: Readonly<Record<string, string>> = {
    in_hot_standby: 'off',
    integer_datetimes: 'on',
    ...reported,
    TimeZone: rest.TimeZone ?? rest.timezone ?? reported.TimeZone!,
    is_superuser: role.superuser ? 'on' : 'off',
    application_name: rest.application_name ?? '',
    default_transaction_read_only: 'off',
    session_authorization: user,
    client_encoding: 'UTF8',
    server_version: login.version,
    server_encoding: 'UTF8',
  }
  login.clients.set(pid, { key, cancel: () => login.turns.cancel(session) })
  for (const [name, value] of Object.entries(facts)) stream.write(message('S', text(name), text(value)))
  stream.write(message('K', int(pid), int(key)))
  stream.write(message('Z', 'I'))
  return { session, pid }
}

/** Runs the SCRAM exchange. Returns whether the password is correct, or undefined if the client disconnected. */
async function checkPassword(
  stream: ByteStream,
  reader: MessageReader,
  login: LoginContext,
  user: string,
): Promise<boolean | undefined> {
  stream.write(message('R', int(10), text('SCRAM-SHA-256'), Uint8Array.of(0)))
  const first = await reader.next()
  if (!first) return undefined
  const end = first.body.indexOf(0)
  if (first.type !== 'p' || decoder.decode(first.body.subarray(0, end)) !== 'SCRAM-SHA-256')
    throw new ProtocolError('expected SASL response')
  await login.accounts.refresh()
  const nonce = bytesFrom(login.random, 18)
  // An unknown user gets a challenge that no password satisfies, which prevents user enumeration.
  const secret = secretOf(login.accounts.role(user)?.password ?? '') ?? {
    ...scramSecret('', bytesFrom(login.random, 16), 1),
    iterations: 4096,
    storedKey: bytesFrom(login.random, 32),
  }
  const exchange = new ScramServer(decoder.decode(first.body.subarray(end + 5)), nonce, () => secret)
  stream.write(message('R', int(11), exchange.challenge))
  const proof = await reader.next()
  if (!proof) return undefined
  const last = proof.type === 'p' ? exchange.finish(decoder.decode(proof.body)) : undefined
  if (last === undefined) return false
  stream.write(message('R', int(12), last))
  stream.write(message('R', int(0)))
  return true
}

/** Parses a password as stored in `pg_authid`: `SCRAM-SHA-256$4096:salt$storedKey:serverKey`. */
function secretOf(password: string): ScramSecret | undefined {
  const match = /^SCRAM-SHA-256\$(\d+):([^$]+)\$([^:]+):(.+)$/.exec(password)
  return match
    ? { iterations: Number(match[1]), salt: match[2]!, storedKey: match[3]!, serverKey: match[4]! }
    : undefined
}
