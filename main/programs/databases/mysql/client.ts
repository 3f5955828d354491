import { joinBytes } from '../../../kernel/bytes.ts'
import type { ByteStream } from '../../network/byte-stream.ts'
import { proofOf } from './accounts.ts'
import { capabilities, commands, Fields, int4, PacketStream, sized, text, zeroed } from './packets.ts'

/** The server's response to a statement: a result or an error. */
export type Reply =
  | {
      readonly ok: true
      readonly columns: readonly { readonly name: string; readonly type: number }[] | undefined
      readonly rows: readonly (readonly (string | null)[])[]
      readonly affected: number
      readonly info: string
      readonly warnings: number
    }
  | { readonly ok: false; readonly code: number; readonly state: string; readonly message: string }

const decoder = new TextDecoder()

function errorOf(packet: Uint8Array): Reply & { readonly ok: false } {
  const fields = new Fields(packet, 1)
  const code = fields.int(2)
  const words = decoder.decode(fields.rest())
  return {
    ok: false,
    code,
    state: words.startsWith('#') ? words.slice(1, 6) : 'HY000',
    message: words.startsWith('#') ? words.slice(6) : words,
  }
}

/** A client's connection to a MySQL server. */
export class MysqlClient {
  readonly #stream: ByteStream
  readonly #packets: PacketStream
  version = ''
  id = 0

  constructor(stream: ByteStream) {
    this.#stream = stream
    this.#packets = new PacketStream(stream)
  }

  /**
   * Performs the handshake and authenticates. Returns undefined on success, otherwise the error (code 2013 if the
   * connection was lost).
   */
  async logIn(login: {
    readonly user: string
    readonly password: string
    readonly database: string
  }): Promise<(Reply & { readonly ok: false }) | undefined> {
    const gone = {
      ok: false,
      code: 2013,
      state: 'HY000',
      message: "Lost connection to MySQL server at 'reading initial communication packet', system error: 0",
    } as const
    const greeting = await this.#packets.next()
    if (!greeting) return gone
    if (greeting[0] === 0xff) return errorOf(greeting)
    const fields = new Fields(greeting, 1)
    this.version = fields.zeroed()
    this.id = fields.int(4)
    const start = fields.take(8)
    fields.take(19)
    let scramble = joinBytes([start, fields.take(12)])
    fields.take(1)
    let plugin = fields.isDone ? 'mysql_native_password' : fields.zeroed()
    const { protocol41, secure, transactions, pluginAuth, withDatabase, multiStatements, multiResults, authLength } =
      capabilities
    const wanted =
      1 |
      protocol41 |
      secure |
      transactions |
      pluginAuth |
      multiStatements |
      multiResults |
      authLength |
      (login.database === '' ? 0 : withDatabase)
    this.#packets.send(
      joinBytes([
        int4(wanted),
        int4(67_108_864),
        Uint8Array.of(255),
        new Uint8Array(23),
        zeroed(login.user),
        sized(proofOf(login.password, plugin, scramble)),
        ...(login.database === '' ? [] : [zeroed(login.database)]),
        zeroed(plugin),
      ]),
    )
    for (let next = await this.#packets.next(); next; next = await this.#packets.next()) {
      if (next[0] === 0) return undefined
      if (next[0] === 0xff) return errorOf(next)
      if (next[0] === 0xfe) {
        const change = new Fields(next, 1)
        plugin = change.zeroed()
        scramble = joinBytes([change.take(20)])
        this.#packets.send(proofOf(login.password, plugin, scramble))
      } else if (next[1] === 4) {
        this.close()
        return {
          ok: false,
          code: 2061,
          state: 'HY000',
          message: `Authentication plugin '${plugin}' reported error: Authentication requires secure connection.`,
        }
      }
    }
    return gone
  }

  ping(): Promise<Reply | undefined> {
    return this.#ask(Uint8Array.of(commands.ping))
  }

  /** Runs a statement and returns the reply, or undefined if the connection closed. */
  query(statement: string): Promise<Reply | undefined> {
    return this.#ask(joinBytes([Uint8Array.of(commands.query), text(statement)]))
  }

  async #ask(packet: Uint8Array): Promise<Reply | undefined> {
    this.#packets.begin()
    this.#packets.send(packet)
    const first = await this.#packets.next()
    if (!first) return undefined
    if (first[0] === 0xff) return errorOf(first)
    if (first[0] === 0) {
      const fields = new Fields(first, 1)
      const affected = fields.size()
      fields.size()
      fields.take(2)
      const warnings = fields.int(2)
      return { ok: true, columns: undefined, rows: [], affected, warnings, info: decoder.decode(fields.rest()) }
    }
    const columns: { name: string; type: number }[] = []
    const rows: (string | null)[][] = []
    for (let left = new Fields(first).size(); left > 0; left--) {
      const fields = new Fields((await this.#packets.next()) ?? new Uint8Array(0))
      for (let skipped = 0; skipped < 4; skipped++) fields.sized()
      const name = decoder.decode(fields.sized())
      fields.sized()
      fields.take(7)
      columns.push({ name, type: fields.int(1) })
    }
    await this.#packets.next()
    for (let next = await this.#packets.next(); next; next = await this.#packets.next()) {
      if (next[0] === 0xff) return errorOf(next)
      if (next[0] === 0xfe && next.length < 9)
        return { ok: true, columns, rows, affected: rows.length, warnings: new Fields(next, 1).int(2), info: '' }
      const fields = new Fields(next)
      rows.push(
        columns.map(() => {
          if (next[fields.at] !== 0xfb) return decoder.decode(fields.sized())
          fields.at++
          return null
        }),
      )
    }
    return undefined
  }

  close(): void {
    this.#packets.begin()
    this.#packets.send(Uint8Array.of(commands.quit))
    this.#stream.close()
  }
}
