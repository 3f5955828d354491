import type { HostThread } from '../../../kernel/host.ts'
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import parameterSource from './engine-parameters.cjs?raw'
import source from './engine.cjs?raw'
import { messagesIn, query, valuesOf } from './messages.ts'
import pageCodec from './page-codec.cjs?raw'
import { memoryRefusal } from '../../lib/engine-memory.ts'
import { threadReply } from '../../lib/thread-reply.ts'

/** Wall-clock limit for a statement, after which the server is treated as hung. */
export const limitMs = 30_000
/** WAL size that triggers a checkpoint, like `max_wal_size`. */
const checkpointBytes = 4 * 1_048_576
/** Minimum simulated duration of a statement. */
const statementMs = 0.4

/** Delay after the last session closes before the engine's thread is stopped to free its memory. */
export const idleMs = 300_000

interface Reply {
  readonly answers: readonly Uint8Array[]
  readonly passedMs: number
  readonly kept?: Uint8Array
  readonly log?: Uint8Array
  readonly reported?: Readonly<Record<string, string>>
  /** If set, the backend has run no message. */
  readonly invalid?: readonly [name: string, value: string]
}

/** The backend has rejected the value of one of the server's parameters. */
export class InvalidParameter extends Error {}

/**
 * The real PostgreSQL engine, in a host thread (`main/programs/databases/postgres/engine.cjs`). It starts on first use,
 * so an unused server costs nothing. Its single backend is connected to one database at a time. Data is stored in two
 * container files: the last checkpoint, and the log since then.
 */
export class Engine {
  readonly #context: ProcessContext
  readonly #files: { readonly kept: string; readonly log: string }
  /** Returns the statements that initialize a new database cluster, including its initial database. */
  readonly #first: () => readonly string[]
  #thread: HostThread | undefined
  /** The thread was started ahead, and has had no request yet. */
  #isUnused = false
  #logged = 0
  /** Generation counter, incremented whenever the backend loses its session state. */
  backend = 0
  #database = 'postgres'
  #turn: Promise<unknown> = Promise.resolve()
  #parameters: ReadonlyMap<string, string> = new Map()
  /** The thread that has those parameters. */
  #configured: HostThread | undefined
  /** The values that a client is told at login. They are known once the backend has run. */
  reported: Readonly<Record<string, string>> = {}
  #idleTimer: { cancel(): void } | undefined

  constructor(context: ProcessContext, folder: string, first: () => readonly string[]) {
    this.#context = context
    this.#files = { kept: `${folder}/base/checkpoint`, log: `${folder}/pg_wal/log` }
    this.#first = first
  }

  get hasData(): boolean {
    return this.#context.files.exists(this.#files.kept)
  }

  /** Sets the server's parameters, from the next request on. */
  configure(parameters: ReadonlyMap<string, string>): void {
    this.#parameters = parameters
    this.#configured = undefined
  }

  /** Starts the thread of a new server before its first use, and writes nothing. Rejects only if it is refused. */
  async start(): Promise<void> {
    this.#isUnused = true
    try {
      await this.#open('postgres')
    } catch (error) {
      // After a crash, the first client starts it again.
      if (error instanceof NotSimulatedError) throw error
    }
  }

  /** Sends protocol messages to the backend one at a time and returns each response. Rejects if the backend crashed. */
  ask(messages: readonly Uint8Array[], database = this.#database): Promise<readonly Uint8Array[]> {
    const answer = this.#turn.then(async () => {
      const isNew = (!this.#thread || this.#isUnused) && !this.hasData
      this.#isUnused = false
      if (!this.#thread) await this.#open(isNew ? 'postgres' : database)
      if (isNew) {
        for (const statement of this.#first()) await this.#request({ messages: [query(statement)] })
        await this.#checkpoint()
      }
      const switches = database !== this.#database
      if (switches) this.backend++
      this.#database = database
      if (switches) this.#keep(await this.#request({ use: database }))
      const reply = await this.#request({ messages }, true)
      this.#keep(reply)
      if (reply.passedMs >= 1) await this.#context.sleep(reply.passedMs)
      return reply.answers
    })
    this.#turn = answer.catch(() => {})
    return answer
  }

  /** Runs an internal statement and returns its rows. SQL errors are not reported, so the statement must not fail. */
  async rows(statement: string, database?: string): Promise<(string | null)[][]> {
    const [answer] = await this.ask([query(statement)], database)
    return [...messagesIn(answer!)].filter(({ type }) => type === 'D').map(({ body }) => valuesOf(body))
  }

  /** Runs a checkpoint if the WAL has reached `checkpointBytes`. Call this only between transactions. */
  checkpointIfDue(): Promise<void> {
    if (this.#logged < checkpointBytes || !this.#thread) return Promise.resolve()
    const done = this.#turn.then(() => this.#checkpoint())
    this.#turn = done.catch(() => {})
    return done
  }

  /** Schedules a checkpoint and engine shutdown after `idleMs`. Called when the last client disconnects. */
  startIdleTimer(): void {
    this.#idleTimer ??= this.#context.clock.after(idleMs, () => {
      this.#idleTimer = undefined
      this.#turn = this.#turn
        .then(async () => {
          if (!this.#thread) return
          await this.#checkpoint()
          this.end()
        })
        .catch(() => {})
    })
  }

  /** Cancels the idle shutdown when a client connects. */
  wake(): void {
    this.#idleTimer?.cancel()
    this.#idleTimer = undefined
  }

  end(): void {
    this.#thread?.end()
    this.#thread = undefined
  }

  async #open(database: string): Promise<void> {
    const { files, stack, scope, random } = this.#context
    const read = (path: string): Uint8Array | undefined => (files.exists(path) ? files.read(path) : undefined)
    const thread = stack.network.kernel.thread(pageCodec + parameterSource + source, 'PostgreSQL')
    this.#thread = thread
    scope.onClose(() => thread.end())
    this.#database = database
    this.backend++
    const log = read(this.#files.log)
    this.#logged = log?.length ?? 0
    const kept = read(this.#files.kept)
    const reply = await this.#request({ seed: Math.floor(random.float() * 2 ** 31), open: { database, kept, log } })
    // Recovery also writes WAL, which must be saved.
    if (kept) this.#keep(reply)
  }

  async #checkpoint(): Promise<void> {
    this.backend++
    this.#keep(await this.#request({ checkpoint: true }))
  }

  #keep({ kept, log }: Reply): void {
    const { files } = this.#context
    if (kept) {
      for (const path of [this.#files.kept, this.#files.log])
        files.makeDirectory(path.slice(0, path.lastIndexOf('/')), { parents: true, mode: 0o700 })
      files.write(this.#files.kept, kept, { mode: 0o600 })
      files.write(this.#files.log, '', { mode: 0o600 })
      this.#logged = 0
    }
    if (log) {
      files.write(this.#files.log, log, { append: true, mode: 0o600 })
      this.#logged += log.length
    }
  }

  async #request(request: object, fromClient = false): Promise<Reply> {
    const thread = this.#thread!
    const configure = this.#configured === thread ? undefined : [...this.#parameters]
    this.#configured = thread
    const answer = thread.request({ now: this.#context.clock.now(), configure, ...request }, limitMs)
    const { kernel } = this.#context.stack.network
    if (!fromClient) kernel.hold(answer)
    const settled = answer.then(
      (value) => {
        const reply = value as Reply
        const [name, text] = reply.invalid ?? []
        return name === undefined ? reply : new InvalidParameter(`invalid value for parameter "${name}": "${text}"`)
      },
      (error: Error) => error,
    )
    const outcome = await threadReply(this.#context, settled, statementMs)
    const reply = memoryRefusal(this.#context, outcome) ?? outcome
    if (!(reply instanceof Error)) {
      this.reported = reply.reported ?? this.reported
      return reply
    }
    thread.end()
    if (this.#thread === thread) this.#thread = undefined
    throw reply
  }
}
