import { joinBytes } from '../../../kernel/bytes.ts'
import type { ByteStream } from '../../network/byte-stream.ts'
import { isProof, type Account } from './accounts.ts'
import type { Data } from './data.ts'
import type { Facts } from './functions.ts'
import { MysqlError } from './mysql-error.ts'
import {
  binaryRowPacket,
  capabilities,
  columnPacket,
  commands,
  endPacket,
  errorPacket,
  Fields,
  int2,
  int4,
  okPacket,
  PacketError,
  PacketStream,
  parameterOf,
  rowPacket,
  size,
  text,
  zeroed,
} from './packets.ts'
import { done, types, type Column, type Outcome } from './result.ts'
import { Session } from './session.ts'
import { statementsOf, tokensOf } from './tokens.ts'
import type { StatementLimits } from './refused-statements.ts'

const offered = Object.values(capabilities).reduce((sum, bit) => sum | bit, 1 | 4)

export interface Server {
  readonly data: Data
  readonly plugin: string
  readonly world: () => Pick<Facts, 'now' | 'random' | 'uuid' | 'version'>
  readonly variables: ReadonlyMap<string, string | number | null>
  readonly limits: () => StatementLimits
  readonly logRefusal: (id: number, text: string) => void
  /** Charges CPU time to the server process. The caller must await the promise if one is returned. */
  readonly work: () => Promise<void> | undefined
}

interface Prepared {
  readonly source: string
  readonly parameters: number
  types: (readonly [number, boolean])[]
  readonly long: Map<number, string>
}

/** Serves one client until it disconnects. Throws PacketError. */
export async function serveConnection(stream: ByteStream, server: Server, id: number): Promise<void> {
  const packets = new PacketStream(stream)
  const scramble = Uint8Array.from({ length: 20 }, () => 1 + Math.floor(server.world().random() * 126))
  packets.send(
    joinBytes([
      Uint8Array.of(10),
      zeroed(server.world().version),
      int4(id),
      scramble.subarray(0, 8),
      Uint8Array.of(0),
      int2(offered),
      Uint8Array.of(255),
      int2(2),
      int2(offered >>> 16),
      Uint8Array.of(21),
      new Uint8Array(10),
      scramble.subarray(8),
      Uint8Array.of(0),
      zeroed(server.plugin),
    ]),
  )
  const session = await logIn(packets, stream, server, scramble, id)
  if (!session) return
  const prepared = new Map<number, Prepared>()
  let count = 0
  const status = (more = false): number =>
    (session.isAutocommit ? 2 : 0) | (session.isInTransaction ? 1 : 0) | (more ? 8 : 0)
  const answer = (outcome: Outcome, isBinary: boolean, more = false): void => {
    const { columns, rows } = outcome
    if (!columns || !rows) packets.send(okPacket(outcome, status(more)))
    else
      packets.send(
        size(columns.length),
        ...columns.map(columnPacket),
        endPacket(status()),
        ...rows.map((row) => (isBinary ? binaryRowPacket(row, columns) : rowPacket(row))),
        endPacket(status(more), outcome.warnings),
      )
  }
  const run: typeof session.run = async (statement, ...values) => {
    const outcome = await session.run(statement, ...values)
    const verb = /^\s*(INSERT|UPDATE|DELETE|REPLACE)\b/i.exec(statement)?.[1]
    if (verb && outcome.affected > 0) session.writes.add(verb.toUpperCase())
    if (!session.isInTransaction) session.writes.commit()
    for (const command of session.writes.takeCommitted()) stream.reportWrite(command)
    return outcome
  }
  try {
    for (;;) {
      packets.begin()
      const packet = await packets.next()
      if (!packet || packet[0] === commands.quit) return
      const pause = server.work()
      if (pause) await pause
      const fields = new Fields(packet, 1)
      try {
        switch (packet[0]) {
          case commands.query: {
            const { statements, rest } = statementsOf(new TextDecoder().decode(fields.rest()))
            const all = rest.trim() === '' ? statements : [...statements, rest]
            if (all.length === 0) throw new MysqlError(1065, '42000', 'Query was empty')
            for (const [at, statement] of all.entries()) {
              if (at > 0) await server.work()
              answer(await run(statement), false, at < all.length - 1)
            }
            break
          }
          case commands.use:
            session.use(new TextDecoder().decode(fields.rest()))
            packets.send(okPacket(done(), status()))
            break
          case commands.ping:
          case commands.reset:
            packets.send(okPacket(done(), status()))
            break
          case commands.resetConnection:
            session.rollback()
            packets.send(okPacket(done(), status()))
            break
          case commands.setOption:
            packets.send(endPacket(status()))
            break
          case commands.statistics:
            server.limits().ignored("MySQL's server status", 'it shows fixed figures')
            packets.send(
              text(
                'Uptime: 1  Threads: 1  Questions: 1  Slow queries: 0  Opens: 1  Flush tables: 1  Open tables: 1  Queries per second avg: 1.0',
              ),
            )
            break
          case commands.fieldList: {
            const { columns = [] } = await session.run(
              `SELECT * FROM \`${fields.zeroed().replace(/`/g, '``')}\` LIMIT 0`,
            )
            packets.send(
              ...columns.map((column) => joinBytes([columnPacket(column), Uint8Array.of(0xfb)])),
              endPacket(status()),
            )
            break
          }
          case commands.prepare: {
            const source = new TextDecoder().decode(fields.rest())
            const parameters = tokensOf(source).filter(({ kind }) => kind === 'parameter').length
            const { columns = [] } = session.describe(source)
            prepared.set(++count, { source, parameters, types: [], long: new Map() })
            const mark: Column = {
              name: '?',
              table: '',
              schema: '',
              type: types.text,
              unsigned: false,
              decimals: 0,
              isBinary: false,
            }
            packets.send(
              joinBytes([
                Uint8Array.of(0),
                int4(count),
                int2(columns.length),
                int2(parameters),
                Uint8Array.of(0),
                int2(0),
              ]),
              ...(parameters > 0
                ? [...Array.from({ length: parameters }, () => columnPacket(mark)), endPacket(status())]
                : []),
              ...(columns.length > 0 ? [...columns.map(columnPacket), endPacket(status())] : []),
            )
            break
          }
          case commands.execute: {
            const statement = prepared.get(fields.int(4))
            if (!statement)
              throw new MysqlError(1243, 'HY000', 'Unknown prepared statement handler (?) given to mysqld_stmt_execute')
            fields.take(5)
            answer(await run(statement.source, valuesOf(fields, statement)), true)
            break
          }
          case commands.longData: {
            const statement = prepared.get(fields.int(4))
            const at = fields.int(2)
            statement?.long.set(at, (statement.long.get(at) ?? '') + new TextDecoder().decode(fields.rest()))
            break
          }
          case commands.close:
            prepared.delete(fields.int(4))
            break
          default:
            throw new MysqlError(1047, '08S01', 'Unknown command')
        }
      } catch (error) {
        if (error instanceof PacketError) throw error
        // Report any error to the client, so that a failed statement never crashes the server.
        packets.send(
          errorPacket(
            error instanceof MysqlError
              ? error
              : { code: 1105, state: 'HY000', message: `Unknown error: ${(error as Error).message}` },
          ),
        )
      }
    }
  } finally {
    session.rollback()
  }
}

function valuesOf(fields: Fields, statement: Prepared): (string | number | null)[] {
  const { parameters, long } = statement
  if (parameters === 0) return []
  const nulls = fields.take((parameters + 7) >> 3)
  if (fields.int(1) === 1)
    statement.types = Array.from({ length: parameters }, () => [fields.int(1), fields.int(1) === 128] as const)
  const values = statement.types.map(
    ([type, unsigned], at) =>
      long.get(at) ?? (nulls[at >> 3]! & (1 << (at & 7)) ? null : parameterOf(fields, type, unsigned)),
  )
  long.clear()
  return values
}

async function logIn(
  packets: PacketStream,
  stream: ByteStream,
  server: Server,
  scramble: Uint8Array,
  id: number,
): Promise<Session | undefined> {
  const packet = await packets.next()
  if (!packet) return undefined
  const fields = new Fields(packet)
  const wanted = fields.int(4)
  if ((wanted & capabilities.protocol41) === 0) throw new PacketError('Bad handshake')
  fields.take(28)
  const user = fields.zeroed()
  let proof = wanted & capabilities.authLength ? fields.sized() : fields.take(fields.int(1))
  const database = wanted & capabilities.withDatabase && !fields.isDone ? fields.zeroed() : ''
  const plugin = wanted & capabilities.pluginAuth && !fields.isDone ? fields.zeroed() : 'mysql_native_password'
  const { address } = stream.remote
  const account = server.data.accounts.find(user, address)
  const expected = account?.plugin ?? server.plugin
  if (plugin !== expected) {
    packets.send(joinBytes([Uint8Array.of(0xfe), zeroed(expected), scramble, Uint8Array.of(0)]))
    const next = await packets.next()
    if (!next) return undefined
    proof = next
  }
  // Some clients send an empty password as a single zero byte.
  if (proof.length === 1 && proof[0] === 0) proof = new Uint8Array(0)
  if (!account || !isProof(proof, account, scramble)) {
    const host = address === '127.0.0.1' ? 'localhost' : address
    const message = `Access denied for user '${user}'@'${host}' (using password: ${proof.length > 0 ? 'YES' : 'NO'})`
    server.logRefusal(id, message)
    const refusal = proof.length > 0 ? 'wrong-password' : 'no-password'
    stream.reportLogin(account ? refusal : 'unknown-user', user)
    packets.send(errorPacket({ code: 1045, state: '28000', message }))
    return undefined
  }
  stream.reportLogin('accepted', user)
  const session = new Session(
    server.data,
    { account: account satisfies Account, address, id, limits: server.limits() },
    server.world,
    server.variables,
  )
  try {
    if (database !== '') session.use(database)
  } catch (error) {
    if (!(error instanceof MysqlError)) throw error
    if (error.code === 1044) server.logRefusal(id, error.message)
    packets.send(errorPacket(error))
    return undefined
  }
  // Always report fast authentication success (a cache hit), so that clients never have to send the password itself.
  if (expected === 'caching_sha2_password' && proof.length > 0) packets.send(Uint8Array.of(1, 3))
  packets.send(okPacket(done(), 2))
  return session
}
