import { encodeBase64 } from '../../../api/machinery/codec/base64.ts'
import type { ByteStream } from '../../network/byte-stream.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { scramProof } from '../scram.ts'
import {
  fieldsOf,
  int,
  message,
  MessageReader,
  messagesIn,
  query,
  readInt,
  reportOf,
  text,
  textsOf,
  valuesOf,
  type Field,
  type Report,
} from './messages.ts'

/** The result of one statement. */
export interface Result {
  readonly fields: readonly Field[] | undefined
  readonly rows: readonly (readonly (string | null)[])[]
  /** The command tag, such as `INSERT 0 1`. */
  readonly tag: string
}

/** One item in the server's response to a query: a result, an error, a notice or COPY data. */
export type QueryEvent =
  Result | { readonly error: Report } | { readonly notice: Report } | { readonly copied: Uint8Array }

/** A client's connection to a PostgreSQL server. */
export class PostgresClient {
  readonly #stream: ByteStream
  readonly #reader: MessageReader
  readonly parameters = new Map<string, string>()
  /** Transaction status: I (idle), T (in a transaction) or E (in a failed transaction). */
  state = 'I'

  constructor(stream: ByteStream) {
    this.#stream = stream
    this.#reader = new MessageReader(stream)
  }

  /** Sends the startup message and authenticates. Returns an error message, or undefined on success. */
  async logIn(
    context: ProcessContext,
    login: {
      readonly user: string
      readonly database: string
      readonly password: string | undefined
      readonly application: string
    },
  ): Promise<string | undefined> {
    this.#stream.write(
      message(
        '',
        int(196_608),
        ...Object.entries({
          user: login.user,
          database: login.database,
          application_name: login.application,
          client_encoding: 'UTF8',
        }).flatMap(([name, value]) => [text(name), text(value)]),
        Uint8Array.of(0),
      ),
    )
    const first = `n,,n=,r=${encodeBase64(Uint8Array.from({ length: 18 }, () => Math.floor(context.random.float() * 256)))}`
    for (let next = await this.#reader.next(); next; next = await this.#reader.next()) {
      const { type, body } = next
      if (type === 'E') {
        const { S, M } = reportOf(body)
        return `${S}:  ${M}`
      }
      if (type === 'S') this.#note(body)
      if (type === 'Z') return undefined
      if (type !== 'R') continue
      const step = readInt(body, 0)
      if (step === 10) {
        if (login.password === undefined || login.password === '') {
          this.close()
          return 'fe_sendauth: no password supplied'
        }
        this.#stream.write(message('p', text('SCRAM-SHA-256'), int(first.length), first))
      } else if (step === 11)
        this.#stream.write(message('p', scramProof(first, new TextDecoder().decode(body.subarray(4)), login.password!)))
    }
    return 'server closed the connection unexpectedly\n\tThis probably means the server terminated abnormally\n\tbefore or while processing the request.'
  }

  /**
   * Sends statements in one Query message. `data` is the input for COPY FROM STDIN. Returns undefined if the connection
   * closed.
   */
  async run(statements: string, data?: Uint8Array): Promise<readonly QueryEvent[] | undefined> {
    this.#stream.write(query(statements))
    const events: QueryEvent[] = []
    let fields: Field[] | undefined
    let rows: (string | null)[][] = []
    for (let next = await this.#reader.next(); next; next = await this.#reader.next()) {
      const { type, body } = next
      if (type === 'T') [fields, rows] = [fieldsOf(body), []]
      else if (type === 'D') rows.push(valuesOf(body))
      else if (type === 'C') {
        events.push({ fields, rows, tag: textsOf(body)[0]! })
        fields = undefined
        rows = []
      } else if (type === 'E') events.push({ error: reportOf(body) })
      else if (type === 'N') events.push({ notice: reportOf(body) })
      else if (type === 'S') this.#note(body)
      else if (type === 'd') events.push({ copied: body })
      else if (type === 'G') {
        if (data && data.length > 0) this.#stream.write(message('d', data))
        this.#stream.write(message('c'))
      } else if (type === 'Z') {
        this.state = String.fromCharCode(body[0]!)
        return events
      }
    }
    return undefined
  }

  close(): void {
    this.#stream.write(message('X'))
    this.#stream.close()
  }

  #note(body: Uint8Array): void {
    const [name, value] = textsOf(body)
    this.parameters.set(name!, value!)
  }
}

/** Whether a server accepts connections. Like pg_isready, it checks only the first reply to a startup message. */
export async function isReady(stream: ByteStream, user: string, database: string): Promise<boolean> {
  stream.write(
    message(
      '',
      int(196_608),
      ...['user', user, 'database', database, 'application_name', 'pg_isready'].map(text),
      Uint8Array.of(0),
    ),
  )
  const answer = await stream.read()
  stream.close()
  const [first] = answer ? messagesIn(answer) : []
  return first !== undefined && (first.type !== 'E' || reportOf(first.body).C !== '57P03')
}
