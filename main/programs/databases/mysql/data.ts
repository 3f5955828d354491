import type { Sqlite3Static } from '@sqlite.org/sqlite-wasm'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { Accounts, type Plugin } from './accounts.ts'
import { Connection } from './connection.ts'
import type { Facts } from './functions.ts'
import { MysqlError } from './mysql-error.ts'
import type { Session } from './session.ts'

/** MySQL's default `innodb_lock_wait_timeout`. */
const lockWaitTimeoutMs = 50_000

/**
 * A server's databases. Each is a file in the data directory, written on commit. Only one session at a time can have
 * uncommitted changes; the others read the last committed state.
 */
export class Data {
  readonly #context: ProcessContext
  readonly #sqlite: Sqlite3Static
  readonly #folder: string
  readonly main: Connection
  readonly accounts: Accounts
  #committed: Connection | undefined
  #owner: Session | undefined
  readonly #waiting: { readonly session: Session; readonly go: () => void }[] = []
  /** State of the session whose statement is running, read by SQL functions such as `DATABASE()`. */
  caller: Facts | undefined

  constructor(context: ProcessContext, sqlite: Sqlite3Static, folder: string, plugin: Plugin) {
    this.#context = context
    this.#sqlite = sqlite
    this.#folder = folder
    this.main = this.#open()
    for (const name of ['information_schema', 'mysql']) if (!this.main.schemas.has(name)) this.main.attach(name)
    this.accounts = new Accounts(this.main, plugin)
  }

  #open(): Connection {
    const connection = new Connection(this.#context, this.#sqlite, () => this.caller!)
    const { files } = this.#context
    if (files.exists(this.#folder)) {
      for (const name of files.list(this.#folder))
        if (files.find(`${this.#folder}/${name}`)?.kind === 'directory' && files.exists(this.#file(name)))
          connection.attach(name, files.read(this.#file(name)))
    }
    return connection
  }

  #file(database: string): string {
    return `${this.#folder}/${database}/tables.ibd`
  }

  /** Returns the connection that a session reads from: the last committed state if another session is writing. */
  readable(session: Session): Connection {
    if (!this.#owner || this.#owner === session) return this.main
    return (this.#committed ??= this.#open())
  }

  /** Acquires the write lock, waiting while another session has uncommitted changes. */
  async own(session: Session): Promise<void> {
    if (!this.#owner || this.#owner === session) {
      this.#owner = session
      return
    }
    let timedOut = false
    await new Promise<void>((resolve) => {
      const place = { session, go: () => resolve(timer.cancel()) }
      const timer = this.#context.clock.after(lockWaitTimeoutMs, () => {
        timedOut = true
        this.#waiting.splice(this.#waiting.indexOf(place), 1)
        resolve()
      })
      this.#waiting.push(place)
    })
    if (timedOut) throw new MysqlError(1205, 'HY000', 'Lock wait timeout exceeded; try restarting transaction')
  }

  release(session: Session): void {
    if (this.#owner !== session) return
    const next = this.#waiting.shift()
    this.#owner = next?.session
    next?.go()
  }

  /** Writes the given databases to disk, and deletes the files of those that were dropped. */
  keep(databases: Iterable<string>): void {
    const { files } = this.#context
    for (const name of databases) {
      if (name === 'information_schema') continue
      if (this.main.schemas.has(name)) {
        files.makeDirectory(`${this.#folder}/${name}`, { parents: true, mode: 0o750 })
        files.write(this.#file(name), this.main.bytesOf(name), { mode: 0o640 })
      } else if (files.exists(`${this.#folder}/${name}`)) files.remove(`${this.#folder}/${name}`, { recursive: true })
    }
    this.#committed?.close()
    this.#committed = undefined
  }

  close(): void {
    this.main.close()
    this.#committed?.close()
  }
}
